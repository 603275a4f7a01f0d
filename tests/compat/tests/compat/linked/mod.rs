//! Opens the two linked sites that a release left behind, and carries on. `linked.sh` describes their groups and proposals.

mod card;
mod pair;

use serde::Deserialize;
use serde_json::{Value, json};

use self::pair::{Pair, fetch};
use crate::answers::Compare;
use crate::site::hosted::{Hosted, eventually};

/// A line of `answers.jsonl`: what the release told a script.
#[derive(Deserialize)]
struct Answer {
    path: String,
    token: String,
    answer: Value,
}

/// Removes the sentences for people, which any release may reword.
fn remove_wording(answer: &mut Value) {
    const WORDING: &str = "details heading label left_out missing readers sentences summary unseen";
    match answer {
        Value::Array(items) => items.iter_mut().for_each(remove_wording),
        Value::Object(fields) => {
            for name in WORDING.split(' ') {
                fields.remove(name);
            }
            fields.values_mut().for_each(remove_wording);
        }
        _ => {}
    }
}

/// Release 0.1.1 wrongly reported a partner's share as the venture's income. This venture has had no real income.
fn correct_venture_report(report: &mut Value) {
    let shares = report["income"].as_i64().unwrap();
    report["members_money"] = json!(report["members_money"].as_i64().unwrap() + shares);
    report["income"] = json!(0);
    report["income_by_source"] = json!([]);
    for month in report["months"].as_array_mut().unwrap() {
        month["income"] = json!(0);
    }
}

fn assert_same_answers(site: &Hosted) {
    for line in site.read("answers.jsonl").lines() {
        let Answer {
            path,
            token,
            mut answer,
        } = serde_json::from_str(line).unwrap();
        remove_wording(&mut answer);
        if path == format!("/api/v1/groups/{}/books/report", site.group("summer")) {
            correct_venture_report(&mut answer);
        }
        eventually(|| {
            let body = fetch(site, &path, |request| request.bearer_auth(&token))?;
            let today = serde_json::from_str(&body).unwrap();
            let differences = Compare::Values.differences(&path, &answer, &today);
            differences
                .is_empty()
                .then_some(())
                .ok_or(differences.join("\n"))
        });
    }
}

/// Waits until exactly these amounts, in cents, are left to pay. Then marks them as paid.
fn pay(site: &Hosted, club: &str, treasurer: &str, cents: &[&str]) {
    let mut status = eventually(|| {
        let status = site.json(&format!("books status {club} --key {treasurer}"));
        let payments = status["to_pay"].as_array().unwrap().iter();
        let mut amounts = Vec::from_iter(payments.filter_map(|payment| payment["amount"].as_str()));
        amounts.sort_unstable();
        match amounts == cents {
            true => Ok(status),
            false => Err(status.to_string()),
        }
    });
    for amount in cents {
        let id = status["to_pay"][0]["id"].as_str().unwrap();
        status = site.json(&format!(
            "books mark-paid {club} {id} TX-{amount} --key {treasurer}"
        ));
    }
    assert_eq!(status["to_pay"], json!([]));
}

/// Has each site send a round of mail, and checks all mail since the upgrade.
fn assert_subscribers_hear_of(pair: &Pair, title: &str) {
    pair.town.clock.end_minute();
    pair.lake.clock.end_minute();
    let mut received = Vec::new();
    for address in ["rosa@", "sue.news@"] {
        eventually(|| {
            received.extend(pair.mailbox.new_mail());
            let is_expected = |mail: &String| mail.contains(address) && mail.contains(title);
            let found = received.iter().any(is_expected);
            found
                .then_some(())
                .ok_or(format!("no mail to {address}: {received:#?}"))
        });
    }
    let mail = received.concat();
    let old_link = pair.town.read("files/rosa.unsubscribe");
    assert!(mail.contains(&old_link), "{mail}");
    assert!(mail.contains("leave out amounts and payees"), "{mail}");
    // The release has already sent the news of these.
    for title in ["Assembly", "Barbecue"] {
        assert!(!mail.contains(title), "{mail}");
    }
}

fn assert_chain_verifies(site: &Hosted) {
    site.run("site export now.gz");
    let verified = site.json("verify --chain now.gz files/ballot-receipt.json");
    assert_eq!(verified["chain"]["state_checked"], true);
}

#[test]
fn linked_sites_open_whole_finish_a_joint_payment_and_mail_their_subscribers() {
    for pair in Pair::all_after_days(0) {
        let Pair { town, lake, .. } = &pair;
        for (site, member) in [(town, "hugo"), (lake, "sue")] {
            assert_same_answers(site);
            let cookies = site.read(&format!("files/{member}.cookies"));
            let page = fetch(site, "/notifications", |request| {
                request.header("cookie", cookies)
            });
            assert!(
                page.unwrap()
                    .contains(&format!("{member}.news@example.org"))
            );
        }

        town.run("books request @summer 10 USD Lanterns --supplier Lumen --key hana");
        lake.run("vote @swimmers 4 yes --key sue");
        town.reaches("@summer", 3, "executed");
        pay(lake, "@swimmers", "sam", &["12000", "8000"]);
        pay(town, "@hikers", "hana", &["2500"]);
        for (site, member) in [(town, "hana"), (lake, "sam")] {
            let status = format!("books status @summer --key {member} --json");
            site.shows(&status, r#""balance":"10000""#);
            assert_chain_verifies(site);
        }
        assert_subscribers_hear_of(&pair, "Lanterns");
    }
}

#[test]
fn a_voting_card_decides_the_waiting_motion_on_the_day_of_its_meeting() {
    for pair in Pair::all_after_days(20) {
        let town = &pair.town;
        town.run("vote @hikers 7 no --key hugo");
        town.run("vote @hikers 7 yes --key hana");
        card::vote_yes(town, &town.read("files/rosa.card"), "hikers", 7);
        town.reaches("@hikers", 7, "executed");

        let path = format!("/groups/{}/proposals/7/record.json", town.group("hikers"));
        let cookies = town.read("files/hugo.cookies");
        let record =
            eventually(|| fetch(town, &path, |request| request.header("cookie", &cookies)));
        std::fs::write(town.path("motion.json"), record).unwrap();
        assert_eq!(town.json("verify motion.json")["files"][0]["good"], true);
        assert_chain_verifies(town);
    }
}

#[test]
fn a_ventures_proxy_keeps_the_current_code_when_its_site_moves_to_a_network() {
    const TEMPLATE: &str =
        include_str!("../../../../../relayer/cli/tests/cli/network/template.json");
    const VALIDATORS: &str = r#"[[validators]]
        name = "Hikers"
        account = "wasm1pkptre7fdkl6gfrzlesjjvhxhlc3r4gm32kke3"
        key = "AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE="
        rpc = "http://127.0.0.1:0""#;
    for mut pair in Pair::all_after_days(0) {
        for (site, expected) in [(&mut pair.town, 1), (&mut pair.lake, 0)] {
            site.stop();
            std::fs::write(site.path("template.json"), TEMPLATE).unwrap();
            std::fs::write(site.path("validators.toml"), VALIDATORS).unwrap();
            site.run(
                "site genesis genesis.json --validators validators.toml --template template.json",
            );
            let genesis: Value = serde_json::from_str(&site.read("genesis.json")).unwrap();
            let list = |name: &str| {
                genesis["app_state"]["wasm"][name]
                    .as_array()
                    .unwrap()
                    .iter()
            };
            let wasm = json!(cosmwasm_std::Binary::from(
                folkmoot_daemon::relay::PROXY_WASM
            ));
            let current = list("codes")
                .find(|code| code["code_bytes"] == wasm)
                .unwrap();
            let proxies = list("contracts")
                .filter(|contract| contract["contract_info"]["code_id"] == current["code_id"]);
            assert_eq!(proxies.clone().count(), expected);
            for proxy in proxies {
                let address = proxy["contract_address"].as_str().unwrap();
                let mark = hex::encode(folkmoot_api::silence::updated_proxy_key(address));
                let records = list("contracts")
                    .flat_map(|contract| contract["contract_state"].as_array().unwrap());
                assert_eq!(records.filter(|record| record["key"] == mark).count(), 1);
            }
        }
    }
}
