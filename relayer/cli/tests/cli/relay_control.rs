//! Inspecting and controlling a running relayer, even while its node is down.

use harness::wait;
use serde_json::Value;

use super::harness::{CommandOutput, Daemon, Net};
use super::operator::{command, prepared, run};

fn relay(net: &Net) -> Daemon {
    let mut relay = command(net, &["relay", "--json"]);
    relay.env("FOLKMOOT_LISTEN", "127.0.0.1:0");
    relay.env("FOLKMOOT_ADMIN_LISTEN", "127.0.0.1:0");
    Daemon::start(relay).0
}

/// Polls `ask` until its result satisfies `is_right`.
fn until(what: &str, ask: impl Fn() -> Value, is_right: impl Fn(&Value) -> bool) {
    wait::until_ok(|| {
        let answer = ask();
        is_right(&answer)
            .then_some(())
            .ok_or_else(|| format!("{what}: {answer}"))
    });
}

#[test]
fn a_job_can_be_skipped_and_retried_on_a_running_relayer() {
    let net = Net::start();
    let group = prepared(&net);
    run(&net, &["relay", "init"]).text();
    relay(&net).stop();
    let key = format!("{group}/1/execute");
    run(&net, &["relay", "skip", &key]).text();
    let running = relay(&net);
    net.json(1, &["treasury", "contribute", &group, "50ustake"]);
    let spend = format!("{}:20ustake", net.address(2));
    net.json(
        1,
        &["propose", &group, "--title", "Paddles", "--spend", &spend],
    );
    net.json(1, &["vote", &group, "1", "yes"]);

    let plan = run(&net, &["relay", "plan", "--json"]).json();
    assert_eq!(plan["due"][0]["key"], key.as_str(), "{plan}");
    assert_eq!(plan["due"][0]["next"], "skipped");
    let words = run(&net, &["relay", "explain", &key]).text();
    assert!(words.contains("skipped by the operator"), "{words}");
    let jobs = run(&net, &["relay", "duties"]).text();
    assert!(jobs.contains(&key), "{jobs}");

    run(&net, &["relay", "skip", &key, "--undo"]).text();
    let proposal = || net.json(0, &["group", "show", &group, "--proposal", "1"]);
    until("it is executed", proposal, |shown| {
        shown["proposal"]["status"] == "executed" || shown["status"] == "executed"
    });
    let explain = || run(&net, &["relay", "explain", &key, "--json"]).json();
    until("the book has it", explain, |explained| {
        explained["entry"]["state"] == "done"
    });
    let explained = explain();
    assert_eq!(explained["why_not"], "it is done", "{explained}");
    assert!(
        explained["cost"]["gas_used"].as_u64() > Some(0),
        "{explained}"
    );

    // Replay the chain from the start while the relayer is running.
    let moved = run(&net, &["relay", "replay", "--from", "1", "--json"]).json();
    assert_eq!(moved["next_height"], 1);
    let status = || run(&net, &["relay", "status", "--json"]).json();
    until("it has read all again", status, |status| {
        status["behind"] == 0
    });
    running.stop();
}

#[test]
fn relay_check_suggests_fixes_and_jobs_are_listed_without_a_node() {
    let net = Net::start();
    let group = prepared(&net);
    run(&net, &["relay", "init"]).text();
    let said = run(&net, &["relay", "check"]);
    assert_eq!(said.code, 0, "{said:?}");
    for found in [
        "behind the most advanced node",
        "names wasm1",
        "enough to submit",
        "are free in",
    ] {
        assert!(said.stdout.contains(found), "{found}: {}", said.stdout);
    }
    relay(&net).stop();

    let file = net.folder.path().join("relay.toml");
    let config = std::fs::read_to_string(&file).unwrap();
    let wrong = config.replace(&group, &net.address(3));
    std::fs::write(
        &file,
        wrong.replace("nodes = [", "nodes = [\"http://127.0.0.1:1\", "),
    )
    .unwrap();
    let said = run(&net, &["relay", "check"]);
    assert_eq!(said.code, 1, "{said:?}");
    assert!(
        said.stdout.contains("there is no group at"),
        "{}",
        said.stdout
    );
    assert!(
        said.stdout.contains("http://127.0.0.1:1 does not answer"),
        "{}",
        said.stdout
    );

    let folder = net.stop();
    let alone = |arguments: &[&str]| {
        let mut command = super::harness::program(folder.path());
        CommandOutput::of(&command.arg("relay").args(arguments).output().unwrap())
    };
    let status = alone(&["status", "--json"]).json();
    assert!(
        status["node_error"].is_string() && status["duties"]["done"].is_u64(),
        "{status}"
    );
    let key = format!("{group}/1/execute");
    alone(&["skip", &key]).text();
    assert!(alone(&["duties"]).text().contains(&key));
    assert!(
        alone(&["retry", "--all"])
            .text()
            .contains("No job has failed")
    );
    alone(&["replay", "--from", "1"]).text();
}

#[test]
fn a_fresh_key_gets_coins_and_the_test_chain_moves_on() {
    let net = Net::start();
    run(&net, &["keys", "new", "anna", "--work-factor", "10"]).text();
    let funded = run(&net, &["keys", "fund", "anna", "70000ustake", "--json"]).json();
    assert_eq!(funded["amount"]["amount"], "70000");
    let doctor = run(&net, &["doctor"]).text();
    assert!(doctor.contains("has 70000 ustake"), "{doctor}");

    let mined = run(&net, &["localnet", "mine", "1", "--json"]).json();
    let later = run(&net, &["localnet", "time", "forward", "7d", "--json"]).json();
    let passed = later["time"].as_u64().unwrap() - mined["time"].as_u64().unwrap();
    assert!((604_800..604_800 + 600).contains(&passed), "{passed}");
    let more = run(&net, &["localnet", "mine", "10", "--json"]).json();
    assert_eq!(
        more["height"].as_u64().unwrap(),
        later["height"].as_u64().unwrap() + 10
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn relay_check_does_not_blame_a_group_for_the_nodes_error() {
    let net = Net::start();
    let group = prepared(&net);
    let node = net.started["rpc"].as_str().unwrap();
    let proxy = faults::Proxy::before(node).await.unwrap();
    run(&net, &["relay", "init", "--node", &proxy.url()]).text();
    proxy.set(faults::Rule::of(faults::Fault::Status(502)).about(&group));

    let said = run(&net, &["relay", "check"]);
    assert_ne!(said.code, 0, "{said:?}");
    assert!(said.stdout.contains("502"), "{}", said.stdout);
    assert!(said.stdout.contains("check the node"), "{}", said.stdout);
    for advice in ["remove it", "a group's address"] {
        assert!(!said.stdout.contains(advice), "{}", said.stdout);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn relay_check_does_not_blame_the_node_for_a_contract_that_is_not_a_group() {
    let net = Net::start();
    let group = prepared(&net);
    let node = net.started["rpc"].as_str().unwrap();
    let proxy = faults::Proxy::before(node).await.unwrap();
    run(&net, &["relay", "init", "--node", &proxy.url()]).text();
    // The relayer needs only a joint group's charter, and can do without its batch, so just the check of the accounts meets this answer.
    proxy.set(faults::Rule::of(faults::Fault::Exchanged).about(r#"{"charter":"#));

    let said = run(&net, &["relay", "check"]);
    assert_ne!(said.code, 0, "{said:?}");
    assert!(said.stdout.contains(&group), "{}", said.stdout);
    assert!(!said.stdout.contains("check the node"), "{}", said.stdout);
}
