//! A deployment file that names an oversight group.

use serde_json::Value;

use super::{deploy, edit_file, manifest, steps_of_kind, write_file};
use crate::cli::harness::{Net, assert_has};

/// A group whose only member is this account. The deployer is account 0.
fn group(net: &Net, name: &str, charter: &str, account: usize) -> String {
    let wallet = net.address(account);
    format!(
        "[[groups]]\nname = \"{name}\"\ncharter = {{ {charter} }}\nseats = [{{ name = \"Ann\", wallet = \"{wallet}\" }}]\n"
    )
}

fn team(net: &Net, house: &str) -> String {
    let charter = format!("preset = \"cell\", delay = \"1d\", house = \"{house}\"");
    group(net, "Team", &charter, 0)
}

fn funders(net: &Net, account: usize) -> String {
    group(net, "Funders", "preset = \"stakeholder-group\"", account)
}

fn address(net: &Net, place: usize) -> String {
    let address = &manifest(net)["groups"][place]["address"];
    address.as_str().unwrap().to_owned()
}

#[test]
fn both_groups_decide_and_the_team_gets_the_presets_reviews() {
    let net = Net::start();
    write_file(&net, &(team(&net, "Funders@7d") + &funders(&net, 0)));
    let first = net.text(0, &["deploy", "federation.toml"]);
    assert_has(
        &first,
        &[
            "Team has to decide: Ask Funders to review our decisions. Its members have voted on proposal 1",
            "Funders has decided: Review the decisions of Team.",
        ],
    );

    net.text(0, &["localnet", "time", "forward", "15d"]);
    assert_eq!(deploy(&net, &[]).last().unwrap()["complete"], true);
    let house = format!("{}@7d", address(&net, 1));
    let options = ["--preset", "cell", "--delay", "1d", "--house", &house];
    let preset = net.json(0, &[&["charter", "show"], &options[..]].concat());
    let in_force = net.json(0, &["charter", "show", &address(&net, 0)]);
    assert_eq!(in_force["charter"], preset["charter"]);
    assert!(steps_of_kind(&deploy(&net, &[]), "decision").is_empty());
}

#[test]
fn an_existing_oversight_group_is_named_by_its_address() {
    let net = Net::start();
    write_file(&net, &funders(&net, 1));
    deploy(&net, &[]);
    let funders = address(&net, 0);
    std::fs::remove_file(net.folder.path().join("federation.manifest.json")).unwrap();
    write_file(&net, &team(&net, &format!("{funders}@7d")));
    deploy(&net, &[]);

    let waiting = &manifest(&net)["decisions"][1];
    assert_eq!(waiting["group"], "Funders");
    assert_eq!(waiting["proposal"], Value::Null);
    let action = &waiting["actions"][0];
    assert_eq!(action["become_house"]["group"], address(&net, 0));
    let action = action.to_string();
    net.text(
        1,
        &["propose", &funders, "--title", "Yes", "--action", &action],
    );
    deploy(&net, &[]);
    let proposed = &manifest(&net)["decisions"][1];
    assert_eq!(proposed["proposal"], 1);
    assert_eq!(proposed.get("actions"), None);
}

#[test]
fn a_wrong_oversight_group_is_reported_before_anything_is_sent() {
    let net = Net::start();
    let nobody = format!("{}@7d", net.address(1));
    for (house, part) in [
        ("Funders", "such as \"Funders@7d\""),
        ("Founders@7d", "nor an address: choose from Funders, Team"),
        ("Team@7d", "it can't be its own oversight group"),
        ("Funders@1d", "Funders can't respond within 1 d"),
        (nobody.as_str(), "there is no group at"),
    ] {
        write_file(&net, &(team(&net, house) + &funders(&net, 0)));
        let error = net.error(0, &["deploy", "federation.toml"]);
        assert_has(&error, &["group Team: ", part]);
    }
    let listed = net.json(0, &["group", "list"]);
    assert_eq!(listed["groups"], Value::Array(vec![]));
}

#[test]
fn a_team_gets_its_deposit_once_reviews_of_the_files_length_are_in_force() {
    let net = Net::start();
    let team = team(&net, "Funders@7d").replace(
        " }\nseats",
        ", review_period = \"12d\", review_blocks = 5 }\nseats",
    );
    write_file(
        &net,
        &format!("{team}deposit = \"300ustake\"\n{}", funders(&net, 0)),
    );
    let first = net.run(0, &["deploy", "federation.toml"]);
    assert_has(&first.stderr, &["Funders gets neither webhooks nor mail"]);
    assert_has(&first.text(), &["once its oversight is in force"]);
    let team = address(&net, 0);
    assert_eq!(net.funds(&team), "nothing");

    net.text(0, &["localnet", "time", "forward", "15d"]);
    for _ in 0..2 {
        assert_eq!(deploy(&net, &[]).last().unwrap()["complete"], true);
        assert_eq!(net.funds(&team), "300");
    }
    let rules = net.json(0, &["charter", "show", &team]).to_string();
    assert_has(&rules, &["\"window\":1036800", "\"min_height_delta\":5"]);
}

#[test]
fn the_oversight_group_decides_on_removing_house_from_the_file() {
    let net = Net::start();
    write_file(&net, &(team(&net, "Funders@7d") + &funders(&net, 0)));
    deploy(&net, &[]);
    net.text(0, &["localnet", "time", "forward", "15d"]);
    deploy(&net, &[]);

    edit_file(&net, "Funders@7d", "Funders@9d");
    let error = net.error(0, &["deploy", "federation.toml"]);
    assert_has(
        &error,
        &["the response time of 7 d is part of the agreement"],
    );
    edit_file(&net, ", house = \"Funders@9d\"", "");
    let listed = net.text(0, &["deploy", "federation.toml", "--dry-run"]);
    assert_has(
        &listed,
        &["Funders stops reviewing its decisions. Funders must decide."],
    );
    deploy(&net, &[]);
    net.text(0, &["localnet", "time", "forward", "15d"]);
    // A relayer would do this, and so find that nobody has to review the change any more.
    net.text(0, &["execute", &address(&net, 0), "2", "--refer"]);
    net.text(0, &["localnet", "time", "forward", "2d"]);
    let steps = deploy(&net, &[]);
    assert_eq!(steps.last().unwrap()["complete"], true, "{steps:#?}");
}
