//! The commons commands, and `folkmoot simulate`.

use std::path::Path;

use chrono::{DateTime, TimeDelta, Utc};
use folkmoot_chain::keystore::{KeyKind, KeySource, Keystore};
use harness::{http, wait};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::harness::{Daemon, program};

#[test]
fn a_steward_offers_books_proposes_and_reads_the_log() {
    let folder = tempfile::tempdir().unwrap();
    let home = folder.path();
    let mut demo = program(home);
    demo.env("TMPDIR", home)
        .args(["demo", "--story", "commons", "--json"]);
    let mut node = String::new();
    let (_demo, pages) = Daemon::start_until(demo, |step| {
        if let Some(rpc) = step["rpc"].as_str() {
            rpc.clone_into(&mut node);
        }
        step["step"] == "pages"
    });
    let site = pages["url"].as_str().unwrap().to_owned();
    let keys = Keystore::open(&home.join("keys"), "sesame".into())
        .unwrap()
        .with_work_factor(2);
    let import = |name: &str, person: &str| {
        let secret = hex::encode(Sha256::digest(format!("folkmoot story , key of {person}")));
        let secret = KeySource::Hex(secret.into());
        keys.import(&name.parse().unwrap(), KeyKind::Cosmos, secret)
            .unwrap();
    };
    import("baker", "Bakery 1");
    std::fs::write(
        home.join("van.json"),
        include_str!("../../../../docs/examples/van.json"),
    )
    .unwrap();
    // Runs a command, asserts that it prints `expected`, and returns the next word.
    let says_in = |zone: &str, line: &str, expected: &str| {
        let done = program(home)
            .envs([
                ("TZ", zone),
                ("FOLKMOOT_PASSPHRASE", "sesame"),
                ("FOLKMOOT_RELAYER", &site),
                ("FOLKMOOT_NODE", &node),
            ])
            .args(line.split(' '))
            .output()
            .unwrap();
        let said = String::from_utf8([done.stdout, done.stderr].concat()).unwrap();
        said.split_once(expected)
            .unwrap_or_else(|| panic!("{line}:\n{said}"))
            .1
            .split_whitespace()
            .next()
            .unwrap_or_default()
            .to_owned()
    };
    let says = |line: &str, expected: &str| says_in("UTC", line, expected);
    let van = says("resource offer van.json --key baker", "Offered:");
    assert_eq!(
        says("resource search cargo --near 43 -2.5", "Cargo van"),
        van
    );
    says("resource search --near 43,0 -2,5 --km 25", "Cargo van");
    says(
        "resource search --type vehicel",
        "no resource has the type “vehicel”",
    );
    says(
        "resource search cargo --max-cost 5CHF",
        "no resource has a price in “CHF”",
    );
    let book = format!("booking request {van} 2026-07-06T09:00 2026-07-06T11:00");
    says(&book, ": A driving licence");
    let [booking, again] = [(); 2].map(|()| {
        says(
            &format!(
                "{book} --meets-requirements --share-with farm.example --idempotency-key once"
            ),
            "Requested:",
        )
    });
    assert_eq!(booking, again);
    says(
        &format!("booking show {booking}"),
        "to be confirmed by Farm",
    );
    says(
        &format!("booking withdraw {van}"),
        "is the resource \"Cargo van\": expected a record of type booking",
    );
    let dispute = says(&format!("booking dispute {booking} Scratched"), "Raised:");
    says("booking list", &format!("in dispute {dispute}: Scratched"));
    says(&format!("booking withdraw {dispute}"), "Withdrawn:");
    says(&format!("booking cancel {booking}"), "Cancelled:");
    says(
        &format!("{book} --meets-requirements --share-with bakery.example"),
        "names Bakery twice",
    );
    let press = says("resource list", "Fruit press");
    says(
        &format!("exchange propose {press} --pay 5USD"),
        "Workshop accepts only EUR",
    );
    let exchange = says(
        &format!("exchange propose {press} --pay 5EUR --hours 2"),
        "folkmoot exchange put-to-vote",
    );
    says(&format!("exchange put-to-vote {exchange}"), "on its way");
    let acting = |domain| format!("exchange propose {press} --hours 1 --as {domain}");
    says(&acting("bakery.example"), " --as ");
    says(&acting("farm.example"), "has no seat in cooperative");
    let labour = says("labour record Sweeping 2026-06-01 30", "Recorded:");
    says(&format!("labour confirm {labour}"), "is your own work");
    let need = says("aid request Flour", "Help requested:");
    says(
        &format!("aid accept {need} farm.example"),
        "Farm has made no offer",
    );
    says("event list --type mutual_aid_requested", &need);
    says("event report", "bookings 11");
    let grocery = says(
        &format!("coop show {}", says("coop list", "Grocery")),
        "decided by proposal 2 of",
    );
    says(&format!("resource show {press}"), "resource type: ");
    says(
        &format!("simulate --preset majority --runs 100 --like {grocery}"),
        "With turnout like last year's (4 votes)",
    );
    says("event list --type governance", "consensus_reached");
    checks_downloads(home, &site, &exchange, says);
    lists_decisions(&exchange, says);
    import("farmer", "Farm 1");
    returns_damaged(home, says);
    counts_local_days(home, says_in);
}

/// The Bakery has put the exchange to a vote, and the Workshop has not.
fn lists_decisions(exchange: &str, says: impl Fn(&str, &str) -> String) {
    let show = format!("exchange show {exchange} --key baker --json");
    wait::until("the exchange is proposed", || {
        says(&show, "\"decisions\":").contains("\"proposal_id\":\"")
    });
    says(
        "exchange list --key baker",
        "Workshop has not put it to a vote",
    );
}

/// The clocks in Madrid go back on 25 October 2026.
fn counts_local_days(home: &Path, says: impl Fn(&str, &str, &str) -> String) {
    let (madrid, posix) = ("Europe/Madrid", "CET-1CEST,M3.5.0,M10.5.0/3");
    let cost = json!({ "rate": { "cents": 5_000, "currency": "EUR" }, "per": "day" });
    let trailer = json!({ "name": "Trailer", "resource_type": "tool", "access_model": "open", "cost_model": cost });
    std::fs::write(home.join("trailer.json"), trailer.to_string()).unwrap();
    let offer = "resource offer trailer.json --key baker";
    let [local, zoneless] = [madrid, "UTC"].map(|zone| says(zone, offer, "Offered:"));
    // A revision keeps the resource's zone, or its lack of one.
    for (zone, id) in [("UTC", &local), (madrid, &zoneless)] {
        says(zone, &format!("{offer} --revises {id}"), "Resource edited:");
    }
    let night = format!("booking request {local} 2026-10-24T10:00 2026-10-25T10:00 --key farmer");
    says(madrid, &night, "50.00 EUR");
    let skipped = format!("booking request {local} 2027-03-28T02:30 2027-03-28T03:15");
    says(madrid, &skipped, "the clocks go forward");

    let series = |id: &str| {
        format!(
            "booking request {id} 2026-10-20T10:00 2026-10-20T11:00 --repeat FREQ=WEEKLY;COUNT=2 --key baker --json"
        )
    };
    says(posix, &series(&local), "2026-10-27T09:00:00Z");
    says(posix, &series(&zoneless), "set TZ to a name");
    let weekly = format!(
        "booking request {local} 2026-11-03T10:00 2026-11-03T11:00 --repeat FREQ=WEEKLY;COUNT=2 --key baker"
    );
    says(madrid, &weekly, "2 dates:");
    let borrowed = weekly.replace("11-03", "11-04").replace("baker", "farmer");
    says(madrid, &borrowed, "2 dates, 100.00 EUR in total");
}

/// Checks that downloaded results and audit trails verify, but not after they are altered.
fn checks_downloads(home: &Path, site: &str, exchange: &str, says: impl Fn(&str, &str) -> String) {
    let token = says("coop token", "");
    let download = |path: &str| download(&format!("{site}/api/v1/{path}"), &token);
    let results = download("proposals?limit=1")[0]["id"].take();
    let results = download(&format!("proposals/{}/results", results.as_str().unwrap()));
    let group = results["group"].as_str().unwrap().to_owned();
    let trail = download(&format!("aggregates/{exchange}/trail"));
    let verify = |file: &Value, options: &str, expected: &str| {
        std::fs::write(home.join("file.json"), format!("{file:#}")).unwrap();
        says(&format!("verify file.json{options}"), expected)
    };
    for (mut file, field) in [(results, "/outcome"), (trail, "/0/hash")] {
        let account = verify(&file, "", "Signed by");
        verify(
            &file,
            &format!(" --signed-by {account}"),
            "file.json: valid",
        );
        verify(&file, &format!(" --signed-by {group}"), "not by wasm1");
        let name = field.rsplit('/').next().unwrap();
        let forged = format!(r#"{{"{name}":"rejected","#);
        let twice = file.to_string().replacen('{', &forged, 1);
        std::fs::write(home.join("twice.json"), twice).unwrap();
        says(
            "verify twice.json",
            &format!("has the field \"{name}\" twice"),
        );
        *file.pointer_mut(field).unwrap() = json!("rejected");
        verify(&file, "", "was changed after it was signed");
        folkmoot_hub::DownloadSignature::take(&mut file).unwrap();
        verify(&file, "", "invalid: it is not signed");
    }
}

#[tokio::main(flavor = "current_thread")]
async fn download(url: &str, token: &str) -> Value {
    let response = http::client().get(url).bearer_auth(token).send();
    response.await.unwrap().json().await.unwrap()
}

/// Lends a ladder that is always available, and returns it at once with damage.
fn returns_damaged(home: &Path, says: impl Fn(&str, &str) -> String) {
    let [rate, deposit] = [100, 5_000].map(|cents| json!({ "cents": cents, "currency": "EUR" }));
    let cost = json!({ "rate": rate, "per": "hour", "deposit": deposit });
    let ladder = json!({ "name": "Ladder", "resource_type": "tool", "access_model": "open", "cost_model": cost });
    std::fs::write(home.join("ladder.json"), ladder.to_string()).unwrap();
    let offered = says(
        "resource offer ladder.json --key baker --json",
        "\"timestamp\":\"",
    );
    let now: DateTime<Utc> = offered.split('"').next().unwrap().parse().unwrap();
    let ladder = says("resource search ladder --key baker", "Ladder");
    let [from, until] = [1, 2].map(|hours| (now + TimeDelta::hours(hours)).to_rfc3339());
    let request = format!("booking request {ladder} {from} {until} --key farmer");
    let booking = says(&request, "Requested:");
    for key in ["baker", "farmer"] {
        says(
            &format!("booking hand-over {booking} --key {key}"),
            "Hand-over confirmed:",
        );
    }
    says(&format!("booking show {booking} --key baker"), "in use · ");
    let back = format!("booking return {booking} --key");
    says(
        &format!("{back} baker --damage 20EUR"),
        "damage of 20.00 EUR",
    );
    says(&format!("{back} farmer"), "enter the same amount to agree");
    says(
        &format!("{back} farmer --damage 12EUR"),
        "The other side stated damage of 20.00 EUR. Your amount replaces theirs, so they must confirm the return again.",
    );
    says(
        &format!("{back} baker --damage 20EUR"),
        "The other side stated damage of 12.00 EUR.",
    );
    says(
        &format!("{back} farmer --damage 20EUR"),
        "Farm owes Bakery 21.00 EUR",
    );
}

#[test]
fn a_simulation_comes_close_to_the_exact_odds() {
    let folder = tempfile::tempdir().unwrap();
    let done = program(folder.path()).args("simulate --preset majority --seats 10 --turnout 60 --spread 0 --support 100 --runs 10000 --json".split(' ')).output().unwrap();
    let told: Value = serde_json::from_slice(&done.stdout).unwrap();
    // The chance that fewer than five of ten vote, each with probability 0.6, is 0.1662.
    assert!(
        told["outcomes"]["no_quorum"]
            .as_u64()
            .unwrap()
            .abs_diff(1_662)
            < 120,
        "{told}"
    );
    assert!(
        told["sentence"]
            .as_str()
            .unwrap()
            .contains("one in 6 decisions would miss the quorum")
    );
}
