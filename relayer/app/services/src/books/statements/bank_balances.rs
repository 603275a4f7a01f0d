//! Remembers the bank's last known balance in each month, because a statement's rows are kept for only a few months.

use std::collections::BTreeMap;

use folkmoot_journal::Group;
use jiff::civil::Date;
use serde_json::json;

use super::statement::Statement;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::common::store::Setting;

/// The balance at the end of each day, such as `2027-01-31`.
type Balances = BTreeMap<String, i64>;

async fn stored(cx: Context<'_>, group: &Group) -> Result<Balances, Error> {
    let found = Setting::BankBalances.load(cx.db, group.address()).await?;
    Ok(found.unwrap_or_default())
}

/// A statement replaces whatever was known about its period, which may have come from the wrong account.
fn add(balances: &mut Balances, statement: &Statement) {
    let Some((first, last)) = statement
        .period()
        .filter(|_| statement.understood.doubt.is_none())
    else {
        return;
    };
    balances.retain(|day, _| *day < first || *day > last);
    for row in statement.known_rows() {
        balances.extend(row.balance.map(|balance| (row.date.clone(), balance)));
    }
}

/// Call this when another file replaces a statement. Until then, its reading can still change.
pub(crate) async fn keep(
    cx: Context<'_>,
    group: &Group,
    statement: &Statement,
) -> Result<(), Error> {
    let mut balances = stored(cx, group).await?;
    add(&mut balances, statement);
    let mut newest_first: Vec<_> = balances.into_iter().rev().collect();
    newest_first.dedup_by(|(day, _), (later, _)| day.get(..7) == later.get(..7));
    let monthly = json!(Balances::from_iter(newest_first));
    Ok(Setting::BankBalances
        .save(cx.db, group.address(), monthly)
        .await?)
}

/// Returns the last known balance up to the end of a month, with its day.
pub(crate) async fn latest(
    cx: Context<'_>,
    group: &Group,
    until: Date,
) -> Result<Option<(Date, i64)>, Error> {
    let mut balances = stored(cx, group).await?;
    add(&mut balances, &Statement::load(cx, group).await?);
    let found = balances.range(..=until.to_string()).next_back();
    Ok(found.and_then(|(day, balance)| Some((day.parse().ok()?, *balance))))
}
