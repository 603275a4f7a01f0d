//! Edits of a file that has been deployed.

use serde_json::{Value, json};

use super::{address_of, advised_command, deploy, edit_file, steps_of_kind, write_file};
use crate::cli::harness::{Net, assert_has};

pub fn member(net: &Net, name: &str, account: usize) -> String {
    format!(
        "{{ name = \"{name}\", wallet = \"{}\" }},",
        net.address(account)
    )
}

/// Deploys a club of Ann and Ben, who are accounts 1 and 2, and returns its address.
pub fn deploy_club(net: &Net) -> String {
    let seats = member(net, "Ann", 1) + &member(net, "Ben", 2);
    let file = format!(
        "[[groups]]\nname = \"Club\"\ndeposit = \"500ustake\"\ncharter = {{ rule = \"60%\" }}\nseats = [{seats}]\n"
    );
    write_file(net, &file);
    deploy(net, &[]);
    address_of(net, "Club")
}

/// Has Ann run a command that opens a proposal, and both members vote on it.
pub fn decide(net: &Net, club: &str, command: &[&str], choice: &str) {
    let number = net.json(1, command)["proposal"].to_string();
    for voter in [1, 2] {
        net.run(voter, &["vote", club, &number, choice]);
    }
    let executed = net.run(1, &["execute", club, &number]);
    assert_eq!(executed.code == 0, choice == "yes", "{executed:?}");
}

/// Deploys, and has the members vote on the only proposal that this prepares.
pub fn decide_prepared(net: &Net, club: &str, options: &[&str], choice: &str) {
    let steps = deploy(net, options);
    assert_eq!(steps.last().unwrap()["complete"], false);
    let [decision] = steps_of_kind(&steps, "decision")[..] else {
        panic!("{steps:#?}");
    };
    let command = advised_command(decision).unwrap();
    decide(
        net,
        club,
        &command.iter().map(String::as_str).collect::<Vec<_>>(),
        choice,
    );
}

/// Asserts that nothing is pending, and returns the states of the differences that remain.
#[track_caller]
pub fn settled(net: &Net, options: &[&str]) -> Vec<String> {
    let steps = deploy(net, options);
    assert_eq!(steps.last().unwrap()["complete"], true, "{steps:#?}");
    assert!(steps_of_kind(&steps, "decision").is_empty(), "{steps:#?}");
    let differences = steps_of_kind(&steps, "difference");
    differences
        .iter()
        .map(|step| step["state"].as_str().unwrap().to_owned())
        .collect()
}

pub fn round(net: &Net, club: &str) -> Value {
    net.json(0, &["charter", "show", club])["charter"]["procedures"][0]["stages"][0]["decide"]
        .clone()
}

fn names(net: &Net, club: &str) -> Vec<Value> {
    let listed = net.json(0, &["seat", "list", club]);
    let seats = listed["seats"].as_array().unwrap().iter();
    seats
        .filter(|seat| seat["left_at"].is_null())
        .map(|seat| seat["name"].clone())
        .collect()
}

#[test]
fn edits_of_members_and_rules_become_one_proposal_that_is_opened_once() {
    let net = Net::start();
    let club = deploy_club(&net);
    let unchanged = net.text(0, &["deploy", "federation.toml", "--dry-run"]);
    assert_eq!(unchanged, "Nothing needs to change.\n");

    edit_file(
        &net,
        &member(&net, "Ben", 2),
        &(member(&net, "Cleo", 3) + &member(&net, "Ben", 4)),
    );
    edit_file(&net, "\"Ann\"", "\"Anne\"");
    edit_file(&net, "60%", "two-thirds");
    let listed = net.text(0, &["deploy", "federation.toml", "--dry-run"]);
    let wallets = format!(
        "Ben: {} → {}. Club must decide.",
        net.address(2),
        net.address(4)
    );
    assert_has(&listed, &["Cleo becomes a member", &wallets, "Anne", "60%"]);
    assert_eq!(listed.lines().count(), 5, "{listed}");

    let steps = deploy(&net, &[]);
    let command = advised_command(steps_of_kind(&steps, "decision")[0]).unwrap();
    net.text(1, &command.iter().map(String::as_str).collect::<Vec<_>>());
    let steps = deploy(&net, &[]);
    let pending = steps_of_kind(&steps, "difference");
    assert!(
        pending.len() == 4 && pending.iter().all(|step| step["proposal"] == 1),
        "{steps:#?}"
    );
    assert_eq!(steps.last().unwrap()["complete"], false);

    for voter in [1, 2] {
        net.text(voter, &["vote", &club, "1", "yes"]);
    }
    assert_eq!(deploy(&net, &[]).last().unwrap()["complete"], true);
    assert_eq!(names(&net, &club), ["Anne", "Ben", "Cleo"]);
    assert!(settled(&net, &[]).is_empty());
}

#[test]
fn edits_get_short_lines_and_titles() {
    let net = Net::start();
    deploy_club(&net);
    let title = || steps_of_kind(&deploy(&net, &[]), "decision")[0]["title"].clone();
    edit_file(&net, "\"Ann\"", "\"Anne-Marie Oyelaran\"");
    assert_eq!(title(), "Correct the name of Anne-Marie Oyelaran");

    edit_file(&net, "\"Ben\"", "\"Benedict Szczepanski\"");
    edit_file(&net, "rule =", "delegation = \"in-votes\", rule =");
    assert_eq!(title(), "Change the rules, and 2 other changes");
    let listed = net.text(0, &["deploy", "federation.toml", "--dry-run"]);
    assert_has(&listed, &["Club: delegation: nowhere → in votes."]);
}

#[test]
fn a_rejected_edit_is_not_proposed_again_but_the_next_edit_is() {
    let net = Net::start();
    let club = deploy_club(&net);
    edit_file(&net, "60%", "90%");
    decide_prepared(&net, &club, &[], "no");
    net.text(0, &["localnet", "time", "forward", "8d"]);
    for _ in 0..2 {
        assert_eq!(settled(&net, &[]), ["rejected"]);
    }
    edit_file(&net, "90%", "70%");
    decide_prepared(&net, &club, &[], "yes");
    assert!(settled(&net, &[]).is_empty());
}

#[test]
fn an_edit_that_nobody_voted_on_stays_pending() {
    let net = Net::start();
    let club = deploy_club(&net);
    edit_file(&net, "60%", "90%");
    let steps = deploy(&net, &[]);
    let command = advised_command(steps_of_kind(&steps, "decision")[0]).unwrap();
    net.text(1, &command.iter().map(String::as_str).collect::<Vec<_>>());
    net.text(0, &["localnet", "time", "forward", "8d"]);
    decide_prepared(&net, &club, &[], "yes");
}

#[test]
fn an_edit_changes_only_its_own_value_and_keeps_the_groups_changes() {
    let net = Net::start();
    let club = deploy_club(&net);
    decide(
        &net,
        &club,
        &["charter", "change", &club, "--period", "2d"],
        "yes",
    );
    let observer = json!({ "admit_seat": { "seat": {
        "name": "Dan", "standing": "observer", "holder": { "keys": { "wallets": [{ "cosmos": net.address(4) }] } }
    } } });
    decide(
        &net,
        &club,
        &[
            "propose",
            &club,
            "--title",
            "Dan",
            "--action",
            &observer.to_string(),
        ],
        "yes",
    );
    assert_eq!(settled(&net, &[]), ["kept", "kept"]);

    edit_file(&net, "60%\"", "75%\", budget_above = \"100ustake\"");
    decide_prepared(&net, &club, &[], "yes");
    let procedures = &net.json(0, &["charter", "show", &club])["charter"]["procedures"];
    assert_eq!(procedures[0]["name"], "budget");
    assert_eq!(procedures[1]["stages"][0]["decide"]["period"], 2 * 86_400);
    assert_eq!(settled(&net, &[]), ["kept", "kept"]);
    assert_eq!(names(&net, &club), ["Ann", "Ben", "Dan"]);
}

#[test]
fn an_edit_that_the_group_has_executed_and_then_reversed_is_not_proposed_again() {
    let net = Net::start();
    let club = deploy_club(&net);
    edit_file(&net, "60%", "90%");
    decide_prepared(&net, &club, &[], "yes");
    decide(
        &net,
        &club,
        &["charter", "change", &club, "--rule", "60%"],
        "yes",
    );
    assert_eq!(settled(&net, &[]), ["kept"]);
}

#[test]
fn the_defaults_of_a_new_release_are_no_edits() {
    let net = Net::start();
    let club = deploy_club(&net);
    // As if an earlier release had deployed the same file with another default period.
    decide(
        &net,
        &club,
        &["charter", "change", &club, "--period", "2d"],
        "yes",
    );
    let mut manifest = super::manifest(&net);
    manifest["groups"][0]["file"]["rules"] =
        net.json(0, &["charter", "show", &club])["charter"].clone();
    std::fs::write(
        net.folder.path().join("federation.manifest.json"),
        manifest.to_string(),
    )
    .unwrap();
    assert!(settled(&net, &[]).is_empty());

    edit_file(&net, "60%", "75%");
    decide_prepared(&net, &club, &[], "yes");
    assert_eq!(round(&net, &club)["period"], 2 * 86_400);
}

#[test]
fn a_deposit_is_compared_with_what_was_sent_and_not_with_the_balance() {
    let net = Net::start();
    let club = deploy_club(&net);
    let payment = format!("{}:400ustake", net.address(5));
    decide(
        &net,
        &club,
        &["propose", &club, "--title", "Rent", "--spend", &payment],
        "yes",
    );
    assert!(settled(&net, &[]).is_empty());
    assert_eq!(net.funds(&club), "100");

    edit_file(&net, "500ustake", "530ustake");
    assert_eq!(
        deploy(&net, &["--dry-run"]).last().unwrap()["complete"],
        false
    );
    assert_eq!(settled(&net, &[]), ["pending"]);
    assert!(settled(&net, &[]).is_empty());
    edit_file(&net, "530ustake", "10ustake");
    assert_eq!(settled(&net, &[]), ["kept"]);
    assert_eq!(net.funds(&club), "130");
}

#[test]
fn a_deployer_who_decides_alone_admits_many_members_and_appoints_one_in_a_single_run() {
    let net = Net::start();
    let me = member(&net, "Me", 0);
    write_file(
        &net,
        &format!("[[groups]]\nname = \"Club\"\nseats = [{me}]\n"),
    );
    deploy(&net, &[]);
    let observers = (1..=21)
        .map(|number| {
            format!(
                "{{ name = \"M{number}\", standing = \"observer\", wallet = \"0x{number:040}\" }},"
            )
        })
        .collect::<Vec<_>>()
        .concat();
    edit_file(
        &net,
        &format!("{me}]"),
        &format!("{me}{observers}]\nrepresentatives = [\"M21\"]"),
    );
    let steps = deploy(&net, &[]);
    assert_eq!(steps_of_kind(&steps, "decision").len(), 3, "{steps:#?}");
    assert_eq!(steps.last().unwrap()["complete"], true);
    assert_eq!(names(&net, &address_of(&net, "Club")).len(), 22);
}

#[test]
fn a_top_up_that_arrived_before_an_interruption_is_not_sent_again() {
    let net = Net::start();
    let club = deploy_club(&net);
    let mut interrupted = super::manifest(&net);
    edit_file(&net, "500ustake", "530ustake");
    deploy(&net, &[]);
    let coins = json!([{ "denom": "ustake", "amount": "30" }]);
    interrupted["groups"][0]["deposits"]["sending"] =
        json!({ "coins": coins, "sequence": 0, "received": "500" });
    std::fs::write(
        net.folder.path().join("federation.manifest.json"),
        interrupted.to_string(),
    )
    .unwrap();
    assert!(settled(&net, &[]).is_empty());
    assert_eq!(net.funds(&club), "530");
}
