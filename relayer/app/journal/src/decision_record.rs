//! The verifiable record of a decision: its receipt, and the data needed to recompute the receipt.

use cosmwasm_std::HexBinary;
use folkmoot_api::action::Action;
use folkmoot_api::limits::MIN_SECRET_BALLOTS;
use folkmoot_api::msg::{BallotView, Cast, ContentView, Receipt};
use folkmoot_rules::{
    Measure, Outcome, Rule, SeatId, Tally, TallyError, UpstreamBallot, Voter, outcome,
};
use serde::{Deserialize, Serialize};

use crate::model::content_hash::has_hash;
use crate::model::state::Proposal;
use crate::model::{Group, Model};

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
    #[error("the title, text and actions don't match the receipt's content hash {0}")]
    Content(HexBinary),
    /// This seat's ballot is duplicated or out of order.
    #[error("the ballot of seat {0} appears twice, or is out of order")]
    Doubled(SeatId),
    /// A ballot can't be added to the tally.
    #[error("the ballots can't be counted: {0}")]
    Uncountable(#[from] TallyError),
    /// The ballots give a different tally.
    #[error("the ballots don't add up to the receipt's tally")]
    Tally,
    /// The tally gives a different outcome.
    #[error("under the proposal's rule the result is {computed}, but the receipt says {told}")]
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
        let (version, content) = match model.original(group, proposal)?.0.remote() {
            Some(_) => model.signed_content(group, proposal)?,
            None => model.content(group, proposal)?,
        };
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
    /// ballots are those on chain. For a record that [is from a ballot box](Self::is_from_ballot_box), use
    /// [`Self::check_result`].
    ///
    /// # Errors
    /// The first value that doesn't match the receipt.
    pub fn check(&self) -> Result<(), RecordError> {
        let receipt = &self.receipt;
        self.check_content()?;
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
        self.check_outcome()
    }

    /// Whether the record has the form of an election or a secret ballot: a tally, with the ballots left in the box. Only a
    /// node can confirm that it was one.
    pub fn is_from_ballot_box(&self) -> bool {
        let (votes, electorate) = (self.receipt.tally.seats, self.receipt.electorate);
        let cast = votes
            .yes
            .saturating_add(votes.no)
            .saturating_add(votes.abstain);
        let can_be_secret =
            matches!(self.rule, Rule::Threshold(_)) && cast >= u128::from(MIN_SECRET_BALLOTS);
        let is_election = matches!(self.content.actions.as_slice(), [Action::Elect(_)]);
        self.ballots.is_empty()
            && electorate.weight == u64::from(electorate.seats)
            && (can_be_secret || is_election)
    }

    /// Like [`Self::check`], but takes the tally on trust.
    ///
    /// # Errors
    /// The content hash or the outcome doesn't match the receipt.
    pub fn check_result(&self) -> Result<(), RecordError> {
        self.check_content()?;
        self.check_outcome()
    }

    fn check_content(&self) -> Result<(), RecordError> {
        let hash = &self.receipt.content_hash;
        if !has_hash(self.version, &self.title, &self.content, hash) {
            return Err(RecordError::Content(hash.clone()));
        }
        Ok(())
    }

    fn check_outcome(&self) -> Result<(), RecordError> {
        let receipt = &self.receipt;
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
