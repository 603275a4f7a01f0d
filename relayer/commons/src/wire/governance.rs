//! Proposals and votes under the names of the ICN.

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;
use uuid::Uuid;

/// A proposal in the caller's own group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewProposal {
    /// The aggregate whose motion it adopts. Without one it is a plain resolution.
    pub aggregate_id: Option<Uuid>,
    /// Its title; by default the motion's.
    pub title: Option<String>,
    /// Its text. Like the title, it is public on the chain.
    pub description: Option<String>,
    /// Without it the answer is what is to be signed.
    pub signed: Option<Signature>,
}

/// A ballot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewVote {
    /// `yes`, `no`, `abstain`, `stand_aside` or `block`.
    pub vote_type: String,
    /// Why.
    #[serde(default)]
    pub reasoning: String,
    /// Without it the answer is what is to be signed.
    pub signed: Option<Signature>,
}

/// A wallet's answer to a [`Signing`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Signature {
    /// Of the text or the typed data, in any form that `docs/wallets.md` knows.
    pub signature: Value,
    /// As it was given.
    pub expires: u64,
}

/// What a wallet is to sign, and afterwards the receipt.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Signing {
    /// For `personal_sign`, `signArbitrary` or WebAuthn.
    pub text: String,
    /// The same for `eth_signTypedData_v4`.
    pub typed_data: Value,
    /// Until when it is good, unix seconds.
    pub expires: u64,
    /// Once it is signed: `/api/v1/receipts/` and this tells when it is in a block.
    pub receipt: Option<String>,
}

/// How a proposal stands.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Results {
    /// Its id here.
    pub id: Uuid,
    /// Its group.
    pub group: String,
    /// Its number there.
    pub proposal: u64,
    /// Its title.
    pub title: String,
    /// Its text, where the contract keeps it.
    pub description: Option<String>,
    /// The member who opened it.
    pub initiator_id: Option<Uuid>,
    /// The event whose motion it adopts.
    pub related_event_id: Option<Uuid>,
    /// By what it is decided.
    pub voting_rules: GovernanceRules,
    /// Such as `open` or `executed`.
    pub status: String,
    /// `undecided`, `passed`, `rejected`, `no_quorum` or `blocked`.
    pub outcome: String,
    /// When it opened.
    pub created_at: DateTime<Utc>,
    /// When its ballots end.
    pub deadline: DateTime<Utc>,
    /// The seats that decide.
    pub electorate: u32,
    /// The ballots that count.
    pub votes: Vec<Vote>,
}

/// A ballot that counts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Vote {
    /// The seat.
    pub seat: u32,
    /// Its member.
    pub voter_id: Option<Uuid>,
    /// The choice, or a group's signal.
    pub vote_type: String,
    /// Why.
    pub reasoning: String,
    /// What it weighs.
    pub vote_weight: u64,
    /// When.
    pub cast_at: DateTime<Utc>,
}

/// A proposal's rule in the terms of the ICN document.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct GovernanceRules {
    /// The model that comes nearest.
    pub model: crate::GovernanceModel,
    /// The share that must take part, from 0 to 1.
    #[schema(value_type = f64)]
    pub quorum_threshold: Value,
    /// The share that must agree; null where it is decided by consent.
    #[schema(value_type = Option<f64>)]
    pub approval_threshold: Value,
    /// From its opening to its deadline, rounded up.
    pub voting_period_hours: u64,
    /// Whether the charter lets a seat vote for another.
    pub delegate_voting_allowed: bool,
    /// The exact rule, as the contract has it.
    pub rule: Value,
}
