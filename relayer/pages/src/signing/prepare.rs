//! Creates signing requests for ballots, orders and sign-ins.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_journal::Group;
use folkmoot_rules::{Choice, ProposalId, Seconds};
use serde_json::{Value, json};

use super::request::{SigningKind, SigningRequest};
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext, Submission};
use crate::token::random_token;

/// How long a sign-in message is valid.
const SIGN_IN_LIFETIME: Seconds = Seconds::minutes(10);

/// Prepares a ballot, and redirects to the page for signing it.
pub(crate) async fn ballot(
    req: &RequestContext,
    group: &Group,
    proposal: ProposalId,
    choice: Choice,
    reason: &str,
) -> Reply {
    let wallet = req
        .wallet
        .as_ref()
        .ok_or_else(|| Refusal::forbidden("not-a-member"))?;
    let wanted = json!({ "wallet": wallet.key(), "choice": choice, "reason": reason });
    let form = req
        .site
        .intake
        .ask(
            &format!(
                "groups/{}/proposals/{proposal}/ballot-form",
                group.address()
            ),
            Some(wanted),
        )
        .await?;
    Ok(store_and_redirect(
        req,
        SigningKind::Ballot(proposal, choice),
        Some(group),
        wallet,
        form,
    ))
}

/// Prepares an order, and redirects to the page for signing it.
pub(crate) async fn order(
    req: &RequestContext,
    group: &Group,
    wallet: &Wallet,
    act: ExecuteMsg,
    name: String,
    summary: Vec<(&'static str, String)>,
) -> Reply {
    // A random number makes each order distinct, so a member can do the same thing twice.
    let wanted = json!({ "wallet": wallet.key(), "act": act, "number": rand::random::<u32>() });
    let mut form = req
        .site
        .intake
        .ask(
            &format!("groups/{}/order-form", group.address()),
            Some(wanted),
        )
        .await?;
    if let Some(form) = form.as_object_mut()
        && let Some(Value::Object(payment_format)) = form.remove("payment_format")
    {
        form.extend(payment_format);
    }
    Ok(store_and_redirect(
        req,
        SigningKind::Order {
            act: Box::new(act),
            name,
            summary,
        },
        Some(group),
        wallet,
        form,
    ))
}

/// Prepares a sign-in message (EIP-4361, which CAIP-122 extends to other wallets), and redirects to the page for
/// signing it.
pub(super) fn sign_in(req: &RequestContext, wallet: &Wallet) -> Answer {
    let (settings, now) = (&req.site.settings, req.clock());
    let (origin, expires) = (&settings.origin, SIGN_IN_LIFETIME.after(now));
    let text = folkmoot_wallets::SignIn {
        wallet,
        origin,
        chain_id: &settings.chain_id,
        nonce: &random_token(),
        issued: now,
        expires,
    }
    .to_string();
    let kind = SigningKind::SignIn {
        expires,
        back: req.local_url().to_owned(),
    };
    // There is no typed data, so its digest must be unpredictable. Anyone who knows a wallet's public key can forge
    // signatures for some digests, such as zero.
    store_and_redirect(
        req,
        kind,
        None,
        wallet,
        json!({ "text": text, "digest": random_token() + &random_token(), "signatures": 1 }),
    )
}

fn store_and_redirect(
    req: &RequestContext,
    kind: SigningKind,
    group: Option<&Group>,
    wallet: &Wallet,
    form: Value,
) -> Answer {
    let wallets = match group
        .and_then(|group| group.state.seats.of(wallet.key()))
        .map(|seat| &seat.holder)
    {
        Some(Holder::Keys { wallets, .. }) => wallets.clone(),
        _ => vec![wallet.clone()],
    };
    let submission = Submission::of(req);
    // Parsed JSON takes several times as much memory as its text.
    let bytes = 4 * form.to_string().len() + 3 * submission.bytes() + req.csrf.len();
    let group = group.map(Group::address).unwrap_or_default().to_owned();
    let request = SigningRequest {
        kind,
        group,
        form,
        wallets,
        signatures: Vec::new(),
        submission,
        author: req.csrf.clone(),
        receipt: None,
    };
    Answer::redirect(format!(
        "/sign/{}",
        req.site
            .signing_requests
            .put(request, bytes, req.from, req.clock())
    ))
}
