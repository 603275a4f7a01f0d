//! The verifiable record of a decision: its receipt, and the data needed to recompute the receipt.

use cosmwasm_std::HexBinary;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{BallotView, Cast, ContentView, Receipt, TextView};
use folkmoot_rules::{
    Content, Measure, Outcome, Rule, SeatId, Tally, TallyError, TextRef, UpstreamBallot, Voter,
    content_hash, outcome,
};
use folkmoot_upgrade::old_content_hash;
use serde::{Deserialize, Serialize};

use crate::model::{Group, Model};
use crate::state::Proposal;

/// A self-contained record of a decision, for the minutes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Record {
    /// The contract's response to the `receipt` query.
    pub receipt: Receipt,
    /// The proposal's title.
    pub title: String,
    /// The version of the content. For a mirror, it is the version of the original.
    pub version: u32,
    /// The text and actions that were voted on.
    pub content: ContentView,
    /// The voting rule that applied.
    pub rule: Rule,
    /// The ballots that count, in order of their seats.
    pub ballots: Vec<BallotView>,
}

/// A mismatch between a record and its receipt.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum RecordError {
    /// The content doesn't have this hash.
    #[error("title, text and actions are not those of the receipt's content hash {0}")]
    Content(HexBinary),
    /// This seat's ballot is duplicated or out of order.
    #[error("the ballot of seat {0} is there twice, or out of order")]
    Doubled(SeatId),
    /// A ballot can't be added to the tally.
    #[error("the ballots can't be counted: {0}")]
    Uncountable(#[from] TallyError),
    /// The ballots give a different tally.
    #[error("the ballots don't add up to the receipt's tally")]
    Tally,
    /// The tally gives a different outcome.
    #[error("by its rule the tally makes it {computed}, the receipt says {told}")]
    Outcome {
        /// The outcome under the record's rule.
        computed: Outcome,
        /// The outcome in the receipt.
        told: Outcome,
    },
}

impl Record {
    /// Builds the record of a proposal. Returns `None` if it is undecided, or its content is unknown.
    pub fn of(model: &Model, group: &Group, proposal: &Proposal) -> Option<Self> {
        let (version, content) = model.content(group, proposal)?;
        Some(Self {
            receipt: proposal.receipt.clone()?,
            title: proposal.view.title.clone(),
            version,
            content: content.clone(),
            rule: proposal.view.rule,
            ballots: group
                .ballots(proposal)
                .iter()
                .filter(|ballot| !ballot.lapsed)
                .cloned()
                .collect(),
        })
    }

    /// Recomputes the content hash, the tally and the outcome. Only a node can confirm that the receipt, rule and
    /// ballots are those on chain.
    ///
    /// # Errors
    /// The first value that doesn't match the receipt.
    pub fn check(&self) -> Result<(), RecordError> {
        let receipt = &self.receipt;
        if !has_hash(
            self.version,
            &self.title,
            &self.content,
            &receipt.content_hash,
        ) {
            return Err(RecordError::Content(receipt.content_hash.clone()));
        }
        if let Some(pair) = self
            .ballots
            .windows(2)
            .find(|pair| pair[0].seat >= pair[1].seat)
        {
            return Err(RecordError::Doubled(pair[1].seat));
        }
        // A group that was never asked counts in `not_cast` but has no ballot, so ignore that field.
        let cast = |tally: &Tally| {
            [tally.weight, tally.seats].map(|measure| Measure {
                not_cast: 0,
                ..measure
            })
        };
        if cast(&self.count()?) != cast(&receipt.tally) {
            return Err(RecordError::Tally);
        }
        match outcome(&self.rule, &receipt.electorate, &receipt.tally) {
            computed if computed == receipt.outcome => Ok(()),
            computed => Err(RecordError::Outcome {
                computed,
                told: receipt.outcome,
            }),
        }
    }

    fn count(&self) -> Result<Tally, TallyError> {
        let mut tally = Tally::default();
        for BallotView { cast, weight, .. } in &self.ballots {
            match cast {
                Cast::Choice(choice) | Cast::Carried { choice, .. } => {
                    tally.add_ballot(*choice, *weight)?
                }
                Cast::Upstream { ballot, .. } => {
                    let whole = UpstreamBallot::Signal(ballot.signal());
                    let counted = if self.receipt.parties.is_empty() {
                        ballot
                    } else {
                        &whole
                    };
                    tally.add_upstream_on(
                        self.rule.ballot_options(),
                        Voter::default(),
                        counted,
                        *weight,
                    )?;
                }
                Cast::Absent {} => {}
            }
        }
        Ok(tally)
    }
}

/// Computes the content hash of a version. Returns `None` for content that no contract would accept.
pub fn hash_of(version: u32, title: &str, content: &ContentView) -> Option<[u8; 32]> {
    content_hash(&hashed(version, title, content)?).ok()
}

/// Checks a version against its content hash, which release 26a1be1 may have computed with other field names.
pub(crate) fn has_hash(version: u32, title: &str, content: &ContentView, hash: &[u8]) -> bool {
    hashed(version, title, content).is_some_and(|content| {
        content_hash(&content).is_ok_and(|current| current == hash)
            || old_content_hash(&content).is_some_and(|old| old == hash)
    })
}

fn hashed<'a>(
    version: u32,
    title: &'a str,
    content: &'a ContentView,
) -> Option<Content<'a, Action>> {
    let text = match &content.text {
        TextView::None {} => TextRef::Text(""),
        TextView::Stored { text } => TextRef::Text(text),
        TextView::Carried { sha256 } | TextView::Linked { sha256, .. } => {
            TextRef::Sha256(sha256.to_array().ok()?)
        }
    };
    Some(Content {
        version,
        title,
        text,
        actions: &content.actions,
    })
}
