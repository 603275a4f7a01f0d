//! 5,000 invitations through aiosmtpd, which `throttling_smtp.py` makes throttle. `.ci/full mail` runs this.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use folkmoot_chain::clock::Clock;

use super::DAY;
use super::coop::Coop;
use super::outbox::{eventually, list_of};

const COUNT: usize = 5_000;
/// The outbox counts as waiting once the server has heard nothing for this long.
const SILENCE: Duration = Duration::from_millis(200);

fn set_server_clock(folder: &Path, now: u64) {
    std::fs::write(folder.join("next"), now.to_string()).unwrap();
    std::fs::rename(folder.join("next"), folder.join("clock")).unwrap();
}

fn accepted(events: &str) -> Vec<&str> {
    let lines = events.lines();
    lines
        .filter_map(|line| line.strip_prefix("accepted "))
        .collect()
}

#[tokio::test]
#[ignore = "needs aiosmtpd, and takes several minutes"]
async fn five_thousand_invitations_all_arrive_through_a_real_server_that_throttles() {
    let mut coop = Coop::create("names", &list_of(COUNT)).await;
    let folder = tempfile::tempdir().unwrap();
    let start = coop.club.world.clock.now();
    set_server_clock(folder.path(), start);
    let mut server = Command::new("/usr/bin/python3")
        .arg("tests/throttling_smtp.py")
        .arg(folder.path())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut output = BufReader::new(server.stdout.take().unwrap()).lines();
    let port = output.next().expect("the server didn't start").unwrap();
    let url = format!("smtp://club:secret@127.0.0.1:{port}");
    coop.club = coop.club.restarted_with_mail(&url).await;
    coop.eve.via(&coop.club.relay);
    let started = Instant::now();
    coop.start_mailing(1).await;

    let mut events = String::new();
    let mut last_accepted_at = start;
    while accepted(&events).len() < COUNT {
        tokio::time::sleep(SILENCE).await;
        let newer = std::fs::read_to_string(folder.path().join("events")).unwrap();
        let now = coop.club.world.clock.now();
        let arrived = accepted(&newer).len();
        assert!(now < start + 7 * DAY, "only {arrived} arrived in a week");
        if arrived > accepted(&events).len() {
            last_accepted_at = now;
        } else if arrived > 0 && newer == events {
            // Long waits are skipped in longer steps.
            let step = ((now - last_accepted_at) / 2).clamp(30, 1_800);
            set_server_clock(folder.path(), now + step);
            coop.club.waits(Duration::from_secs(step)).await;
        }
        events = newer;
    }

    let batch = coop.api("invitations/1");
    eventually("every invitation to count as sent", async || {
        let (_, details) = coop.eve.api_get(&batch).await;
        details["counts"]["sending"] == 0 && details["counts"]["undelivered"] == 0
    })
    .await;
    drop(server.stdin.take());
    server.wait().unwrap();
    let events = std::fs::read_to_string(folder.path().join("events")).unwrap();
    let mut counts = BTreeMap::<&str, usize>::new();
    for line in events.lines() {
        *counts.entry(line.split(' ').next().unwrap()).or_default() += 1;
    }
    let hours = (coop.club.world.clock.now() - start) / 3_600;
    let elapsed = started.elapsed();
    println!("{counts:?} in {hours} hours by the site's clock, and {elapsed:.0?} of real time");
    assert_eq!(counts["accepted"], COUNT);
    assert_eq!(BTreeSet::from_iter(accepted(&events)).len(), COUNT);
    let refusals = [
        "rate-limit",
        "minute-limit",
        "login-limit",
        "gmail-quota",
        "microsoft-quota",
    ];
    assert!(refusals.iter().all(|kind| counts.contains_key(kind)));
}
