//! `folkmoot relay`: running the relayer, submitting through it with an Ethereum key, and inspecting its state.

use super::harness::{CommandOutput, Daemon, Net, on_both_chains, program};

const HEX: &str = "4c0883a69102937d6231471b5dbb6204fe5129617082792ae468d01a3f362318";
pub const ETHEREUM: &str = "0x2c7536e3605d9c16a7a3d7b1898e529396a65c23";

on_both_chains! {
    a_ballot_of_an_ethereum_key_is_carried => submitting, 8;
    an_ethereum_key_takes_its_objection_back => objecting, 8;
    what_a_relayer_remembers_can_be_looked_at_and_set_back => inspecting, 8;
    whoever_has_no_node_signs_and_hands_in_by_a_relayer => without_a_node, 8;
}

/// Runs a command that signs with the keystore and reads `relayer.toml`.
pub fn run(net: &Net, arguments: &[&str]) -> CommandOutput {
    CommandOutput::of(&command(net, arguments).output().unwrap())
}

pub fn command(net: &Net, arguments: &[&str]) -> std::process::Command {
    let mut command = net.command(0);
    command
        .env_remove("FOLKMOOT_MNEMONIC")
        .env("FOLKMOOT_PASSPHRASE", "correct horse")
        .env("FOLKMOOT_CONFIG", "relayer.toml")
        .args(arguments);
    command
}

pub fn import(net: &Net, name: &str, secret: &str, more: &[&str]) {
    std::fs::write(net.folder.path().join("secret.txt"), secret).unwrap();
    let import = [
        "keys",
        "import",
        name,
        "--from-file",
        "secret.txt",
        "--work-factor",
        "10",
    ];
    run(net, &[import.as_slice(), more].concat()).text();
}

/// Sets up the relayer's keys and configuration, and a group of Sam and Bob, who has only an Ethereum wallet.
pub fn prepared(net: &Net) -> String {
    prepared_with(net, &[])
}

pub fn prepared_with(net: &Net, options: &[&str]) -> String {
    let members = [format!("Sam={}", net.address(1)), format!("Bob={ETHEREUM}")];
    let group = net.create_group(
        "Swim Buddies",
        &members,
        &[&["--group-account", &net.address(7)], options].concat(),
    );
    // Add a block. A simulation runs at the latest height, and seats only count from the block after their creation.
    net.json(1, &["treasury", "contribute", &group, "5ustake"]);
    import(net, "bob", HEX, &["--ethereum"]);
    let account = &net.started["accounts"][7];
    let (mnemonic, path) = (
        account["mnemonic"].as_str().unwrap(),
        account["path"].as_str().unwrap(),
    );
    import(net, "relay", mnemonic, &["--path", path]);
    let node = net.started["rpc"].as_str().unwrap();
    let config = format!(
        "nodes = [\"{node}\"]\nlisten = \"127.0.0.1:0\"\nadmin_listen = \"127.0.0.1:0\"\npoll_interval_ms = 50\n\
         groups = [{{ address = \"{group}\", key = \"relay\" }}]\n"
    );
    std::fs::write(net.folder.path().join("relayer.toml"), config).unwrap();
    group
}

fn objecting(net: Net) {
    let tony = format!("Tony={}", net.address(2));
    let group = prepared_with(&net, &["--preset", "sociocratic-circle", "--member", &tony]);
    let (_relay, started) = Daemon::start(command(&net, &["relay", "--json"]));
    let key = [
        "--key",
        "bob",
        "--relayer",
        started["api"].as_str().unwrap(),
    ];
    let bob = |words: &[&str]| run(&net, &[words, &key].concat());
    for (number, how, state) in [
        ("1", "integrated", "integrated"),
        ("2", "withdraw", "withdrawn"),
    ] {
        net.json(1, &["propose", &group, "--title", "BBQ"]);
        let error = bob(&["objection", how, &group, number]).error();
        assert!(error.contains("the group would refuse it: "), "{error}");
        net.json(2, &["vote", &group, number, "consent"]);
        let voted = net.text(1, &["vote", &group, number, "consent"]);
        assert!(voted.contains("voted consent"), "{voted}");
        bob(&["vote", &group, number, "object", "--reason", "rain"]).text();
        // This fails if the relayer got there first. Either way, the proposal moves on to resolving.
        let moved = net.run(1, &["execute", &group, number, "--move-on"]);
        let shown = net.text(0, &["group", "show", &group, "--proposal", number]);
        assert!(shown.contains("can be resolved"), "{shown}{moved:?}");
        bob(&["objection", how, &group, number]).text();
        let listed = net.json(0, &["objection", "list", &group, number]);
        assert_eq!(listed["objections"][0]["state"], state);
    }
}

fn submitting(net: Net) {
    let group = prepared(&net);
    let doctor = run(&net, &["doctor"]).text();
    assert!(
        doctor.contains("ok      configuration: relayer.toml is valid"),
        "{doctor}"
    );
    assert!(
        doctor.contains("/folkmoot.sqlite does not exist yet"),
        "{doctor}"
    );
    let (relay, started) = Daemon::start(command(&net, &["relay", "--json"]));
    let api = started["api"].as_str().unwrap();
    net.json(1, &["propose", &group, "--title", "BBQ"]);
    let vote = [
        "vote",
        &group,
        "1",
        "yes",
        "--reason",
        "hungry",
        "--key",
        "bob",
        "--relayer",
        api,
    ];
    let voted = run(&net, &[vote.as_slice(), &["--json"]].concat()).json();
    assert_eq!(voted["receipt"]["state"], "carried");
    assert_eq!(
        (&voted["seat"], &voted["proposal"]["tally"]["seats"]["yes"]),
        (&2.into(), &"1".into())
    );
    let shown = net.json(0, &["group", "show", &group, "--proposal", "1"]);
    assert_eq!(
        (&shown["ballots"][0]["by"], &shown["ballots"][0]["reason"]),
        (&ETHEREUM.into(), &"hungry".into())
    );
    let error = run(&net, &vote).error();
    assert!(
        error.contains("refused it (") && error.contains("seat 2"),
        "{error}"
    );

    let status = run(&net, &["relay", "status", "--json"]).json();
    assert_eq!(status["ballots"]["carried"], 1);
    assert_eq!(status["chain_id"], "folkmoot-local-1");
    let words = run(&net, &["relay", "status"]).text();
    assert!(
        words.contains("Ballots: 1 carried, 0 received, 0 refused"),
        "{words}"
    );
    relay.stop();
    let doctor = run(&net, &["doctor"]).text();
    assert!(doctor.contains("/folkmoot.sqlite opens"), "{doctor}");
}

fn without_a_node(net: Net) {
    let group = prepared(&net);
    let (_relay, started) = Daemon::start(command(&net, &["relay", "--json"]));
    let api = started["api"].as_str().unwrap();
    let alone = |arguments: &[&str]| {
        let mut command = program(net.folder.path());
        command
            .env("FOLKMOOT_NODE", "http://127.0.0.1:1")
            .env("FOLKMOOT_PASSPHRASE", "correct horse")
            .args(arguments)
            .args(["--relayer", api]);
        CommandOutput::of(&command.output().unwrap())
    };
    let act = r#"{"propose":{"proposal":{"title":"BBQ"}}}"#;
    let by_bob = ["--key", "bob", "--out"];
    let order = ["sign", "order", &group, "--act", act];
    alone(&[&order[..], &by_bob, &["order.json"]].concat()).text();
    let carried = alone(&["carry", "order.json", "--json"]).json();
    assert_eq!(carried["files"][0]["carried"], true, "{carried}");

    for (choice, file) in [("yes", "ballot.json"), ("no", "other.json")] {
        let ballot = ["sign", "ballot", &group, "1", choice, "--reason", "hungry"];
        alone(&[&ballot[..], &by_bob, &[file]].concat()).text();
    }
    let carried = alone(&["carry", "ballot.json"]).text();
    assert!(carried.contains("ballot.json: submitted. "), "{carried}");
    let shown = net.json(0, &["group", "show", &group, "--proposal", "1"]);
    assert_eq!(shown["ballots"][0]["reason"], "hungry", "{shown}");

    // A rejection is reported with the file's name, and doesn't affect the other files.
    let said = alone(&["carry", "other.json", "ballot.json"]);
    assert_eq!(said.code, 1, "{said:?}");
    for line in ["other.json: refused: relayer ", "ballot.json: submitted. "] {
        assert!(said.stdout.contains(line), "{line}: {said:?}");
    }
}

fn inspecting(net: Net) {
    let group = prepared(&net);
    let (relay, _) = Daemon::start(command(&net, &["relay", "--json"]));
    net.json(1, &["propose", &group, "--title", "BBQ"]);
    net.json(1, &["vote", &group, "1", "yes"]);
    relay.stop();
    let jobs = run(&net, &["relay", "duties", "--json"]).json();
    assert!(jobs["duties"].is_array() && jobs["more"] == false, "{jobs}");
    let error = run(&net, &["relay", "retry", "no-such-job"]).error();
    assert!(error.contains("job no-such-job is unknown"), "{error}");
    let none = run(&net, &["relay", "retry", "--all"]).text();
    assert!(none.contains("No job has failed."), "{none}");
    let moved = run(&net, &["relay", "replay", "--from", "1", "--json"]).json();
    assert_eq!(moved["next_height"], 1);
    let status = run(&net, &["relay", "status", "--json"]).json();
    assert_eq!(
        (&status["next_height"], &status["running"]),
        (&1.into(), &false.into())
    );
    assert_eq!(status["behind"], status["height"]);
    let error = run(&net, &["relay", "replay", "--from", "99999"]).error();
    assert!(error.contains("height 99999 is in the future"), "{error}");
}

#[test]
fn a_relayer_without_keys_or_with_a_wrong_passphrase_does_not_start() {
    let net = Net::start();
    prepared(&net);
    let mut wrong = command(&net, &["relay"]);
    let error =
        CommandOutput::of(&wrong.env("FOLKMOOT_PASSPHRASE", "wrong").output().unwrap()).error();
    assert!(error.contains("/keys/relay.age"), "{error}");
    let mut none = command(&net, &["relay"]);
    let error = CommandOutput::of(&none.env("FOLKMOOT_GROUPS", "[]").output().unwrap()).error();
    assert!(
        error.contains("the configuration names no key to sign with"),
        "{error}"
    );
}
