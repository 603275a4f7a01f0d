//! The same commands work for an Ethereum key, through a relayer, as for a Cosmos key, by transaction.

use super::harness::{CommandOutput, Daemon, Net, assert_has};
use super::relay::{command, prepared_with, run};

#[test]
fn an_ethereum_key_works_with_the_ordinary_commands() {
    let net = Net::start();
    let options = ["--preset", "association", "--delegation", "in-votes"];
    let group = prepared_with(&net, &options);
    let (_relay, started) = Daemon::start(command(&net, &["relay", "--json"]));
    let bob = |arguments: &[&str]| {
        let mut command = command(&net, arguments);
        command
            .env("FOLKMOOT_KEY", "bob")
            .env("FOLKMOOT_RELAYER", started["api"].as_str().unwrap());
        CommandOutput::of(&command.output().unwrap())
    };
    net.json(1, &["propose", &group, "--title", "First"]);
    let spend = [
        "propose",
        &group,
        "--title",
        "BBQ",
        "--spend",
        "Sam:9ustake",
    ];
    let dry = bob(&[&spend[..], &["--dry-run"]].concat()).text();
    assert_has(&dry, &["#2 BBQ would be opened", "Nothing was signed"]);
    let opened = bob(&spend).text();
    let told = [
        "#2 BBQ is open",
        "Voting is open until",
        "Warning: action 1",
    ];
    assert_has(&opened, &told);
    let error = bob(&["withdraw", &group, "1"]).error();
    assert_has(&error, &["the group would refuse it: "]);
    let withdrawn = bob(&["withdraw", &group, "2", "--json"]).json();
    assert_eq!(withdrawn["receipt"]["state"], "carried");
    let shown = net.json(0, &["group", "show", &group, "--proposal", "2"]);
    assert_has(&shown["proposal"]["status"].to_string(), &["withdrawn"]);

    bob(&["delegate", "to", &group, "Sam", "--for", "9d"]).text();
    let listed = net.json(0, &["delegate", "list", &group]);
    assert_eq!(listed["delegations"][0]["name"], "Bob");
    let offered = bob(&["seat", "add-wallet", &group, &net.address(3)]).text();
    assert_has(
        &offered,
        &[&format!("has invited wallet {}", net.address(3))],
    );
    bob(&["treasury", "pay-out", &group, &net.address(4)]).text();
    let error = bob(&["treasury", "stake", &group, "5ustake"]).error();
    assert_has(&error, &["can't send the transaction that this needs"]);
    assert_has(
        &bob(&["leave", &group, "--yes"]).text(),
        &["Bob (member 2) has left"],
    );
    assert_has(&bob(&["leave", &group]).error(), &["is not a member of"]);
}

#[test]
fn an_order_that_opens_a_joint_proposal_reports_its_number() {
    let net = Net::start();
    let group = prepared_with(&net, &[]);
    let seats = [
        format!("Sam={}", net.address(1)),
        format!("Club=group:{group}@3d"),
    ];
    let joint = net.create_group("Joint", &seats, &[]);
    net.json(1, &["join", &group, &joint, "--lead-time", "3d"]);
    net.json(1, &["propose", &group, "--title", "T", "--appoint", "Bob"]);
    for number in ["1", "2"] {
        net.json(1, &["vote", &group, number, "yes"]);
    }
    net.json(0, &["localnet", "time", "forward", "8d"]);
    for number in ["1", "2"] {
        net.json(1, &["execute", &group, number]);
    }
    net.json(1, &["propose", &joint, "--title", "First"]);
    let (_relay, started) = Daemon::start(command(&net, &["relay", "--json"]));
    let bob = [
        "--key",
        "bob",
        "--relayer",
        started["api"].as_str().unwrap(),
    ];
    let propose = ["propose", &group, "--upstream", &joint, "--title", "BBQ"];
    let opened = run(&net, &[&propose[..], &bob].concat()).text();
    assert_has(
        &opened,
        &["#2 BBQ is open in Joint", "Voting is open until"],
    );
}

#[test]
fn an_order_that_is_not_relayed_is_not_reported_as_done() {
    let net = Net::start();
    let group = prepared_with(&net, &[]);
    let leave = |more: &[&str]| {
        run(
            &net,
            &[&["leave", &group, "--yes", "--key", "bob"], more].concat(),
        )
    };
    assert_has(&leave(&[]).error(), &["its signed action with --relayer"]);
    let error = leave(&["--relayer", "localhost:8080"]).error();
    assert_has(&error, &["such as http://localhost:8080"]);
    let error = leave(&["--relayer", "https://127.0.0.1:1"]).error();
    assert_has(&error, &["does not answer", "write http://127.0.0.1:1"]);

    // A fake relayer that accepts everything and submits nothing.
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let listener = runtime.block_on(tokio::net::TcpListener::bind("127.0.0.1:0"));
    let listener = listener.unwrap();
    let idle = format!("http://{}", listener.local_addr().unwrap());
    let answer = || async { r#"{"receipt":"r1","state":"received"}"# };
    runtime.spawn(axum::serve(listener, axum::Router::new().fallback(answer)).into_future());
    let error = leave(&["--relayer", &idle, "--wait", "1s"]).error();
    assert_has(&error, &["did not submit it within 1 s", "/receipts/r1"]);
}
