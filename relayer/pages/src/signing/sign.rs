//! The page on which a member reviews and signs a request.

use folkmoot_api::msg::{ExecuteMsg, WalletSignature};
use folkmoot_words::say;
use serde_json::json;
use sha2::{Digest, Sha256};

use super::advice::wallet_apps;
use super::island;
use super::paper::{Deed, Paper};
use crate::intake::Refusal;
use crate::paths;
use crate::respond::{Answer, Reply};
use crate::site::SESSION;
use crate::ui::{Block, Control, Figure, Form, Page, Text};
use crate::views::content;
use crate::visit::Visit;

fn gone() -> Refusal {
    Refusal::missing("paper-gone")
}

pub(crate) async fn sign(visit: &Visit) -> Reply {
    let (papers, token, now) = (&visit.site.papers, visit.segment("token"), visit.clock());
    let mut paper = papers.get(token, now).ok_or_else(gone)?;
    let is_sign_in = match &paper.deed {
        Deed::SignIn { expires, .. } if paper.author != visit.csrf || *expires <= now => {
            return Err(gone());
        }
        deed => matches!(deed, Deed::SignIn { .. }),
    };
    let mut page = Page::named(visit, if is_sign_in { "sign-in" } else { "sign" });
    let mut form = Form::new(visit, "sign");
    let answer = form.field("signature", Control::Area, |answer| Ok(answer.to_owned()));
    match form
        .taken(answer)
        .filter(|_| paper.missing() > 0)
        .map(|answer| paper.read(&answer))
    {
        Some(Ok(signature)) if is_sign_in => return begin_session(visit, &signature),
        Some(Ok(signature)) => {
            paper = papers
                .change(token, now, |paper| paper.add(signature))
                .ok_or_else(gone)?;
            if paper.missing() > 0 {
                return Ok(Answer::at(visit.here()));
            }
        }
        Some(Err(refusal)) => page.refusal(&refusal),
        None => {}
    }
    if paper.missing() == 0 && paper.receipt.is_none() && !visit.posted.is_empty() {
        match paper.hand_in(visit).await {
            Ok(receipt) => {
                papers.change(token, now, |kept| kept.receipt = Some(receipt.clone()));
                paper.receipt = Some(receipt);
            }
            Err(refusal) => page.refusal(&refusal),
        }
    }
    if let Some(receipt) = &paper.receipt {
        return Ok(Answer::at(format!("/receipts/{receipt}?paper={token}")));
    }
    if paper.author != visit.csrf {
        page.warning(say!(visit.words, "prepared-elsewhere"));
    }
    in_words(&mut page, &paper)?;
    match paper.missing() {
        0 => {
            page.say("signature-kept");
            page.form(Form::new(visit, "retry"));
        }
        _ => ways_to_sign(&mut page, &paper, form),
    }
    if !is_sign_in {
        elsewhere(&mut page);
        page.form(paper.filled.again(visit, "change"));
    }
    page.done()
}

/// Starts a session. The signing request is removed, so a sign-in message works only once.
fn begin_session(visit: &Visit, signature: &WalletSignature) -> Reply {
    let Some(Paper {
        deed: Deed::SignIn { back, .. },
        ..
    }) = visit
        .site
        .papers
        .take(visit.segment("token"), visit.clock())
    else {
        return Err(gone());
    };
    let wallet = signature.wallet.to_string();
    let session = visit
        .site
        .sessions
        .put(wallet.clone(), 0, visit.from, visit.clock());
    Ok(Answer::Elsewhere(
        back,
        vec![("session", session), ("wallet", wallet)],
    ))
}

fn in_words(page: &mut Page<'_>, paper: &Paper) -> Result<(), Refusal> {
    let (visit, words) = (page.visit, &page.visit.words);
    let named = (
        "group",
        visit.group_link(&paper.group).noted(paper.group.clone()),
    );
    match &paper.deed {
        Deed::SignIn { .. } => page.text(say!(words, "sign-in-means", time = words.time(SESSION))),
        Deed::Ballot(id, choice) => {
            let group = visit.group_at(&paper.group)?;
            let proposal = group
                .proposal(*id)
                .filter(|one| one.view.content_hash.to_hex() == paper.said("content_hash"));
            let proposal = proposal.ok_or_else(|| Refusal::missing("other-version"))?;
            page.facts([
                named,
                ("proposal", visit.proposal_link(group, proposal)),
                (
                    "your-vote",
                    Text::from(words.choice(*choice, proposal.view.ballot_options)).styled("lead"),
                ),
                ("reason", Text::quote(paper.said("reason"))),
            ]);
            content::effects(page, group, proposal);
            page.say(if proposal.view.revoting {
                "vote-may-change"
            } else {
                "vote-is-final"
            });
        }
        Deed::Order { act, name, summary } => {
            page.facts([named, ("what", visit.say(name).styled("lead"))]);
            crate::acts::about(page, name.trim_start_matches("act-"));
            match act.as_ref() {
                ExecuteMsg::Propose { proposal: spec } | ExecuteMsg::Amend { spec, .. } => {
                    content::preview(page, visit.group_at(&paper.group)?, spec)
                }
                ExecuteMsg::ProposeUpstream { group, proposal }
                | ExecuteMsg::AmendUpstream {
                    group,
                    spec: proposal,
                    ..
                } => {
                    page.facts([("proposed-in", visit.group_link(group))]);
                    content::preview(page, visit.group_at(group)?, proposal);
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

fn ways_to_sign<'v>(page: &mut Page<'v>, paper: &Paper, form: Form<'v>) {
    let (words, text) = (&page.visit.words, paper.said("text"));
    page.heading("your-signature");
    if paper.form["signatures"] != 1 {
        page.warning(say!(
            words,
            "signatures-missing",
            has = paper.signatures.len(),
            missing = paper.missing()
        ));
    }
    page.say("signing-is-free");
    let challenge = Sha256::digest(text).to_vec();
    island(
        page,
        "sign",
        "sign",
        json!({ "wallets": paper.wallets, "text": text, "typed_data": paper.form["typed_data"], "challenge": challenge }),
    );
    let path = match &paper.deed {
        // A sign-in is valid only in the browser that began it, so the wallet app must start again.
        Deed::SignIn { back, .. } => paths::wallet(back),
        _ => page.visit.uri.path().to_owned(),
    };
    wallet_apps(page, &paper.wallets, &path);
    page.fold("sign-by-hand", |page| {
        page.text(say!(
            words,
            "sign-by-hand-how",
            wallets = words.either(paper.wallets.iter().map(ToString::to_string))
        ));
        page.add(Block::Verbatim(text.to_owned()));
        page.form(form);
    });
}

fn elsewhere(page: &mut Page<'_>) {
    let visit = page.visit;
    let address = format!("{}{}", visit.site.settings.origin, visit.uri.path());
    page.fold("sign-elsewhere", |page| {
        if let Some(code) = Figure::qr_code(say!(visit.words, "sign-elsewhere-how"), &address) {
            page.add(Block::Figure(code));
        }
        page.text(Text::uri(&address));
    });
}
