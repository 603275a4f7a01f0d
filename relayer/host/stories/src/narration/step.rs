//! The steps that a story reports, each with its narration and numbers.

use std::cell::RefCell;
use std::collections::BTreeMap;

use folkmoot_rules::{Measure, ProposalId};
use folkmoot_words::Words;
use serde::{Serialize, Serializer};

use crate::error::StoryResult;

/// A percentage, stored as a fraction. It is shown rounded down to one decimal place.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Percent {
    part: u128,
    whole: u128,
}

impl Percent {
    /// Returns `part` as a percentage of `whole`, which is 0% if `whole` is zero.
    pub fn of(part: u128, whole: u128) -> Self {
        Self { part, whole }
    }

    /// Returns the yes votes as a percentage of the yes and no votes.
    pub fn share(cast: &Measure) -> Self {
        Self::of(cast.yes, cast.cast())
    }

    fn tenths(self) -> u128 {
        let tenths = self.part.saturating_mul(1_000).checked_div(self.whole);
        tenths.unwrap_or(0)
    }
}

impl std::fmt::Display for Percent {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match (self.tenths() / 10, self.tenths() % 10) {
            (whole, 0) => write!(f, "{whole}%"),
            (whole, tenth) => write!(f, "{whole}.{tenth}%"),
        }
    }
}

impl Serialize for Percent {
    /// Writes an integer if possible, and otherwise a number with one decimal place.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let tenths = u32::try_from(self.tenths()).unwrap_or(u32::MAX);
        if tenths % 10 == 0 {
            serializer.serialize_u32(tenths / 10)
        } else {
            serializer.serialize_f64(f64::from(tenths) / 10.0)
        }
    }
}

/// Who signed the transaction or ballots of a step.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Signed {
    /// A member, by transaction.
    Member(String),
    /// A group's own account, which a relayer operates.
    GroupAccount(String),
    /// Several members, counted by how they voted.
    Members {
        /// The members who sent their own transaction.
        by_transaction: usize,
        /// The members who signed a ballot for the relayer to submit.
        by_signed_ballot: usize,
    },
    /// The account that creates and funds the groups.
    Founder(String),
}

/// Returns the `signed_by` of a step that one member performed.
pub(crate) fn signed_by_member(name: &str) -> Option<Signed> {
    Some(Signed::Member(name.to_owned()))
}

/// One event in a story. `folkmoot demo --json` prints each step as a line.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Step {
    /// A stable name for the kind of event, such as `paid`.
    pub step: &'static str,
    /// The narration, for people to read.
    pub told: String,
    /// Days since the story began.
    pub day: u64,
    /// The story time in RFC 3339 format.
    pub at: String,
    /// The name of the group in which the event happened.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    /// The number of the proposal concerned.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proposal: Option<ProposalId>,
    /// Who signed the transaction or ballots.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub signed_by: Option<Signed>,
    /// Yes votes as a percentage of yes and no votes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub share_percent: Option<Percent>,
    /// Turnout as a percentage of the electorate.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quorum_percent: Option<Percent>,
    /// The number of seats that voted yes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub yes: Option<u64>,
    /// The number of seats that voted no.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub no: Option<u64>,
    /// The number of blocks, in a decision by consent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub blocks: Option<u64>,
    /// The number of seats that may vote.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub electorate: Option<u64>,
    /// The result, such as `passed` or `refused`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outcome: Option<String>,
    /// Whether the proposal was decided before its deadline.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub before_deadline: Option<bool>,
    /// The end of voting in RFC 3339 format.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub deadline: Option<String>,
    /// A group's vote in a joint decision.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub signal: Option<String>,
    /// The number of coins concerned.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount: Option<u64>,
    /// The balances in the joint venture.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub treasuries: Option<Treasuries>,
    /// Other amounts and totals, by name.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub sums: BTreeMap<&'static str, u64>,
}

/// The balances in the joint venture.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct Treasuries {
    /// The balance of the Summer Event Committee.
    pub committee: u64,
    /// The balance of Outdoor Enthusiasts of Maine.
    pub oem: u64,
    /// The balance of Swim Buddies.
    pub swim_buddies: u64,
    /// The amount that the caterer has been paid.
    pub caterer: u64,
}

/// Receives the steps of a story as they happen.
pub trait Reporter {
    /// Receives one step. Returning an error ends the story.
    fn tell(&self, step: Step) -> StoryResult<()>;
}

/// A [`Reporter`] that collects the steps.
#[derive(Debug, Default)]
pub struct Recorder(RefCell<Vec<Step>>);

impl Recorder {
    /// Returns the steps in the order in which they were reported.
    pub fn into_steps(self) -> Vec<Step> {
        self.0.into_inner()
    }
}

impl Reporter for Recorder {
    fn tell(&self, step: Step) -> StoryResult<()> {
        self.0.borrow_mut().push(step);
        Ok(())
    }
}

/// Formats whole euros as `2,600 EUR`.
pub fn euros(amount: u128) -> String {
    Words::default().money(&cosmwasm_std::coin(amount, "EUR"))
}
