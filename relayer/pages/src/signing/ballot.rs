//! Prepares a ballot for signing, and takes a passkey's signature without leaving the proposal.
//!
//! With one passkey, `assets/in-place.js` posts the vote form twice. The first answer has the text to sign, and the
//! second post adds the signature. The site stores no signing request in between. Any other seat continues on the page
//! for signing.

use std::sync::Arc;
use std::time::Duration;

use axum::http::StatusCode;
use folkmoot_api::msg::{Cast, SignedBallot, WalletSignature};
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::{Group, Model, Proposal};
use folkmoot_protocol::intake::{BallotForm, BallotRequest};
use folkmoot_rules::Choice;
use folkmoot_services::register::unsigned::Prepared;
use folkmoot_services::remote::require_content;
use folkmoot_services::seal::seal_reason;
use folkmoot_wallets::normalize_text_signature;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::buttons::{allows_passkeys, passkey_setup};
use super::prepare::{signers, store_and_redirect};
use super::request::{SigningKind, parse_answer};
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::Form;

/// The value of the field `button` in the script's first post.
const PREPARE: &str = "prepare";
/// The field in which the second post returns the [`PreparedBallot`].
const PREPARED_BALLOT: &str = "prepared-ballot";
/// How long the second post waits for its ballot to be counted. After that, the script polls the receipt.
const COUNT_TIMEOUT: Duration = Duration::from_secs(3);

/// An unsigned ballot and its text to sign, which the browser holds between the two posts. The relayer derives the text
/// again, so neither part is trusted.
#[derive(Serialize, Deserialize)]
struct PreparedBallot {
    /// Has the reference to the reason, if the group keeps reasons private.
    ballot: SignedBallot,
    text: String,
}

/// Prepares a ballot. Answers the vote form's script with the text to sign, or redirects to the page for signing.
pub(crate) async fn ballot(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    choice: Choice,
    reason: &str,
) -> Reply {
    let wallet = own_wallet(req)?;
    require_content(req.services(), group, proposal)?;
    let view = &proposal.view;
    let mut reason = reason.to_owned();
    seal_reason(req.services(), group, &mut reason).await?;
    // Set the expiry first, because the request may be cancelled while it waits for the node.
    let texts = Prepared::of(req.services(), &reason).await?;
    texts.expire_at(&req.site.db, view.deadline).await?;
    let request = BallotRequest {
        choice,
        wallet: wallet.key().to_owned(),
        reason,
        expires: None,
    };
    let service = req.site.service();
    let form = service
        .ballot_form(group.address(), view.proposal, &request)
        .await;
    if form.is_err() {
        texts.expire_at(&req.site.db, req.now()).await?;
    }
    let form = form?;
    let ballot = form.unsigned(request);
    // The node may know of a later deadline than the model does.
    if ballot.expires > view.deadline {
        texts.expire_at(&req.site.db, ballot.expires).await?;
    }
    let wallets = signers(group, wallet);
    if signs_in_place(req, &form, &wallets) {
        return Ok(answer_with_text(req, ballot, form.message.text, &wallets));
    }
    let kind = SigningKind::Ballot {
        proposal: view.proposal,
        ballot,
        content_hash: form.content_hash,
    };
    let (message, needed) = (form.message, form.signatures);
    store_and_redirect(req, kind, Some(group), wallet, message, needed).await
}

fn own_wallet(req: &RequestContext) -> Result<&Wallet, Refusal> {
    let wallet = req.wallet.as_ref();
    wallet.ok_or_else(|| Refusal::forbidden("not-a-member"))
}

/// Whether the script is asking, and one prompt for a passkey is all that the ballot needs.
fn signs_in_place(req: &RequestContext, form: &BallotForm, wallets: &[Wallet]) -> bool {
    let is_passkey = |wallet: &Wallet| matches!(wallet, Wallet::Passkey(_));
    req.form_value("button") == PREPARE
        && form.signatures == 1
        && wallets.iter().all(is_passkey)
        && req.signed_in().is_some()
        && !req.has_card_session()
        && allows_passkeys(req)
}

fn answer_with_text(
    req: &RequestContext,
    ballot: SignedBallot,
    text: String,
    wallets: &[Wallet],
) -> Answer {
    let setup = passkey_setup(req, wallets, &text);
    let prepared = PreparedBallot { ballot, text };
    let answer = json!({ "prepared": prepared, "setup": setup });
    Answer::VotingData(answer)
}

/// Whether this is the script's second post.
pub(crate) fn has_signed_ballot(req: &RequestContext) -> bool {
    req.posted.contains_key(PREPARED_BALLOT)
}

/// Submits the ballot of the script's second post, and answers with its receipt's ID.
///
/// The script repeats a post whose answer was lost, and by then that ballot may have closed the vote. So only the relayer
/// checks that voting is open, which gives a repeated ballot its first receipt.
pub(crate) async fn submit_signed_ballot(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
) -> Reply {
    let view = &proposal.view;
    if !Form::about(req, "vote", view.version).is_sent() {
        return Err(Refusal::conflict("other-version"));
    }
    let PreparedBallot { ballot, text } = read_prepared_ballot(req)?;
    let signature = read_signature(req, group, &text)?;
    let seat = req.seat_in(group).map(|own| own.seat);
    let kind = SigningKind::Ballot {
        proposal: view.proposal,
        ballot: ballot.clone(),
        content_hash: view.content_hash.clone(),
    };
    let receipt = kind
        .submit_and_publish(req, group.address(), vec![signature])
        .await?;
    let has_ballot = |model: &Arc<Model>| {
        let counted = model.group(group.address()).and_then(|current| {
            let proposal = current.proposal(view.proposal)?;
            current.ballot(proposal, seat?)
        });
        counted.is_some_and(|counted| {
            counted.revision == ballot.revision
                && counted.cast == Cast::Choice(ballot.choice)
                && counted.reason == ballot.reason
        })
    };
    // A network takes seconds for a block, and a waiting request counts against the limit on requests at once.
    let timeout = match req.site.host.as_ref() {
        Some(_) => COUNT_TIMEOUT,
        None => Duration::ZERO,
    };
    let model = req.site.model_once(timeout, has_ballot).await;
    let answer = json!({ "receipt": receipt, "isCounted": has_ballot(&model) });
    Ok(Answer::VotingData(answer))
}

fn read_prepared_ballot(req: &RequestContext) -> Result<PreparedBallot, Refusal> {
    serde_json::from_slice(req.form_value(PREPARED_BALLOT).as_bytes()).map_err(|error| {
        Refusal::new(StatusCode::UNPROCESSABLE_ENTITY, "refused")
            .because(format!("the field {PREPARED_BALLOT} is malformed: {error}"))
    })
}

/// Finds which of the seat's passkeys has signed the text.
fn read_signature(
    req: &RequestContext,
    group: &Group,
    text: &str,
) -> Result<WalletSignature, Refusal> {
    let own = own_wallet(req)?;
    let answer = parse_answer(req.form_value("signature"));
    let mut wallets = signers(group, own);
    // The passkey that has signed in is the likeliest, and each check takes time.
    wallets.sort_by_key(|wallet| wallet != own);
    wallets
        .iter()
        .find_map(|wallet| normalize_text_signature(wallet, &answer, text).ok())
        .ok_or_else(|| Refusal::forbidden("wrong-passkey"))
}
