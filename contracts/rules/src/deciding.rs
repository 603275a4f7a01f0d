//! The phases of a proposal until it is decided: the main vote, resolving and the fallback vote. The phase is computed
//! from stored facts and the time, so each phase ends without a transaction.

use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consent::{Fallback, Resolving};
use crate::outcome::{early_outcome, outcome};
use crate::rule::Rule;
use crate::status::{Moved, Status};
use crate::tally::Tally;
use crate::upstream::{Translation, final_early};
use crate::vocabulary::{Electorate, Outcome};

/// The settings and tallies from which the outcome of a proposal's current version is computed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Rounds {
    /// The rule of the main vote.
    pub rule: Rule,
    /// The period for resolving objections. If null, a blocked vote ends the proposal.
    #[serde(default)]
    pub resolving: Option<Resolving>,
    /// The totals of the seats that are entitled to vote.
    pub electorate: Electorate,
    /// When the main vote on this version ends, in Unix seconds.
    pub deadline: u64,
    /// When `move_on` ended the main vote early because everyone had voted, in Unix seconds.
    #[serde(default)]
    pub closed_at: Option<u64>,
    /// When the last objection ended during resolving, in Unix seconds.
    #[serde(default)]
    pub resolved_at: Option<u64>,
    /// The count of the main vote, including changes made during resolving.
    pub tally: Tally,
    /// The count of the fallback vote. All zero if there hasn't been one.
    pub fallback: Tally,
}

/// A step in deciding a proposal by consent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Phase {
    /// Members vote on the current version.
    Deciding,
    /// The proposer can amend the proposal, and objectors can end their objections.
    Resolving,
    /// Members vote again under the fallback's threshold rule.
    Fallback,
}

/// The phase that a proposal has reached, ignoring any early finish.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reached {
    /// The current phase, or the last one if all have ended.
    pub phase: Phase,
    /// When that phase ends or ended, in Unix seconds.
    pub ends: u64,
    /// The outcome at the end of the phase. It is undecided until then.
    pub outcome: Outcome,
}

/// Returns the phase that the proposal has reached at `now`, in Unix seconds.
#[must_use]
pub fn reached(rounds: &Rounds, now: u64) -> Reached {
    let at = |phase, ends, outcome| Reached {
        phase,
        ends,
        outcome: if now < ends {
            Outcome::Undecided
        } else {
            outcome
        },
    };
    let closed = rounds
        .closed_at
        .map_or(rounds.deadline, |closed| closed.min(rounds.deadline));
    let decided = outcome(&rounds.rule, &rounds.electorate, &rounds.tally);
    if let Some(resolved) = rounds.resolved_at {
        return at(Phase::Resolving, resolved, decided);
    }
    let Some(resolving) = rounds
        .resolving
        .filter(|_| is_contested(decided, &rounds.tally) && now >= closed)
    else {
        return at(Phase::Deciding, closed, decided);
    };
    let resolved = resolving.period.after(closed);
    match resolving.fallback {
        Fallback::Rule { rule, period } if decided != Outcome::Passed && now >= resolved => {
            let last = outcome(&rule, &rounds.electorate, &rounds.fallback);
            at(Phase::Fallback, period.after(resolved), last)
        }
        // A proposal that has blocks and too few Yes votes is escalated as if it were blocked.
        Fallback::Escalate if decided == Outcome::Rejected => {
            at(Phase::Resolving, resolved, Outcome::Blocked)
        }
        Fallback::Rule { .. } | Fallback::Drop | Fallback::Escalate => {
            at(Phase::Resolving, resolved, decided)
        }
    }
}

/// Returns true if a vote with this outcome leaves blocks to resolve. That includes a vote with too few Yes votes or
/// too many stand-asides, because an objector may still change to Yes. A vote that missed its quorum or its `silence`
/// condition decided nothing, so it has nothing to resolve.
fn is_contested(outcome: Outcome, tally: &Tally) -> bool {
    tally.seats.block > 0 && !matches!(outcome, Outcome::Undecided | Outcome::NoQuorum)
}

/// The state of a proposal's vote at one point in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stand {
    /// The current phase, or the phase in which the proposal was decided.
    pub phase: Phase,
    /// When that phase ends or ended, in Unix seconds.
    pub ends: u64,
    /// The rule that applies in that phase.
    pub rule: Rule,
    /// The count of the ballots in that phase.
    pub tally: Tally,
    /// The outcome without an early finish. It is undecided until the phase ends.
    pub at_end: Outcome,
    /// The outcome, including an early finish. It is undecided while a missing ballot or a block could change it.
    pub outcome: Outcome,
    /// True if the proposal can move on, or if a mirror's vote is final.
    pub ripe: bool,
    /// True if everyone has voted and blocks remain, so that the vote can end and resolving can begin.
    pub may_resolve: bool,
}

impl Stand {
    /// Adjusts a status that was computed from `ends` and `at_end`. During resolving, `Open` becomes `Resolving`,
    /// because the proposal is undecided but accepts no new ballots.
    #[must_use]
    pub const fn shown(&self, status: Status) -> Status {
        match (status, self.phase) {
            (Status::Open, Phase::Resolving) => Status::Resolving { until: self.ends },
            (status, _) => status,
        }
    }
}

/// Computes the state of the vote at `now`, in Unix seconds.
#[must_use]
pub fn stand(
    rounds: &Rounds,
    early_finish: bool,
    translation: Option<&Translation>,
    moved: Option<Moved>,
    now: u64,
) -> Stand {
    let at = moved.map_or(now, |moved| moved.at);
    let reached = reached(rounds, at);
    let (rule, tally) = match (reached.phase, rounds.resolving.map(|found| found.fallback)) {
        (Phase::Fallback, Some(Fallback::Rule { rule, .. })) => (rule, rounds.fallback),
        _ => (rounds.rule, rounds.tally),
    };
    let electorate = &rounds.electorate;
    let takes_ballots = reached.outcome == Outcome::Undecided && reached.phase != Phase::Resolving;
    let early = if early_finish && takes_ballots {
        early_outcome(&rule, electorate, &tally)
    } else {
        Outcome::Undecided
    };
    let may_resolve = moved.is_none()
        && reached.phase == Phase::Deciding
        && rounds.resolving.is_some()
        && is_contested(early, &tally);
    let early = if may_resolve {
        Outcome::Undecided
    } else {
        early
    };
    let outcome = match (moved, reached.outcome) {
        (Some(moved), _) => moved.outcome,
        (None, Outcome::Undecided) => early,
        (None, decided) => decided,
    };
    let final_before_the_end = || match translation {
        Some(translation) if early_finish && takes_ballots && !may_resolve => {
            final_early(&rule, translation, electorate, &tally, early)
        }
        _ => early != Outcome::Undecided,
    };
    let ripe = moved.is_some() || reached.outcome != Outcome::Undecided || final_before_the_end();
    Stand {
        phase: reached.phase,
        ends: reached.ends,
        rule,
        tally,
        at_end: reached.outcome,
        outcome,
        ripe,
        may_resolve,
    }
}

/// Returns the revision of a seat's next ballot. A seat skips one number on entering the fallback vote, so that a
/// ballot that was signed for the main vote but never submitted can't count in the fallback vote.
#[must_use]
pub const fn next_revision(last: u32, enters_fallback: bool) -> u32 {
    last.saturating_add(if enters_fallback { 2 } else { 1 })
}
