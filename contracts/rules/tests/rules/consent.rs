//! Consent rules, checked with a table and against the slow model.

use folkmoot_rules::{
    BallotOptions, Choice, Consent, Counted, Electorate, Outcome, Preset, QuorumMissed, Ratio,
    Resolving, Rule, RuleError, Seconds, Shares, Signal, Silence, Tally, ThresholdMissed,
    Translation, UpstreamBallot, Voter, early_outcome, final_early, outcome, translate,
    upstream_ballot,
};
use proptest::prelude::*;
use serde_json::json;

use crate::model::consent::{self as model, Did, Seat};
use crate::properties::config;

/// Parses one letter per seat: `y` yes, `a` abstain, `s` stand aside, `b` block, `B` a block by a seat being expelled,
/// `x` absent, `-` silent. The first seat is the proposer.
fn seats(told: &str) -> Vec<Seat> {
    let seat = |letter| {
        let chose = |choice| Some(Did::Chose(choice));
        Seat {
            weight: 1,
            concerned: letter == 'B',
            did: match letter {
                'y' => chose(Choice::Yes),
                'a' => chose(Choice::Abstain),
                's' => chose(Choice::StandAside),
                'b' | 'B' => chose(Choice::Block),
                'x' => Some(Did::Absent),
                '-' => None,
                _ => panic!("no ballot: {letter}"),
            },
        }
    };
    told.chars().map(seat).collect()
}

fn consent(preset: Preset) -> Consent {
    match preset.rule() {
        Rule::Consent(rule) => rule,
        Rule::Threshold(_) => panic!("{preset} is no consent"),
    }
}

fn at_end(rule: Consent, told: &str) -> Outcome {
    let (electorate, tally) = model::tally(&rule, &seats(told));
    outcome(&Rule::Consent(rule), &electorate, &tally)
}

#[test]
fn consent_presets_give_the_outcomes_in_the_table() {
    use Outcome::{Blocked, NoQuorum, Passed, Rejected};
    let table = [
        // Consensus needs a quorum, at least one yes, and no block.
        (Preset::Consensus, "yyy--", Passed),
        (Preset::Consensus, "yy---", NoQuorum),
        (Preset::Consensus, "yaa--", Passed),
        (Preset::Consensus, "yss--", Passed),
        (Preset::Consensus, "yyyyb", Blocked),
        (Preset::Consensus, "aaaaa", Rejected),
        (Preset::Consensus, "sssss", Rejected),
        (Preset::Consensus, "-----", NoQuorum),
        (Preset::Consensus, "xxxxx", NoQuorum),
        // The quorum comes first, so a lone block among silent seats blocks nothing.
        (Preset::Consensus, "b----", NoQuorum),
        // Consensus minus one needs a yes from more than half of all seats, and at least four seats.
        (Preset::ConsensusMinusOne, "yyyb-", Passed),
        (Preset::ConsensusMinusOne, "yyyyb", Passed),
        (Preset::ConsensusMinusOne, "yyybb", Blocked),
        (Preset::ConsensusMinusOne, "yyb--", Rejected),
        (Preset::ConsensusMinusOne, "yyyyB", Blocked),
        (Preset::ConsensusMinusOne, "yyb", Blocked),
        (Preset::ConsensusMinusOne, "yyyb", Passed),
        (Preset::ConsensusMinusOne, "yyab", Rejected),
        // In circles, silence is consent once somebody other than the proposer has agreed.
        (Preset::SociocraticCircles, "yy", Passed),
        (Preset::SociocraticCircles, "yyy---", Passed),
        (Preset::SociocraticCircles, "y-", NoQuorum),
        (Preset::SociocraticCircles, "y", Passed),
        (Preset::SociocraticCircles, "b", NoQuorum),
        (Preset::SociocraticCircles, "yyyb", Blocked),
        (Preset::SociocraticCircles, "ybbb", NoQuorum),
    ];
    for (preset, told, expected) in table {
        assert_eq!(at_end(consent(preset), told), expected, "{preset} {told}");
    }
}

#[test]
fn lazy_consent_does_not_pass_if_only_the_proposer_votes() {
    let lazy = Consent {
        quorum: None,
        ..consent(Preset::SociocraticCircles)
    };
    for (told, expected) in [
        ("y----", Outcome::NoQuorum),
        ("-----", Outcome::NoQuorum),
        ("yxxxx", Outcome::NoQuorum),
        ("-y---", Outcome::Passed),
        ("yy---", Outcome::Passed),
    ] {
        assert_eq!(at_end(lazy, told), expected, "{told}");
    }
}

#[test]
fn all_must_answer_and_an_oversized_minimum_both_need_every_seats_ballot() {
    let all = Consent {
        silence: Silence::AllMustAnswer,
        ..consent(Preset::Consensus)
    };
    assert_eq!(at_end(all, "yyy"), Outcome::Passed);
    assert_eq!(at_end(all, "yy-"), Outcome::NoQuorum);
    assert_eq!(at_end(all, "yyx"), Outcome::NoQuorum);
    let nine = Consent {
        silence: Silence::MinBallots(9),
        ..all
    };
    assert_eq!(at_end(nine, "yyy"), Outcome::Passed);
    assert_eq!(at_end(nine, "yy-"), Outcome::NoQuorum);
}

#[test]
fn too_many_stand_asides_reject() {
    let one = Consent {
        max_stand_asides: Some(1),
        ..consent(Preset::Consensus)
    };
    assert_eq!(at_end(one, "yys"), Outcome::Passed);
    assert_eq!(at_end(one, "yss"), Outcome::Rejected);
    assert_eq!(at_end(one, "ssb"), Outcome::Blocked);
}

#[test]
fn nothing_is_decided_while_somebody_could_still_block() {
    let rule = consent(Preset::Consensus);
    for (told, expected) in [
        ("yyyyyyy-", Outcome::Undecided),
        ("yyyyyyyy", Outcome::Passed),
        ("yyyyyyyx", Outcome::Passed),
        ("bbbbbbb-", Outcome::Undecided),
        ("yyyyyyyb", Outcome::Blocked),
    ] {
        let (electorate, tally) = model::tally(&rule, &seats(told));
        assert_eq!(
            early_outcome(&Rule::Consent(rule), &electorate, &tally),
            expected,
            "{told}"
        );
    }
}

#[test]
fn an_upstream_vote_becomes_a_ballot_of_the_parents_rule() {
    let table = [
        (BallotOptions::Vote, Signal::No, Some(Choice::No)),
        (BallotOptions::Vote, Signal::Abstain, Some(Choice::Abstain)),
        (BallotOptions::Consensus, Signal::Yes, Some(Choice::Yes)),
        (BallotOptions::Consensus, Signal::No, Some(Choice::Block)),
        (
            BallotOptions::Consensus,
            Signal::Abstain,
            Some(Choice::Abstain),
        ),
        (BallotOptions::Consensus, Signal::NotCast, None),
        (BallotOptions::Circle, Signal::No, Some(Choice::Block)),
        (BallotOptions::Circle, Signal::Abstain, None),
    ];
    for (ballot_options, signal, expected) in table {
        assert_eq!(
            ballot_options.choice_of(signal),
            expected,
            "{ballot_options:?} {signal}"
        );
    }
    // For a split vote, the group's decision counts and its shares don't.
    let shares = Shares {
        yes: 3,
        no: 1,
        abstain: 0,
        not_cast: 2,
        of: 6,
    };
    let split = UpstreamBallot::split(Signal::No, shares);
    assert_eq!(
        split.choice_on(BallotOptions::Consensus),
        Some(Choice::Block)
    );
    assert_eq!(split.stands_with(), Signal::Yes);
    assert_eq!(
        UpstreamBallot::split(Signal::Yes, shares),
        UpstreamBallot::Split(shares)
    );
}

#[test]
fn a_not_cast_upstream_vote_is_neither_present_nor_waited_for() {
    let rule = consent(Preset::Consensus);
    let mut all = seats("yy--");
    all[2].did = Some(Did::Told(UpstreamBallot::Signal(Signal::NotCast)));
    all[3].did = Some(Did::Told(UpstreamBallot::Signal(Signal::NotCast)));
    let (electorate, tally) = model::tally(&rule, &all);
    assert_eq!(tally.silent(&electorate), (0, 0));
    assert_eq!(tally.seats.present(), 2);
    all[1].did = None;
    let (electorate, tally) = model::tally(&rule, &all);
    let at_end = outcome(&Rule::Consent(rule), &electorate, &tally);
    assert_eq!(at_end, Outcome::NoQuorum);
}

#[test]
fn a_consent_outcome_translates_into_an_upstream_vote() {
    let rule = consent(Preset::ConsensusMinusOne);
    let table = [
        ("yyyy", Signal::Yes),
        ("yybb", Signal::No),
        ("yybb-", Signal::No),
        ("-----", Signal::NotCast),
        ("aaaa", Signal::Abstain),
        ("ssss", Signal::Abstain),
        ("yyaa", Signal::Abstain),
        ("yaab", Signal::No),
    ];
    for (told, expected) in table {
        let (electorate, tally) = model::tally(&rule, &seats(told));
        let rule = Rule::Consent(rule);
        let outcome = outcome(&rule, &electorate, &tally);
        let (missed, unmet) = (ThresholdMissed::default(), QuorumMissed::default());
        let signal = translate(&rule, outcome, &tally, missed, unmet);
        assert_eq!(signal, expected, "{told}");
        let translation = Translation::default();
        let early = early_outcome(&rule, &electorate, &tally);
        let all_answered = !told.contains('-');
        assert_eq!(
            final_early(&rule, &translation, &electorate, &tally, early),
            all_answered,
            "{told}"
        );
    }
    let (electorate, tally) = model::tally(&rule, &seats("yysb"));
    let split = upstream_ballot(
        &Rule::Consent(rule),
        &Translation::Split {},
        &electorate,
        &tally,
        Outcome::Blocked,
    );
    let Ok(UpstreamBallot::SplitAs {
        word: Signal::No,
        shares,
    }) = split
    else {
        panic!("{split:?}");
    };
    assert_eq!(shares.check(), Ok(()));
    assert!(shares.yes == 2 * shares.no && shares.no == shares.abstain);
}

#[test]
fn consent_rules_describe_themselves_in_english() {
    let table = [
        (
            Preset::Consensus,
            "It passes if nobody blocks and somebody says yes. Quorum: at least half of all weight.",
        ),
        (
            Preset::ConsensusMinusOne,
            "It passes with at most one block and with the yes of more than half of all weight. With fewer than 4 seats \
             each block counts. The block of a seat that is to be removed or changed always counts. Quorum: at least half \
             of all weight.",
        ),
        (
            Preset::SociocraticCircles,
            "It passes if nobody objects and somebody says yes. Silence consents if a seat other than the proposer's says \
             yes. Quorum: at least half of all weight.",
        ),
    ];
    for (preset, words) in table {
        assert_eq!(preset.rule().describe(), words);
    }
    // Every electorate has a seat, so a minimum of one has no effect.
    let Rule::Consent(always) = Rule::consensus_minus_one() else {
        panic!("no consent");
    };
    let one = Consent {
        min_seats: 1,
        ..always
    };
    let words = Rule::Consent(one).describe();
    assert!(!words.contains("With fewer"), "{words}");
}

#[test]
fn invalid_consent_rounds_are_refused() {
    let all = Consent {
        min_yes: Some(Ratio::ONE),
        ..consent(Preset::Consensus)
    };
    let strict = RuleError::StrictAll {
        threshold: Ratio::ONE,
    };
    assert_eq!(Rule::Consent(all).check(), Err(strict));
    let drop: Resolving = serde_json::from_value(json!({ "period": 60 })).unwrap();
    assert_eq!(drop.longest(), Seconds(60));
    assert_eq!(
        drop.check(&Rule::majority()),
        Err(RuleError::NothingToResolve)
    );
    assert_eq!(drop.check(&Rule::consensus()), Ok(()));
    let fallback = |rule: Rule| -> Resolving {
        let told = json!({ "period": 60, "fallback": { "rule": { "rule": rule, "period": 30 } } });
        serde_json::from_value(told).unwrap()
    };
    assert_eq!(fallback(Rule::majority()).longest(), Seconds(90));
    assert_eq!(fallback(Rule::majority()).check(&Rule::consensus()), Ok(()));
    assert_eq!(
        fallback(Rule::consensus()).check(&Rule::consensus()),
        Err(RuleError::FallbackByConsent)
    );
}

#[test]
fn consent_types_have_the_expected_json() {
    let minus_one = json!({ "consent": {
        "max_objections": 1, "max_stand_asides": null, "quorum": { "numerator": 1, "denominator": 2 },
        "silence": { "min_ballots": 1 }, "min_yes": { "numerator": 1, "denominator": 2 }, "min_seats": 4,
        "abstain": true,
    } });
    assert_eq!(
        serde_json::to_value(Rule::consensus_minus_one()).unwrap(),
        minus_one
    );
    let circle: Rule = serde_json::from_value(json!({ "consent": {
        "max_objections": 0, "quorum": { "numerator": 1, "denominator": 2 }, "silence": "lazy", "abstain": false,
    } }))
    .unwrap();
    assert_eq!(circle, Rule::sociocratic_circles());
    let (_, tally) = model::tally(&consent(Preset::Consensus), &seats("ysB"));
    let told = serde_json::to_value(tally).unwrap();
    assert_eq!(
        told,
        json!({
            "weight": { "yes": "1000000", "no": "0", "abstain": "0", "not_cast": "0", "stand_aside": "1000000", "block": "1000000" },
            "seats": { "yes": "1", "no": "0", "abstain": "0", "not_cast": "0", "stand_aside": "1", "block": "1" },
            "proposer_yes": true, "concerned_objections": 1,
        })
    );
    assert_eq!(serde_json::from_value::<Tally>(told).unwrap(), tally);
}

fn share() -> impl Strategy<Value = Option<Ratio>> {
    prop_oneof![
        Just(None),
        (1_u64..=7).prop_flat_map(|d| (1..=d).prop_map(move |n| Ratio::new(n, d).ok())),
    ]
}

fn rule() -> impl Strategy<Value = Consent> {
    let silence = prop_oneof![
        Just(Silence::AllMustAnswer),
        Just(Silence::Lazy),
        (0_u32..=7).prop_map(Silence::MinBallots),
    ];
    (
        0_u32..=2,
        prop::option::of(0_u32..=2),
        share(),
        silence,
        share(),
        0_u32..=5,
        any::<bool>(),
    )
        .prop_map(|parts| Consent {
            max_objections: parts.0,
            max_stand_asides: parts.1,
            quorum: parts.2,
            silence: parts.3,
            min_yes: parts.4,
            min_seats: parts.5,
            abstain: parts.6,
        })
}

fn seat() -> impl Strategy<Value = Seat> {
    let told = |signal| Just(Some(Did::Told(UpstreamBallot::Signal(signal))));
    let did = prop_oneof![
        3 => Just(None),
        5 => Just(Some(Did::Chose(Choice::Yes))),
        1 => Just(Some(Did::Chose(Choice::Abstain))),
        1 => Just(Some(Did::Chose(Choice::StandAside))),
        2 => Just(Some(Did::Chose(Choice::Block))),
        1 => Just(Some(Did::Absent)),
        1 => told(Signal::No),
        1 => told(Signal::Abstain),
        1 => told(Signal::NotCast),
    ];
    (1_u64..=9, prop::bool::weighted(0.1), did).prop_map(|(weight, concerned, did)| Seat {
        weight,
        concerned,
        did,
    })
}

proptest! {
    #![proptest_config(config(4_000))]

    #[test]
    fn consent_agrees_with_the_model(rule in rule(), seats in prop::collection::vec(seat(), 0..=8)) {
        let (electorate, tally) = model::tally(&rule, &seats);
        let expected = model::outcome(&rule, &seats);
        let of = Rule::Consent(rule);
        prop_assert_eq!(outcome(&of, &electorate, &tally), expected);
        let all_answered = seats.iter().all(|seat| seat.did.is_some());
        let early = if all_answered { expected } else { Outcome::Undecided };
        prop_assert_eq!(early_outcome(&of, &electorate, &tally), early);
    }

    /// Removing a ballot restores the tally exactly.
    #[test]
    fn consent_ballots_can_be_taken_back(
        rule in rule(),
        seats in prop::collection::vec(seat(), 1..=8),
        first in any::<[bool; 2]>(),
        second in any::<[bool; 2]>(),
    ) {
        let (_, before) = model::tally(&rule, &seats);
        let voter = Voter { is_proposer: !before.proposer_yes, is_concerned: true };
        let [one, other] = [first, second].map(|[carried, weighs]| Counted {
            choice: Choice::Yes,
            weight: if weighs { 7 } else { 2 },
            carried,
        });
        for choice in rule_choices(&rule) {
            for next in rule_choices(&rule) {
                let (one, other) = (Counted { choice, ..one }, Counted { choice: next, ..other });
                let mut directly = before;
                directly.cast(voter, None, other).unwrap();
                prop_assert!(directly.seats.present() > before.seats.present());
                let mut changed = before;
                changed.cast(voter, None, one).unwrap();
                changed.cast(voter, Some(one), other).unwrap();
                prop_assert_eq!(changed, directly);
            }
        }
    }
}

fn rule_choices(rule: &Consent) -> Vec<Choice> {
    Rule::Consent(*rule).ballot_options().choices().to_vec()
}

/// A delegator can still block, so the round isn't decided before its deadline.
#[test]
fn a_delegated_vote_keeps_a_consent_round_open() {
    let rule = Rule::consensus();
    let electorate = Electorate {
        weight: 3,
        seats: 3,
    };
    let mut tally = Tally::default();
    for _ in 0..2 {
        tally.add_ballot(Choice::Yes, 1).unwrap();
    }
    let mut carried = tally;
    let asides = [Counted::carried, Counted::own].map(|of| of(Choice::StandAside, 1));
    let nobody = Voter::default();
    carried.cast(nobody, None, asides[0]).unwrap();
    assert_eq!(outcome(&rule, &electorate, &carried), Outcome::Passed);
    assert_eq!(
        early_outcome(&rule, &electorate, &carried),
        Outcome::Undecided
    );
    carried.cast(nobody, Some(asides[0]), asides[1]).unwrap();
    assert_eq!(early_outcome(&rule, &electorate, &carried), Outcome::Passed);
}

/// Ballot options display as their choices, in the order in which they are offered.
#[test]
fn ballot_options_display_as_their_choices() {
    for ballot_options in [
        BallotOptions::Vote,
        BallotOptions::Consensus,
        BallotOptions::Circle,
    ] {
        let choices: Vec<&str> = ballot_options
            .choices()
            .iter()
            .map(|it| it.as_str())
            .collect();
        assert_eq!(ballot_options.as_str(), choices.join(", "));
    }
}
