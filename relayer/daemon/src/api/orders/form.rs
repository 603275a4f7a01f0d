//! `POST /api/v1/groups/{address}/order-form`: returns the message to sign for an action.

use axum::Json;
use axum::body::Bytes;
use axum::extract::rejection::PathRejection;
use axum::extract::{Path, State};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use cosmwasm_std::HexBinary;
use folkmoot_api::msg::{ExecuteMsg, SignedOrder};
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use sha2::{Digest, Sha256};

use super::validator::{OrderValidator, Signable};
use crate::api::ballots::wallet_of;
use crate::api::{AppState, Problem, json};

/// An order's default lifetime, in seconds.
const DEFAULT_LIFETIME: u64 = 7 * 86_400;
/// The size of the largest integers that every JSON parser reads exactly.
const BITS: u32 = 53;

/// The action to prepare for signing.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "OrderWanted")]
pub(super) struct Wanted {
    wallet: String,
    act: Box<ExecuteMsg>,
    /// Defaults to a week from now.
    expires: Option<u64>,
    /// Defaults to a number derived from the seat, the action and the expiry, so that a repeated request counts once.
    number: Option<u64>,
}

/// The message for the wallet to sign, and the fields to submit with the signature.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "OrderForm")]
pub(super) struct Form {
    /// For `eth_signTypedData_v4`.
    typed_data: Value,
    /// For `personal_sign` and `signArbitrary`.
    text: String,
    /// For a passkey: the SHA-256 hash of the text, in base64url.
    challenge: String,
    /// The digest of the typed data, in hexadecimal.
    digest: String,
    /// The chain ID.
    chain: String,
    group_name: String,
    /// The title of the action's subject. It may be empty.
    title: String,
    /// How many of the seat's wallets must sign this message.
    signatures: usize,
    /// The order to submit, once the signatures are added.
    order: Unsigned,
    /// The same order in a format that always shows payees and amounts. Sign this instead if it is present.
    #[serde(skip_serializing_if = "Option::is_none")]
    payment_format: Option<PaymentFormat>,
}

/// Replaces the four fields of the form that have the same names.
#[derive(Serialize, JsonSchema)]
struct PaymentFormat {
    typed_data: Value,
    text: String,
    challenge: String,
    digest: String,
}

impl From<Signable> for PaymentFormat {
    fn from(signable: Signable) -> Self {
        Self {
            typed_data: signable.typed_data,
            challenge: challenge(&signable.text),
            text: signable.text,
            digest: hex::encode(signable.digest),
        }
    }
}

fn challenge(text: &str) -> String {
    URL_SAFE_NO_PAD.encode(Sha256::digest(text))
}

/// An order without signatures.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "UnsignedOrder")]
struct Unsigned {
    seat: SeatId,
    act: Box<ExecuteMsg>,
    #[serde(skip_serializing_if = "Option::is_none")]
    content_hash: Option<HexBinary>,
    number: u64,
    expires: u64,
}

/// Returns an order that only lacks its signatures.
pub(super) async fn form(
    State(state): State<AppState>,
    path: Result<Path<String>, PathRejection>,
    body: Bytes,
) -> Result<Json<Form>, Problem> {
    let Path(group) = path.map_err(|error| Problem::malformed(error.body_text()))?;
    let wanted: Wanted = json::from_body(&body)
        .map_err(|error| Problem::malformed(format!("the body can't be read: {error}")))?;
    let wallet = wallet_of(wanted.wallet)?;
    let validator = OrderValidator::open(&state, &group).await?;
    let seat = validator.seat_of(wallet.key(), &wanted.act).await?;
    let (seat, signatures) = seat.ok_or_else(|| super::submit::not_a_member(wallet.key()))?;
    let now = state.context.pulse.moment().time;
    let expires = wanted
        .expires
        .unwrap_or(now.saturating_add(DEFAULT_LIFETIME));
    validator.check_time(expires)?;
    let (_, content_hash) = validator.subject(&wanted.act).await?;
    let number = wanted
        .number
        .unwrap_or_else(|| number_of(seat, &wanted.act, expires));
    let order = SignedOrder {
        seat,
        act: wanted.act,
        content_hash,
        number,
        expires,
        signatures: Vec::new(),
    };
    let to_sign = validator.to_sign(&order).await?;
    Ok(Json(Form {
        typed_data: to_sign.plain.typed_data,
        challenge: challenge(&to_sign.plain.text),
        text: to_sign.plain.text,
        digest: hex::encode(to_sign.plain.digest),
        payment_format: to_sign.payment.map(PaymentFormat::from),
        chain: state.context.client.chain_id().to_owned(),
        group_name: validator.group_name().to_owned(),
        title: to_sign.title,
        signatures,
        order: Unsigned {
            seat,
            act: order.act,
            content_hash: order.content_hash,
            number: order.number,
            expires,
        },
    }))
}

fn number_of(seat: SeatId, act: &ExecuteMsg, expires: u64) -> u64 {
    let act = serde_json::to_vec(act).unwrap_or_default();
    let mut hash = Sha256::new();
    hash.update(seat.0.to_be_bytes());
    hash.update(expires.to_be_bytes());
    hash.update(act);
    let bytes: [u8; 32] = hash.finalize().into();
    let (first, _) = bytes.split_at(8);
    let number = first
        .iter()
        .fold(0, |number: u64, byte| (number << 8) | u64::from(*byte));
    number >> (u64::BITS - BITS)
}
