//! A merged rule passes a proposal only if both of its rules would.

use folkmoot_rules::{
    Choice, Counted, Electorate, Outcome, Preset, Ratio, Rule, Tally, Voter, outcome,
};

use crate::model;

const WEIGHTS: [u64; 4] = [1, 1, 2, 3];

/// Whether a rule passes one of the 256 ways in which four seats can agree, object, abstain or stay silent.
fn passes(rule: &Rule, votes: usize) -> bool {
    let objection = match rule {
        Rule::Threshold(_) => Choice::No,
        Rule::Consent(_) => Choice::Block,
    };
    let choices = [
        Some(Choice::Yes),
        Some(objection),
        Some(Choice::Abstain),
        None,
    ];
    let mut tally = Tally::default();
    for (seat, weight) in WEIGHTS.into_iter().enumerate() {
        if let Some(choice) = choices[(votes >> (2 * seat)) % 4] {
            let voter = Voter {
                is_proposer: seat == 0,
                is_concerned: false,
            };
            tally
                .cast(
                    voter,
                    None,
                    Counted {
                        choice,
                        weight,
                        carried: false,
                    },
                )
                .unwrap();
        }
    }
    let electorate = Electorate {
        weight: WEIGHTS.iter().sum(),
        seats: 4,
    };
    outcome(rule, &electorate, &tally) == Outcome::Passed
}

#[test]
fn a_merged_rule_never_passes_what_either_rule_would_not() {
    let mut rules = Vec::from(Preset::ALL.map(Preset::rule));
    for (quorum, threshold) in [
        (Ratio::THREE_QUARTERS, Ratio::HALF),
        (Ratio::HALF, Ratio::TWO_THIRDS),
    ] {
        rules.extend(
            model::rules(quorum, threshold)
                .into_iter()
                .map(Rule::Threshold),
        );
    }
    for first in &rules {
        assert_eq!(first.stricter(*first), Some(*first));
        for second in &rules {
            let Some(merged) = first.stricter(*second) else {
                assert_ne!(first.ballot_options(), second.ballot_options());
                continue;
            };
            assert!(passes(&merged, 0), "{merged:?} fails although all agree");
            for votes in (0..256).filter(|votes| passes(&merged, *votes)) {
                assert!(
                    passes(first, votes) && passes(second, votes),
                    "{first:?} {second:?} {votes}"
                );
            }
        }
    }
}
