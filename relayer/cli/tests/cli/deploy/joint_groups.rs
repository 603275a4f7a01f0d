//! Joint groups in a deployment: their wait for the founding groups, and the commands that members are told to run.

use std::fs;
use std::process::Command;

use harness::http;
use serde_json::Value;

use super::{address_of as address, advised_command, deploy, steps_of_kind, write_file};
use crate::cli::harness::{CommandOutput, Daemon, Net, assert_has, program};

fn club(name: &str, wallet: &str) -> String {
    format!(
        "[[groups]]\nname = \"{name}\"\nseats = [{{ name = \"Ann\", wallet = \"{wallet}\" }}]\n"
    )
}

fn joint(name: &str, members: [&str; 2], lead_time: &str) -> String {
    let seats =
        members.map(|member| format!("{{ group = \"{member}\", lead_time = \"{lead_time}\" }}"));
    format!(
        "[[groups]]\nname = \"{name}\"\ncharter = {{ preset = \"equal-partnership\" }}\nseats = [{}]\n",
        seats.join(", ")
    )
}

/// The deployer's club joins at once, and the other never does.
fn write_stall(net: &Net, more: &str) {
    let clubs = club("Mill", &net.address(0)) + &club("Farm", &net.address(1));
    write_file(
        net,
        &(clubs + &joint("Stall", ["Mill", "Farm"], "3d") + more),
    );
}

/// Has the deployer's club decide to propose a payment to itself, and returns how many proposals the joint group has then.
fn proposes_alone(net: &Net) -> usize {
    let (mill, stall) = (address(net, "Mill"), address(net, "Stall"));
    let propose = ["propose", &mill, "--upstream", &stall, "--by-decision"];
    let payment = ["--title", "Ours", "--spend", &format!("{mill}:100ustake")];
    let opened = net.json(0, &[&propose[..], &payment].concat());
    let number = opened["proposal"].to_string();
    net.text(0, &["vote", &mill, &number, "yes"]);
    net.run(0, &["execute", &mill, &number]);
    let shown = net.json(0, &["group", "show", &stall, "--proposals", "--all"]);
    shown["proposals"].as_array().map_or(0, Vec::len)
}

#[test]
fn the_first_group_to_join_waits_and_the_deposit_returns() {
    let net = Net::start();
    write_stall(&net, "deposit = \"400ustake\"");
    let plan = net.text(0, &["deploy", "federation.toml"]);
    let heir = format!("The heir is {}, the account that creates", net.address(0));
    assert_has(&plan, &["however long that takes", &heir]);

    net.text(0, &["localnet", "time", "forward", "367d"]);
    assert_eq!(proposes_alone(&net), 0);
    let stall = address(&net, "Stall");
    let shown = net.text(0, &["group", "show", &stall]);
    assert_has(&shown, &["Waiting for Farm to join", "once one more has"]);
    let wound_up = net.text(5, &["group", "wind-up", &stall]);
    assert_has(&wound_up, &["This returns 1 contribution"]);
    assert_eq!(net.funds(&stall), "0");
}

#[test]
fn a_file_can_turn_the_wait_off_and_a_late_partner_sees_the_open_payments() {
    let net = Net::start();
    write_stall(&net, "wait_for_groups = 30");
    let error = net.error(0, &["deploy", "federation.toml"]);
    assert_has(&error, &["wait_for_groups \"30\": write 0 for no wait"]);
    write_stall(&net, "wait_for_groups = 0");
    let plan = net.text(0, &["deploy", "federation.toml"]);
    assert_has(&plan, &["The first to join can decide alone"]);
    assert_eq!(proposes_alone(&net), 1);

    let (farm, stall) = (address(&net, "Farm"), address(&net, "Stall"));
    let join = net.run(1, &["join", &farm, &stall, "--lead-time", "3d"]);
    let shown = net.text(1, &["group", "show", &farm, "--proposal", "1"]);
    for text in [&join.stderr, &shown] {
        assert_has(text, &["These payments are open in", "“Ours”: 100 ustake"]);
    }
}

#[test]
fn by_default_one_of_two_partners_cannot_pay_itself_while_the_other_is_silent() {
    let net = Net::start();
    let clubs = club("Mill", &net.address(0)) + &club("Farm", &net.address(0));
    let stall = joint("Stall", ["Mill", "Farm"], "3d");
    let stall = stall.replace("preset = \"equal-partnership\"", "");
    write_file(&net, &(clubs + &stall + "deposit = \"400ustake\""));
    deploy(&net, &[]);
    assert_eq!(proposes_alone(&net), 1);
    let (mill, stall) = (address(&net, "Mill"), address(&net, "Stall"));
    net.text(0, &["execute", &stall, "1", "--fan-out"]);
    net.text(0, &["vote", &mill, "3", "yes"]);
    net.text(0, &["execute", &mill, "3", "--roll-up"]);
    net.text(0, &["localnet", "time", "forward", "8d"]);
    net.error(0, &["execute", &stall, "1"]);
    assert_eq!(net.funds(&stall), "400");
}

#[test]
fn a_joint_proposal_says_whose_vote_came_too_late() {
    let net = Net::start();
    let clubs = club("Mill", &net.address(0)) + &club("Farm", &net.address(0));
    write_file(&net, &(clubs + &joint("Stall", ["Mill", "Farm"], "3d")));
    deploy(&net, &[]);
    assert_eq!(proposes_alone(&net), 1);
    let (farm, stall) = (address(&net, "Farm"), address(&net, "Stall"));
    net.text(0, &["execute", &stall, "1", "--fan-out"]);
    net.text(0, &["vote", &farm, "2", "yes"]);
    net.text(0, &["localnet", "time", "forward", "8d"]);
    net.run(0, &["execute", &farm, "2", "--roll-up"]);

    let shown = net.text(0, &["group", "show", &stall, "--proposal", "1"]);
    let late: Vec<_> = shown
        .lines()
        .filter(|line| line.contains("arrived late"))
        .collect();
    assert!(late.len() == 1 && late[0].contains("Farm"), "{shown}");

    let error = net.error(0, &["propose", &stall, "--title", "Mine"]);
    assert_has(&error, &["--through"]);
}

/// A member with a new key and no coins, whose variables name only her keystore.
fn member(net: &Net) -> Command {
    let mut command = program(net.folder.path());
    command.env("FOLKMOOT_KEYSTORE", "anns-keys");
    command.env("FOLKMOOT_PASSPHRASE", "correct horse");
    command
}

/// Starts the relayer, and records the address that it got in its settings.
fn start_relayer(net: &Net) -> (Daemon, String) {
    let mut relay = program(net.folder.path());
    relay
        .args(["relay", "--home", "relayer", "--json"])
        .env("FOLKMOOT_LISTEN", "127.0.0.1:0")
        .env("FOLKMOOT_ADMIN_LISTEN", "127.0.0.1:0");
    let (daemon, started) = Daemon::start(relay);
    let url = started["api"].as_str().unwrap().to_owned();
    let path = net.folder.path().join("relayer/relay.toml");
    let settings = fs::read_to_string(&path).unwrap();
    // Without the web app, `deploy` prints commands in place of links.
    let settings = settings.replace("pages = true", "pages = false");
    fs::write(path, format!("public_url = \"{url}\"\n{settings}")).unwrap();
    (daemon, url)
}

/// Runs the command in a step's advice, if it has one that acts.
fn follow(net: &Net, step: &Value) {
    let Some(mut command) = advised_command(step) else {
        return;
    };
    // Ann is in both of the stall's groups.
    if step["group"] == "Stall" && command[0] == "join" {
        command.extend(["--through".to_owned(), address(net, "Farm")]);
    }
    let output = member(net).args(command).output();
    CommandOutput::of(&output.unwrap()).text();
}

/// Votes Yes on a club's open votes for a joint group.
fn vote_on_joint_proposals(net: &Net, club: &str, relayer: &str) {
    let club = address(net, club);
    let shown = net.json(0, &["group", "show", &club, "--proposals"]);
    for proposal in shown["proposals"].as_array().into_iter().flatten() {
        if proposal["status"] == "open" && proposal["title"] == "Join Union" {
            let number = proposal["proposal"].to_string();
            let vote = ["vote", &club, &number, "yes", "--relayer", relayer];
            let node = ["--node", net.started["rpc"].as_str().unwrap()];
            member(net).args(vote).args(node).output().unwrap();
        }
    }
}

#[test]
fn a_member_without_coins_completes_three_levels_with_the_printed_commands() {
    // Rounds in which the relayer is still at work change nothing.
    const MAX_ROUNDS: usize = 300;
    let net = Net::start();
    let new_key = ["keys", "new", "ann", "--work-factor", "10", "--json"];
    let key = CommandOutput::of(&member(&net).args(new_key).output().unwrap()).json();
    let wallet = key["address"].as_str().unwrap();
    let file = [
        "[relayer]\nhome = \"relayer\"\ndeposit = \"900000000ustake\"\n".to_owned(),
        club("Ann's Mill", wallet),
        club("Farm", wallet),
        club("Shop", wallet),
        joint("Stall", ["Ann's Mill", "Farm"], "3d"),
        joint("Union", ["Stall", "Shop"], "7d"),
    ];
    write_file(&net, &file.concat());
    deploy(&net, &["--localnet"]);

    let mut alone = member(&net);
    alone.args(["propose", &address(&net, "Farm"), "--title", "Hello"]);
    alone.args(["--node", net.started["rpc"].as_str().unwrap()]);
    let error = CommandOutput::of(&alone.output().unwrap()).error();
    assert_has(&error, &["can't pay", "--relayer"]);

    let (relayer, url) = start_relayer(&net);
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let page = runtime.block_on(async { http::client().get(&url).send().await?.text().await });
    assert_has(&page.unwrap(), &["<html"]);

    let mut steps = Vec::new();
    for _ in 0..MAX_ROUNDS {
        steps = deploy(&net, &["--localnet"]);
        if steps.last().unwrap()["complete"] == true {
            break;
        }
        for step in steps_of_kind(&steps, "decision") {
            follow(&net, step);
        }
        for club in ["Ann's Mill", "Farm"] {
            vote_on_joint_proposals(&net, club, &url);
        }
    }
    assert_eq!(steps.last().unwrap()["complete"], true, "{steps:#?}");
    let union = net.json(0, &["group", "show", &address(&net, "Union")]);
    assert_eq!(union["group"]["electorate"]["seats"], 2);
    relayer.stop();
}
