//! A year's income and spending.

use folkmoot_api::books::currency;
use folkmoot_journal::Group;
use folkmoot_words::say;
use jiff::Span;
use jiff::civil::Date;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::bank_position::{self as report_bank, BankPosition};
use super::classification::Classifier;
use super::outstanding::Outstanding;
use super::position::{self, Position};
use super::rows::Rows;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::shared_costs::Purpose;
use crate::books::common::access::{
    acts_for, has_own_account, not_the_treasurer, recorder, require_books,
};
use crate::books::common::category::{Category, ReportRow};
use crate::books::common::input::{date_of, invalid};
use crate::books::common::store::Setting;
use crate::books::common::time_zone;
use crate::books::common::unreadable;
use crate::books::history::movements::{ENTRY, is_payment};
use crate::books::ledger::index::{self as ledger_index, around, signed};
use crate::books::ledger::lines::{Line, Source};
use crate::books::ledger::records::EntryKind;
use crate::books::statements::matched_dates;

const MONTHS: usize = 12;
/// The most rows for income and for spending, so that the report fits on a page.
const MAX_ROWS: usize = 10;

#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ReportQuery {
    /// The year in which the twelve months begin. By default, the months include today.
    pub year: Option<i16>,
    /// The first month of the group's financial year, from 1 to 12. By default, the month that the
    /// treasurer has set, or else January.
    pub first_month: Option<i8>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct FinancialYear {
    /// From 1 to 12.
    pub first_month: i8,
}

/// Amounts are in the currency's smallest unit. The opening balance, the income and members' own money, less the spending,
/// give the closing balance.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct YearReport {
    pub currency: String,
    /// Such as `2027-01-01`.
    pub first_day: String,
    pub last_day: String,
    pub opening_balance: i64,
    pub income: i64,
    /// A payment counts on the day of its approval.
    pub spending: i64,
    /// The stakes and share capital that members paid in, less the repayments.
    pub members_money: i64,
    /// The part of `members_money` that is share capital. Omitted if it is 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub share_capital: Option<i64>,
    pub closing_balance: i64,
    pub months: Vec<ReportMonth>,
    /// Largest first.
    pub income_by_source: Vec<ReportRow>,
    pub spending_by_payee: Vec<ReportRow>,
    /// Omitted for a joint group or a committee, whose money is in another group's account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bank: Option<BankPosition>,
    /// Sites up to release 0.1.2 omit it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub position: Option<Position>,
    /// Set if stored records can't be read, so that figures may be incomplete.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unreadable: Option<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct ReportMonth {
    /// Such as `2027-01`.
    pub month: String,
    pub income: i64,
    pub spending: i64,
}

/// Names the row in which a line's income or spending is listed.
fn label(cx: Context<'_>, group: &Group, line: &Line<'_>, category: Category) -> String {
    let words = cx.words;
    let movement = line.movement.as_ref();
    let description = words.foreign(line.description.as_deref().unwrap_or_default());
    match &line.source {
        _ if category == Category::Dues => say!(words, "report-dues"),
        _ if line.is_return() && cx.chain.group(&movement.other).is_none() => {
            say!(words, "report-cancelled")
        }
        Source::Item {
            kind: EntryKind::Charge,
            ..
        } if category == Category::Spending => say!(words, "report-charges"),
        Source::Item {
            kind: EntryKind::Charge,
            ..
        } => description,
        _ if movement.cause == ENTRY && !movement.is_incoming => say!(words, "reversal"),
        // The bank's text names the payer, and an officer prints the report for everybody.
        Source::Item { item, .. } if item.concerns_member(group) => {
            say!(words, "report-other-income")
        }
        _ if !movement.is_incoming
            || cx.chain.group(&movement.other).is_some()
            || description.is_empty() =>
        {
            line.party
                .clone()
                .unwrap_or_else(|| say!(words, "money-outside"))
        }
        _ => description,
    }
}

/// Returns a line's row, and what it was for. A cancelled payment goes back into its payee's row.
fn row_of(
    cx: Context<'_>,
    group: &Group,
    line: &Line<'_>,
    category: Category,
) -> (String, Option<Purpose>) {
    let cancelled = line.cancelled(cx, group);
    let line = cancelled.as_ref().unwrap_or(line);
    // An entry's text is in its label, unless it may name a member.
    let is_named = is_payment(&line.movement) || line.path.is_some();
    let purpose = line.purpose(cx, group).filter(|_| is_named);
    (label(cx, group, line, category), purpose)
}

fn add(total: &mut i64, amount: i64) {
    *total = total.saturating_add(amount);
}

/// Keeps the largest rows, and adds up the others.
fn largest(cx: Context<'_>, rows: Rows) -> Vec<ReportRow> {
    let mut rows = rows.finish(cx);
    rows.sort_by(|row, other| {
        other
            .amount
            .cmp(&row.amount)
            .then(row.label.cmp(&other.label))
    });
    if rows.len() > MAX_ROWS {
        let rest = rows.split_off(MAX_ROWS - 1);
        rows.push(ReportRow {
            label: say!(cx.words, "report-others", count = rest.len()),
            amount: rest
                .iter()
                .map(|row| row.amount)
                .fold(0, i64::saturating_add),
            purposes: Vec::new(),
        });
    }
    rows
}

/// Whether the caller keeps the group's books, or the bank account that has its money.
pub fn may_set_year(cx: Context<'_>, group: &Group) -> bool {
    recorder(cx, group).is_some() || acts_for(cx, group)
}

/// Sets the month in which every member's report begins.
pub async fn set_financial_year(
    cx: Context<'_>,
    group: &Group,
    year: &FinancialYear,
) -> Result<(), Error> {
    require_books(cx, group)?;
    if !may_set_year(cx, group) {
        return Err(not_the_treasurer(cx, group));
    }
    let month = year.first_month;
    if !(1..=12).contains(&month) {
        return Err(invalid(say!(
            cx.words,
            "fault-report-month",
            month = month.to_string()
        )));
    }
    Ok(Setting::FirstMonth
        .save(cx.db, group.address(), month.into())
        .await?)
}

/// Returns the first day of the financial year that includes today.
pub async fn current_year_start(cx: Context<'_>, group: &Group) -> Result<Date, Error> {
    require_books(cx, group)?;
    let words = &time_zone::words(cx, group).await?;
    let cx = Context { words, ..cx };
    first_day(cx, group, &ReportQuery::default()).await
}

async fn first_day(cx: Context<'_>, group: &Group, query: &ReportQuery) -> Result<Date, Error> {
    let today = date_of(cx, cx.now());
    let month: i8 = match query.first_month {
        Some(month) => month,
        None => Setting::FirstMonth
            .load(cx.db, group.address())
            .await?
            .unwrap_or(1),
    };
    let year = query
        .year
        .unwrap_or(today.year() - i16::from(today.month() < month));
    let first = Date::new(year, month, 1).ok();
    first
        .filter(|_| (1970..=today.year()).contains(&year))
        .ok_or_else(|| {
            let (year, last) = (year.to_string(), today.year().to_string());
            invalid(say!(
                cx.words,
                "fault-report-year",
                year = year,
                month = month.to_string(),
                last = last
            ))
        })
}

/// A year's running totals.
#[derive(Default)]
struct Totals {
    opening_balance: i64,
    share_capital: i64,
    members_money: i64,
    closing_balance: i64,
    /// Each calendar month's income and spending, from January.
    months: [(i64, i64); MONTHS],
    sources: Rows,
    payees: Rows,
}

fn month_index(day: Date) -> usize {
    usize::from(day.month().unsigned_abs()) - 1
}

impl Totals {
    fn count(
        &mut self,
        category: Category,
        day: Date,
        amount: i64,
        row: impl FnOnce() -> (String, Option<Purpose>),
    ) {
        add(&mut self.closing_balance, amount);
        let (income, spending) = &mut self.months[month_index(day)];
        match category {
            _ if amount == 0 => {}
            Category::Reversed | Category::Held => {}
            Category::Opening => add(&mut self.opening_balance, amount),
            Category::Stakes | Category::Partners => add(&mut self.members_money, amount),
            Category::Capital => {
                add(&mut self.members_money, amount);
                add(&mut self.share_capital, amount);
            }
            Category::Dues | Category::Income => {
                add(income, amount);
                let (label, purpose) = row();
                self.sources.add(label, amount, purpose);
            }
            Category::Spending => {
                add(spending, -amount);
                let (label, purpose) = row();
                self.payees.add(label, -amount, purpose);
            }
        }
    }
}

/// Adds up the days from `first` to `last`, inclusive. Everything earlier is the opening balance.
async fn totals_between(
    cx: Context<'_>,
    group: &Group,
    denom: &str,
    first: Date,
    last: Date,
) -> Result<Totals, Error> {
    let (earlier, lines) = ledger_index::during(cx, group, denom, &around(first, last));
    let classifier = Classifier::load(cx, group).await?;
    let mut totals = Totals::default();
    totals.count(Category::Opening, first, earlier, Default::default);
    for line in lines {
        let day = date_of(cx, line.movement.at);
        if day < first {
            totals.count(
                Category::Opening,
                day,
                signed(&line.movement),
                Default::default,
            );
        } else if day <= last {
            for part in classifier.parts(&line) {
                totals.count(part.category, day, part.amount, || {
                    row_of(cx, group, &line, part.category)
                });
            }
        }
    }
    Ok(totals)
}

pub async fn year_report(
    cx: Context<'_>,
    group: &Group,
    query: &ReportQuery,
) -> Result<YearReport, Error> {
    let denom = require_books(cx, group)?;
    let words = &time_zone::words(cx, group).await?;
    let cx = Context { words, ..cx };
    let first = first_day(cx, group, query).await?;
    let after = |months: usize| first.saturating_add(Span::new().months(months as i64));
    let last = after(MONTHS - 1).last_of_month();
    let totals = totals_between(cx, group, &denom, first, last).await?;
    let dates = matched_dates::load(cx, group, &denom).await?;
    let closing = totals.closing_balance;
    let day = last.min(date_of(cx, cx.now()));
    let outstanding = Box::pin(Outstanding::on(cx, group, &denom, day, &dates)).await?;
    let mut bank = None;
    if has_own_account(group) {
        let year = (first, last);
        let found = report_bank::position(cx, group, &denom, year, closing, &outstanding, &dates);
        bank = Some(found.await?);
    }
    let position = position::on(cx, group, &denom, last, closing, bank.as_ref(), outstanding);
    let position = Box::pin(position).await?;
    let unreadable = unreadable::warning(cx, group.address()).await?;
    let months = (0..MONTHS).map(after).map(|start| {
        let (income, spending) = totals.months[month_index(start)];
        let month = start.strftime("%Y-%m").to_string();
        ReportMonth {
            month,
            income,
            spending,
        }
    });
    Ok(YearReport {
        currency: currency(&denom).unwrap_or_default().to_owned(),
        first_day: first.to_string(),
        last_day: last.to_string(),
        opening_balance: totals.opening_balance,
        income: totals.sources.total(),
        spending: totals.payees.total(),
        members_money: totals.members_money,
        share_capital: Some(totals.share_capital).filter(|capital| *capital != 0),
        closing_balance: totals.closing_balance,
        months: months.collect(),
        income_by_source: largest(cx, totals.sources),
        spending_by_payee: largest(cx, totals.payees),
        bank,
        position: Some(position),
        unreadable,
    })
}
