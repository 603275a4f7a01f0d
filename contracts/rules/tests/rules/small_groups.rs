//! Every valid rule still works with three, two or one seats: a unanimous yes passes, and any vote ends.

use folkmoot_rules::{
    Base, Choice, Consent, Count, Counted, Electorate, Outcome, Preset, Ratio, Rule, Silence,
    Tally, Threshold, Voter, early_outcome, outcome,
};

/// Returns threshold and consent rules with every option at its extremes.
fn rules() -> Vec<Rule> {
    let ratio = |part, whole| Ratio::new(part, whole).unwrap();
    let shares = [
        ratio(1, 1_000_000),
        ratio(1, 2),
        ratio(66, 100),
        ratio(99, 100),
        Ratio::ONE,
    ];
    let mut rules: Vec<Rule> = Preset::ALL.iter().map(|preset| preset.rule()).collect();
    for quorum in shares {
        for threshold in shares {
            for (strict, base) in [
                (false, Base::Cast),
                (true, Base::Cast),
                (false, Base::Eligible),
                (true, Base::Eligible),
            ] {
                for count in [Count::Weight, Count::Seats, Count::Both] {
                    rules.push(Rule::Threshold(Threshold {
                        quorum,
                        threshold,
                        strict,
                        base,
                        count,
                    }));
                }
            }
        }
        let silences = [
            Silence::AllMustAnswer,
            Silence::Lazy,
            Silence::MinBallots(0),
            Silence::MinBallots(2),
            Silence::MinBallots(u32::MAX),
        ];
        for silence in silences {
            for max_objections in [0, 1, u32::MAX] {
                for max_stand_asides in [None, Some(0)] {
                    for min_yes in [
                        None,
                        Some(Ratio::HALF),
                        Some(ratio(99, 100)),
                        Some(Ratio::ONE),
                    ] {
                        for (min_seats, abstain) in [(0, true), (4, false), (u32::MAX, true)] {
                            rules.push(Rule::Consent(Consent {
                                max_objections,
                                max_stand_asides,
                                quorum: (quorum != Ratio::HALF).then_some(quorum),
                                silence,
                                min_yes,
                                min_seats,
                                abstain,
                            }));
                        }
                    }
                }
            }
        }
    }
    rules.retain(|rule| rule.check().is_ok());
    rules
}

#[test]
fn few_seats_can_still_decide_everything() {
    for rule in rules() {
        for weights in [&[1][..], &[7], &[1, 1], &[1, 9], &[1, 1, 1], &[9, 1, 1]] {
            let electorate = Electorate {
                weight: weights.iter().sum(),
                seats: weights.len().try_into().unwrap(),
            };
            let mut tally = Tally::default();
            for (at, weight) in weights.iter().enumerate() {
                let voter = Voter {
                    is_proposer: at == 0,
                    is_concerned: true,
                };
                let ballot = Counted::own(Choice::Yes, *weight);
                tally.cast(voter, None, ballot).unwrap();
            }
            assert_eq!(
                outcome(&rule, &electorate, &tally),
                Outcome::Passed,
                "{weights:?} {rule:?}"
            );
            assert_eq!(early_outcome(&rule, &electorate, &tally), Outcome::Passed);
            // Silence can't keep the proposal open.
            let nobody = outcome(&rule, &electorate, &Tally::default());
            assert_eq!(nobody, Outcome::NoQuorum, "{weights:?} {rule:?}");
            let mut gone = Tally::default();
            gone.add_absent(electorate.weight, electorate.seats)
                .unwrap();
            assert_eq!(early_outcome(&rule, &electorate, &gone), Outcome::NoQuorum);
        }
    }
}
