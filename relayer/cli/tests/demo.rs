//! `folkmoot demo`.

#![expect(
    clippy::unwrap_used,
    reason = "helpers of tests stand outside of functions marked as tests"
)]

use std::process::Output;

use serde_json::{Value, json};
use test_support::program;

fn folkmoot(arguments: &[&str]) -> Output {
    let folder = tempfile::tempdir().unwrap();
    let binary = program::binary_or(env!("CARGO_BIN_EXE_folkmoot"));
    let mut command = program::command(binary, folder.path());
    command.args(arguments).output().unwrap()
}

#[test]
fn the_demo_reports_each_step_as_json_and_succeeds() {
    let told = folkmoot(&["demo", "--once", "--json"]);
    assert!(
        told.status.success(),
        "{}",
        String::from_utf8_lossy(&told.stderr)
    );
    let lines = String::from_utf8(told.stdout).unwrap();
    let steps: Vec<Value> = lines
        .lines()
        .map(|line| serde_json::from_str(line).unwrap())
        .collect();
    assert!(steps.iter().all(|step| step["step"].is_string()), "{lines}");
    let decided: Vec<_> = steps
        .iter()
        .filter(|step| step["step"] == "decided")
        .collect();
    let figures = |step: &Value| {
        [
            step["share_percent"].clone(),
            step["quorum_percent"].clone(),
            step["day"].clone(),
        ]
    };
    assert_eq!(figures(decided[0]), [75, 100, 0].map(Value::from));
    assert_eq!(figures(decided[1]), [60, 80, 3].map(Value::from));
    let signals = steps.iter().filter(|step| step["signal"] == "yes").count();
    assert_eq!(signals, 2);
    let paid = steps.iter().find(|step| step["step"] == "paid").unwrap();
    assert_eq!(paid["amount"], 500);
    let last = steps.last().unwrap();
    assert_eq!(last["step"], "done");
    let treasuries = json!({ "committee": 0, "oem": 2_600, "swim_buddies": 300, "caterer": 500 });
    assert_eq!(last["treasuries"], treasuries);
}

#[test]
fn the_demo_prints_plain_lines_without_a_terminal() {
    let told = folkmoot(&["demo", "--once"]);
    assert!(
        told.status.success(),
        "{}",
        String::from_utf8_lossy(&told.stderr)
    );
    let words = String::from_utf8(told.stdout).unwrap();
    let words = words.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(!words.contains('\u{1b}'), "colours are for terminals");
    assert!(!words.contains("$500"), "the demo's pages show euros");
    for part in [
        "75% in favour",
        "60% in favour",
        "Day 3, ",
        "pays 500 EUR to the caterer",
        "2,600",
    ] {
        assert!(words.contains(part), "{part} is missing in\n{words}");
    }
}

#[test]
fn another_story_can_be_selected_by_name() {
    let told = folkmoot(&["demo", "--once", "--story", "two-houses"]);
    let log = String::from_utf8_lossy(&told.stderr);
    assert!(told.status.success(), "{log}");
    assert!(!log.contains("job failed"), "{log}");
    let words = String::from_utf8(told.stdout).unwrap();
    let words = words.split_whitespace().collect::<Vec<_>>().join(" ");
    for part in [
        "What Folkmoot refuses to do",
        "21 days instead of 14",
        "The pool has 10,000 EUR left.",
        "can override one objection but not two",
        "Four of the five vote yes, and Lea objects again",
        "the veto fails, because two of the five are not enough",
        "vetoed for breaking an agreement",
        "She gets back the 4,000 EUR that she didn't pledge",
        "she gets back 2,000 EUR",
    ] {
        assert!(words.contains(part), "{part} is missing in\n{words}");
    }
}

#[test]
fn the_barbecue_is_told_on_two_chains_with_two_web_addresses() {
    let told = folkmoot(&["demo", "--story", "two-sites", "--once", "--json"]);
    let lines = String::from_utf8(told.stdout).unwrap();
    let log = String::from_utf8_lossy(&told.stderr);
    assert!(told.status.success(), "{lines}\n{log}");
    assert!(!log.contains("can't sync"), "{log}");
    let steps = lines
        .lines()
        .map(|line| serde_json::from_str(line).unwrap());
    let steps: Vec<Value> = steps.collect();
    let all = |name: &str| {
        steps
            .iter()
            .filter(|step| step["step"] == name)
            .collect::<Vec<_>>()
    };
    let started = all("started");
    assert_ne!(started[0]["rpc"], started[1]["rpc"]);
    assert_ne!(started[0]["api"], started[1]["api"]);
    assert_eq!(all("decided_to_join").len(), 2);
    let decided = all("decided").into_iter();
    let tallies = decided.map(|step| json!([step["group"], step["yes"], step["no"]]));
    assert_eq!(
        tallies.collect::<Vec<_>>(),
        [
            json!(["Swim Buddies", 3, 1]),
            json!(["Outdoor Enthusiasts", 4, 2])
        ]
    );
    assert_eq!(all("rolled_up").len(), 2);
    assert_eq!(all("paid")[0]["amount"], 500);
    assert_eq!(steps.last().unwrap()["sums"], json!({ "committee": 100 }));
}

#[test]
fn only_the_joint_venture_has_variations_and_unknown_stories_are_rejected() {
    let varied = folkmoot(&["demo", "--story", "fellowship", "--variations"]);
    assert_eq!(varied.status.code(), Some(1));
    let error = String::from_utf8(varied.stderr).unwrap();
    assert!(error.contains("fellowship has none"), "{error}");
    let unknown = folkmoot(&["demo", "--story", "barbecue"]);
    assert_eq!(unknown.status.code(), Some(2));
    let error = String::from_utf8(unknown.stderr).unwrap();
    for name in ["joint-venture", "two-houses", "fellowship"] {
        assert!(error.contains(name), "{error}");
    }
}
