//! Remembers the bank's dates for matched transactions, because a statement's rows are kept for only a few months.

use std::collections::HashSet;

use folkmoot_journal::Group;
use serde_json::json;

use super::bank_dates::BankDates;
use super::reconcile::Comparison;
use super::statement::Statement;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::common::store::Setting;

/// A statement replaces whatever was known about its days, because the treasurer may have changed a match.
async fn with_statement(
    cx: Context<'_>,
    bank: &Group,
    denom: &str,
    statement: &Statement,
) -> Result<BankDates, Error> {
    let stored = Setting::BankDates.load(cx.db, bank.address()).await?;
    let mut dates: BankDates = stored.unwrap_or_default();
    let period = statement.period();
    if let Some((first, last)) = period.filter(|_| statement.understood.doubt.is_none())
        && let Some(comparison) = Box::pin(Comparison::new(cx, bank, denom, statement)).await?
    {
        let days: HashSet<&String> = statement.rows.iter().map(|row| &row.date).collect();
        dates
            .0
            .retain(|_, day| !days.contains(&*day) && (*day < first || *day > last));
        for (transaction, day) in comparison.bank_days() {
            if transaction.date.to_string() == day {
                dates.0.remove(&transaction.id());
            } else {
                dates.0.insert(transaction.id(), day.to_owned());
            }
        }
    }
    Ok(dates)
}

pub(crate) async fn load(cx: Context<'_>, bank: &Group, denom: &str) -> Result<BankDates, Error> {
    with_statement(cx, bank, denom, &Statement::load(cx, bank).await?).await
}

/// Call this when another file replaces a statement.
pub(super) async fn keep(
    cx: Context<'_>,
    bank: &Group,
    denom: &str,
    statement: &Statement,
) -> Result<(), Error> {
    let dates = with_statement(cx, bank, denom, statement).await?;
    Ok(Setting::BankDates
        .save(cx.db, bank.address(), json!(dates))
        .await?)
}
