//! Members' requests to the ballot box, and its answers.

use cosmwasm_std::Binary;
use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::msg::WalletSignature;

/// A member's step in an election, a secret ballot or a key ceremony.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Request {
    /// Invites another voter to stand, during the notice period.
    Nominate(SeatId),
    /// Stands for election or accepts a nomination, during the notice period, with a statement of up to 1,000 bytes.
    Stand(String),
    /// Declines a nomination or withdraws a candidacy, during the notice period.
    Decline,
    /// Joins the demand for a secret ballot, during the notice period.
    DemandSecrecy,
    /// Votes in an open election.
    Vote {
        /// The sender's seat, or one that has delegated to it.
        seat: SeatId,
        /// 1 more than that of the seat's last ballot, starting at 1.
        revision: u32,
        /// The marked candidates, or the ranked ones with the favourite first. Empty for a blank ballot.
        candidates: Vec<SeatId>,
    },
    /// Casts a secret ballot. It must be a signed order, so that tellers can check the signature.
    SecretVote {
        /// The sender's seat, or one that has delegated to it.
        seat: SeatId,
        /// 1 more than that of the seat's last ballot, starting at 1.
        revision: u32,
        /// The encrypted marks and their proofs.
        ballot: Binary,
    },
    /// Publishes a teller's part of the key ceremony. The proposal is the one that appointed the tellers.
    KeyStep {
        /// 1 for the commitment, 2 for the dealing and 3 for the confirmation. All tellers finish one before the next.
        step: u8,
        /// The output of the teller's booth.
        data: Binary,
    },
    /// Publishes a teller's decryption share of the sum of all ballots. The last share needed completes the count.
    Share(Binary),
}

impl Request {
    /// Returns the phrase that a wallet shows. Signatures cover it, so it can never change.
    #[must_use]
    pub const fn words(&self) -> &'static str {
        match self {
            Self::Nominate(_) => "nominate a candidate",
            Self::Stand(_) => "stand for election",
            Self::Decline => "decline to stand",
            Self::DemandSecrecy => "demand a secret ballot",
            Self::Vote { .. } => "vote in the election",
            Self::SecretVote { .. } => "cast a secret ballot",
            Self::KeyStep { .. } => "set up the tellers' key",
            Self::Share(_) => "count the secret ballots",
        }
    }
}

/// The only message of the ballot box. The box keeps each sender's data apart, so any group can use it.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum BoxMsg {
    /// Applies each request or none of it, and sets one [`Answer`] for each as the response data.
    ForwardRequests(Vec<Forwarded>),
}

/// A request whose sender the group has authorised.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Forwarded {
    /// The proposal's number in the group.
    pub proposal: ProposalId,
    /// The member who sent or signed the request.
    pub sender: SeatId,
    /// The request, as it was sent or signed.
    pub request: Request,
    /// Set if the request was a signed order.
    pub order: Option<OrderSignatures>,
}

/// The parts of a signed order that, with its request, let anyone verify it again.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct OrderSignatures {
    /// The order's nonce.
    pub number: u64,
    /// The order's expiry, in Unix seconds.
    pub expires: u64,
    /// Signatures from the sender's wallets.
    pub signatures: Vec<WalletSignature>,
}

/// What a request means for the group.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Answer {
    /// Nothing changes in the group.
    Accepted,
    /// The box changed nothing, for this reason.
    Refused(String),
    /// The tellers' key is ready.
    KeyReady,
    /// Enough members have demanded a secret ballot.
    SecrecyDemanded,
    /// The numbers of Yes votes, No votes and abstentions, which are final in a secret ballot. In an election, a
    /// ballot that is known to be blank is a No, and any other is a Yes.
    Counted(u32, u32, u32),
}
