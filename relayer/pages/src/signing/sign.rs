//! The page on which a member reviews and signs a request.

use folkmoot_api::msg::WalletSignature;
use folkmoot_words::say;
use serde_json::json;
use sha2::{Digest, Sha256};

use super::advice::wallet_apps;
use super::island::island;
use super::request::{SigningKind, SigningRequest};
use super::screens::SignScreen;
use super::session::{back, start_session};
use super::summary::summarise;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Block, Control, Figure, Form, Page, Text};

fn expired() -> Refusal {
    Refusal::missing("paper-gone")
}

pub(crate) async fn sign(req: &RequestContext) -> Reply {
    let (tokens, token, now) = (&req.site.tokens, req.segment("token"), req.clock());
    let mut request: SigningRequest = tokens.get(token, now).await?.ok_or_else(expired)?;
    let is_elsewhere = request.author != req.browser_id();
    let is_sign_in = match &request.kind {
        SigningKind::SignIn { expires, .. } if is_elsewhere || *expires <= now => {
            return Err(expired());
        }
        kind => matches!(kind, SigningKind::SignIn { .. }),
    };
    let mut page = Page::named(req, if is_sign_in { "sign-in" } else { "sign" });
    let mut form = Form::new(req, "sign");
    let answer = form.field("signature", Control::Area, |answer| Ok(answer.to_owned()));
    match form
        .submitted(answer)
        .filter(|_| request.missing() > 0)
        .map(|answer| request.read(&answer))
    {
        Some(Ok(signature)) if is_sign_in => return begin_session(req, &signature).await,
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
        match request.submit(req).await {
            Ok(receipt) => {
                let remember = |kept: &mut SigningRequest| kept.receipt = Some(receipt.clone());
                // If this fails, submitting again returns the same receipt.
                drop(tokens.update(token, now, remember).await);
                request.receipt = Some(receipt);
            }
            Err(refusal) => page.refusal(&refusal),
        }
    }
    if let Some(receipt) = &request.receipt {
        return Ok(Answer::redirect(format!(
            "/receipts/{receipt}?paper={token}"
        )));
    }
    if is_elsewhere {
        page.warning(say!(req.words, "prepared-elsewhere"));
    }
    show(page, &request, form)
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

fn show<'v>(mut page: Page<'v>, request: &SigningRequest, form: Form<'v>) -> Reply {
    let req = page.req;
    let is_sign_in = matches!(request.kind, SigningKind::SignIn { .. });
    page.check(&form);
    let screen = SignScreen {
        req,
        summary: summarise(&mut page, request)?,
        buttons: page.capture(|page| buttons(page, request)),
        is_unfolded: form.has_errors(),
        other_ways: page.capture(|page| match request.missing() {
            0 => {}
            _ => other_ways(page, request, form),
        }),
        change: (!is_sign_in).then(|| request.submission.edit_button(req, "change")),
    };
    page.screen(&screen);
    page.finish()
}

fn buttons(page: &mut Page<'_>, request: &SigningRequest) {
    let (req, text) = (page.req, request.message.text.as_str());
    if request.missing() == 0 {
        page.say("signature-kept");
        return page.form(Form::new(req, "retry"));
    }
    if request.needed != 1 {
        page.warning(say!(
            req.words,
            "signatures-missing",
            has = request.signatures.len(),
            missing = request.missing()
        ));
    }
    let setup = json!({
        "wallets": request.wallets,
        "text": text,
        "typed_data": request.message.typed_data,
        "challenge": Sha256::digest(text).to_vec(),
    });
    island(page, "sign", "sign", setup);
}

fn other_ways<'v>(page: &mut Page<'v>, request: &SigningRequest, form: Form<'v>) {
    let (req, words) = (page.req, &page.req.words);
    if let SigningKind::SignIn { .. } = request.kind {
        // A sign-in is valid only in the browser that began it, so the wallet app must start again.
        let path = paths::wallet(req.query_param("back"));
        page.text(req.link("sign-in-other", path.clone()));
        wallet_apps(page, &request.wallets, &path);
    } else {
        let address = format!("{}{}", req.site.settings.origin, req.uri.path());
        page.heading("sign-elsewhere");
        if let Some(code) = Figure::qr_code(say!(words, "sign-elsewhere-how"), &address) {
            page.add(Block::Figure(code));
        }
        page.text(Text::uri(&address));
        wallet_apps(page, &request.wallets, req.uri.path());
    }
    page.heading("sign-by-hand");
    let wallets = words.either(request.wallets.iter().map(ToString::to_string));
    page.text(say!(words, "sign-by-hand-how", wallets = wallets));
    page.add(Block::Verbatim(request.message.text.clone()));
    page.add(Block::Form(form));
}

impl SigningRequest {
    /// Submits the signed message to the relayer, and returns the ID of its receipt.
    async fn submit(&self, req: &RequestContext) -> Result<String, Refusal> {
        let unsigned = self.kind.unsigned().ok_or_else(expired)?;
        let signed = unsigned.with_signatures(self.signatures.clone());
        let service = req.site.intake.service();
        Ok(service.submit(&self.group, signed).await?)
    }
}
