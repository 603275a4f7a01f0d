//! A release's groups finish what they began, and get today's rules with the binary.

use cosmwasm_std::Binary;
use folkmoot_embedded::{BALLOT_BOX_WASM, GROUP_WASM};
use folkmoot_group::contract::CONTRACT_VERSION;
use harness::wait::until_ok;
use serde_json::Value;

use super::hosted::Hosted;
use crate::release::repository;

const MEMBERS: [&str; 6] = ["ann", "ben", "cleo", "dan", "eve", "flo"];

fn assert_moves_to_a_network(site: &Hosted) {
    let template = repository().join("relayer/cli/tests/cli/network/template.json");
    std::fs::copy(template, site.path("template.json")).unwrap();
    let validators = format!(
        "[[validators]]\nname = 'Club'\naccount = 'wasm1pkptre7fdkl6gfrzlesjjvhxhlc3r4gm32kke3'\nkey = '{}'\nrpc = 'http://127.0.0.1:0'\n",
        Binary::from([1; 32])
    );
    std::fs::write(site.path("validators.toml"), validators).unwrap();
    site.run("site genesis genesis.json --validators validators.toml --template template.json");

    let text = std::fs::read_to_string(site.path("genesis.json")).unwrap();
    let genesis: Value = serde_json::from_str(&text).unwrap();
    let codes = &genesis["app_state"]["wasm"]["codes"];
    for (index, wasm) in [GROUP_WASM, BALLOT_BOX_WASM].into_iter().enumerate() {
        assert!(codes[index]["code_bytes"] == Binary::from(wasm).to_base64());
    }
    let version = format!(r#"{{"contract":"folkmoot-group","version":"{CONTRACT_VERSION}"}}"#);
    assert_eq!(
        text.matches(&Binary::from(version.as_bytes()).to_base64())
            .count(),
        3
    );
}

#[test]
fn an_open_secret_election_and_an_open_run_off_finish_and_the_site_can_move() {
    for mut site in Hosted::all() {
        site.start();
        site.run("election vote @club 6 6 --key dan");
        // Ann replaces a ballot that she cast before the upgrade.
        site.run("election vote @grocery 6 2 --key ann");
        site.run("election vote @grocery 6 2 --key flo");
        site.skip_days(7);
        for teller in ["ann", "cleo"] {
            site.run(&format!(
                "teller count @grocery 6 --yes --code-file files/{teller}.code --key {teller}"
            ));
        }
        site.reaches("@grocery", 6, "executed");
        site.reaches("@club", 6, "executed");
        site.shows("role list @club", "Flo");

        let receipt: Value =
            serde_json::from_str(&site.release.text("site/files/order-receipt.json")).unwrap();
        let code = receipt["tracking_code"].as_str().unwrap();
        let count = site.json(&format!(
            "verify --group @grocery --proposal 6 --tracking-code {code}"
        ));
        assert_eq!(count["totals"], serde_json::json!([4, 2]));
        assert_eq!(count["tracked"], 5);
        site.run("verify --group @club --proposal 6");
        site.assert_latest_chain_verifies("");
        site.stop();
        assert_moves_to_a_network(&site);
    }
}

#[test]
fn old_groups_report_the_current_version_and_link_with_a_new_group() {
    for mut site in Hosted::all() {
        site.start();
        for group in ["@grocery", "@club", "@trio"] {
            let shown = site.json(&format!("group show {group}"));
            assert_eq!(
                shown["group"]["contract"],
                format!("folkmoot-group {CONTRACT_VERSION}")
            );
        }
        // The web app chooses its forms by the version in the journal.
        let journal =
            rusqlite::Connection::open(site.path("home/folkmoot.journal.sqlite")).unwrap();
        let query = "SELECT count(*) FROM read_models WHERE instr(body, 'folkmoot-group ' || ?)";
        until_ok(|| {
            let count: u32 = journal
                .query_row(query, [CONTRACT_VERSION], |row| row.get(0))
                .unwrap();
            (count == 3)
                .then_some(())
                .ok_or(format!("{count} groups have the new version"))
        });
        assert_eq!(site.json("bylaws show @grocery")["standard_box"], true);

        let seats =
            ["club", "trio"].map(|name| format!("--member {name}=group:{}@7d", site.group(name)));
        let created = site.json(&format!(
            "group create --name Joint --preset equal-partners {}",
            seats.join(" ")
        ));
        let joint = created["address"].as_str().unwrap();
        site.run(&format!("join @club {joint} --lead-time 7d --key ann"));
        for member in &MEMBERS[..4] {
            site.run(&format!("vote @club 7 yes --key {member}"));
        }
        site.reaches("@club", 7, "executed");
        site.shows(&format!("seat list {joint} --json"), "\"linked\"");
        site.assert_latest_chain_verifies("");
    }
}

/// The club's proposal 3 had these ballots. The box of 6a8c008 elected nobody, although Ann wins under every lot.
#[test]
fn a_new_election_in_the_old_box_is_counted_by_the_current_rules() {
    let mut site = Hosted::of_release("6a8c008");
    site.start();
    for holder in ["ben", "cleo"] {
        site.run(&format!("role resign @club board --key {holder}"));
    }
    site.run("election call @club board --places 2 --method scottish-stv --key ann");
    for member in &MEMBERS[..5] {
        site.run(&format!("election stand @club 7 --key {member}"));
    }
    site.skip_days(7);
    for (member, ballot) in MEMBERS.iter().zip(["1", "1", "2 1", "3 1", "4 1", "5 1"]) {
        site.run(&format!("election vote @club 7 {ballot} --key {member}"));
    }
    site.skip_days(7);
    site.reaches("@club", 7, "executed");
    let roles = site.run("role list @club");
    assert!(roles.contains("Ann"), "{roles}");
    site.run("verify --group @club --proposal 7");
}
