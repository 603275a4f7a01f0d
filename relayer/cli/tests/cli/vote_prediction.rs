//! `vote --dry-run` predicts exactly what the contract will count.

use serde_json::Value;
use test_support::dice::Dice;

use super::harness::Net;

const SEED: u64 = 2_029;
const PEOPLE: usize = 5;

/// Creates a group of five, in which seats 3 and 4 delegate to seat 1, and seat 5 to seat 2.
fn create_group(net: &Net, name: &str, more: &[&str]) -> String {
    let members: Vec<String> = (0..PEOPLE)
        .map(|i| format!("Person{i}={}", net.address(i)))
        .collect();
    let address = net.create_group(name, &members, more);
    for (giver, to) in [(2, "1"), (3, "1"), (4, "2")] {
        net.json(giver, &["delegate", "to", &address, to, "--for", "90d"]);
    }
    address
}

/// Votes, and asserts that a dry run predicted the result. Returns the proposal, or `None` if the vote was rejected.
fn vote(net: &Net, person: usize, group: &str, proposal: &str, choice: &str) -> Option<Value> {
    let vote = ["vote", group, proposal, choice, "--reason", "so", "--json"];
    let tried = net.run(person, &[&vote[..], &["--dry-run"]].concat());
    let cast = net.run(person, &vote);
    assert_eq!(tried.code, cast.code, "{tried:?} {cast:?}");
    if cast.code != 0 {
        return None;
    }
    let (tried, cast) = (tried.json(), cast.json());
    assert_eq!(
        tried["proposal"],
        cast["proposal"],
        "seat {} says {choice}: seed {SEED}",
        person + 1
    );
    Some(cast["proposal"].clone())
}

#[test]
fn a_dry_run_announces_what_the_contract_counts() {
    let net = Net::start();
    let dice = Dice::new(SEED);
    let (mut carried, mut blocked, mut decided) = (0, 0, 0);
    for (name, more, choices) in [
        (
            "Choir",
            &["--delegation", "in-votes"][..],
            &["yes", "no", "abstain"][..],
        ),
        (
            "House",
            &[
                "--delegation",
                "everywhere",
                "--preset",
                "consensus-community",
            ],
            &["yes", "abstain", "stand_aside", "block"],
        ),
        (
            "Circle",
            &[
                "--delegation",
                "everywhere",
                "--preset",
                "sociocratic-circle",
            ],
            &["yes", "block"],
        ),
    ] {
        let group = create_group(&net, name, more);
        for about in [&[][..], &["--remove", "2"]] {
            let opener = dice.below(2);
            let propose = ["propose", group.as_str(), "--title", "This or that"];
            let opened = net.json(opener, &[&propose[..], about].concat());
            let proposal = opened["proposal"].to_string();
            let first = dice.below(PEOPLE);
            for place in 0..PEOPLE {
                let person = (first + 2 * place) % PEOPLE;
                let choice = dice.pick(choices);
                let Some(view) = vote(&net, person, &group, &proposal, choice) else {
                    continue;
                };
                let tally = &view["tally"];
                carried += u32::from(!tally["carried"].is_null());
                blocked += u32::from(!tally["concerned_objections"].is_null());
                decided += u32::from(view["outcome"] != "undecided");
            }
        }
    }
    let seen = (carried, blocked, decided);
    assert!(carried > 0 && blocked > 0 && decided > 0, "{seen:?}");
}
