//! Starts a recovery with a printed recovery code.
//!
//! The code is a P-256 private key, which the contract knows as a passkey. `assets/recovery-code.js` signs with it, so it
//! never reaches the server. The server supplies the rest of a `WebAuthn` assertion.

use folkmoot_api::msg::{ExecuteMsg, PendingChange, RecoveryPlan, SignedOrder};
use folkmoot_api::wallet::Wallet;
use folkmoot_protocol::intake::GroupOrderRequest;
use folkmoot_rules::Seconds;
use folkmoot_services::sessions::Expiring;
use folkmoot_wallets::{Assertion, normalize_text_signature};
use folkmoot_words::say;
use p256::ecdsa::Signature;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::public_point;

/// Stands in for the token of a signing request, which an order signed with a recovery code doesn't have.
pub(crate) const USED_RECOVERY_CODE: &str = "recovery-code";

/// A code begins with this many hex digits of its public key's x coordinate, by which its seat is found.
const PREFIX_DIGITS: usize = 10;

#[derive(Serialize, Deserialize)]
struct Unsigned {
    group: String,
    code: Wallet,
    order: SignedOrder,
    text: String,
}

impl Expiring for Unsigned {
    const KIND: &'static str = "recovery-code";
    const LIFETIME: Seconds = Seconds::minutes(10);
}

/// Responds with what to sign for the seat whose code has the posted prefix, or with a problem.
///
/// A code's public key is on the chain, so another member can copy it into their own plan. If several seats match, the
/// response lists them for the visitor to choose from.
pub(super) async fn prepare(req: &RequestContext, wallet: &Wallet) -> Reply {
    let prefix = req.form_value("prefix");
    let code_of = |plan: &RecoveryPlan| {
        let has_prefix = |code: &Wallet| matches!(code, Wallet::Passkey(key) if key.get(2..2 + PREFIX_DIGITS) == Some(prefix));
        plan.code.clone().filter(has_prefix)
    };
    let (mut seats, mut problem) = (Vec::new(), req.t("recovery-code-wrong"));
    for group in req.chain.groups.values() {
        for keys in group.state.seats.iter_keys() {
            if let Some(code) = code_of(&keys.plan) {
                let id = format!("{}/{}", group.address(), keys.seat);
                seats.push((id, group, keys.seat, code));
            }
            for change in &keys.pending {
                if let PendingChange::Plan { plan, from } = change
                    && code_of(plan).is_some()
                {
                    problem = say!(
                        req.words,
                        "recovery-code-early",
                        at = req.words.moment(*from, req.now())
                    );
                }
            }
        }
    }
    let chosen = seats
        .iter()
        .find(|(id, ..)| seats.len() == 1 || id == req.form_value("seat"));
    let body = match chosen {
        Some((_, group, seat, code)) => {
            let (seat, wallet) = (*seat, wallet.clone());
            let act = ExecuteMsg::RecoverWithCode { seat, wallet };
            let order = unsigned_order(req, group.address(), code.clone(), act).await?;
            json!({ "order": order, "problem": problem })
        }
        None if seats.is_empty() => json!({ "problem": problem }),
        None => {
            let choices = seats.iter().map(|(id, group, seat, _)| {
                let member = say!(req.words, "member-number", seat = seat.to_string());
                let label = format!("{}: {member}", req.words.foreign(group.name()));
                json!({ "id": id, "label": label })
            });
            json!({ "seats": choices.collect::<Vec<_>>(), "problem": req.t("recovery-code-shared") })
        }
    };
    Ok(Answer::json(body))
}

async fn unsigned_order(
    req: &RequestContext,
    group: &str,
    code: Wallet,
    act: ExecuteMsg,
) -> Result<Value, Refusal> {
    let request = GroupOrderRequest::new(code.key(), act);
    let form = req.site.service().group_order_form(group, &request).await?;
    let (order, text) = (form.unsigned_order(request), form.message.text);
    let message = Assertion::new(&req.site.settings.origin, &text).message();
    let key = public_point(&hex::decode(code.key()).unwrap_or_default());
    let unsigned = Unsigned {
        group: group.to_owned(),
        code,
        order,
        text,
    };
    let token = req.store(&unsigned).await?;
    Ok(json!({ "token": token, "key": key, "message": message }))
}

/// Submits the order that the posted signature is for, and redirects to its receipt.
pub(super) async fn submit(req: &RequestContext) -> Reply {
    let unsigned = req
        .site
        .tokens
        .get(req.form_value("token"), req.clock())
        .await?;
    let Unsigned {
        group,
        code,
        order,
        text,
    } = unsigned.ok_or_else(|| Refusal::missing("paper-gone"))?;
    let wrong = || Refusal::forbidden("signature-foreign");
    let signature = hex::decode(req.form_value("signature")).map_err(|_| wrong())?;
    let signature = Signature::from_slice(&signature).map_err(|_| wrong())?;
    let answer = Assertion::new(&req.site.settings.origin, &text).answer(&signature);
    let signature = normalize_text_signature(&code, &answer, &text);
    let signed = SignedOrder {
        signatures: vec![signature.map_err(|_| wrong())?],
        ..order
    };
    let service = req.site.service();
    let receipt = service.submit_order(&group, signed).await?;
    Ok(Answer::redirect(format!(
        "/receipts/{receipt}?paper={}",
        USED_RECOVERY_CODE
    )))
}
