//! A site whose computer has the wrong date.

use folkmoot_chain::clock::{Clock, SystemClock};
use harness::wait::eventually;
use serde_json::json;

use super::computer::Computer;
use super::host::{path_of, signed_in};
use super::site::{Site, Voter};
use super::{club, text};
use crate::cli::harness::assert_has;

const DAY: i64 = 86_400;

/// Returns the number of days from today to the last block.
fn day_of_chain(site: &Site) -> i64 {
    let file = folkmoot_localnet::ChainFile::open(&site.home().join("chain.sqlite")).unwrap();
    let today = SystemClock.now();
    let ahead = (file.time_nanos() / 1_000_000_000).cast_signed() - today.cast_signed();
    (ahead + DAY / 2).div_euclid(DAY)
}

fn assert_failing(site: &Site, parts: &[&str]) {
    let (status, body) = site.admin("/readyz");
    assert_eq!(status, 503, "{body}");
    assert_has(&body, parts);
    let level = "folkmoot_health_check_level{check=\"clock\"} 2";
    assert_has(&site.admin("/metrics").1, &[level]);
    assert_doctor_fails(site, parts);
}

fn assert_doctor_fails(site: &Site, parts: &[&str]) {
    let doctor = site.run(&["doctor"]);
    assert_eq!(doctor.code, 1);
    assert_has(&doctor.stdout, parts);
}

#[test]
fn a_jump_stops_the_chain_until_the_clock_is_back_or_confirmed() {
    let computer = Computer::on_day(0);
    let mut site = Site::start_on(&computer);
    let voters = [1, 2].map(Voter::new);
    let group = club(&site, "Club", &["ann", "--ethereum"], &voters);
    site.json(&["propose", &group, "--title", "A van", "--key", "ann"]);
    let ballot = site.sign(&group, 1, &voters[0]).unwrap();

    computer.set_day(365);
    site.run(&["site", "issue", &group, "1ustake"]).error();
    let ballots = format!("/api/v1/groups/{group}/proposals/1/ballots");
    let (status, problem) = site.request(&ballots, Some(&ballot)).unwrap();
    assert_eq!(status, 503);
    assert_has(&String::from_utf8(problem).unwrap(), &["clock"]);
    assert_has(&site.get("/").1, &["Voting and other changes are paused"]);
    assert_failing(&site, &["jumped", "folkmoot site confirm-clock"]);
    assert_eq!(day_of_chain(&site), 0);

    // The same signed ballot counts once the clock is back.
    computer.set_day(0);
    site.counted(&site.send(&group, 1, &ballot).unwrap());
    site.wait_until_ready();

    computer.sleep_for_days(2);
    site.counted(&site.vote(&group, 1, &voters[1]).unwrap());
    assert_eq!(day_of_chain(&site), 2);

    // A restart doesn't make the site accept a jump, even one that could have been an outage.
    computer.set_day(30);
    assert_eq!(site.admin("/readyz").0, 503);
    site.run(&["site", "issue", &group, "1ustake"]).error();
    site.restart_on(&computer);
    assert_has(&site.admin("/readyz").1, &["jumped"]);
    assert_eq!(day_of_chain(&site), 2);

    computer.set_day(2);
    site.wait_until_ready();
}

#[test]
fn a_start_after_more_than_a_day_waits_for_the_host() {
    let mut site = Site::start_on(&Computer::on_day(-421));
    site.restart_on(&Computer::on_day(-421));
    site.wait_until_ready();
    assert_eq!(day_of_chain(&site), -421);

    site.kill();
    assert_doctor_fails(&site, &["folkmoot site confirm-clock"]);
    site.restart();
    assert_failing(&site, &["more than a day", "folkmoot site confirm-clock"]);
    assert_eq!(day_of_chain(&site), -421);
    let confirmed = site.json(&["site", "confirm-clock"]);
    assert_eq!(confirmed["was_paused"], json!(true));
    site.wait_until_ready();
    assert_eq!(day_of_chain(&site), 0);
}

#[test]
fn a_start_with_the_clock_days_ahead_closes_no_vote() {
    let mut site = Site::start_on(&Computer::on_day(0));
    let voters = [1, 2].map(Voter::new);
    let group = club(&site, "Club", &["ann", "--ethereum"], &voters);
    site.json(&["propose", &group, "--title", "A van", "--key", "ann"]);
    for day in [2, 150] {
        site.restart_on(&Computer::on_day(day));
        assert_eq!(day_of_chain(&site), 0);
        assert_has(&site.admin("/readyz").1, &["folkmoot site confirm-clock"]);
    }
    site.restart_on(&Computer::on_day(0));
    site.wait_until_ready();
    site.counted(&site.vote(&group, 1, &voters[0]).unwrap());
}

#[test]
#[cfg(unix)]
fn a_synchronised_clock_needs_no_confirmation() {
    let mut at_start = Site::start_on(&Computer::on_day(-200));
    at_start.kill();
    at_start.synchronise_clock();
    assert!(!at_start.run(&["doctor"]).stdout.contains("confirm-clock"));
    at_start.restart();
    at_start.wait_until_ready();
    assert_eq!(day_of_chain(&at_start), 0);

    // A server often starts the site before it has reached a time server.
    let mut later = Site::start_on(&Computer::on_day(-200));
    later.kill();
    later.restart();
    assert_eq!(day_of_chain(&later), -200);
    later.synchronise_clock();
    later.wait_until_ready();
    assert_eq!(day_of_chain(&later), 0);
}

#[test]
fn only_the_host_confirms_the_clock_in_the_web_app() {
    let mut site = Site::start_on(&Computer::on_day(-200));
    site.kill();
    site.restart_with(&["--public-url", "http://localhost:1"]);
    let link = path_of(&text(&site.json(&["site", "host-link"])["link"]));
    let mut host = signed_in(&site, 1);
    host.send(&link, "become-host", &[]);
    assert_has(&host.html, &["more than a day", "form-confirm-clock"]);

    let mut other = signed_in(&site, 2);
    assert_eq!(other.send("/host", "confirm-clock", &[]).status, 403);
    assert_eq!(day_of_chain(&site), -200);
    host.send("/host", "confirm-clock", &[]);
    site.wait_until_ready();
    assert_eq!(day_of_chain(&site), 0);
}

#[test]
fn a_long_gap_is_accepted_after_a_confirmation_or_with_the_setting() {
    let mut confirmed = Site::start_on(&Computer::on_day(-200));
    confirmed.kill();
    confirmed.text(&["site", "confirm-clock"]);
    confirmed.restart();

    let mut trusting = Site::start_on(&Computer::on_day(-200));
    trusting.kill();
    trusting.environment.push(("FOLKMOOT_TRUST_CLOCK", "true"));
    trusting.restart();
    for site in [confirmed, trusting] {
        site.wait_until_ready();
        assert_eq!(day_of_chain(&site), 0);
    }
}

#[test]
fn a_chain_that_is_ahead_is_reported_with_the_backup_and_the_losses() {
    let mut site = Site::start_on(&Computer::on_day(0));
    let voters = [1, 2].map(Voter::new);
    let group = club(&site, "Club", &["ann", "--ethereum"], &voters);
    site.json(&["propose", &group, "--title", "Kept", "--key", "ann"]);
    std::fs::create_dir_all(site.home().join("backups")).unwrap();
    site.text(&["backup", "home/backups/good.tar.gz"]);
    site.counted(&site.vote(&group, 1, &voters[0]).unwrap());
    site.restart_on(&Computer::on_day(100));
    site.text(&["site", "confirm-clock"]);
    site.wait_until_ready();
    site.kill();
    assert_doctor_fails(&site, &["ahead", "folkmoot site clock"]);

    site.restart();
    assert_failing(&site, &["ahead", "folkmoot site clock"]);
    site.json(&["propose", &group, "--title", "Lost", "--key", "ann"]);
    site.text(&["backup", "home/backups/spoilt.tar.gz"]);
    let report = site.json(&["site", "clock"]);
    let backup = text(&report["backup"]["file"]);
    assert!(!backup.contains("spoilt"), "{report}");
    assert_has(
        &site.text(&["site", "clock", "--backup", "home/backups/good.tar.gz"]),
        &[
            "folkmoot restore",
            "Club",
            "#1 Kept: 1 vote",
            "#2 Lost: proposed",
        ],
    );
    let spoilt = ["site", "clock", "--backup", "home/backups/spoilt.tar.gz"];
    assert_has(&site.run(&spoilt).error(), &["after the jump"]);

    site.kill();
    std::fs::rename(site.home(), site.folder.path().join("old")).unwrap();
    let passphrase = ["--passphrase-file", "old/passphrase"];
    site.text(&[&["restore", "old/backups/good.tar.gz"][..], &passphrase].concat());
    site.restart();
    eventually("the restored site takes a vote", || {
        site.vote(&group, 1, &voters[0])
    });
    assert_has(&site.text(&["site", "clock"]), &["agree"]);
}
