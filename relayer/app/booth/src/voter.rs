//! Encrypts a voter's choice.

use folkmoot_api::ballot_box::{BoxBallot, Request, SecretQuestion};
use folkmoot_encryption::MARK_LEN;
use folkmoot_rules::SeatId;
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::ceremony::CeremonyRecord;
use crate::error::{BoothError, Result};
use crate::short_code::tracking_code;

/// Everything that a booth needs to encrypt one seat's ballot.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct BallotPaper {
    /// For display only.
    pub group_name: String,
    /// The proposal's title, for display only.
    pub title: String,
    /// A name for each of the question's candidates, for display only.
    pub names: Vec<String>,
    /// The ballot is valid only for exactly this question.
    pub question: SecretQuestion,
    /// The ceremony that made the question's key.
    pub ceremony: CeremonyRecord,
    /// The seat whose vote it is, even if a delegate casts it.
    pub seat: SeatId,
    /// See [`next_revision`].
    pub revision: u32,
}

impl BallotPaper {
    /// Checks that the ceremony made the question's key, and returns the ceremony's fingerprint.
    pub fn check(&self) -> Result<String> {
        self.ceremony.check_question(&self.question)?;
        Ok(self.ceremony.fingerprint().unwrap_or_default())
    }
}

/// A voter's choice in the clear. Never store or log it.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Selection {
    /// For the proposal. Not allowed in an election.
    Yes,
    /// Against the proposal. Not allowed in an election.
    No,
    /// Counts only towards the turnout. In an election, this is a blank ballot.
    Abstain,
    /// The candidates to mark, in any order.
    Candidates(Vec<SeatId>),
}

/// A ballot that is ready to be signed as an order.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct EncryptedBallot {
    /// Always [`Request::SecretVote`].
    pub request: Request,
    /// The voter keeps this to find the ballot in the box.
    pub tracking_code: String,
}

/// Encrypts a choice, after recomputing the key from the tellers' ceremony.
///
/// The seed must be random and secret: anybody who has it can work out the choice.
pub fn encrypt(
    paper: &BallotPaper,
    selection: &Selection,
    seed: [u8; 32],
) -> Result<EncryptedBallot> {
    let (_, question) = paper.ceremony.check_question(&paper.question)?;
    let marks = match (selection, paper.question.candidates.as_slice()) {
        (Selection::Abstain, _) => vec![false; paper.question.marks().into()],
        (Selection::Yes, []) => vec![true, false],
        (Selection::No, []) => vec![false, true],
        (Selection::Candidates(_), []) => return Err(BoothError::Selection("yes, no or abstain")),
        (Selection::Candidates(marked), candidates) => mark(candidates, marked)?,
        _ => return Err(BoothError::Selection("a list of candidates")),
    };
    let ballot = question.encrypt(paper.seat.0, paper.revision, &marks, seed)?;
    Ok(EncryptedBallot {
        tracking_code: tracking_code(&ballot[..marks.len() * MARK_LEN]),
        request: Request::SecretVote {
            seat: paper.seat,
            revision: paper.revision,
            ballot: ballot.into(),
        },
    })
}

/// Returns the revision that replaces a seat's ballot. A member who overrules their delegate starts again at 1.
#[must_use]
pub fn next_revision(earlier: Option<&BoxBallot>, cast_by: SeatId) -> u32 {
    let own = earlier.filter(|ballot| ballot.cast_by == cast_by);
    own.map_or(1, |ballot| ballot.revision.saturating_add(1))
}

/// Returns, for each candidate, whether they are marked.
pub(crate) fn mark(candidates: &[SeatId], marked: &[SeatId]) -> Result<Vec<bool>> {
    let mut marks = vec![false; candidates.len()];
    for seat in marked {
        let index = candidates
            .binary_search(seat)
            .map_err(|_| BoothError::NotACandidate(*seat))?;
        if std::mem::replace(&mut marks[index], true) {
            return Err(BoothError::MarkedTwice(*seat));
        }
    }
    Ok(marks)
}
