//! Proposals and votes, with the field names of the ICN.

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;
use uuid::Uuid;

/// A proposal in the caller's own group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewProposal {
    /// The aggregate whose motion the proposal adopts. If absent, the proposal is a plain resolution.
    pub aggregate_id: Option<Uuid>,
    /// Defaults to the motion's title.
    pub title: Option<String>,
    /// The proposal's text. Like the title, it is public on the chain.
    pub description: Option<String>,
    /// If absent, the response contains the text to sign.
    pub signed: Option<Signature>,
}

/// A ballot to cast.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewVote {
    /// `yes`, `no`, `abstain`, `stand_aside` or `block`.
    pub vote_type: String,
    /// The voter's reason.
    #[serde(default)]
    pub reasoning: String,
    /// If absent, the response contains the text to sign.
    pub signed: Option<Signature>,
}

/// A wallet's response to a [`Signing`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Signature {
    /// The signature of the text or the typed data, in any format that `docs/integrating/signing.md` describes.
    pub signature: Value,
    /// Copied from the signing request.
    pub expires: u64,
}

/// The data for a wallet to sign, and the receipt once it is signed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Signing {
    /// For `personal_sign`, `signArbitrary` or WebAuthn.
    pub text: String,
    /// The same request, for `eth_signTypedData_v4`.
    pub typed_data: Value,
    /// When the signature expires, in Unix seconds.
    pub expires: u64,
    /// Set once signed. Append it to `/api/v1/receipts/` to find out when the action is in a block.
    pub receipt: Option<String>,
}

/// The current state of a proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Results {
    /// The proposal's id in this API.
    pub id: Uuid,
    /// The address of its group.
    pub group: String,
    /// Its number in that group.
    pub proposal: u64,
    /// The title, as stored on chain.
    pub title: String,
    /// The text, if the contract stores it.
    pub description: Option<String>,
    /// The member who opened it.
    pub initiator_id: Option<Uuid>,
    /// The event whose motion it adopts.
    pub related_event_id: Option<Uuid>,
    /// The rule that decides it.
    pub voting_rules: GovernanceRules,
    /// Such as `open` or `executed`.
    pub status: String,
    /// `undecided`, `passed`, `rejected`, `no_quorum` or `blocked`.
    pub outcome: String,
    /// When voting opened.
    pub created_at: DateTime<Utc>,
    /// When voting closes.
    pub deadline: DateTime<Utc>,
    /// The number of seats that can vote.
    pub electorate: u32,
    /// The ballots that count.
    pub votes: Vec<Vote>,
}

/// A ballot that counts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Vote {
    /// The number of the voting seat.
    pub seat: u32,
    /// The member who holds the seat.
    pub voter_id: Option<Uuid>,
    /// The choice, or a group's signal.
    pub vote_type: String,
    /// The voter's reason.
    pub reasoning: String,
    /// The seat's voting weight.
    pub vote_weight: u64,
    /// When the ballot was cast.
    pub cast_at: DateTime<Utc>,
}

/// A summary of the rule that decides a proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct GovernanceRules {
    /// The model closest to the exact rule.
    pub model: crate::GovernanceModel,
    /// The share that must take part, from 0 to 1.
    #[schema(value_type = f64)]
    pub quorum_threshold: Value,
    /// The share that must agree, or null for a decision by consent.
    #[schema(value_type = Option<f64>)]
    pub approval_threshold: Value,
    /// The time from opening to deadline, rounded up.
    pub voting_period_hours: u64,
    /// Whether the charter lets a seat vote for another.
    pub delegate_voting_allowed: bool,
    /// The exact rule, as the contract stores it.
    pub rule: Value,
}
