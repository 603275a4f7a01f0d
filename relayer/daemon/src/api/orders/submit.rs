//! `POST /api/v1/groups/{address}/orders`: accepts signed orders for submission.

use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::rejection::PathRejection;
use axum::extract::{Extension, Path, State};
use axum::http::HeaderMap;
use axum::response::Response;
use cosmwasm_std::HexBinary;
use folkmoot_api::limits::MAX_BATCH;
use folkmoot_api::msg::{ExecuteMsg, SignedOrder, WalletSignature};
use folkmoot_api::wallet::Wallet;
use folkmoot_engine::accounts::CARRY_ORDERS;
use folkmoot_engine::peers;
use folkmoot_protocol::intake::Code;
use folkmoot_rules::SeatId;
use folkmoot_store::{NewOrder, ReceiptId};
use folkmoot_wallets::normalize_signature;
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::{Value, json};

use super::validator::{OrderValidator, ToSign};
use crate::api::ballots::{WrittenWallet, wallet_of};
use crate::api::middleware::Client;
use crate::api::signable::Signable;
use crate::api::{AppState, Problem, admission, json, receipts, signatures};

/// A signed order.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Order")]
pub(super) struct Written {
    seat: SeatId,
    act: Box<ExecuteMsg>,
    content_hash: Option<HexBinary>,
    number: u64,
    expires: u64,
    signatures: Vec<Signature>,
}

/// A wallet and its response, in any supported form.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "OrderSignature")]
struct Signature {
    wallet: WrittenWallet,
    signature: Value,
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
    dead_code,
    reason = "it describes a body whose orders are read one by one, each with a problem of its own"
)]
pub(super) enum Orders {
    One(Written),
    Several {
        #[schemars(length(min = 1, max = "MOST"))]
        orders: Vec<Written>,
    },
}

/// The batch limit as a `u32`, which schemas need.
const MOST: u32 = MAX_BATCH as u32;

/// Answers 202 with a receipt, or with a result for each order of a batch.
pub(super) async fn submit(
    State(state): State<AppState>,
    path: Result<Path<String>, PathRejection>,
    Extension(client): Extension<Client>,
    headers: HeaderMap,
    body: Bytes,
) -> Result<Response, Problem> {
    let Path(group) = path.map_err(|error| Problem::malformed(error.body_text()))?;
    let (orders, is_one) = match read(&body)? {
        Submission::One(order) => (vec![order], true),
        Submission::Several(orders) => (orders, false),
    };
    state
        .limiter
        .count(client, orders.len().saturating_sub(1))?;
    let orders = orders.into_iter().map(parse).collect();
    let results = accept_and_forward(&state, &group, orders, &headers, &body).await?;
    receipts::answer(results, is_one)
}

/// Accepts an order from the web app or the commons, whose own request has already been counted.
pub(in crate::api) async fn submit_one(
    state: &AppState,
    group: &str,
    order: SignedOrder,
) -> Result<ReceiptId, Problem> {
    let (headers, body) = (HeaderMap::new(), json!(order).to_string());
    let orders = vec![Ok(order.into())];
    receipts::single(accept_and_forward(state, group, orders, &headers, body.as_bytes()).await?)
}

/// Stores the valid orders, and forwards the request to the peers unless it came from one.
async fn accept_and_forward(
    state: &AppState,
    group: &str,
    orders: Vec<Result<Written, Problem>>,
    headers: &HeaderMap,
    body: &[u8],
) -> Result<Vec<Result<ReceiptId, Problem>>, Problem> {
    let validator = OrderValidator::open(state, group).await?;
    let mut results = Vec::with_capacity(orders.len());
    for order in orders {
        results.push(match order {
            Ok(order) => accept(state, &validator, group, order).await,
            Err(problem) => Err(problem),
        });
    }
    if results.iter().any(Result::is_ok) {
        // Forward before issuing the receipt, so that the order survives the loss of this disk.
        let path = peers::orders_path(group);
        state.context.peers.forward(headers, &path, body).await;
    }
    Ok(results)
}

enum Submission {
    One(Value),
    /// A batch, in which each order gets its own result.
    Several(Vec<Value>),
}

fn read(body: &[u8]) -> Result<Submission, Problem> {
    let mut body: Value = json::from_body(body)
        .map_err(|error| Problem::malformed(format!("the body is not JSON: {error}")))?;
    let Some(batch) = body.get_mut("orders").map(Value::take) else {
        return Ok(Submission::One(body));
    };
    let Value::Array(orders) = batch else {
        return Err(Problem::malformed("orders is not a list"));
    };
    if orders.is_empty() || orders.len() > MAX_BATCH {
        let detail = format!("a batch has 1 to {MAX_BATCH} orders, not {}", orders.len());
        return Err(Problem::new(Code::BatchSize, detail)
            .titled("Too many or no orders")
            .with("limit", MAX_BATCH)
            .with("found", orders.len()));
    }
    Ok(Submission::Several(orders))
}

fn parse(order: Value) -> Result<Written, Problem> {
    serde_json::from_value(order).map_err(unreadable)
}

fn unreadable(reason: serde_json::Error) -> Problem {
    Problem::malformed(format!("the order can't be read: {reason}"))
}

/// Validates and stores an order. The same order always gets the same receipt.
async fn accept(
    state: &AppState,
    validator: &OrderValidator<'_>,
    group: &str,
    written: Written,
) -> Result<ReceiptId, Problem> {
    signatures::check_limit(written.signatures.len())?;
    let mut answers = Vec::with_capacity(written.signatures.len());
    let mut wallets: Vec<String> = Vec::with_capacity(written.signatures.len());
    for one in written.signatures {
        let wallet = wallet_of(match one.wallet {
            WrittenWallet::Address(text) => text,
            WrittenWallet::Kind(wallet) => wallet.key().to_owned(),
        })?;
        let key = wallet.key().to_ascii_lowercase();
        if wallets.contains(&key) {
            let detail = format!("wallet {key} signed the order twice");
            return Err(Problem::new(Code::SignedTwice, detail));
        }
        wallets.push(key);
        answers.push((wallet, one.signature));
    }
    let mut order = SignedOrder {
        seat: written.seat,
        act: written.act,
        content_hash: written.content_hash,
        number: written.number,
        expires: written.expires,
        signatures: Vec::new(),
    };
    check_signers(validator, &order, &wallets).await?;
    validator.check_time(order.expires)?;
    let to_sign = validator.to_sign(&order).await?;
    let receipt = ReceiptId::of(&to_sign.plain.digest, &wallets.join(","));
    order.signatures = check_all(state, answers, to_sign).await?;
    admission::check_payer(state, group, CARRY_ORDERS, order.expires).await?;
    let payload = serde_json::to_value(&order).map_err(unreadable)?;
    let new = NewOrder {
        receipt: receipt.clone(),
        group: group.to_owned(),
        seat: order.seat.0.into(),
        wallet: wallets.join(","),
        payload,
        expires: order.expires,
    };
    state.context.store.check_room()?;
    let mut store = state.context.store.begin().await?;
    if store.orders().lookup(&receipt).await?.is_none() {
        // A separate quota, so that a stolen wallet can't block a recovery, nor a stolen code a contest.
        let quota = match order.act.outside_signer_for() {
            Some(_) => format!("{group} outside"),
            None => group.to_owned(),
        };
        state.limiter.count_for_seat(&quota, order.seat)?;
    }
    store
        .orders()
        .receive(new, state.context.clock.now())
        .await?;
    store.save().await?;
    state.engine.orders_stored();
    Ok(receipt)
}

/// Checks that all signers act for the order's seat, and that there are enough of them.
async fn check_signers(
    validator: &OrderValidator<'_>,
    order: &SignedOrder,
    wallets: &[String],
) -> Result<(), Problem> {
    let mut needed = None;
    for wallet in wallets {
        let seat = validator.seat_of(wallet, &order.act).await?;
        let (_, signatures) = seat
            .filter(|(seat, _)| *seat == order.seat)
            .ok_or_else(|| not_a_member(wallet))?;
        needed = Some(signatures);
    }
    let Some(needed) = needed else {
        return Err(Problem::malformed("the order has no signature"));
    };
    if wallets.len() < needed {
        let (seat, found) = (order.seat, wallets.len());
        let detail = format!("seat {seat} needs {needed} signatures, the order has {found}");
        return Err(Problem::new(Code::SignatureCount, detail)
            .with("needed", needed)
            .with("found", found));
    }
    Ok(())
}

/// The error for a wallet that doesn't act for the seat.
pub(super) fn not_a_member(wallet: &str) -> Problem {
    let detail = format!("wallet {wallet} does not belong to the seat of this order");
    Problem::new(Code::NotAMember, detail)
        .titled("The wallet does not act for this seat")
        .with("wallet", wallet)
}

/// Verifies the signatures on a blocking thread, and returns them in the form that the contract takes.
async fn check_all(
    state: &AppState,
    answers: Vec<(Wallet, Value)>,
    to_sign: ToSign,
) -> Result<Vec<WalletSignature>, Problem> {
    let permit = Arc::clone(&state.verifiers).acquire_owned().await;
    let checking = tokio::task::spawn_blocking(move || {
        let _permit = permit;
        match (check_format(&answers, &to_sign.plain), &to_sign.payment) {
            (Err(_), Some(payment)) => check_format(&answers, payment),
            (checked, _) => checked,
        }
    });
    checking.await.unwrap_or_else(|_| Err(Problem::starting()))
}

fn check_format(
    answers: &[(Wallet, Value)],
    signable: &Signable,
) -> Result<Vec<WalletSignature>, Problem> {
    let signed = answers.iter().map(|(wallet, answer)| {
        normalize_signature(wallet, answer, &signable.digest, &signable.text).map_err(|error| {
            let detail = format!("wallet {}: {error}", wallet.key());
            Problem::new(Code::SignatureForeign, detail)
        })
    });
    signed.collect()
}
