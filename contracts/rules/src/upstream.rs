//! Translates a group's own outcome into its vote in a parent group.

use folkmoot_wire::{Coded, Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::outcome::{View, views};
use crate::rule::{Count, Rule};
use crate::shares::{Shares, UpstreamBallot};
use crate::tally::{Measure, Tally};
use crate::vocabulary::{Electorate, Outcome, Signal};

/// The vote that a group casts in its parent group if Yes exceeds No but misses the threshold.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum ThresholdMissed {
    /// The group abstains. This is the default.
    #[default]
    Abstain,
    /// The group votes No.
    No,
}

/// The vote that a group casts in its parent group if its own vote misses the quorum.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum QuorumMissed {
    /// The group casts no vote. This is the default.
    #[default]
    NotCast,
    /// The group abstains, which counts towards the parent group's quorum.
    Abstain,
}

/// How the members' votes become the group's vote in a parent group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Translation {
    /// The group's whole weight goes to one choice.
    Signal {
        /// The group's vote if Yes exceeds No but misses the threshold. Default: `abstain`.
        #[serde(default)]
        threshold_missed: ThresholdMissed,
        /// The group's vote if too few members take part. Default: `not_cast`.
        #[serde(default)]
        no_quorum: QuorumMissed,
    },
    /// The group's weight is split in proportion to its members' votes. If the parent decides by consent or needs a Yes from
    /// each party, the group's decision counts instead, as under `signal` with its defaults.
    Split {},
}

impl Default for Translation {
    fn default() -> Self {
        Self::Signal {
            threshold_missed: ThresholdMissed::default(),
            no_quorum: QuorumMissed::default(),
        }
    }
}

/// The reason that a group has no vote to cast in its parent group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error, Coded)]
pub enum UpstreamError {
    /// The members' vote (the mirror) is still undecided.
    #[code("upstream.mirror_undecided")]
    #[error("the mirror is undecided, nothing can be rolled up yet")]
    Undecided,
}

/// Converts a mirror's outcome to the group's signal. An undecided mirror counts as not cast.
#[must_use]
pub fn translate(
    rule: &Rule,
    outcome: Outcome,
    tally: &Tally,
    threshold_missed: ThresholdMissed,
    no_quorum: QuorumMissed,
) -> Signal {
    let counted = counted(rule, tally);
    match outcome {
        Outcome::Passed => Signal::Yes,
        Outcome::Blocked => Signal::No,
        Outcome::Undecided => Signal::NotCast,
        Outcome::NoQuorum => match no_quorum {
            QuorumMissed::NotCast => Signal::NotCast,
            QuorumMissed::Abstain => Signal::Abstain,
        },
        Outcome::Rejected
            if counted
                .iter()
                .all(|measure| measure.yes == 0 && measure.against() == 0) =>
        {
            Signal::Abstain
        }
        Outcome::Rejected
            if counted
                .iter()
                .any(|measure| measure.yes <= measure.against()) =>
        {
            Signal::No
        }
        Outcome::Rejected => match threshold_missed {
            ThresholdMissed::Abstain => Signal::Abstain,
            ThresholdMissed::No => Signal::No,
        },
    }
}

/// Returns the ballot that a decided mirror casts in the parent group.
pub fn upstream_ballot(
    rule: &Rule,
    translation: &Translation,
    electorate: &Electorate,
    tally: &Tally,
    outcome: Outcome,
) -> Result<UpstreamBallot, UpstreamError> {
    match (translation, outcome) {
        (_, Outcome::Undecided) => Err(UpstreamError::Undecided),
        (
            Translation::Signal {
                threshold_missed,
                no_quorum,
            },
            _,
        ) => Ok(UpstreamBallot::Signal(translate(
            rule,
            outcome,
            tally,
            *threshold_missed,
            *no_quorum,
        ))),
        // This is equivalent to shares that are all not cast, and also works for an empty electorate.
        (Translation::Split {}, Outcome::NoQuorum) => Ok(UpstreamBallot::Signal(Signal::NotCast)),
        (Translation::Split {}, _) => Ok(UpstreamBallot::split(
            translate(
                rule,
                outcome,
                tally,
                ThresholdMissed::default(),
                QuorumMissed::default(),
            ),
            Shares::of_tally(electorate, tally),
        )),
    }
}

/// Returns true if the group's vote is final before the deadline, given the mirror's early outcome.
///
/// A signal is final once the remaining votes can't change it. A certain rejection isn't always enough, because No
/// becomes Abstain if Yes overtakes No. Shares change with every ballot, so they are final only once everyone has voted
/// or the quorum is out of reach.
#[must_use]
pub fn final_early(
    rule: &Rule,
    translation: &Translation,
    electorate: &Electorate,
    tally: &Tally,
    early: Outcome,
) -> bool {
    let all_answered = tally.has_all(electorate);
    match (translation, early) {
        (_, Outcome::Undecided) => matches!(translation, Translation::Split {}) && all_answered,
        (_, Outcome::NoQuorum) => true,
        (Translation::Split {}, _) => all_answered,
        (Translation::Signal { .. }, Outcome::Passed | Outcome::Blocked) => true,
        (
            Translation::Signal {
                threshold_missed, ..
            },
            Outcome::Rejected,
        ) => all_answered || refuses_alike(rule, electorate, tally, *threshold_missed),
    }
}

/// Returns true if a mirror that is certain to be rejected gives the same signal however the open seats vote. It is
/// enough to check the extremes, in which all vote Yes or all vote No.
fn refuses_alike(
    rule: &Rule,
    electorate: &Electorate,
    tally: &Tally,
    threshold_missed: ThresholdMissed,
) -> bool {
    let Rule::Threshold(threshold) = rule else {
        // A consent rule isn't decided until everyone has voted.
        return false;
    };
    let views = views(threshold, electorate, tally);
    let is_no = |view: &View| {
        let best = view.if_open_say_yes();
        best.no != 0 && best.yes <= best.no
    };
    let is_not_no = |view: &View| {
        let worst = view.if_open_say_no();
        worst.yes > worst.no
    };
    match threshold_missed {
        ThresholdMissed::Abstain => views.iter().any(is_no) || views.iter().all(is_not_no),
        // Any rejection is a No here, unless nobody voted Yes or No, which is an abstention.
        ThresholdMissed::No => views.iter().any(|view| view.fixed().cast() > 0),
    }
}

fn counted(rule: &Rule, tally: &Tally) -> Vec<Measure> {
    let count = match rule {
        Rule::Threshold(threshold) => threshold.count,
        Rule::Consent(_) => Count::Seats,
    };
    match count {
        Count::Weight => vec![tally.weight],
        Count::Seats => vec![tally.seats],
        Count::Both => vec![tally.weight, tally.seats],
    }
}
