//! The page on which a member reviews and signs a request.

use std::time::Duration;

use folkmoot_api::msg::WalletSignature;
use folkmoot_services::meetings::Signature;
use folkmoot_services::secret::id_of;
use folkmoot_services::ventures::{PlannedPartner, planned_partners};
use folkmoot_words::say;
use serde_json::json;
use sha2::{Digest, Sha256};

use super::summary::summarise;
use crate::error::Refusal;
use crate::meetings::minutes;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::advice::wallet_apps;
use crate::signing::buttons::wallet_buttons;
use crate::signing::challenge::check_origin;
use crate::signing::own_vote::{self, OwnVote};
use crate::signing::prepare::{SIGN_IN_LIFETIME, sign_in_service};
use crate::signing::request::{SigningKind, SigningRequest, parse_answer, wrong_signer};
use crate::signing::screens::{Manual, SignScreen};
use crate::signing::session::{back, start_session};
use crate::signing::{card, deciders, passkeys};
use crate::ui::{Buttons, Control, Figure, Form, Page, Text};
use crate::{books, paths};

/// How long a ballot may take to be counted before the browser is sent to poll its receipt.
const COUNT_TIMEOUT: Duration = Duration::from_millis(500);

fn expired() -> Refusal {
    Refusal::missing("paper-gone")
}

pub(crate) async fn sign(req: &RequestContext) -> Reply {
    let (tokens, token, now) = (&req.site.tokens, req.segment("token"), req.clock());
    let mut request: SigningRequest = tokens.get(token, now).await?.ok_or_else(expired)?;
    let is_elsewhere = request.author != req.browser_id();
    let is_sign_in = match &request.kind {
        SigningKind::SignIn { issued, .. }
            if is_elsewhere || SIGN_IN_LIFETIME.after(*issued) <= now =>
        {
            return Err(expired());
        }
        kind => matches!(kind, SigningKind::SignIn { .. }),
    };
    request.check_reader(req)?;
    let mut page = Page::named(req, if is_sign_in { "sign-in" } else { "sign" });
    if !req.form_value(deciders::FIELD).is_empty() || req.form_value("form") == own_vote::FORM {
        page.attempt(Box::pin(deciders::change(req, token)).await);
    }
    let is_ballot = matches!(request.kind, SigningKind::Ballot { .. });
    let mut form = Form::new(req, "sign");
    let answer = form.field("signature", Control::Area, |answer| Ok(answer.to_owned()));
    match form
        .submitted(answer)
        .filter(|_| request.missing() > 0)
        .map(|answer| verify(req, &request, &answer))
    {
        Some(Ok(signature)) if is_sign_in => return begin_session(req, &signature).await,
        // The last signature is stored below, in the same write as the receipt.
        Some(Ok(signature)) if request.missing() == 1 && is_ballot => request.add(signature),
        Some(Ok(signature)) => {
            let add = |request: &mut SigningRequest| request.add(signature);
            request = tokens.update(token, now, add).await?.ok_or_else(expired)?;
            if request.missing() > 0 {
                return Ok(Answer::redirect(req.local_url()));
            }
        }
        Some(Err(refusal)) => page.refusal(&refusal),
        None => {}
    }
    if request.missing() == 0 && request.receipt.is_none() && !req.posted.is_empty() {
        if let Some(next) = request.save_on_site(req).await.transpose()? {
            tokens.take::<SigningRequest>(token, now).await?;
            return Ok(next);
        }
        match request.submit(req).await {
            Ok(receipt) => request.receipt = Some(receipt),
            Err(refusal) => page.refusal(&refusal),
        }
        // If this fails, submitting again returns the same receipt.
        drop(tokens.replace(&id_of(token), &request).await);
        if is_ballot && request.receipt.is_some() {
            wait_for_count(req).await;
        }
    }
    if let Some(receipt) = &request.receipt {
        let path = format!("/receipts/{receipt}?paper={token}");
        return Ok(request.kind.continue_at(path));
    }
    if is_elsewhere {
        page.warning(say!(req.words, "prepared-elsewhere"));
    }
    request.restore_form(req).await;
    let partners = partners_to_name(req, &request).await;
    show(page, &request, form, &partners)
}

/// A visitor who isn't signed in has no plans, and sees the addresses.
async fn partners_to_name(req: &RequestContext, request: &SigningRequest) -> Vec<PlannedPartner> {
    match request.kind {
        SigningKind::Order { .. } => planned_partners(req.services()).await.unwrap_or_default(),
        _ => Vec::new(),
    }
}

/// A site's own chain counts a ballot at once, so after this wait the first view of the receipt is usually the last.
async fn wait_for_count(req: &RequestContext) {
    if req.site.host.is_some() {
        let before = req.chain.position;
        req.site
            .model_once(COUNT_TIMEOUT, |model| model.position > before)
            .await;
    }
}

/// Verifies a wallet's response. A sign-in gets the same checks as one that the page's script posts.
fn verify(
    req: &RequestContext,
    request: &SigningRequest,
    answer: &str,
) -> Result<WalletSignature, Refusal> {
    let SigningKind::SignIn { nonce, issued } = &request.kind else {
        return request.read(answer);
    };
    let invalid = || Refusal::forbidden("signature-foreign");
    let wallet = request.wallets.first().ok_or_else(invalid)?;
    let signature = sign_in_service(req)
        .verify(Some(wallet), nonce, *issued, &parse_answer(answer))
        .map_err(|error| wrong_signer(&parse_answer(answer), wallet, &error))?
        .pop()
        .ok_or_else(invalid)?;
    check_origin(req, &signature)?;
    Ok(signature)
}

/// Starts a session. The signing request is removed, so a sign-in message works only once.
async fn begin_session(req: &RequestContext, signature: &WalletSignature) -> Reply {
    let taken = req
        .site
        .tokens
        .take::<SigningRequest>(req.segment("token"), req.clock());
    taken.await?.ok_or_else(expired)?;
    Ok(back(req, start_session(req, &signature.wallet).await?))
}

fn show<'v>(
    mut page: Page<'v>,
    request: &SigningRequest,
    form: Form<'v>,
    partners: &[PlannedPartner],
) -> Reply {
    let (req, text, missing) = (page.req, request.message.text.as_str(), request.missing());
    let is_sign_in = matches!(request.kind, SigningKind::SignIn { .. });
    page.check(&form);
    page.has_verify_fold = true;
    let mut screen = SignScreen {
        req,
        summary: summarise(req, request)?,
        missing: None,
        buttons: None,
        form: (missing == 0).then(|| Form::new(req, "retry")),
        apps: Buttons::default(),
        manual: None,
        change: (!is_sign_in).then(|| request.submission.edit_button(req, "change")),
    };
    screen.summary.own_vote = OwnVote::of(req, request);
    if let Some(preview) = &mut screen.summary.preview {
        preview.name_partners(partners);
    }
    if missing > 0 {
        let has = request.signatures.len();
        screen.missing = (request.needed != 1).then(|| {
            say!(
                req.words,
                "signatures-missing",
                has = has,
                missing = missing
            )
        });
        let setup = json!({
            "wallets": request.wallets,
            "text": text,
            "typed_data": request.message.typed_data,
            "challenge": Sha256::digest(text).to_vec(),
            "expectedPasskey": passkeys::expected(req, &request.wallets),
            "card": card::for_signing(req, &request.wallets),
        });
        screen.buttons = Some(wallet_buttons(req, "sign", "sign", setup));
        // A sign-in is valid only in the browser that began it, so another app or device must start again.
        let restart = is_sign_in.then(|| paths::wallet(req.query_param("back")));
        let path = restart.as_deref().unwrap_or(req.uri.path());
        screen.apps = wallet_apps(req, &request.wallets, path);
        let address = format!("{}{path}", req.sent_to().origin());
        let code = || Figure::qr_code(req.t("sign-elsewhere-how"), &address);
        let wallets = (req.words).either(request.wallets.iter().map(ToString::to_string));
        screen.manual = Some(Manual {
            elsewhere: (!is_sign_in).then(|| (Text::uri(&address), code())),
            restart: restart.map(|path| req.nav_link("sign-in-other", path)),
            instructions: say!(req.words, "sign-by-hand-how", wallets = wallets),
            text: text.to_owned(),
            form,
        });
    }
    page.screen(&screen);
    page.finish()
}

impl SigningRequest {
    /// Stores a signed message that stays on this site. Returns `None` for a ballot or an order.
    async fn save_on_site(&self, req: &RequestContext) -> Option<Reply> {
        let (message, signatures) = (self.message.text.clone(), self.signatures.clone());
        Some(match &self.kind {
            SigningKind::BankDetails { seat, details } => {
                books::bank_details::save(req, &self.group, *seat, details, (&message, &signatures))
                    .await
            }
            SigningKind::GroupAccount { id, .. } => {
                books::bank_account::save(req, &self.group, id, &message, &signatures).await
            }
            SigningKind::Minutes { meeting, seat, .. } => {
                let signature = Signature {
                    seat: *seat,
                    message,
                    signatures,
                    imported: false,
                };
                minutes::add_signature(req, &self.group, *meeting, signature).await
            }
            _ => return None,
        })
    }

    /// Submits the signed message to the relayer, and returns the ID of its receipt.
    async fn submit(&self, req: &RequestContext) -> Result<String, Refusal> {
        let signatures = self.signatures.clone();
        self.kind
            .submit_and_publish(req, &self.group, signatures)
            .await
    }
}
