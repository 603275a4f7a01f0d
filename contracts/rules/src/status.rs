//! A proposal's status. It is computed from stored facts and the time, so a deadline passes without a transaction.

use core::fmt;

use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::moment::Moment;
use crate::review::{Progress, Review, ReviewMode};
use crate::time::Seconds;
use crate::vocabulary::Outcome;

/// The state of a proposal, computed from stored facts and the current block. It can change without any transaction.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Encode, Deserialize, Decode, JsonSchema,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Status {
    /// Members can vote.
    Open,
    /// The vote ended with blocks, and the objections are being resolved.
    Resolving {
        /// When resolving ends and the fallback applies, in Unix seconds.
        until: u64,
    },
    /// The vote succeeded, and a waiting period is running.
    Delayed {
        /// When the waiting period ends, in Unix seconds. A review may still follow.
        until: u64,
    },
    /// An oversight group is reviewing the proposal, which either passed or was blocked and escalated.
    Referred {
        /// The current deadline in Unix seconds: for the referral, the oversight group's answer or the end of the window. The
        /// review lasts longer if too few blocks have passed.
        until: u64,
    },
    /// The proposal passed and is ready to execute. For a mirror, this status is final.
    Passed,
    /// All of the proposal's actions were carried out.
    Executed,
    /// The last execution failed and changed nothing. It can be retried.
    ExecutionFailed,
    /// The proposal passed but wasn't executed in time, or was unfinished at the group's sunset.
    Expired,
    /// The quorum was reached, but the proposal had too little support.
    Rejected,
    /// Too few members voted.
    NoQuorum,
    /// Objections stopped the proposal, and no escalation overruled them in time.
    Blocked,
    /// The proposal passed, but an oversight group vetoed it.
    Vetoed,
    /// The proposal passed, but wasn't referred or ratified in time.
    Lapsed,
    /// The proposer withdrew the proposal before it was decided.
    Withdrawn,
    /// The proposal was a mirror, and a mirror of a later version or of the fallback vote replaced it.
    Superseded,
    /// The proposal passed, but the same procedure cancelled it before execution.
    Rescinded,
}

impl Status {
    /// Returns the name used in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Resolving { .. } => "resolving",
            Self::Delayed { .. } => "delayed",
            Self::Referred { .. } => "referred",
            Self::Passed => "passed",
            Self::Executed => "executed",
            Self::ExecutionFailed => "execution_failed",
            Self::Expired => "expired",
            Self::Rejected => "rejected",
            Self::NoQuorum => "no_quorum",
            Self::Blocked => "blocked",
            Self::Vetoed => "vetoed",
            Self::Lapsed => "lapsed",
            Self::Withdrawn => "withdrawn",
            Self::Superseded => "superseded",
            Self::Rescinded => "rescinded",
        }
    }

    /// Returns true if the status can't change again. A passed mirror is also final, but this can't detect one.
    #[must_use]
    pub const fn is_final(self) -> bool {
        match self {
            Self::Open
            | Self::Resolving { .. }
            | Self::Delayed { .. }
            | Self::Referred { .. }
            | Self::Passed
            | Self::ExecutionFailed => false,
            Self::Executed
            | Self::Expired
            | Self::Rejected
            | Self::NoQuorum
            | Self::Blocked
            | Self::Vetoed
            | Self::Lapsed
            | Self::Withdrawn
            | Self::Superseded
            | Self::Rescinded => true,
        }
    }
}

impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

/// Records that a transaction fixed a proposal's outcome, for example with `move_on`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Moved {
    /// The time of that transaction, in Unix seconds.
    pub at: u64,
    /// The outcome at that time, which is final.
    pub outcome: Outcome,
}

/// An event that ended a proposal permanently.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Ended {
    /// The proposer withdrew the proposal before it was decided.
    Withdrawn,
    /// The proposal was a mirror, and a mirror of a later version or of the fallback vote replaced it.
    Superseded,
    /// The proposal passed, but the same procedure cancelled it before execution.
    Rescinded,
    /// All of the proposal's actions were carried out.
    Executed,
}

impl Ended {
    /// Returns true if the proposal was withdrawn or superseded, which ends it regardless of the vote.
    #[must_use]
    pub const fn is_taken_back(self) -> bool {
        matches!(self, Self::Withdrawn | Self::Superseded)
    }
}

/// A stage after the vote, with the facts needed to compute the proposal's status.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Later {
    /// A waiting period, in seconds.
    Delay(Seconds),
    /// A review by an oversight group.
    Refer(Review),
}

/// The stored facts from which a proposal's status is computed.
#[derive(
    Clone, Debug, Default, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Facts {
    /// When the vote ends, in Unix seconds. Ballots are rejected from that second on.
    pub deadline: u64,
    /// The delays and reviews after the vote, in order.
    pub later: Vec<Later>,
    /// How long the proposal can be executed after its last stage ends, in seconds.
    pub execution_window: Seconds,
    /// Set if a transaction fixed the outcome, for example by ending the vote early.
    pub moved: Option<Moved>,
    /// Set if the proposal was withdrawn, superseded, rescinded or executed.
    pub ended: Option<Ended>,
    /// The number of failed executions.
    pub failed_attempts: u32,
    /// True for a vote on another group's proposal. A passed mirror is never executed, and has no execution deadline.
    pub is_mirror: bool,
    /// The group's end date in Unix seconds, if it has one. A proposal that is unfinished by then expires.
    #[serde(default)]
    pub sunset: Option<u64>,
}

/// A proposal's status, and the stages that led to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Course {
    /// The status at the requested moment.
    pub status: Status,
    /// The start of each stage after the vote that has begun, in Unix seconds. While the proposal is delayed or
    /// referred, the last entry is the current stage.
    pub begun: Vec<u64>,
}

impl Course {
    /// Returns true if the current review still needs a referral. An unanswered notice doesn't count as one, because
    /// the oversight group may have been unreachable.
    #[must_use]
    pub fn is_untold(&self, facts: &Facts) -> bool {
        let review = self.review(facts);
        review.is_some_and(|review| review.facts.asked.is_none())
    }

    /// Returns the review in progress, if any.
    #[must_use]
    pub fn review<'a>(&self, facts: &'a Facts) -> Option<&'a Review> {
        let Status::Referred { .. } = self.status else {
            return None;
        };
        let place = self.begun.len().checked_sub(1)?;
        match facts.later.get(place)? {
            Later::Refer(review) => Some(review),
            Later::Delay(_) => None,
        }
    }
}

/// Returns the status at `now`, given the tally's outcome at the deadline.
#[must_use]
pub fn status(facts: &Facts, outcome_at_deadline: Outcome, now: Moment) -> Status {
    course(facts, outcome_at_deadline, now).status
}

/// Returns the status at `now` and the stages that led to it, given the tally's outcome at the deadline.
#[must_use]
pub fn course(facts: &Facts, outcome_at_deadline: Outcome, now: Moment) -> Course {
    let sunset = facts.sunset.filter(|sunset| now.at >= *sunset);
    let last = Moment {
        at: sunset.map_or(now.at, |sunset| sunset.saturating_sub(1)),
        ..now
    };
    let mut course = decided(facts, outcome_at_deadline, last);
    if sunset.is_some() && !course.status.is_final() {
        course.status = Status::Expired;
    }
    if let Some(ended) = facts.ended {
        course.status = match ended {
            Ended::Withdrawn => Status::Withdrawn,
            Ended::Superseded => Status::Superseded,
            Ended::Rescinded => Status::Rescinded,
            Ended::Executed => Status::Executed,
        };
    }
    course
}

fn decided(facts: &Facts, outcome_at_deadline: Outcome, now: Moment) -> Course {
    let (outcome, decided_at) = match facts.moved {
        // A call after the deadline only records the outcome, so later stages still start at the deadline.
        Some(moved) => (moved.outcome, moved.at.min(facts.deadline)),
        None if now.at < facts.deadline => return before_passing(Status::Open),
        None => (outcome_at_deadline, facts.deadline),
    };
    match outcome {
        Outcome::Passed => later_stages(facts, decided_at, now, false),
        Outcome::Blocked if is_escalated(facts) => later_stages(facts, decided_at, now, true),
        Outcome::NoQuorum => before_passing(Status::NoQuorum),
        Outcome::Blocked => before_passing(Status::Blocked),
        // No rule leaves a closed vote undecided. If one did, rejecting the proposal would be the safe result.
        Outcome::Rejected | Outcome::Undecided => before_passing(Status::Rejected),
    }
}

/// Returns true if a blocked proposal is escalated to another group, which is always the first later stage.
fn is_escalated(facts: &Facts) -> bool {
    matches!(facts.later.first(), Some(Later::Refer(review)) if review.mode == ReviewMode::Escalate)
}

const fn before_passing(status: Status) -> Course {
    Course {
        status,
        begun: Vec::new(),
    }
}

/// Returns the end of the consecutive delays that start at index `place`, which are reported as one waiting period.
fn rests_until(facts: &Facts, place: usize, at: u64) -> u64 {
    let mut until = at;
    for stage in facts.later.iter().skip(place) {
        let Later::Delay(duration) = stage else {
            break;
        };
        until = duration.after(until);
    }
    until
}

/// Steps through the stages after the vote. A proposal that passed skips the escalation stage.
fn later_stages(facts: &Facts, decided_at: u64, now: Moment, is_blocked: bool) -> Course {
    let mut at = decided_at;
    let mut open_until = None;
    let mut begun = Vec::with_capacity(facts.later.len());
    for (place, stage) in facts.later.iter().enumerate() {
        begun.push(at);
        let review = match stage {
            Later::Delay(duration) => {
                let until = duration.after(at);
                if now.at < until {
                    let until = rests_until(facts, place, at);
                    let status = Status::Delayed { until };
                    return Course { status, begun };
                }
                at = until;
                continue;
            }
            Later::Refer(review) => review,
        };
        let escalates = review.mode == ReviewMode::Escalate;
        if escalates && !is_blocked {
            continue;
        }
        let status = match review.progress(at, now) {
            Progress::Ended {
                at: end,
                open_until: height,
            } => {
                at = end;
                open_until = height.max(open_until);
                continue;
            }
            Progress::Waits { until } => Status::Referred { until },
            Progress::Vetoed => Status::Vetoed,
            Progress::Lapsed if escalates => Status::Blocked,
            Progress::Lapsed => Status::Lapsed,
        };
        return Course { status, begun };
    }
    // A review's time can run out long before its blocks do, so allow as many blocks again for the execution.
    let is_over = now.at >= facts.execution_window.after(at) && open_until <= Some(now.height);
    let status = if facts.is_mirror {
        Status::Passed
    } else if is_over {
        Status::Expired
    } else if facts.failed_attempts > 0 {
        Status::ExecutionFailed
    } else {
        Status::Passed
    };
    Course { status, begun }
}
