//! The page on which a member reviews and signs a request.

use folkmoot_api::msg::{ExecuteMsg, WalletSignature};
use folkmoot_words::say;
use serde_json::json;
use sha2::{Digest, Sha256};

use super::advice::wallet_apps;
use super::island;
use super::request::{SigningKind, SigningRequest, browser_id};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::sessions::{SESSION_LIFETIME, Session};
use crate::ui::{Block, Control, Figure, Form, Page, Text};
use crate::views::content;

fn expired() -> Refusal {
    Refusal::missing("paper-gone")
}

pub(crate) async fn sign(req: &RequestContext) -> Reply {
    let (tokens, token, now) = (&req.site.tokens, req.segment("token"), req.clock());
    let mut request: SigningRequest = tokens.get(token, now).await?.ok_or_else(expired)?;
    let is_elsewhere = request.author != browser_id(req);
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
    describe(&mut page, &request)?;
    match request.missing() {
        0 => {
            page.say("signature-kept");
            page.form(Form::new(req, "retry"));
        }
        _ => ways_to_sign(&mut page, &request, form),
    }
    if !is_sign_in {
        other_device(&mut page);
        page.form(request.submission.edit_button(req, "change"));
    }
    page.finish()
}

/// Starts a session. The signing request is removed, so a sign-in message works only once.
async fn begin_session(req: &RequestContext, signature: &WalletSignature) -> Reply {
    let taken = req
        .site
        .tokens
        .take::<SigningRequest>(req.segment("token"), req.clock());
    taken.await?.ok_or_else(expired)?;
    let wallet = signature.wallet.to_string();
    let session = req
        .site
        .tokens
        .put(&Session::Wallet(wallet.clone()), req.from, req.clock())
        .await?;
    Ok(Answer::Redirect(
        req.query_param("back").to_owned(),
        vec![("session", session), ("wallet", wallet)],
    ))
}

fn describe(page: &mut Page<'_>, request: &SigningRequest) -> Result<(), Refusal> {
    let (req, words) = (page.req, &page.req.words);
    let named = (
        "group",
        req.group_link(&request.group).noted(request.group.clone()),
    );
    match &request.kind {
        SigningKind::SignIn { .. } => page.text(say!(
            words,
            "sign-in-means",
            time = words.time(SESSION_LIFETIME)
        )),
        SigningKind::Ballot {
            proposal: id,
            ballot,
            content_hash,
        } => {
            let group = req.group_at(&request.group)?;
            let proposal = group
                .proposal(*id)
                .filter(|one| one.view.content_hash == *content_hash);
            let proposal = proposal.ok_or_else(|| Refusal::missing("other-version"))?;
            let choice = words.choice(ballot.choice, proposal.view.ballot_options);
            page.facts([
                named,
                ("proposal", req.proposal_link(group, proposal)),
                ("your-vote", Text::from(choice).styled("lead")),
                ("reason", Text::quote(&ballot.reason)),
            ]);
            content::effects(page, group, proposal);
            page.say(if proposal.view.revoting {
                "vote-may-change"
            } else {
                "vote-is-final"
            });
        }
        SigningKind::Order {
            order,
            name,
            summary,
        } => {
            page.facts([named, ("what", req.say(name).styled("lead"))]);
            crate::forms::about(page, name.trim_start_matches("act-"));
            match order.act.as_ref() {
                ExecuteMsg::Propose { proposal: spec } | ExecuteMsg::Amend { spec, .. } => {
                    content::preview(page, req.group_at(&request.group)?, spec)
                }
                ExecuteMsg::ProposeUpstream { group, proposal }
                | ExecuteMsg::AmendUpstream {
                    group,
                    spec: proposal,
                    ..
                } => {
                    page.facts([("proposed-in", req.group_link(group))]);
                    content::preview(page, req.group_at(group)?, proposal);
                }
                _ if summary.is_empty() => {}
                _ => page.add(Block::Facts(
                    summary
                        .iter()
                        .map(|(name, value)| (words.term("field", name), value.clone().into()))
                        .collect(),
                )),
            }
        }
    }
    Ok(())
}

fn ways_to_sign<'v>(page: &mut Page<'v>, request: &SigningRequest, form: Form<'v>) {
    let (words, text) = (&page.req.words, request.message.text.as_str());
    page.heading("your-signature");
    if request.needed != 1 {
        page.warning(say!(
            words,
            "signatures-missing",
            has = request.signatures.len(),
            missing = request.missing()
        ));
    }
    page.say("signing-is-free");
    let challenge = Sha256::digest(text).to_vec();
    island(
        page,
        "sign",
        "sign",
        json!({ "wallets": request.wallets, "text": text, "typed_data": request.message.typed_data, "challenge": challenge }),
    );
    let path = match &request.kind {
        // A sign-in is valid only in the browser that began it, so the wallet app must start again.
        SigningKind::SignIn { .. } => paths::wallet(page.req.query_param("back")),
        _ => page.req.uri.path().to_owned(),
    };
    wallet_apps(page, &request.wallets, &path);
    page.fold("sign-by-hand", |page| {
        page.text(say!(
            words,
            "sign-by-hand-how",
            wallets = words.either(request.wallets.iter().map(ToString::to_string))
        ));
        page.add(Block::Verbatim(text.to_owned()));
        page.form(form);
    });
}

fn other_device(page: &mut Page<'_>) {
    let req = page.req;
    let address = format!("{}{}", req.site.settings.origin, req.uri.path());
    page.fold("sign-elsewhere", |page| {
        if let Some(code) = Figure::qr_code(say!(req.words, "sign-elsewhere-how"), &address) {
            page.add(Block::Figure(code));
        }
        page.text(Text::uri(&address));
    });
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
