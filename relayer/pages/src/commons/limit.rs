//! A group's limit for paying shared costs without a vote: the form that changes it, and who can use it.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::books::{self, TREASURER_ROLE};
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_api::reserved::set_payment_limit;
use folkmoot_commons::{Currency, Head, Money, Uuid};
use folkmoot_hub::Hub;
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_services::permissions::Operation;
use folkmoot_words::{Words, say};

use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::ui::{Form, FormScreen, Link, Page};
use crate::{paths, signing};

/// The catalogs name this period too.
const PERIOD: Seconds = Seconds::days(30);
pub(super) const FIELD: &str = "paying-limit";

/// Returns the currency of a group's books, if it can have a limit.
pub(super) fn currency(req: &RequestContext, group: &Group) -> Option<Currency> {
    let denom = req
        .books_denom(group)
        .filter(|_| group.can_have_payment_limit())?;
    books::currency(&denom)?.parse().ok()
}

/// An amount of 0 ends the limit.
pub(super) fn action(amount: Money) -> Action {
    let cents = u64::try_from(amount.cents).unwrap_or_default();
    set_payment_limit(cents, amount.currency.into(), PERIOD)
}

fn group_of(req: &RequestContext, cooperative: Uuid) -> Option<&Group> {
    req.model.group(&req.group_of_cooperative(cooperative)?)
}

/// Links to the form, if the cooperative can have a limit.
pub(super) fn link(req: &RequestContext, cooperative: Uuid) -> Option<Link> {
    let group = group_of(req, cooperative)?;
    currency(req, group)?;
    Some(req.nav_link(
        "page-payment-limit",
        paths::below(group.address(), "payment-limit"),
    ))
}

/// Whether the visitor holds the role, and doesn't merely stand in while it is vacant.
pub(super) fn is_treasurer(req: &RequestContext, cooperative: Uuid) -> bool {
    group_of(req, cooperative).is_some_and(|group| {
        let treasurers = group.holders_of(TREASURER_ROLE, req.now());
        req.seat_in(group)
            .is_some_and(|own| treasurers.contains(&own.seat))
    })
}

/// Returns the payer's address and the message that pays a cost, if the visitor can sign it.
pub(super) fn payment(
    req: &RequestContext,
    hub: &Hub,
    head: &Head,
) -> Option<(String, ExecuteMsg)> {
    head.owed().iter().find_map(|owed| {
        let group = group_of(req, owed.from)?;
        let payment = hub.payment_within_limit(head, owed.from)?;
        let may_pay = req.services().may(group, Operation::KeepBooks);
        may_pay.then(|| (group.address().to_owned(), payment))
    })
}

/// Leads to the page for signing the payment of a cost.
pub(super) async fn pay(req: &RequestContext, hub: &Hub, head: &Head) -> Reply {
    let wallet = req.wallet.as_ref().ok_or_else(Refusal::members_only)?;
    let (group, act) =
        payment(req, hub, head).ok_or_else(|| Refusal::conflict("not-within-limit"))?;
    let mut summary = Vec::new();
    if let ExecuteMsg::SpendAllowance { to, amount, .. } = &act {
        summary.push(("to", req.group_link(to).text));
        summary.push(("amount", req.words.money(amount)));
    }
    let name = "submit-pay-within-limit".to_owned();
    signing::order(req, req.group_at(&group)?, wallet, act, name, summary).await
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    req.membership_in(group)?;
    let currency = currency(req, group).ok_or_else(|| Refusal::conflict("no-payment-limit"))?;
    let mut page = Page::named(req, "payment-limit");
    signing::warn_unless_proposer(&mut page, group);
    let limit = group.payment_limit();
    let cents = limit
        .as_ref()
        .and_then(|limit| limit.amount.amount.to_string().parse::<i64>().ok());
    let mut form = Form::new(req, "payment-limit");
    form.preset_money(FIELD, cents.map(|cents| currency.cents(cents)));
    let amount = form.optional(|form| form.money(FIELD, Some(currency)));
    if let Some(amount) = form.submitted(Some(amount)) {
        let proposal = proposal(req, amount.unwrap_or_else(|| currency.cents(0)));
        page.attempt(signing::propose(req, group, proposal).await);
    }
    let words = &req.words;
    let current = match limit.zip(group.payment_limit_left(req.now())) {
        Some((limit, left)) => say!(
            words,
            "payment-limit-now",
            amount = words.money(&limit.amount),
            time = words.time(limit.period),
            left = words.money(&left)
        ),
        None => req.t("payment-limit-none"),
    };
    FormScreen::new(form).intro([current]).show_on(&mut page);
    page.finish()
}

fn proposal(req: &RequestContext, amount: Money) -> ProposalSpec {
    // The contract refuses the characters that isolate right-to-left text.
    let words = Words {
        isolates: false,
        ..req.words.clone()
    };
    let coin = Coin::new(
        amount.cents.unsigned_abs(),
        books::denom(amount.currency.into()),
    );
    ProposalSpec {
        title: if amount.cents > 0 {
            say!(words, "payment-limit-title", amount = words.money(&coin))
        } else {
            say!(words, "payment-limit-end-title")
        },
        text: Text::None,
        actions: vec![action(amount)],
        parties: Vec::new(),
    }
}
