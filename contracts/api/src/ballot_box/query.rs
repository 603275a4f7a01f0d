//! The ballot box's queries and their answers.

use cosmwasm_std::Binary;
use folkmoot_rules::{Height, ProposalId, SeatId};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::SecretQuestion;
use crate::bylaws::{Formalities, Tellers};

/// A read-only request to the ballot box.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum BoxQuery {
    /// Returns the state of an election, a secret ballot or a demand for one: [`VoteView`].
    Vote {
        /// The group's address.
        group: String,
        /// The proposal's number in the group.
        proposal: ProposalId,
    },
    /// Lists each seat's latest ballot, in seat order: `Vec<BoxBallot>`.
    Ballots {
        /// The group's address.
        group: String,
        /// The proposal's number in the group.
        proposal: ProposalId,
        /// The last seat number of the previous page.
        #[serde(default)]
        start_after: Option<SeatId>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Returns the winners of an election that has been counted: [`ElectionResult`].
    Winners {
        /// The group's address.
        group: String,
        /// The proposal's number in the group.
        proposal: ProposalId,
    },
    /// Returns the key ceremony of the tellers that the proposal appointed: [`CeremonyView`].
    Ceremony {
        /// The group's address.
        group: String,
        /// The proposal's number in the group.
        proposal: ProposalId,
    },
}

/// The state of an election, a secret ballot or a demand for one.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct VoteView {
    /// The proposal's times and settings.
    pub formalities: Formalities,
    /// Computed from the block time. It doesn't show whether the proposal was withdrawn.
    pub stage: VoteStage,
    /// The number of members who can vote.
    pub voters: u32,
    /// The number of members who have a ballot in the box.
    pub turnout: u32,
    /// Candidates and nominees, in seat order. Nominees who haven't accepted drop out when voting starts.
    pub candidates: Vec<Candidate>,
    /// The members who have demanded a secret ballot.
    pub demands: Vec<SeatId>,
    /// Set from the start of a secret ballot's voting period, unless it is an election without candidates.
    pub question: Option<SecretQuestion>,
    /// The decryption shares published so far.
    pub shares: Vec<TellerShare>,
    /// The votes for each mark. Empty until a secret ballot is counted, or an open election has a ballot.
    pub totals: Vec<u64>,
}

/// The progress of a vote in the ballot box.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum VoteStage {
    /// Members can stand, nominate and demand a secret ballot.
    Notice,
    /// Members can vote, and vote again.
    Voting,
    /// The tellers can publish their shares.
    Counting,
    /// The count is final. The group's status says whether the proposal passed.
    Counted,
    /// The vote missed its quorum, or was secret and fewer than 5 people voted. Nothing is decrypted, and nobody elected.
    TooFewBallots,
    /// Too few tellers counted in time. The group reports `no_quorum`, and casts no vote in a joint group.
    NotCounted,
}

/// A member who stands for election, or was asked to.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Candidate {
    /// The member's seat number.
    pub seat: SeatId,
    /// Null for a member who stood without being asked.
    pub nominated_by: Option<SeatId>,
    /// Null until the member accepts. It may be empty.
    pub statement: Option<String>,
}

/// One teller's contribution to a count.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct TellerShare {
    /// The teller's position in the list of tellers, starting at 0.
    pub teller: u8,
    /// The decryption share of each mark's sum, with proofs.
    pub share: Binary,
}

/// A seat's latest ballot in the box.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct BoxBallot {
    /// The seat whose vote it is.
    pub seat: SeatId,
    /// That seat, or its delegate.
    pub cast_by: SeatId,
    /// Increases when the seat votes again.
    pub revision: u32,
    /// The block in which the ballot was cast. Its events have a secret ballot's proofs and signatures.
    pub height: Height,
    /// The choice, in the clear or encrypted.
    pub content: BallotContent,
}

/// The choice on a ballot.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum BallotContent {
    /// The marked or ranked candidates.
    Open(Vec<SeatId>),
    /// The encrypted marks, which are the first bytes of the ballot as it was cast.
    Secret(Binary),
}

/// The result of an election.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct ElectionResult {
    /// The winners of the count. The group's `seating` query says who took office.
    pub elected: Vec<SeatId>,
    /// The candidates of a run-off: those who tied for the remaining places, or whom the voters must confirm.
    pub tied: Vec<SeatId>,
    /// The outgoing holders who lose their places.
    pub leaving: Vec<SeatId>,
    /// The outgoing holders who weren't elected, but stay because places are unfilled.
    pub staying: Vec<SeatId>,
    /// The number of ballots that mark or rank each candidate, in the candidates' seat order.
    pub support: Vec<u64>,
}

/// The progress of a key ceremony.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct CeremonyView {
    /// The members who take part.
    pub tellers: Tellers,
    /// For each teller, the data of the steps taken so far: the commitment, the dealing and the confirmation.
    pub steps: Vec<Vec<Binary>>,
}

impl CeremonyView {
    /// Returns the step that some tellers still have to take, from 1 to 3, or `None` once the key is ready.
    #[must_use]
    pub fn next_step(&self) -> Option<u8> {
        (1..=3).find(|step| {
            self.steps
                .iter()
                .any(|taken| taken.len() < usize::from(*step))
        })
    }

    /// Returns the data of one step, from 1 to 3, of the tellers who have taken it.
    #[must_use]
    pub fn data_of(&self, step: u8) -> Vec<&[u8]> {
        let index = usize::from(step).wrapping_sub(1);
        let taken = self.steps.iter().filter_map(|taken| taken.get(index));
        taken.map(Binary::as_slice).collect()
    }
}
