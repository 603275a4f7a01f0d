use folkmoot_api::charter::ElectorateKind;
use folkmoot_api::msg::{RollUpView, Verdict};
use folkmoot_rules::{
    Choice, Electorate, Ended, Facts, Height, Later, Moved, Outcome, Rounds, Rule, Seconds, Signal,
    Tally, Translation, UpstreamBallot,
};

use super::*;

const OPENED: u64 = 1_000;
const DEADLINE: u64 = 2_000;

fn view(status: Status, outcome: Outcome, yes: u32) -> ProposalView {
    let mut tally = Tally::default();
    for _ in 0..yes {
        tally.add_ballot(Choice::Yes, 1).unwrap();
    }
    let electorate = Electorate {
        weight: 3,
        seats: 3,
    };
    ProposalView {
        proposal: ProposalId(3),
        title: "A tent".to_owned(),
        version: 1,
        content_hash: vec![0; 32].into(),
        origin: Origin::Own { seat: SeatId(1) },
        procedure: "ordinary".to_owned(),
        rule: Rule::majority(),
        translation: None,
        early_finish: true,
        revoting: false,
        electorate_kind: ElectorateKind::CoreSeats,
        opened_at: OPENED,
        opened_height: Height(5),
        deadline: DEADLINE,
        delay: Seconds(100),
        stages: vec![],
        execution_window: Seconds(500),
        ask_until: OPENED,
        status,
        outcome,
        electorate,
        group_electorate: Electorate::default(),
        asked: Electorate::default(),
        tally,
        roll_up: None,
        by_group_account: false,
        failure: None,
        parties: vec![],
        ballot_options: folkmoot_rules::BallotOptions::Vote,
        consent: None,
        concerned: vec![],
        rounds: Rounds {
            rule: Rule::majority(),
            resolving: None,
            electorate,
            deadline: DEADLINE,
            closed_at: None,
            resolved_at: None,
            tally,
            fallback: Tally::default(),
        },
        facts: Facts {
            deadline: DEADLINE,
            later: vec![Later::Delay(Seconds(100))],
            execution_window: Seconds(500),
            ..Facts::default()
        },
    }
}

/// The planner must report the same status as the contract at the same moment.
#[test]
fn a_status_survives_conversion_for_the_planner() {
    use {Ended as E, Outcome as O, Status as S};
    for (status, outcome, yes, moved_at, ended, as_of) in [
        (S::Open, O::Undecided, 1, None, None, OPENED),
        (S::Open, O::Passed, 2, None, None, DEADLINE - 1),
        (
            S::Delayed { until: 1_300 },
            O::Passed,
            2,
            Some(1_200),
            None,
            1_250,
        ),
        (S::Delayed { until: 2_100 }, O::Passed, 2, None, None, 2_050),
        (S::Passed, O::Passed, 2, Some(1_200), None, 1_400),
        (S::Expired, O::Passed, 2, Some(1_200), None, 1_900),
        (
            S::Executed,
            O::Passed,
            2,
            Some(1_200),
            Some(E::Executed),
            1_400,
        ),
        (
            S::Withdrawn,
            O::Undecided,
            0,
            None,
            Some(E::Withdrawn),
            1_400,
        ),
        (S::NoQuorum, O::NoQuorum, 1, None, None, 2_000),
    ] {
        let mut reported = view(status, outcome, yes);
        reported.facts.moved = moved_at.map(|at| Moved { at, outcome });
        reported.facts.ended = ended;
        let proposal = proposal_of(&reported, 9, as_of);
        let found = folkmoot_plan::assess(&proposal, as_of);
        assert_eq!(
            (found.status, found.outcome),
            (status, outcome),
            "at {as_of}"
        );
        assert_eq!(is_over(&proposal, as_of), status.is_final(), "{status}");
    }
}

#[test]
fn a_mirror_is_over_when_it_is_rolled_up() {
    let mut reported = view(Status::Passed, Outcome::Passed, 2);
    reported.translation = Some(Translation::default());
    reported.facts.later.clear();
    reported.facts.is_mirror = true;
    reported.origin = Origin::Mirror {
        group: "above".to_owned(),
        proposal: ProposalId(9),
        version: 1,
        deadline: 4_000,
        depth: 1,
        fallback: false,
    };
    for (as_of, ripe) in [(DEADLINE, true), (9_000, true)] {
        let proposal = proposal_of(&reported, 9, as_of);
        let found = folkmoot_plan::assess(&proposal, as_of);
        assert_eq!((found.status, found.ripe), (Status::Passed, ripe));
        assert!(!is_over(&proposal, as_of));
    }
    reported.roll_up = Some(RollUpView {
        ballot: UpstreamBallot::Signal(Signal::Yes),
        verdict: Verdict::Counted,
        at: DEADLINE,
        height: Height(9),
        by_group_account: true,
    });
    assert!(is_over(&proposal_of(&reported, 9, DEADLINE), DEADLINE));
}
