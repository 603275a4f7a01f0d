//! A member's own money, as a card. For somebody who has left, it is the only page of a private group.

use askama::Template;
use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::denom;
use folkmoot_journal::Group;
use folkmoot_services::books::funding::{self, OwnMoney};
use folkmoot_services::books::{accounts, bank_details};
use folkmoot_services::permissions::Operation;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Buttons, Link, Notice, Page};

#[derive(Template)]
#[template(path = "screens/own_money.html")]
pub(super) struct OwnCard {
    heading: String,
    /// Each label with its amount.
    rows: Vec<(String, String)>,
    highlight: (String, String),
    links: Vec<Link>,
    note: String,
}

impl askama::filters::HtmlSafe for OwnCard {}

#[derive(Template)]
#[template(path = "screens/own_money_page.html")]
struct Screen {
    title: String,
    card: OwnCard,
}

fn money(req: &RequestContext, own: &OwnMoney, amount: Uint256) -> String {
    req.words.money(&Coin::new(amount, denom(&own.currency)))
}

impl OwnCard {
    pub(super) fn new(req: &RequestContext, group: &Group, own: &OwnMoney) -> Self {
        let words = &req.words;
        let is_member = req.services().member_of(group).is_ok();
        let mut rows = vec![(req.t("funding-waiting"), own.waiting)];
        if let Some(share) = &own.in_round {
            let day = words.day(share.ends_at, req.now());
            rows.push((say!(words, "own-committed", day = day), share.committed));
            rows.push((req.t("own-unspent"), share.unspent));
        }
        rows.push((req.t("own-next-round"), own.next_round));
        rows.push((req.t("own-owed"), own.owed));
        rows.retain(|(_, amount)| !amount.is_zero());
        let (label, amount, note) = if is_member {
            ("own-free", own.free, "own-note")
        } else {
            ("own-total", own.total(), "own-note-former")
        };
        let may_act = !own.free.is_zero() && req.services().may(group, Operation::ManageOwnStake);
        let steps = ["commit", "take-back"].into_iter().filter(|_| may_act);
        let links = steps.map(|step| {
            let href = paths::below(group.address(), &format!("funding/{step}"));
            req.nav_link(&format!("page-funding-{step}"), href)
        });
        Self {
            heading: req.t("page-own-money"),
            rows: (rows.into_iter())
                .map(|(label, amount)| (label, money(req, own, amount)))
                .collect(),
            highlight: (req.t(label), money(req, own, amount)),
            links: links.collect(),
            note: req.t(note),
        }
    }
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let address = req.segment("group");
    let own = funding::own_money(req.services(), address).await?;
    let group = req.chain.group(address).ok_or_else(Refusal::members_only)?;
    let mut page = Page::named(req, "own-money");
    page.screen(&Screen {
        title: req.words.foreign(group.name()),
        card: OwnCard::new(req, group, &own),
    });
    page.finish()
}

/// Asks for bank details on a page after which the member will be repaid.
pub(super) async fn ask_for_bank_details(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    let saved = bank_details::own(req.services(), group).await;
    if saved.is_ok_and(|saved| saved.current.is_none()) {
        let href = paths::below(group.address(), "bank-details");
        let buttons = Buttons::new([req.link("add-bank-details", href)]);
        page.notice(Notice::Warning(req.t("own-no-bank-details"), buttons));
    }
}

/// Tells a member what they will be owed. Afterwards they can no longer give their bank details.
pub(crate) async fn warn_before_leaving(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    let Ok(own) = funding::own_money(req.services(), group.address()).await else {
        return;
    };
    if !own.total().is_zero() {
        let amount = money(req, &own, own.total());
        page.warning(say!(req.words, "own-on-leaving", amount = amount));
    }
    let accounts = Box::pin(accounts::own_views(req.services(), group))
        .await
        .unwrap_or_default();
    if accounts
        .iter()
        .any(|account| account.owed != 0 || account.capital != 0)
    {
        page.warning(req.t("dues-on-leaving"));
    }
    let may_be_repaid = accounts
        .iter()
        .any(|account| account.owed < 0 || account.capital > 0);
    if may_be_repaid || !own.total().is_zero() {
        ask_for_bank_details(page, group).await;
    }
}
