//! `folkmoot demo --node`: running the demo repeatedly on an existing chain.

use serde_json::{Value, json};

use super::harness::{Net, on_both_chains};

on_both_chains! {
    the_demo_is_told_on_a_chain_that_is_there => run_demo, 1;
}

fn run_demo(net: Net) {
    let node = net.started["rpc"].as_str().unwrap();
    let demo = ["demo", "--once", "--node", node, "--json"];
    let told = net.run(0, &demo).text();
    let steps: Vec<Value> = told
        .lines()
        .map(|line| serde_json::from_str(line).unwrap())
        .collect();
    assert_eq!(steps[0]["rpc"], node);
    let decided = steps.iter().filter(|step| step["step"] == "decided");
    let days: Vec<&Value> = decided.map(|step| &step["day"]).collect();
    assert_eq!(days, [0, 3], "{told}");
    let last = steps.last().unwrap();
    assert_eq!(last["step"], "done");
    let treasuries = json!({ "committee": 0, "oem": 2_600, "swim_buddies": 300, "caterer": 500 });
    assert_eq!(last["treasuries"], treasuries);

    // A second run creates its own people and groups, and uses the requested time scale.
    let again = ["demo", "--once", "--node", node, "--time-scale", "5760"];
    let words = net.text(0, &[&again[..], &["--yes"]].concat());
    assert!(words.contains("Day 3, "), "{words}");
    let error = net.error(0, &["demo", "--node", node, "--key", "nobody"]);
    assert!(error.contains("there is no key nobody"), "{error}");
}

#[test]
fn the_demo_reports_missing_prerequisites_before_it_starts() {
    let net = Net::start();
    let node = net.started["rpc"].as_str().unwrap();
    let price = ["demo", "--node", node, "--gas-price", "2000"];
    let error = net.error(0, &price);
    assert!(error.contains("but the story needs up to "), "{error}");
    let said = net.run(0, &["demo", "--node", node, "--time-scale", "7"]);
    assert_eq!(said.code, 2);
    let expected = "time scale 7 does not divide the 86400 seconds of a day";
    assert!(said.stderr.contains(expected), "{said:?}");
}

#[test]
fn the_demo_does_not_move_the_time_of_other_groups_unasked() {
    let net = Net::start();
    net.create_group("Club", &[format!("Ann={}", net.address(0))], &[]);
    let node = net.started["rpc"].as_str().unwrap();
    let error = net.error(0, &["demo", "--once", "--node", node]);
    assert!(error.contains("already has 1 group"), "{error}");
    assert!(error.contains("--yes"), "{error}");
}
