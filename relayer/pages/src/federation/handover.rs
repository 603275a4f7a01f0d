//! The forms with which a co-op gets its next delegate, and a delegate gives her name.

use folkmoot_api::limits::MAX_NAME;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::delegates;
use folkmoot_services::federation::{handover, own_coop};
use folkmoot_services::permissions::Office;
use folkmoot_words::say;

use super::forms::account;
use crate::error::Refusal;
use crate::recovery::{short_code, successor};
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Control, Form, FormScreen, Page};
use crate::{paths, signing};

/// The name of the order that the outgoing delegate signs.
pub(crate) const BY_DELEGATE: &str = "act-hand-over";
const BY_OFFICER: &str = "act-approve-handover";

/// Says that a handover waits for a second officer, or is in its waiting period.
pub(crate) fn status(req: &RequestContext, group: &Group, seat: SeatId) -> Option<String> {
    let officers = handover::approving_officers(group, seat, req.now());
    if officers.is_empty() {
        let is_waiting = handover::is_being_handed_over(group, seat);
        return is_waiting.then(|| req.t("handover-started"));
    }
    // A receipt passes the group as the chain has it, without a private group's names.
    let named = req.model.group(group.address()).unwrap_or(group);
    let names = officers
        .into_iter()
        .map(|seat| req.member_name(named, seat));
    Some(say!(
        req.words,
        "handover-approved-by",
        names = req.words.list(names)
    ))
}

pub(super) async fn show(req: &RequestContext, group: &Group) -> Reply {
    let words = &req.words;
    let seat = handover::seat_to_hand_over(req.services(), group, account(req)?)?.seat;
    let is_own = req.member_of(group)?.seat == seat;
    let coop = req.member_name(group, seat);
    let mut page = Page::new(
        req,
        say!(words, "federation-title-replace", coop = coop.as_str()),
    );
    if Office::Any.holders(group, req.now()).contains(&seat) {
        page.warning(req.t("federation-replaced-officer"));
    }
    let mut form = Form::new(req, "review");
    let name = form.line("successor-name", MAX_NAME);
    let found = short_code::find(req, req.form_value("short-code")).await?;
    let wallet = form.field("short-code", Control::Line(Vec::new()), |_| {
        found.ok_or_else(|| req.t("fault-short-code"))
    });
    if let Some((name, wallet)) = form.submitted(name.zip(wallet)) {
        let order = if is_own { BY_DELEGATE } else { BY_OFFICER };
        page.attempt(Box::pin(prepare(req, group, seat, order, name, wallet)).await);
    }
    let address = format!("{}{}", req.site.settings.origin, successor::PATH);
    let effect = if is_own {
        req.t("about-hand-over")
    } else {
        say!(
            words,
            "handover-by-officers",
            time = words.time(group.recovery_notice())
        )
    };
    FormScreen::new(form)
        .intro([say!(words, "handover-get-code", address = address), effect])
        .intro(status(req, group, seat))
        .show_on(&mut page);
    page.finish()
}

/// Stores the name only once the contract has accepted the order in a dry run.
async fn prepare(
    req: &RequestContext,
    group: &Group,
    seat: SeatId,
    order: &str,
    name: String,
    successor: Wallet,
) -> Reply {
    let signer = req
        .wallet
        .as_ref()
        .ok_or_else(|| Refusal::forbidden("signed-out"))?;
    let summary = vec![
        ("coop-name", req.member_name(group, seat)),
        ("successor-name", name.clone()),
        ("short-code", short_code(&successor)),
    ];
    let wallet = successor.clone();
    let act = ExecuteMsg::HandOver { seat, wallet };
    let answer = signing::order(req, group, signer, act, order.to_owned(), summary).await?;
    handover::name_successor(req.services(), group, seat, &successor, &name).await?;
    Ok(answer)
}

pub(super) async fn own_name(req: &RequestContext, group: &Group) -> Reply {
    let cx = req.services();
    let own = own_coop(cx, group).ok_or_else(|| Refusal::forbidden("delegate-only"))?;
    let mut page = Page::new(req, req.t("federation-form-own-name"));
    let mut form = Form::new(req, "delegate-name");
    if let Some(name) = delegates::name_at(cx, group, own.seat, req.now()) {
        form.preset("own-delegate-name", name);
    }
    let name = form.line("own-delegate-name", MAX_NAME);
    if let Some(name) = form.submitted(name) {
        let stored = handover::name_own_delegate(cx, group, &name).await;
        let next = Answer::redirect(paths::below(group.address(), "federation"));
        page.attempt(stored.map(|()| next).map_err(Refusal::from));
    }
    let coop = req.member_name(group, own.seat);
    FormScreen::new(form)
        .intro([say!(req.words, "federation-about-own-name", coop = coop)])
        .show_on(&mut page);
    page.finish()
}
