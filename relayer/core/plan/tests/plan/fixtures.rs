//! Builders for the planner's input. For example, `kinds(&view(vec![group(vec![own()])]), OPENED)` lists the jobs for
//! one group with a new proposal.

use folkmoot_plan::{
    Ballot, Group, Job, JobTracker, Mirror, Now, Proposal, View, WaitingBallot, plan,
};
use folkmoot_rules::{
    Choice, Electorate, Facts, ProposalId, Rounds, Rule, SeatId, Seconds, Tally, Translation,
};

pub const OPENED: u64 = 1_000_000;
pub const DAY: u64 = 86_400;
pub const DEADLINE: u64 = OPENED + 3 * DAY;
pub const JOINT_DEADLINE: u64 = OPENED + 7 * DAY;
pub const ASK_UNTIL: u64 = OPENED + DAY;
pub const WINDOW: u64 = 30 * DAY;

/// Returns a group's own proposal with no votes yet. It needs a majority of three seats within three days.
pub fn own() -> Proposal {
    Proposal {
        proposal: ProposalId(1),
        height: 10,
        as_of: OPENED,
        facts: Facts {
            deadline: DEADLINE,
            execution_window: Seconds(WINDOW),
            ..Facts::default()
        },
        rounds: Rounds {
            rule: Rule::majority(),
            resolving: None,
            electorate: Electorate {
                weight: 3,
                seats: 3,
            },
            deadline: DEADLINE,
            closed_at: None,
            resolved_at: None,
            tally: Tally::default(),
            fallback: Tally::default(),
        },
        proposer: Some(SeatId(1)),
        concerned: vec![],
        mirror: None,
        early_finish: true,
        translation: None,
        group_electorate: Electorate::default(),
        asked: Electorate::default(),
        ask_until: ASK_UNTIL,
        to_ask: vec![],
        absent: vec![],
        holds: false,
    }
}

/// Returns a mirror of a joint proposal, with the same rule and deadline as `own`.
pub fn mirror() -> Proposal {
    let mut mirror = own();
    mirror.facts.is_mirror = true;
    mirror.proposer = None;
    mirror.translation = Some(Translation::default());
    mirror.mirror = Some(Mirror {
        group: "joint".into(),
        proposal: ProposalId(4),
        deadline: JOINT_DEADLINE,
        rolled_up: false,
    });
    mirror
}

/// Returns a joint proposal whose three seats are groups. None has been asked yet.
pub fn joint() -> Proposal {
    let mut joint = own();
    joint.group_electorate = joint.rounds.electorate;
    joint.to_ask = [1, 2, 3].map(SeatId).to_vec();
    joint
}

pub fn cast(mut proposal: Proposal, choices: &[Choice]) -> Proposal {
    for choice in choices {
        proposal.rounds.tally.add_ballot(*choice, 1).unwrap();
    }
    proposal
}

pub fn with(mut proposal: Proposal, change: impl FnOnce(&mut Proposal)) -> Proposal {
    change(&mut proposal);
    proposal
}

/// Returns a followed group whose account key this relayer holds.
pub fn group(proposals: Vec<Proposal>) -> Group {
    Group {
        address: "group".into(),
        height: 10,
        own_account: true,
        proposals,
        ..Group::default()
    }
}

pub fn view(groups: Vec<Group>) -> View {
    View {
        chain: "test-1".into(),
        carrier: false,
        groups,
    }
}

pub fn ballot(receipt: &str, seat: impl Into<SeatId>, choice: Choice) -> WaitingBallot {
    WaitingBallot {
        receipt: receipt.into(),
        proposal: ProposalId(1),
        ballot: Ballot {
            seat: seat.into(),
            weight: 1,
            choice,
            before: None,
            carries: vec![],
        },
        expires: DEADLINE,
        hold: None,
    }
}

pub fn at(chain: u64) -> Now {
    Now {
        chain,
        clock: chain,
    }
}

pub fn planned(view: &View, now: u64) -> Vec<Job> {
    plan(view, &JobTracker::default(), at(now))
}

/// Returns the kind of each planned job, by name.
pub fn kinds(view: &View, now: u64) -> Vec<&'static str> {
    let jobs = planned(view, now);
    jobs.iter().map(|job| job.kind().as_str()).collect()
}
