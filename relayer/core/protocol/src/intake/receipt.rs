//! Receipts, which report the status of a submitted ballot or order.
#![expect(
    missing_docs,
    reason = "docs/integrating/api.md describes the fields of the REST API"
)]

use folkmoot_api::msg::WalletSignature;
use folkmoot_rules::ProposalId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::lenient::or_default;

/// The status of a signed ballot or order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Receipt {
    pub receipt: String,
    pub state: ReceiptState,
    #[serde(default)]
    pub group: String,
    /// Null for an order.
    pub proposal: Option<ProposalId>,
    /// The proposal that an order opened, once this relayer has submitted the order.
    #[serde(
        default,
        deserialize_with = "or_default",
        skip_serializing_if = "Option::is_none"
    )]
    pub opened: Option<OpenedProposal>,
    pub seat: Option<u64>,
    #[serde(default)]
    pub wallet: String,
    /// The hash of the last transaction that was signed to submit it.
    pub tx: Option<String>,
    /// The height of its block, if known.
    pub height: Option<u64>,
    /// Why it was rejected.
    pub reason: Option<String>,
    /// The error's code and values, if the group's contract rejected it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contract_error: Option<String>,
    /// Unix seconds.
    #[serde(default)]
    pub received_at: u64,
    /// Unix seconds.
    #[serde(default)]
    pub updated_at: u64,
    /// Once it is in a block, on a site that runs its own chain.
    #[serde(
        default,
        deserialize_with = "or_default",
        skip_serializing_if = "Option::is_none"
    )]
    pub proof: Option<ReceiptProof>,
}

/// Whether a ballot or an order is pending, on chain or rejected.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ReceiptState {
    // Doc comments on these three would turn the schema's `enum` into a `oneOf`.
    Received,
    Carried,
    Refused,
    /// A state that only a newer relayer knows.
    #[serde(untagged)]
    #[schemars(skip)]
    Other(String),
}

impl ReceiptState {
    /// Returns the state as JSON spells it.
    pub fn as_str(&self) -> &str {
        match self {
            Self::Received => "received",
            Self::Carried => "carried",
            Self::Refused => "refused",
            Self::Other(state) => state,
        }
    }
}

/// The proposal that an order opened.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct OpenedProposal {
    /// The order's own group, or the joint group if the order proposed there.
    pub group: String,
    /// The proposal's number in that group.
    pub proposal: ProposalId,
    /// The proposal's ID in the commons API.
    pub id: String,
}

/// The block that holds a ballot or an order, signed by the site. `folkmoot verify` checks it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ReceiptProof {
    /// The site's chain.
    pub chain_id: String,
    /// In upper-case hexadecimal.
    pub block_hash: String,
    /// The site's account and its ADR-036 signature of the receipt.
    pub signed: WalletSignature,
}
