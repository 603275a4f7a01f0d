//! The page on which the treasurer checks the founder's drafts, and enters them in the books.

use std::collections::BTreeMap;

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::books::accounts::{
    AccountAmount, Directory, DuesRate, Frequency, Fund, MAX_PARTS,
};
use folkmoot_services::books::opening::{self, OpeningChanges, OpeningMoney};
use folkmoot_services::books::{MAX_DETAILS, date_of, iban_fault};
use folkmoot_services::query::simplified;
use folkmoot_words::say;
use jiff::ToSpan;
use jiff::civil::Date;

use super::accounts::fields::amount;
use super::orders;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Control, Form, Page, Table, Text};

#[derive(Template)]
#[template(path = "screens/opening.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    /// Whether another entry could be the drafted balance.
    has_entries: bool,
    notes: Vec<String>,
    accounts: Table,
    form: Form<'a>,
    discard: Form<'a>,
}

/// The dues start next month by default, because a list's arrears usually include this one.
pub(crate) fn usual_first_day(req: &RequestContext) -> Date {
    date_of(req.services(), req.now())
        .first_of_month()
        .saturating_add(1.month())
}

/// Adds the optional fields for the balance, the bank account and the dues.
pub(crate) fn money_fields(form: &mut Form<'_>, denom: &str) -> OpeningMoney {
    let req = form.req;
    let balance = form.optional(|form| amount(form, "balance", denom));
    let words = &req.words;
    let signed = words.parse_money(
        form.raw("balance"),
        &words.denomination(denom),
        words.decimals(denom),
    );
    if signed.is_ok_and(i64::is_negative) {
        form.replace_error("balance", req.t("fault-overdrawn"));
    }
    let bank_details = form
        .optional(|form| form.lines("bank-details", MAX_DETAILS))
        .unwrap_or_default();
    if let Some(fault) = iban_fault(req.services(), &bank_details) {
        form.add_error("bank-details", fault);
    }
    let dues = form.optional(|form| amount(form, "dues", denom));
    let every = form.optional(|form| form.term("dues-every", &Frequency::ALL, Frequency::as_str));
    let first_day = form.optional(Form::first_day_of_dues);
    form.describe_as("first-dues");
    OpeningMoney {
        balance: balance.unwrap_or_default(),
        balance_day: None,
        bank_details,
        dues: dues.filter(|amount| *amount > 0).map(|amount| DuesRate {
            amount,
            every: every.unwrap_or(Frequency::Year),
            first_day: first_day.unwrap_or_else(|| usual_first_day(req).to_string()),
            voters_only: false,
            groups_too: false,
            founders_too: false,
        }),
    }
}

fn day_field(form: &mut Form<'_>, name: &'static str) -> Option<String> {
    let words = &form.req.words;
    let read = |text: &str| {
        let day = text.parse::<Date>().map(|day| day.to_string());
        day.map_err(|_| say!(words, "fault-listed-day", cell = words.quoted(text)))
    };
    form.optional(|form| form.field(name, Control::Date, read))
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let cx = req.services();
    let draft = opening::show(cx, group).await?;
    let entered = Box::pin(opening::entered_dues(cx, group)).await?;
    let mut notes = Box::pin(opening::notes(cx, group, &draft.money, entered.as_ref())).await?;
    let dues = draft.money.dues.as_ref().or(entered.as_ref());
    let denom = req.usual_denom(group);
    let currency = req.words.denomination(&denom);
    let directory = Directory::new(cx, group);
    notes.extend(totals(req, &draft, &denom));
    let mut page = Page::named(req, "opening");
    let mut form = Form::new(req, "enter-opening");
    preset(&mut form, &draft.money, &denom);
    let balance_day = day_field(&mut form, "balance-day");
    let mut money = OpeningMoney {
        balance_day,
        ..money_fields(&mut form, &denom)
    };
    if let Some((rate, drafted)) = money.dues.as_mut().zip(dues) {
        rate.voters_only = drafted.voters_only;
        rate.groups_too = drafted.groups_too;
    }
    let mut accounts = Vec::new();
    if !draft.accounts.is_empty() {
        accounts.extend(corrections(&mut form, &directory, Fund::Capital, &denom));
        accounts.extend(corrections(&mut form, &directory, Fund::Dues, &denom));
    }
    if let Some(changes) = form.submitted(Some(OpeningChanges {
        money: Some(money),
        accounts,
    })) {
        page.attempt(Box::pin(enter(req, group, changes)).await);
    }
    page.check(&form);
    let discard = Form::new(req, "discard-opening");
    if discard.submitted(Some(())).is_some() {
        let discarded = opening::discard(cx, group).await;
        page.redirect_after(discarded.map(|()| paths::below(group.address(), "treasury")));
    }
    let accounts = table(&mut page, &directory, &draft.accounts, &currency);
    let history = &group.history;
    let is_in_use = !history.movements.is_empty() || history.pending_entries().next().is_some();
    page.screen(&Screen {
        req,
        has_entries: is_in_use && draft.money.balance > 0,
        notes,
        accounts,
        form,
        discard,
    });
    page.finish()
}

fn totals(req: &RequestContext, draft: &opening::Opening, denom: &str) -> Vec<String> {
    let amounts = draft.accounts.iter().map(|part| match part.fund {
        Fund::Capital => [part.amount, 0],
        Fund::Dues => [0, part.amount],
    });
    let mut sentences = crate::ui::list_totals(req, denom, amounts);
    if !draft.own_dues.is_empty() {
        let people = say!(req.words, "count-people", count = draft.own_dues.len());
        sentences.push(say!(req.words, "import-own-dues", people = people));
    }
    sentences
}

fn preset(form: &mut Form<'_>, money: &OpeningMoney, denom: &str) {
    let words = &form.req.words;
    if money.balance > 0 {
        form.preset("balance", words.amount(money.balance, denom));
    }
    form.preset(
        "balance-day",
        money.balance_day.as_deref().unwrap_or_default(),
    );
    form.preset("bank-details", &money.bank_details);
    if let Some(rate) = &money.dues {
        form.preset("dues", words.amount(rate.amount, denom));
        form.preset("dues-every", rate.every.as_str());
        form.preset("dues-from", &rate.first_day);
    }
}

/// Reads lines such as `Ada Quill: 120`, whose amounts may be 0 or negative.
fn corrections(
    form: &mut Form<'_>,
    directory: &Directory<'_>,
    fund: Fund,
    denom: &str,
) -> Vec<AccountAmount> {
    let req = form.req;
    let words = &req.words;
    let field = match fund {
        Fund::Capital => "corrected-shares",
        Fund::Dues => "corrected-arrears",
    };
    let parts = form.optional(|form| {
        form.rows(field, 1..=MAX_PARTS, |line, _| {
            let (name, amount) = line
                .rsplit_once([':', '\t', ';'])
                .ok_or_else(|| req.t("fault-account-row"))?;
            Ok(AccountAmount {
                account: directory.find(name)?,
                fund,
                amount: words.parse_money(
                    amount,
                    &words.denomination(denom),
                    words.decimals(denom),
                )?,
            })
        })
    });
    parts.unwrap_or_default()
}

async fn enter(req: &RequestContext, group: &Group, changes: OpeningChanges) -> Reply {
    let Some(draft) = opening::enter(req.services(), group, changes).await? else {
        return Ok(Answer::redirect(paths::below(group.address(), "dues")));
    };
    let summary = orders::entry_summary(req, &draft.entry.amount, &draft.details);
    orders::sign(req, Ok(draft.order), "act-opening-balance", summary).await
}

fn table(
    page: &mut Page<'_>,
    directory: &Directory<'_>,
    parts: &[AccountAmount],
    currency: &str,
) -> Table {
    let req = page.req;
    let mut by_account: BTreeMap<SeatId, BTreeMap<Fund, i64>> = BTreeMap::new();
    for part in parts {
        by_account
            .entry(part.account)
            .or_default()
            .insert(part.fund, part.amount);
    }
    let mut rows: Vec<_> = by_account.into_iter().collect();
    rows.sort_by_cached_key(|(account, _)| simplified(directory.plain_name(*account)));
    page.table(
        "drafted-accounts",
        ["member", "drafted-share", "drafted-arrears"],
        rows,
        |(account, amounts)| {
            let cell = |fund| {
                amounts
                    .get(&fund)
                    .map(|units| Text::from(req.price(*units, currency)))
                    .unwrap_or_default()
            };
            [
                directory.name(account).into(),
                cell(Fund::Capital),
                cell(Fund::Dues),
            ]
        },
    )
}
