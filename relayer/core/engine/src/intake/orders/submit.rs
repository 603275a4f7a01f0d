//! Accepts signed orders for submission.

use folkmoot_api::msg::{SignedOrder, WalletSignature};
use folkmoot_api::wallet::Wallet;
use folkmoot_detail::detail;
use folkmoot_protocol::intake::{Accepted, Code, Problem};
use folkmoot_store::{NewOrder, ReceiptId};
use folkmoot_wallets::normalize_signature;
use reqwest::header::HeaderMap;
use serde_json::{Value, json};

use super::body::{Written, unreadable};
use super::costs::Costs;
use super::validator::{OrderValidator, ToSign};
use crate::intake::admission::Payment;
use crate::intake::ballots::{WrittenWallet, wallet_of};
use crate::intake::batch::{Results, accepted, single_result};
use crate::intake::problems::store_error;
use crate::intake::signable::Signable;
use crate::intake::{Batch, Intake, signatures};
use crate::peers;

impl Intake {
    /// Accepts the orders of a request. Its headers say whether it came from a peer.
    pub async fn submit_orders(
        &self,
        group: &str,
        orders: Batch<'_, Written>,
        headers: &HeaderMap,
    ) -> Result<Accepted, Problem> {
        let is_single = orders.is_single;
        let results = accept_and_forward(self, group, orders, headers).await?;
        accepted(results, is_single)
    }
}

/// Accepts an order from the web app or the commons.
pub(in crate::intake) async fn submit_one(
    intake: &Intake,
    group: &str,
    order: SignedOrder,
) -> Result<ReceiptId, Problem> {
    let body = json!(order).to_string();
    let orders = Batch::single(body.as_bytes(), Ok(order.into()));
    single_result(accept_and_forward(intake, group, orders, &HeaderMap::new()).await?)
}

/// Stores the valid orders, and forwards the request to the peers unless it came from one.
async fn accept_and_forward(
    intake: &Intake,
    group: &str,
    orders: Batch<'_, Written>,
    headers: &HeaderMap,
) -> Result<Results, Problem> {
    let validator = OrderValidator::open(intake, group).await?;
    let mut results = Vec::with_capacity(orders.count());
    for order in orders.entries {
        results.push(match order {
            Ok(order) => accept(intake, &validator, group, order).await,
            Err(problem) => Err(problem),
        });
    }
    if results.iter().any(Result::is_ok) {
        // Forward before issuing the receipt, so that the order survives the loss of this disk.
        let path = peers::orders_path(group);
        intake
            .context
            .peers
            .forward(headers, &path, orders.body)
            .await;
    }
    Ok(results)
}

/// Validates and stores an order. The same order always gets the same receipt.
async fn accept(
    intake: &Intake,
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
            let detail = detail!("order-signed-twice", wallet = key);
            return Err(Problem::new(Code::SignedTwice, detail));
        }
        wallets.push(key);
        answers.push((wallet, one.signature));
    }
    let mut order = SignedOrder::new(written.seat, *written.act, written.number, written.expires);
    order.content_hash = written.content_hash;
    check_signers(validator, &order, &wallets).await?;
    let until = validator.check_time(&order.act, order.expires).await?;
    let to_sign = validator.to_sign(&order).await?;
    let receipt = ReceiptId::of(&to_sign.plain.digest, &wallets.join(","));
    order.signatures = check_all(intake, answers, to_sign).await?;
    intake.check_texts(group, (*order.act).clone()).await?;
    let costs = Costs {
        context: &intake.context,
        payment: &Payment::of(intake, group).await?,
        order: &order,
        until,
    };
    let lock = intake.pass_gate(group, &order, &receipt).await?;
    save(intake, group, &costs, &wallets, &receipt).await?;
    drop(lock);
    intake.engine.orders_stored();
    Ok(receipt)
}

/// Stores an order. Only a new one counts against the budget and its seat's quota.
async fn save(
    intake: &Intake,
    group: &str,
    costs: &Costs<'_>,
    wallets: &[String],
    receipt: &ReceiptId,
) -> Result<(), Problem> {
    let context = &intake.context;
    let order = costs.order;
    let new = NewOrder {
        receipt: receipt.clone(),
        group: group.to_owned(),
        seat: order.seat.0.into(),
        wallet: wallets.join(","),
        payload: serde_json::to_value(order).map_err(unreadable)?,
        expires: order.expires,
    };
    context.store.check_room().map_err(store_error)?;
    let mut store = context.store.begin().await.map_err(store_error)?;
    let known = store.orders().lookup(receipt).await;
    if known.map_err(store_error)?.is_none() {
        Box::pin(costs.promise(store.as_mut(), &new)).await?;
        // A separate quota, so that a stolen wallet can't block a recovery, nor a stolen code a contest.
        let key = match order.act.outside_signer_for() {
            Some(_) => format!("{group} outside"),
            None => group.to_owned(),
        };
        intake.quota.take(&key, order.seat)?;
    }
    let received = store.orders().receive(new, context.clock.now()).await;
    received.map_err(store_error)?;
    store.save().await.map_err(store_error)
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
        return Err(Problem::malformed(detail!("order-unsigned")));
    };
    if wallets.len() < needed {
        let (seat, found) = (order.seat, wallets.len());
        let detail = detail!("order-signature-count", seat, needed, found);
        return Err(Problem::new(Code::SignatureCount, detail)
            .with("needed", needed)
            .with("found", found));
    }
    Ok(())
}

/// The error for a wallet that doesn't act for the seat.
pub(super) fn not_a_member(wallet: &str) -> Problem {
    let detail = detail!("order-wallet-foreign", wallet);
    Problem::new(Code::NotAMember, detail)
        .titled("The wallet does not act for this seat")
        .with("wallet", wallet)
}

/// Verifies the signatures on a blocking thread, and returns them in the form that the contract takes.
async fn check_all(
    intake: &Intake,
    answers: Vec<(Wallet, Value)>,
    to_sign: ToSign,
) -> Result<Vec<WalletSignature>, Problem> {
    let check = move || match (check_format(&answers, &to_sign.plain), &to_sign.payment) {
        (Err(_), Some(payment)) => check_format(&answers, payment),
        (checked, _) => checked,
    };
    intake.verify_blocking(check).await
}

fn check_format(
    answers: &[(Wallet, Value)],
    signable: &Signable,
) -> Result<Vec<WalletSignature>, Problem> {
    let signed = answers.iter().map(|(wallet, answer)| {
        normalize_signature(wallet, answer, &signable.digest, &signable.text).map_err(|error| {
            let detail = detail!(
                "wallet-invalid",
                wallet = wallet.key(),
                reason = error.detail()
            );
            Problem::new(Code::SignatureForeign, detail)
        })
    });
    signed.collect()
}
