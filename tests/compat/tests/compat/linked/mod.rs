//! Opens the two linked sites that a release left behind, and carries on. `linked.sh` describes their groups and proposals.

mod card;
mod pair;

use folkmoot_daemon::relay::PROXY_WASM;
use harness::wait::until_ok;
use reqwest::Method;
use serde_json::{Value, json};

use self::pair::Pair;
use crate::site::hosted::{Hosted, fetch};
use crate::site::recorded_answers::assert_same_answers;

/// Opens a page with the session that a member had in the release.
fn open_as(site: &Hosted, member: &str, path: &str) -> Result<String, String> {
    let cookies = site.read(&format!("files/{member}.cookies"));
    fetch(site.request(Method::GET, path).header("cookie", cookies))
}

/// Waits until exactly these amounts, in cents, are left to pay. Then marks them as paid.
fn pay(site: &Hosted, club: &str, treasurer: &str, cents: &[&str]) {
    let mut status = until_ok(|| {
        let status = site.json(&format!("books status {club} --key {treasurer}"));
        let payments = status["to_pay"].as_array().unwrap().iter();
        let mut amounts: Vec<_> = payments
            .filter_map(|payment| payment["amount"].as_str())
            .collect();
        amounts.sort_unstable();
        if amounts == cents {
            Ok(status)
        } else {
            Err(status.to_string())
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
        until_ok(|| {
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
    // Only a subscription from 0.1.1 gets mail without amounts.
    let expected = match pair.town.release.commit.as_str() {
        "bd93b99e" => "leave out amounts and payees",
        _ => "Pay $10",
    };
    assert!(mail.contains(expected), "{mail}");
    // The release has already sent the news of these.
    for title in ["Assembly", "Barbecue"] {
        assert!(!mail.contains(title), "{mail}");
    }
}

#[test]
fn linked_sites_open_whole_finish_a_joint_payment_and_mail_their_subscribers() {
    for pair in Pair::all_after_days(0) {
        let Pair { town, lake, .. } = &pair;
        for (site, member) in [(town, "hugo"), (lake, "sue")] {
            assert_same_answers(site);
            let page = open_as(site, member, "/notifications");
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
            site.assert_chain_verifies("files/ballot-receipt.json");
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
        let record = until_ok(|| open_as(town, "hugo", &path));
        std::fs::write(town.path("motion.json"), record).unwrap();
        assert_eq!(town.json("verify motion.json")["files"][0]["good"], true);
        town.assert_latest_chain_verifies("files/ballot-receipt.json");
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
        let is_current = pair.town.release.has_shipped(PROXY_WASM);
        // The proxy at the lake keeps the wasm that it was created with.
        for (site, expected) in [
            (&mut pair.town, 1),
            (&mut pair.lake, usize::from(is_current)),
        ] {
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
            let wasm = json!(cosmwasm_std::Binary::from(PROXY_WASM));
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
                let marks = records.filter(|record| record["key"] == mark).count();
                assert_eq!(marks, usize::from(!is_current));
            }
        }
    }
}
