//! Asks a visitor to sign in, on pages that need a wallet or a session.

use folkmoot_services::membership::former_partner;
use folkmoot_words::say;

use super::prepare::sign_in;
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Buttons, Form, Notice, Page};

/// Explains that a wallet, or a different one, is needed, and links to the sign-in screen.
pub(crate) fn ask_for_wallet(page: &mut Page<'_>) {
    link_to_sign_in(page, page.req.local_url());
}

/// Like [`ask_for_wallet`], on a page whose form should be filled in again afterwards.
pub(crate) async fn keep_form_and_ask_for_wallet(page: &mut Page<'_>) {
    if !page.req.has_form_to_keep() {
        return ask_for_wallet(page);
    }
    let back = keep_posted_form(page).await;
    prompt(page, "sign-in-needed", &back);
}

/// Asks a member to sign in if some of their groups are hidden until they do. Returns whether it asked.
pub(crate) fn ask_if_groups_are_hidden(page: &mut Page<'_>) -> bool {
    let req = page.req;
    let Some(wallet) = req.wallet.as_ref().filter(|_| req.signed_in().is_none()) else {
        return false;
    };
    // Former seats count too, because a group may still owe money to a member who has left.
    let mut seats = req.chain.seats_of(wallet.key());
    let is_hidden = seats.any(|(group, _)| req.model.group(group.address()).is_none());
    if is_hidden {
        prompt(page, "session-ended", req.local_url());
    }
    is_hidden
}

/// Turns an error page into a request to sign in as a member.
pub(crate) fn ask_member_to_sign_in(page: &mut Page<'_>, refusal: &Refusal) {
    let req = page.req;
    if let Some(notice) = departure_notice(req) {
        (page.status, page.title) = (refusal.status, req.t("page-former-partner"));
        page.notice(notice);
        return;
    }
    let link = req.link("choose-wallet", paths::wallet(req.local_url()));
    (page.status, page.title) = (refusal.status, req.t("page-members-only"));
    let why = match req.signed_in() {
        Some(_) => req.t("problem-not-a-member"),
        None => refusal.sentence(&req.words),
    };
    page.notice(Notice::Prompt(why, Buttons::new([link]), None));
}

/// Tells a former partner's member that their group has left, because signing in again wouldn't help.
fn departure_notice<'v>(req: &RequestContext) -> Option<Notice<'v>> {
    let joint = req.chain.group(req.segment("group"))?;
    let partner = former_partner(&req.chain, req.signed_in()?, joint)?;
    let text = say!(
        req.words,
        "former-partner",
        group = req.words.quoted(partner.name()),
        venture = req.words.quoted(joint.name())
    );
    let books = paths::below(partner.address(), "books");
    let copy = format!("{books}/former/{}", joint.address());
    let links = match joint.joint_books() {
        Some(_) => vec![
            req.link("former-partner-refund", books),
            req.link("former-books-link", copy),
        ],
        None => vec![req.group_link(partner.address())],
    };
    Some(Notice::Prompt(text, Buttons::new(links), None))
}

fn link_to_sign_in(page: &mut Page<'_>, back: &str) {
    let reason = match page.req.wallet {
        Some(_) => "problem-not-a-member",
        None => "wallet-needed",
    };
    prompt(page, reason, back);
}

/// Shows the message with the key `reason`, and a link to the sign-in screen.
pub(crate) fn prompt(page: &mut Page<'_>, reason: &str, back: &str) {
    let req = page.req;
    let why = req.t(reason);
    let link = req.link("choose-wallet", paths::wallet(back));
    page.notice(Notice::Prompt(why, Buttons::new([link]), None));
}

/// Returns the signed-in wallet. Without a session, it asks the visitor to sign in, and keeps a posted form until then.
pub(crate) async fn require_sign_in<'v>(page: &mut Page<'v>) -> Option<&'v str> {
    let req = page.req;
    if let Some(wallet) = req.signed_in() {
        return Some(wallet);
    }
    let mut form = Form::new(req, "sign-in");
    let back = if form.is_sent() || req.posted.is_empty() {
        req.local_url().to_owned()
    } else {
        keep_posted_form(page).await
    };
    let Some(wallet) = &req.wallet else {
        link_to_sign_in(page, &back);
        return None;
    };
    if form.is_sent() {
        page.attempt(sign_in(req, wallet).await);
    }
    form.post_to(back);
    page.notice(Notice::Prompt(
        req.t("sign-in-needed"),
        Buttons::default(),
        Some(form),
    ));
    None
}

/// Returns the URL that restores the form. If the form can't be stored, its text is shown for the visitor to copy.
async fn keep_posted_form(page: &mut Page<'_>) -> String {
    let req = page.req;
    if let Ok(url) = req.keep_unsent().await {
        page.refusal(&Refusal::forbidden("unsent"));
        page.return_to = Some(url.clone());
        return url;
    }
    page.refusal(&Refusal::forbidden("signed-out"));
    page.quote_fields(&req.posted);
    req.local_url().to_owned()
}
