//! Forms, which hold the message that a wallet signs, and the requests for them.
#![expect(
    missing_docs,
    reason = "docs/integrating/api.md describes the fields of the REST API"
)]

use cosmwasm_std::HexBinary;
use folkmoot_api::msg::{ExecuteMsg, SignedBallot, SignedOrder};
use folkmoot_rules::{Choice, SeatId};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::lenient::or_default;

/// The vote to prepare for signing.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
// `expecting` appears in the error for a body that is not an object, and that sentence must not change.
#[serde(deny_unknown_fields, expecting = "struct Wanted")]
#[schemars(rename = "BallotWanted")]
pub struct BallotRequest {
    pub choice: Choice,
    pub wallet: String,
    #[serde(default)]
    pub reason: String,
    /// Defaults to the proposal's deadline.
    pub expires: Option<u64>,
}

/// The action to prepare for signing.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "struct Wanted")]
#[schemars(rename = "OrderWanted")]
#[non_exhaustive]
pub struct GroupOrderRequest {
    pub wallet: String,
    pub act: Box<ExecuteMsg>,
    /// Defaults to a week from now.
    pub expires: Option<u64>,
    /// Defaults to a number derived from the seat, the action and the expiry, so that a repeated request counts once.
    pub number: Option<u64>,
}

impl GroupOrderRequest {
    /// Builds a request with the default expiry and number.
    pub fn new(wallet: impl Into<String>, act: ExecuteMsg) -> Self {
        Self {
            wallet: wallet.into(),
            act: Box::new(act),
            expires: None,
            number: None,
        }
    }
}

/// A message to sign, in the form that each kind of wallet needs.
#[derive(Debug, Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
#[schemars(rename = "PaymentFormat")]
pub struct Message {
    /// For `eth_signTypedData_v4`.
    pub typed_data: Value,
    /// For `personal_sign` and `signArbitrary`.
    pub text: String,
    /// For a passkey: the SHA-256 hash of the text, in base64url.
    pub challenge: String,
    /// The digest of the typed data, in hexadecimal.
    pub digest: String,
}

/// The message for the wallet to sign, and the fields to submit with the signature.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct BallotForm {
    #[serde(flatten)]
    pub message: Message,
    /// The chain ID.
    pub chain: String,
    pub group_name: String,
    /// The proposal's title.
    pub title: String,
    #[schemars(with = "String")]
    pub content_hash: HexBinary,
    #[serde(default)]
    pub seat: SeatId,
    /// How many of the seat's wallets must sign this message.
    #[serde(default = "one")]
    pub signatures: usize,
    #[serde(default)]
    pub wallet: String,
    // The relayer always echoes the choice, but clients use their own.
    #[schemars(with = "Choice")]
    pub choice: Option<Choice>,
    #[serde(default)]
    pub reason: String,
    pub revision: u32,
    pub expires: u64,
}

impl BallotForm {
    /// Returns the ballot that was requested, still without signatures.
    pub fn unsigned(&self, request: BallotRequest) -> SignedBallot {
        SignedBallot {
            choice: request.choice,
            reason: request.reason,
            revision: self.revision,
            expires: self.expires,
            signatures: Vec::new(),
        }
    }
}

/// The message for the wallet to sign, and the fields to submit with the signature.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct OrderForm {
    #[serde(flatten)]
    pub message: Message,
    /// The chain ID.
    pub chain: String,
    pub group_name: String,
    /// The title of the action's subject. It may be empty.
    pub title: String,
    /// How many of the seat's wallets must sign this message.
    #[serde(default = "one")]
    pub signatures: usize,
    /// The order to submit, once the signatures are added.
    pub order: UnsignedOrder,
    /// The same order in a format that always shows payees and amounts. Sign this instead if it is present.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payment_format: Option<Message>,
}

impl OrderForm {
    /// Returns the order that was requested, still without signatures.
    pub fn unsigned_order(&self, request: GroupOrderRequest) -> SignedOrder {
        SignedOrder {
            seat: self.order.seat,
            act: request.act,
            content_hash: self.order.content_hash.clone(),
            number: self.order.number,
            expires: self.order.expires,
            signatures: Vec::new(),
        }
    }
}

/// An order without signatures.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct UnsignedOrder {
    pub seat: SeatId,
    // The relayer always echoes the action, but clients use their own: a newer relayer may add fields to it.
    #[serde(default, deserialize_with = "or_default")]
    #[schemars(with = "ExecuteMsg")]
    pub act: Option<Box<ExecuteMsg>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub content_hash: Option<HexBinary>,
    pub number: u64,
    pub expires: u64,
}

const fn one() -> usize {
    1
}
