//! Parses the request body of submitted orders.

use cosmwasm_std::HexBinary;
use folkmoot_api::error::OrderError;
use folkmoot_api::limits::MAX_BATCH;
use folkmoot_api::msg::{ExecuteMsg, SignedOrder};
use folkmoot_detail::{Detail, detail};
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::Value;

use crate::intake::ballots::WrittenWallet;
use crate::intake::batch::Batch;
use crate::intake::json::parse_json;

/// A signed order.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Order")]
pub struct Written {
    pub(super) seat: SeatId,
    pub(super) act: Box<ExecuteMsg>,
    pub(super) content_hash: Option<HexBinary>,
    pub(super) number: u64,
    pub(super) expires: u64,
    pub(super) signatures: Vec<Signature>,
}

/// A wallet and its response, in any supported form.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "OrderSignature")]
pub(super) struct Signature {
    pub(super) wallet: WrittenWallet,
    pub(super) signature: Value,
}

impl From<SignedOrder> for Written {
    fn from(order: SignedOrder) -> Self {
        let signatures = order.signatures.into_iter().map(|one| Signature {
            wallet: WrittenWallet::Kind(one.wallet),
            signature: one.signature.to_base64().into(),
        });
        Self {
            seat: order.seat,
            act: order.act,
            content_hash: order.content_hash,
            number: order.number,
            expires: order.expires,
            signatures: signatures.collect(),
        }
    }
}

/// One order, or a batch.
#[derive(JsonSchema)]
#[serde(untagged)]
#[expect(
    missing_docs,
    reason = "comments would be copied into the OpenAPI document"
)]
pub enum Orders {
    One(Written),
    Several {
        #[schemars(length(min = 1, max = "MOST"))]
        orders: Vec<Written>,
    },
}

/// The batch limit as a `u32`, which schemas need.
const MOST: u32 = MAX_BATCH as u32;

/// Parses a request body in the form of [`Orders`].
pub fn parse_orders(bytes: &[u8]) -> Result<Batch<'_, Written>, Problem> {
    let mut body: Value =
        parse_json(bytes).map_err(|error| Problem::malformed(detail!("body-not-json", error)))?;
    let Some(batch) = body.get_mut("orders").map(Value::take) else {
        return Ok(Batch::single(bytes, parse(&body)));
    };
    let Value::Array(orders) = batch else {
        return Err(Problem::malformed(detail!("orders-not-a-list")));
    };
    if orders.is_empty() || orders.len() > MAX_BATCH {
        let detail = Detail::of_contract(&OrderError::Batch {
            limit: MAX_BATCH,
            found: orders.len(),
        });
        return Err(Problem::new(Code::BatchSize, detail)
            .titled("Too many or no orders")
            .with("limit", MAX_BATCH)
            .with("found", orders.len()));
    }
    Ok(Batch::list(bytes, orders.iter().map(parse)))
}

fn parse(order: &Value) -> Result<Written, Problem> {
    Written::deserialize(order).map_err(unreadable)
}

pub(super) fn unreadable(reason: serde_json::Error) -> Problem {
    Problem::malformed(detail!("order-unreadable", reason))
}
