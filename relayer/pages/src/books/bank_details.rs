//! The page on which a member says where they are repaid.

use folkmoot_api::msg::WalletSignature;
use folkmoot_rules::SeatId;
use folkmoot_services::books::bank_details;
use folkmoot_words::say;

use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Buttons, Form, FormScreen, Notice, Page};
use crate::{paths, signing};

/// Stores details with the signed text and its verified signatures, and returns to the page.
pub(crate) async fn save(
    req: &RequestContext,
    group: &str,
    seat: SeatId,
    details: &str,
    proof: (&str, &[WalletSignature]),
) -> Reply {
    bank_details::save(req.services(), group, seat, details, proof).await?;
    Ok(Answer::redirect(paths::below(
        group,
        "bank-details?saved=yes",
    )))
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let words = &req.words;
    let mut page = Page::named(req, "bank-details");
    let keep = Form::new(req, "keep-bank-details");
    if keep.is_sent() {
        bank_details::cancel_change(req.services(), group).await?;
        return Ok(Answer::redirect(req.uri.path()));
    }
    let saved = bank_details::own(req.services(), group).await?;
    let mut form = Form::new(req, "review");
    form.preset("bank-details", saved.current.as_deref().unwrap_or_default());
    let details = form.bank_details("bank-details");
    if let Some(details) = form.submitted(details) {
        let prepared = signing::bank_details::prepare(req, group, details).await;
        page.attempt(prepared.map(|form| Answer::redirect(format!("/sign/{}", form.request))));
    }
    if let Some(at) = saved.changes_at {
        let details = words.quoted(&saved.announced.replace('\n', ", "));
        let at = words.moment(at, req.now());
        let text = say!(words, "bank-details-announced", details = details, at = at);
        page.notice(Notice::Prompt(text, Buttons::default(), Some(keep)));
    } else if !req.query_param("saved").is_empty() {
        page.success(req.t("bank-details-saved"));
    }
    let notice = words.time(group.state.about.charter.charter.key_notice);
    let intro = [
        req.t("bank-details-private"),
        say!(words, "bank-details-notice", time = notice),
    ];
    FormScreen::new(form).intro(intro).show_on(&mut page);
    page.finish()
}
