//! The record of a count.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::Winners;

/// The value of one vote in a [`Round`]. The rules calculate to five decimal places.
pub const SCALE: u64 = 100_000;

/// The result of an STV election, with the rounds that led to it.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct Count {
    /// The number of whole votes that elects a candidate.
    pub quota: u64,
    /// Starts with the first preferences. The rules call a round a stage.
    pub rounds: Vec<Round>,
    /// Lists tied candidates only if the count stopped for a run-off.
    pub winners: Winners,
}

/// One step of the count, and the totals after it.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct Round {
    /// Where this round's votes came from.
    pub step: Step,
    /// Present if the step had to choose between candidates with equal votes.
    pub tie: Option<Tie>,
    /// Each candidate's total, in units of 0.00001 votes.
    pub votes: Vec<u64>,
    /// All votes lost so far to exhausted ballots and to rounding, in units of 0.00001 votes.
    pub non_transferable: u64,
    /// The candidates elected in this round, with the most votes first.
    pub elected: Vec<usize>,
}

impl Round {
    /// Returns a candidate's total in units of 0.00001 votes, or zero for an unknown candidate.
    pub fn votes_of(&self, candidate: usize) -> u64 {
        self.votes.get(candidate).copied().unwrap_or(0)
    }
}

/// What a round does.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum Step {
    /// Gives each ballot to its first preference.
    FirstPreferences,
    /// Transfers this winner's votes above the quota.
    Surplus(usize),
    /// Excludes these candidates, and transfers their votes unless all the others now have a place.
    /// Only a count without a lot excludes several at once.
    Exclusion(Vec<usize>),
}

/// A tie for the largest surplus or the fewest votes.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct Tie {
    /// The candidates that the tie-break chose between, in order of index.
    pub candidates: Vec<usize>,
    /// The rule that made the choice.
    pub broken_by: TieBreak,
}

/// How a tie was broken.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum TieBreak {
    /// By the totals in the round with this zero-based index.
    EarlierRound(usize),
    /// By the lot that the caller gave. In a group's election, by later preferences, or else by seniority.
    Lot,
    /// No lot was needed, because the choice can't change the winners.
    NoEffect,
}
