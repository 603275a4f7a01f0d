//! One member's account. A former member can still open hers.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::books::accounts::{
    self, AccountAmount, AccountChange, AccountLine, Directory, DuesRate, Fund, MemberAccount,
};
use folkmoot_services::books::unreadable;
use folkmoot_services::permissions::Operation;
use jiff::civil::Date;

use super::card::AccountCard;
use super::corrections::{Corrections, Folds, report_outcome};
use super::fields;
use super::group_payment::GroupPayment;
use crate::books::orders;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Form, Page, Table, Text};

/// The ways to change a balance: each option's name, fund and sign.
const CHANGES: [(&str, Fund, i64); 4] = [
    ("arrears", Fund::Dues, 1),
    ("waiver", Fund::Dues, -1),
    ("more-capital", Fund::Capital, 1),
    ("less-capital", Fund::Capital, -1),
];

#[derive(Template)]
#[template(path = "screens/member_account.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    group_name: String,
    heading: String,
    /// `None` for a member who keeps the books during a vacancy, and sees no figures.
    card: Option<AccountCard<'a>>,
    tables: Vec<Table>,
    has_capital: bool,
    folds: Folds<'a>,
}

fn table(page: &mut Page<'_>, group: &Group, view: &MemberAccount, fund: Fund) -> Table {
    let req = page.req;
    let may_move = req.services().may(group, Operation::ReadArrears);
    let denom = folkmoot_api::books::denom(&view.currency);
    let figure = |units: i64| {
        let unsigned = req.amount(&cosmwasm_std::Coin::new(units.unsigned_abs(), &denom));
        let sign = if units < 0 { "-" } else { "" };
        let value = format!("{sign}{}", unsigned.value.unwrap_or_default());
        Text::from(req.price(units, &view.currency))
            .valued(value)
            .styled("figure")
    };
    let (id, balance) = match fund {
        Fund::Dues => ("dues-lines", "dues-short"),
        Fund::Capital => ("capital-lines", "capital"),
    };
    let lines = view.lines.iter().rev().filter(|line| line.fund == fund);
    page.table(
        id,
        ["when", "what", "amount", balance],
        lines,
        |line: &AccountLine| {
            let payment = line.payment.as_ref().filter(|_| may_move);
            let href =
                payment.map(|id| paths::below(group.address(), &format!("dues/payments/{id}")));
            [
                Text::from(req.full_day(&line.date)).valued(line.date.clone()),
                Text::link(line.heading.clone(), href.unwrap_or_default())
                    .noted(line.note.clone().unwrap_or_default()),
                figure(line.amount),
                figure(line.balance),
            ]
        },
    )
}

/// Returns the day from which a new rate changes nothing that has been charged, and brings no later rate forward.
fn next_unbilled_day(view: &MemberAccount) -> Option<Date> {
    let own_start = view.own_rate.as_ref().map(|rate| &rate.first_day);
    let next_day = view.next_day.as_ref()?;
    own_start.unwrap_or(next_day).max(next_day).parse().ok()
}

/// `suggested_start` is the first day that the forms for a rate offer, if it isn't their usual one.
fn add_forms(
    corrections: &mut Corrections<'_>,
    account: SeatId,
    view: Option<&MemberAccount>,
    usual_rates: &[DuesRate],
    suggested_start: Option<Date>,
    denom: &str,
) {
    corrections.add_charge("change-charge", Some(account), denom);
    corrections.add("change-balance", |form| {
        let change = form.term("balance-change", &CHANGES, |(name, ..)| name);
        let amount = form.booked_amount(denom);
        let (_, fund, sign) = change?;
        let amount = amount?.cast_signed() * sign;
        Some(AccountChange::Add(vec![AccountAmount {
            account,
            fund,
            amount,
        }]))
    });
    let own_rate = view.and_then(|view| view.own_rate.as_ref());
    let suggest_start = |form: &mut Form<'_>| {
        if let Some(day) = suggested_start {
            form.preset("dues-from", day);
        }
    };
    corrections.add("own-rate", |form| {
        suggest_start(form);
        fields::preset_schedule(form, own_rate, usual_rates);
        let rate = fields::rate(form, "own-amount", denom, own_rate)?;
        Some(AccountChange::Rate {
            account: Some(account),
            rate,
        })
    });
    if view.is_none_or(|view| view.own_rate.is_some() || view.awaits_rate) {
        corrections.add("usual-rate", |form| {
            suggest_start(form);
            let first_day = fields::first_day(form)?;
            Some(AccountChange::UsualRate { account, first_day })
        });
    }
}

async fn repayments<'a>(
    page: &mut Page<'a>,
    group: &Group,
    view: &MemberAccount,
) -> Vec<(String, Form<'a>)> {
    let req = page.req;
    let denom = folkmoot_api::books::denom(&view.currency);
    let mut forms = Vec::new();
    for (id, fund, held) in [
        ("repay-capital", Fund::Capital, view.capital),
        ("repay-dues", Fund::Dues, view.owed.saturating_neg()),
    ] {
        if held <= 0 || req.seat_in(group).is_none() {
            continue;
        }
        let mut form = Form::new(req, id);
        form.preset("amount", req.words.amount(held.unsigned_abs(), &denom));
        let amount = form.booked_amount(&denom);
        page.check(&form);
        if let Some(amount) = form.submitted(amount) {
            let part = AccountAmount {
                account: view.account,
                fund,
                amount: amount.cast_signed(),
            };
            let order = accounts::propose_repayment(req.services(), group, part).await;
            page.attempt(orders::sign(req, order, "page-propose", form.summary()).await);
        }
        forms.push((req.words.term("submit", id), form));
    }
    forms
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let cx = req.services();
    let address = req.segment("group");
    let number: SeatId = req.segment("id").parse().unwrap_or_default();
    let group = cx.model.group(address).or_else(|| cx.chain.group(address));
    let group = group.ok_or_else(Refusal::members_only)?;
    let corrections = Corrections::new(req, group, Some(number)).await?;
    let view = match accounts::account(cx, address, number).await {
        Err(error) if error.code == "officers-only" && corrections.is_some() => None,
        view => Some(view?),
    };
    let mut page = Page::named(req, "member-account");
    report_outcome(&mut page);
    let mut screen = Screen {
        req,
        group_name: req.words.foreign(group.name()),
        heading: Directory::new(cx, group).name(number),
        card: None,
        tables: Vec::new(),
        has_capital: false,
        folds: Folds::default(),
    };
    if let Some(mut corrections) = corrections {
        let dues = Box::pin(accounts::own_dues(cx, group)).await?;
        let usual_rates = dues.terms.map(|terms| terms.rates).unwrap_or_default();
        let awaits_rate = view.as_ref().is_some_and(|view| view.awaits_rate);
        let suggested_start = match &view {
            Some(view) if !awaits_rate => next_unbilled_day(view),
            // The seller of a newcomer's flat has been charged for the running period.
            _ => Box::pin(accounts::next_period(cx, group)).await?,
        };
        add_forms(
            &mut corrections,
            number,
            view.as_ref(),
            &usual_rates,
            suggested_start,
            &req.usual_denom(group),
        );
        screen.folds = corrections.handle(&mut page, group).await;
        screen.folds.unfolded = awaits_rate.then_some("own-rate");
    }
    if let Some(view) = &view {
        let forms = Box::pin(repayments(&mut page, group, view)).await;
        screen.folds.forms.extend(forms);
        let mut card = AccountCard::new(req, group, view);
        screen.heading = std::mem::replace(&mut card.heading, req.t("dues-how-to-pay"));
        card.link = None;
        card.payment = GroupPayment::of(req, group, view).await?;
        screen.card = Some(card);
        screen.tables = [Fund::Dues, Fund::Capital]
            .map(|fund| table(&mut page, group, view, fund))
            .into();
        screen.has_capital = view.capital != 0;
    }
    if let Some(warning) = unreadable::warning(req.services(), group.address()).await? {
        page.warning(warning);
    }
    page.screen(&screen);
    page.finish()
}
