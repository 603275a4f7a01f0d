//! Collects the signatures for a member's bank details, or for the group's bank account.

use folkmoot_api::wallet::Holder;
use folkmoot_journal::Group;
use folkmoot_services::books::routes::{BankDetailsForm, BankDetailsSignature};
use folkmoot_services::books::{bank_account, bank_details};
use folkmoot_services::permissions::Operation;
use folkmoot_services::secret::random_token;

use super::challenge::check_origin;
use super::prepare::{signatures_needed, text_message};
use super::request::{SigningKind, SigningRequest};
use crate::error::Refusal;
use crate::paths;
use crate::request::{RequestContext, Submission};

/// Stores a signing request, which can be signed on its page or over REST.
pub(crate) async fn prepare(
    req: &RequestContext,
    group: &Group,
    details: String,
) -> Result<BankDetailsForm, Refusal> {
    let seat = bank_details::check_change(req.services(), group, &details)?;
    let text = format!(
        "Folkmoot bank details\nSite: {}\nGroup: {}\nSeat: {}\nNonce: {}\n\n{details}",
        req.site.settings.origin,
        group.address(),
        seat.seat,
        random_token()
    );
    let kind = SigningKind::BankDetails {
        seat: seat.seat,
        details,
    };
    store(req, group, kind, text, "bank-details").await
}

/// Like [`prepare`], for the group's account with this ID.
pub(crate) async fn prepare_for_group(
    req: &RequestContext,
    group: &Group,
    id: &str,
) -> Result<BankDetailsForm, Refusal> {
    let details = bank_account::to_sign(req.services(), group, id).await?;
    let seat = req.services().member_of(group)?.seat;
    let text = format!(
        "Folkmoot group bank account\nSite: {}\nGroup: {}\nSeat: {seat}\nAccount: {id}\nNonce: {}\n\n{details}",
        req.site.settings.origin,
        group.address(),
        random_token()
    );
    let kind = SigningKind::GroupAccount {
        seat,
        id: id.to_owned(),
        details,
    };
    store(req, group, kind, text, "bank-account").await
}

async fn store(
    req: &RequestContext,
    group: &Group,
    kind: SigningKind,
    text: String,
    page: &str,
) -> Result<BankDetailsForm, Refusal> {
    let seat = req.services().member_of(group)?;
    let request = SigningRequest {
        kind,
        group: group.address().to_owned(),
        message: text_message(text.clone()),
        needed: signatures_needed(&seat.holder),
        wallets: match &seat.holder {
            Holder::Keys { wallets, .. } => wallets.clone(),
            _ => req.wallet.clone().into_iter().collect::<Vec<_>>(),
        },
        signatures: Vec::new(),
        is_private: true,
        submission: Submission {
            action: paths::below(group.address(), page),
            values: req.posted.clone(),
        },
        author: req.browser_id(),
        receipt: None,
    };
    let request = req.store(&request).await?;
    Ok(BankDetailsForm { request, text })
}

/// Adds a program's signature, and saves the details if it was the last. Returns how many signatures are missing.
pub(crate) async fn add_signature(
    req: &RequestContext,
    group: &Group,
    signed: BankDetailsSignature,
) -> Result<usize, Refusal> {
    let cx = req.services();
    cx.require(group, Operation::ManageOwnBankDetails)?;
    let own = cx.member_of(group)?.seat;
    let tokens = &req.site.tokens;
    let token = signed.request.as_str();
    let expired = || Refusal::missing("paper-gone");
    let found = tokens.get::<SigningRequest>(token, req.clock()).await?;
    let request = found.ok_or_else(expired)?;
    let details = match &request.kind {
        SigningKind::BankDetails { seat, details }
        | SigningKind::GroupAccount { seat, details, .. }
            if *seat == own && request.group == group.address() =>
        {
            details
        }
        _ => return Err(expired()),
    };
    let signature = match signed.signature.as_str() {
        Some(encoded) => request.read(encoded)?,
        None => request.read(&signed.signature.to_string())?,
    };
    check_origin(req, &signature)?;
    let add = |request: &mut SigningRequest| request.add(signature);
    let updated = tokens.update(token, req.clock(), add).await?;
    let updated = updated.ok_or_else(expired)?;
    if updated.missing() == 0 {
        let text = updated.message.text.as_str();
        let signatures = updated.signatures.as_slice();
        match &request.kind {
            SigningKind::GroupAccount { id, .. } => {
                bank_account::sign(cx, group, id, text, signatures).await?
            }
            _ => bank_details::save(cx, group.address(), own, details, (text, signatures)).await?,
        }
        tokens.take::<SigningRequest>(token, req.clock()).await?;
    }
    Ok(updated.missing())
}
