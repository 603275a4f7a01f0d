//! Types that all rules share: choices, signals, electorates and outcomes.

use std::fmt;
use std::str::FromStr;

use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use thiserror::Error;

/// Tallies count weight in millionths, so that a seat's weight can be split into integers.
pub const UNITS_PER_WEIGHT: u128 = 1_000_000;

/// A member's vote. The proposal's `ballot_options` determine which choices are valid.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Encode, Deserialize, Decode, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum Choice {
    /// Supports the proposal, or consents to it.
    Yes,
    /// Opposes the proposal. Valid only under a threshold rule.
    No,
    /// Counts towards the quorum, but neither for nor against.
    Abstain,
    /// In a consent round, withholds support without blocking the proposal.
    StandAside,
    /// In a consent round, objects to the proposal. Requires a reason.
    Block,
}

/// The error returned when a string is not the name of a choice.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("choice {0:?} is not one of yes, no, abstain, stand_aside, block")]
pub struct ChoiceError(
    /// The string as submitted.
    pub String,
);

impl Choice {
    /// Returns the name used in JSON and in signed ballots.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Yes => "yes",
            Self::No => "no",
            Self::Abstain => "abstain",
            Self::StandAside => "stand_aside",
            Self::Block => "block",
        }
    }
}

impl fmt::Display for Choice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

impl FromStr for Choice {
    type Err = ChoiceError;

    fn from_str(word: &str) -> Result<Self, Self::Err> {
        match word {
            "yes" => Ok(Self::Yes),
            "no" => Ok(Self::No),
            "abstain" => Ok(Self::Abstain),
            "stand_aside" => Ok(Self::StandAside),
            "block" => Ok(Self::Block),
            _ => Err(ChoiceError(word.to_owned())),
        }
    }
}

/// A member group's decision, as reported to its parent group.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Encode, Deserialize, Decode, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum Signal {
    /// The group supports the proposal.
    Yes,
    /// The group opposes the proposal. Under a consent rule, this counts as a block.
    No,
    /// The group counts towards the quorum, but neither for nor against.
    Abstain,
    /// The group casts no vote. Its weight stays in the electorate's total, but the parent no longer waits for it.
    NotCast,
}

impl Signal {
    /// Returns the name used in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Yes => "yes",
            Self::No => "no",
            Self::Abstain => "abstain",
            Self::NotCast => "not_cast",
        }
    }
}

impl fmt::Display for Signal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

impl From<Choice> for Signal {
    fn from(choice: Choice) -> Self {
        match choice {
            Choice::Yes => Self::Yes,
            Choice::No | Choice::Block => Self::No,
            Choice::Abstain | Choice::StandAside => Self::Abstain,
        }
    }
}

/// The set of valid choices, which depends on the proposal's rule.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum BallotOptions {
    /// `yes`, `no` and `abstain`, under a threshold rule.
    #[default]
    Vote,
    /// `yes`, `abstain`, `stand_aside` and `block`, under a consent rule that allows abstaining.
    Consensus,
    /// `yes` (consent) and `block` (object), under a consent rule that doesn't allow abstaining.
    Circle,
}

impl BallotOptions {
    /// Returns the valid choices, in display order.
    #[must_use]
    pub const fn choices(self) -> &'static [Choice] {
        match self {
            Self::Vote => &[Choice::Yes, Choice::No, Choice::Abstain],
            Self::Consensus => &[
                Choice::Yes,
                Choice::Abstain,
                Choice::StandAside,
                Choice::Block,
            ],
            Self::Circle => &[Choice::Yes, Choice::Block],
        }
    }

    /// Returns true if the choice is valid.
    #[must_use]
    pub fn knows(self, choice: Choice) -> bool {
        self.choices().contains(&choice)
    }

    /// Returns the names of the valid choices, separated by commas.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Vote => "yes, no, abstain",
            Self::Consensus => "yes, abstain, stand_aside, block",
            Self::Circle => "yes, block",
        }
    }

    /// Maps a group's signal to a choice, or to `None` if it counts as not cast. Under a consent rule No becomes a
    /// block, and Abstain is not cast unless the rule allows it.
    #[must_use]
    pub fn choice_of(self, signal: Signal) -> Option<Choice> {
        let choice = match (signal, self) {
            (Signal::Yes, _) => Choice::Yes,
            (Signal::No, Self::Vote) => Choice::No,
            (Signal::No, _) => Choice::Block,
            (Signal::Abstain, _) => Choice::Abstain,
            (Signal::NotCast, _) => return None,
        };
        self.knows(choice).then_some(choice)
    }
}

/// The totals of the seats that are entitled to vote. A proposal's electorate is fixed when it opens.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Electorate {
    /// The combined number of votes of all voting seats.
    pub weight: u64,
    /// The number of voting seats.
    pub seats: u32,
}

impl Electorate {
    /// Returns the total weight in tally units, which are millionths.
    #[must_use]
    pub fn units(&self) -> u128 {
        units(self.weight)
    }
}

/// The result of a vote, before any delay, review or execution.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Encode, Deserialize, Decode, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// The missing ballots could still change the result.
    Undecided,
    /// The proposal met the voting rule.
    Passed,
    /// The quorum was reached, but the proposal had too little support.
    Rejected,
    /// Too few members voted.
    NoQuorum,
    /// Objections stopped the proposal under a consent rule.
    Blocked,
}

impl Outcome {
    /// Returns the name used in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Undecided => "undecided",
            Self::Passed => "passed",
            Self::Rejected => "rejected",
            Self::NoQuorum => "no_quorum",
            Self::Blocked => "blocked",
        }
    }
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

pub(crate) fn units(weight: u64) -> u128 {
    // The product is below 2^84, because a weight has 64 bits and a million has 20.
    u128::from(weight).saturating_mul(UNITS_PER_WEIGHT)
}
