//! The card that tells a member what she owes, and how to pay.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::books::accounts::{self, DuesRate, Fund, MemberAccount};
use folkmoot_services::books::printed_reference;
use folkmoot_services::register::members::MemberList;
use folkmoot_words::say;

use super::group_payment::GroupPayment;
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::Text;

#[derive(Template)]
#[template(path = "screens/member_account_card.html")]
pub(crate) struct AccountCard<'a> {
    req: &'a RequestContext,
    pub(super) heading: String,
    is_behind: bool,
    amount: String,
    /// The amount as a bank's form takes it, without the currency.
    plain_amount: String,
    /// A page can have several cards. Only the first has the reference's ID.
    is_first: bool,
    details: Vec<String>,
    bank_details: String,
    /// Empty for somebody who has nothing but share capital.
    reference: String,
    warning: Option<String>,
    bank_account: Text,
    pub(crate) link: Option<Text>,
    /// Set if the visitor's group owes the amount.
    pub(super) payment: Option<GroupPayment>,
}

impl askama::filters::HtmlSafe for AccountCard<'_> {}

impl<'a> AccountCard<'a> {
    pub(crate) async fn own(req: &'a RequestContext, group: &Group) -> Result<Vec<Self>, Refusal> {
        let mut cards = Vec::new();
        for view in Box::pin(accounts::own_views(req.services(), group)).await? {
            let is_first = cards.is_empty();
            cards.push(Self {
                is_first,
                payment: GroupPayment::of(req, group, &view).await?,
                ..Self::new(req, group, &view)
            });
        }
        Ok(cards)
    }

    pub(crate) fn new(req: &'a RequestContext, group: &Group, view: &MemberAccount) -> Self {
        let words = &req.words;
        let own = req
            .services()
            .caller
            .wallet()
            .and_then(|wallet| group.state.seats.last_of(wallet));
        let is_own = own.is_some_and(|seat| seat.seat == view.account) && !group.is_federation();
        let key = match (is_own, view.owed > 0) {
            (true, true) => "dues-you-owe",
            (true, false) => "dues-up-to-date",
            (false, true) => "dues-owes",
            (false, false) => "dues-owes-nothing",
        };
        let amount = req.price(view.owed.saturating_abs(), &view.currency);
        let capital = req.price(view.capital, &view.currency);
        let unconfirmed = view
            .unconfirmed
            .map(|units| req.price(units, &view.currency));
        let next = next_dues_message(req, group, view);
        let details = [
            view.rate
                .as_ref()
                .map(|rate| describe_rate(req, rate, &view.currency)),
            view.awaits_rate.then(|| req.t("dues-await-rate")),
            unconfirmed.map(|amount| say!(words, "dues-unconfirmed", amount = amount)),
            (view.owed < 0).then(|| say!(words, "dues-in-advance", amount = amount)),
            view.next_day
                .as_ref()
                .map(|day| say!(words, next, day = req.full_day(day))),
            (view.capital != 0).then(|| say!(words, "capital-held", amount = capital)),
        ];
        let has_dues =
            view.next_day.is_some() || view.lines.iter().any(|line| line.fund == Fund::Dues);
        let plain_amount = words.amount(
            view.owed.unsigned_abs(),
            &folkmoot_api::books::denom(&view.currency),
        );
        Self {
            req,
            heading: say!(words, key, name = view.name, amount = amount),
            is_behind: view.owed > 0,
            amount,
            plain_amount,
            is_first: true,
            payment: None,
            details: details.into_iter().flatten().collect(),
            bank_details: view.bank_details.clone(),
            reference: if has_dues || view.capital == 0 {
                printed_reference(&view.reference)
            } else {
                String::new()
            },
            warning: view.bank_warning.clone(),
            bank_account: match group.remote() {
                Some(_) => Text::default(),
                None => req.link(
                    "page-bank-account",
                    paths::below(group.address(), "bank-account"),
                ),
            },
            link: Some(req.link(
                "dues-see-account",
                accounts::account_path(group, view.account),
            )),
        }
    }
}

/// Says what one co-op pays to its federation.
pub(crate) fn describe_rate(req: &RequestContext, rate: &DuesRate, currency: &str) -> String {
    let amount = req.price(i64::try_from(rate.amount).unwrap_or(i64::MAX), currency);
    let every = say!(req.words, "dues-per", every = rate.every.as_str());
    say!(
        req.words,
        "federation-coop-rate",
        amount = amount,
        every = every
    )
}

/// Somebody who is only invited owes the usual dues once she has joined.
fn next_dues_message(req: &RequestContext, group: &Group, view: &MemberAccount) -> &'static str {
    let list = MemberList::of(req.services(), group);
    let is_invited = list
        .get(view.account)
        .is_some_and(|entry| !entry.has_been_member());
    if is_invited && view.own_rate.is_none() {
        "dues-next-invited"
    } else {
        "dues-next"
    }
}
