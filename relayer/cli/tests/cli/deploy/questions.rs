//! The questions and refusals of `deploy` before it sends anything.

use std::fs;

use serde_json::json;

use super::edits::{decide, decide_prepared, deploy_club, member, round, settled};
use super::{deploy, edit_file, manifest, write_file};
use crate::cli::harness::{Net, assert_has};

#[track_caller]
fn assert_refused(net: &Net, parts: &[&str]) {
    assert_has(
        &net.error(0, &["deploy", "federation.toml", "--dry-run"]),
        parts,
    );
    assert_has(&net.error(0, &["deploy", "federation.toml"]), parts);
}

#[test]
fn a_value_that_both_have_changed_needs_an_answer() {
    let net = Net::start();
    let club = deploy_club(&net);
    decide(
        &net,
        &club,
        &["charter", "change", &club, "--rule", "80%"],
        "yes",
    );
    let voted = round(&net, &club);
    edit_file(&net, "60%", "70%");
    assert_refused(
        &net,
        &[
            "Club: both the file and the group",
            "80%",
            "70%",
            "--conflicts keep",
        ],
    );
    assert_eq!(settled(&net, &["--conflicts", "keep"]), ["kept"]);
    assert_eq!(settled(&net, &[]), ["kept"]);
    assert_eq!(round(&net, &club), voted);

    edit_file(&net, "70%", "80%");
    assert!(settled(&net, &[]).is_empty());
}

#[test]
fn with_a_manifest_that_lacks_the_file_every_difference_needs_an_answer() {
    let net = Net::start();
    let club = deploy_club(&net);
    let mut earlier = manifest(&net);
    earlier["groups"] = json!([{ "name": "Club", "address": club, "founded": true }]);
    let path = net.folder.path().join("federation.manifest.json");
    fs::write(&path, earlier.to_string()).unwrap();
    assert!(settled(&net, &[]).is_empty());

    fs::write(&path, earlier.to_string()).unwrap();
    edit_file(&net, &member(&net, "Ben", 2), &member(&net, "Ben", 3));
    edit_file(&net, "500ustake", "600ustake");
    assert_refused(
        &net,
        &[
            "no manifest records",
            "Ben: wasm1",
            "another 100",
            "--conflicts propose",
        ],
    );
    decide_prepared(&net, &club, &["--conflicts", "propose"], "yes");
    assert!(settled(&net, &[]).is_empty());
    assert_eq!(net.funds(&club), "600");
}

#[test]
fn a_renamed_group_stops_the_run_until_it_is_dropped() {
    let net = Net::start();
    let club = deploy_club(&net);
    edit_file(&net, "\"Club\"", "\"Chess Club\"");
    assert_refused(&net, &[&club, "no longer in the file", "--drop Club"]);
    deploy(&net, &["--drop", "Club"]);
    assert_eq!(manifest(&net)["dropped"][0]["address"], club);

    edit_file(&net, "\"Chess Club\"", "\"Club\"");
    assert!(settled(&net, &["--drop", "Chess Club"]).is_empty());
    assert_eq!(net.funds(&club), "500");
}

#[test]
fn a_name_is_used_a_second_time_only_on_request() {
    let net = Net::start();
    let club = deploy_club(&net);
    edit_file(&net, "[[groups]]", "salt = \"2\"\n[[groups]]");
    assert_refused(&net, &["another address with this file's `salt`"]);
    fs::remove_file(net.folder.path().join("federation.manifest.json")).unwrap();
    assert_refused(&net, &[&club, "--create-again Club"]);
    deploy(&net, &["--create-again", "Club"]);
    assert_ne!(manifest(&net)["groups"][0]["address"], club);
}

#[test]
fn a_key_that_would_have_no_effect_is_refused() {
    let net = Net::start();
    let ann = member(&net, "Ann", 1);
    let shares = format!("name,wallet,weight\nBen,{},50%\n", net.address(2));
    fs::write(net.folder.path().join("shares.csv"), shares).unwrap();
    let write = |keys: &str| {
        write_file(
            &net,
            &format!("[[groups]]\nname = 'A'\nseats = [{ann}]\n{keys}"),
        )
    };
    for (keys, part) in [
        (
            "charter = { preset = 'association', delegation = false }",
            "charter.delegation",
        ),
        ("charter = { delegation = true }", "in-votes, everywhere"),
        ("charter = { no_quorum = false }", "not-cast, abstain"),
        ("charter = { revoting = false }", "unknown field `revoting`"),
        (
            "charter = { split = true, no_quorum = 'abstain' }",
            "`no_quorum`: it has no effect",
        ),
        ("charter = { review_period = '3d' }", "it needs `house`"),
        (
            "charter = { weighting = 'fixed' }\nmembers_file = 'shares.csv'",
            "no member has a weight",
        ),
        ("public = false", "only a site can keep a group private"),
        (
            "wait_for_groups = 0",
            "only if one of its voters is a group",
        ),
        ("wait_for_groups = '14d'", "write 0 for no wait"),
        ("notify = 'https://example.org'", "need a [relayer] table"),
    ] {
        write(keys);
        assert_has(&net.error(0, &["deploy", "federation.toml"]), &[part]);
    }
    write("charter = { whole_period = 'true', delegation = 'in-votes' }");
    let plan = net.text(0, &["deploy", "federation.toml"]);
    assert_has(&plan, &["A member can delegate their vote"]);
    let group = manifest(&net)["groups"][0]["address"].clone();
    assert_eq!(round(&net, group.as_str().unwrap())["early_finish"], false);
}

#[test]
fn a_limit_that_only_a_later_vote_would_meet_is_checked_first() {
    let net = Net::start();
    let ann = member(&net, "Ann", 1);
    let club =
        |name: &str, keys: &str| format!("[[groups]]\nname = '{name}'\nseats = [{ann}]\n{keys}\n");
    let joint = |number: usize, below: &str, days: usize| {
        format!(
            "[[groups]]\nname = 'G{number}'\nseats = [{{ group = '{below}', lead_time = '{days}d' }}]\n"
        )
    };
    let many = |count: usize, table: &dyn Fn(usize) -> String| {
        (1..=count).map(table).collect::<Vec<_>>().concat()
    };
    let relayer = "[relayer]\nhome = 'relayer'\n";
    let accounts = many(10, &|_| format!("'{}',", net.address(2)));
    let team = |number: usize| {
        club(
            &format!("T{number}"),
            "charter = { preset = 'cell', house = 'G0@14d' }",
        )
    };
    for (text, part) in [
        (
            club("G0", "")
                + &many(9, &|number| {
                    joint(number, &format!("G{}", number - 1), 4 * number)
                }),
            "G9: it would have 9 levels of groups below it, but the limit is 8",
        ),
        (
            club("G0", "") + &many(51, &|number| joint(number, "G0", 3)),
            "G0: it would have 51 joint groups",
        ),
        (
            club("G0", "") + &many(51, &team),
            "G0: it would have 51 groups to oversee",
        ),
        (
            relayer.to_owned() + &club("G0", &format!("group_accounts = [{accounts}]")),
            "11 group accounts",
        ),
        (
            relayer.to_owned() + &many(1_001, &|number| club(&number.to_string(), "")),
            "1001 groups",
        ),
    ] {
        write_file(&net, &text);
        assert_has(
            &net.error(0, &["deploy", "federation.toml", "--dry-run"]),
            &[part],
        );
    }
}
