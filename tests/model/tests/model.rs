//! Searches that are small enough for the test suite. `cargo xtask model` runs larger ones.

use folkmoot_rules::ReviewMode;
use model::joint::Joint;
use model::referred::Referred;
use model::search::{Bounds, search};
use test_support::effort::cases;

/// Only a thorough run acts on every day that matters, because each day multiplies the states.
fn smallest(starving: bool, quick_days: &[u64]) -> Joint {
    Joint {
        members: [1, 1],
        starving,
        days: cases(quick_days, &Joint::TURNS).to_vec(),
    }
}

#[test]
fn the_smallest_joint_decision_holds_in_every_order() {
    let found = search(smallest(false, &[0, 3, 7]), Bounds::default());
    println!("{found}");
    assert_eq!(found.broken, Vec::<String>::new());
    assert!(found.complete);
}

/// A fan-out that runs out of gas can be repeated, and loses no votes.
#[test]
fn a_joint_decision_with_starved_calls_holds_in_every_order() {
    let found = search(smallest(true, &[0, 7]), Bounds::default());
    println!("{found}");
    assert_eq!(found.broken, Vec::<String>::new());
    assert!(found.complete);
}

fn referred(mode: ReviewMode, hours: &[u64]) -> Referred {
    Referred {
        mode,
        members: 1,
        vetoes: 1,
        starving: true,
        hours: hours.to_vec(),
    }
}

/// No order of calls executes a decision that was vetoed in time, or freezes one that wasn't.
#[test]
fn a_notice_holds_in_every_order() {
    let found = search(
        referred(ReviewMode::Optimistic, &[0, 72, 120, 168]),
        Bounds::default(),
    );
    println!("{found}");
    assert_eq!(found.broken, Vec::<String>::new());
    assert!(found.complete);
}

/// A decision that needs ratification only proceeds if the oversight group's yes arrives in time.
#[test]
fn a_ratification_holds_in_every_order() {
    let found = search(
        referred(ReviewMode::Ratify, &[0, 24, 48, 96]),
        Bounds::default(),
    );
    println!("{found}");
    assert_eq!(found.broken, Vec::<String>::new());
    assert!(found.complete);
}

/// A blocked decision that was escalated only proceeds if the oversight group's yes arrives in time.
#[test]
fn an_escalation_holds_in_every_order() {
    let found = search(
        referred(ReviewMode::Escalate, &[0, 24, 48, 96]),
        Bounds::default(),
    );
    println!("{found}");
    assert_eq!(found.broken, Vec::<String>::new());
    assert!(found.complete);
}
