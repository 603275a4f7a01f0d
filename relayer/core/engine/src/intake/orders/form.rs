//! Builds the message to sign for an action.

use folkmoot_api::msg::{ExecuteMsg, SignedOrder};
use folkmoot_protocol::intake::{GroupOrderRequest, OrderForm, Problem, UnsignedOrder};
use folkmoot_rules::SeatId;
use sha2::{Digest, Sha256};

use super::validator::OrderValidator;
use crate::intake::Intake;
use crate::intake::ballots::wallet_of;

/// An order's default lifetime, in seconds.
const DEFAULT_LIFETIME: u64 = 7 * 86_400;
/// The size of the largest integers that every JSON parser reads exactly.
const BITS: u32 = 53;

/// Returns an order that only lacks its signatures.
pub(in crate::intake) async fn fill(
    intake: &Intake,
    group: &str,
    request: &GroupOrderRequest,
) -> Result<OrderForm, Problem> {
    let wallet = wallet_of(request.wallet.clone())?;
    let validator = OrderValidator::open(intake, group).await?;
    let seat = validator.seat_of(wallet.key(), &request.act).await?;
    let (seat, signatures) = seat.ok_or_else(|| super::submit::not_a_member(wallet.key()))?;
    let now = intake.context.pulse.moment().time;
    let expires = request
        .expires
        .unwrap_or(now.saturating_add(DEFAULT_LIFETIME));
    validator.check_time(&request.act, expires).await?;
    let (_, content_hash) = validator.subject(&request.act).await?;
    let number = request
        .number
        .unwrap_or_else(|| number_of(seat, &request.act, expires));
    let mut order = SignedOrder::new(seat, (*request.act).clone(), number, expires);
    order.content_hash = content_hash;
    let to_sign = validator.to_sign(&order).await?;
    Ok(OrderForm {
        message: to_sign.plain.into(),
        payment_format: to_sign.payment.map(Into::into),
        chain: intake.context.client.chain_id().to_owned(),
        group_name: validator.group_name().to_owned(),
        title: to_sign.title,
        signatures,
        order: UnsignedOrder {
            seat,
            act: Some(order.act),
            content_hash: order.content_hash,
            number: order.number,
            expires,
        },
    })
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
