//! Reads the members' accounts for the reports. It checks no permission.

use std::collections::BTreeMap;
use std::sync::Arc;

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use jiff::civil::Date;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::account_lines::directory::accounts_of_group;
use crate::books::account_lines::ledger::Ledger;
use crate::books::account_lines::line::Event;
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::received;
use crate::books::account_lines::types::{AccountAmount, Fund};
use crate::books::common::access::denom;
use crate::books::ledger::position::LinePosition;

pub(crate) struct Credits(Arc<Ledger>);

impl Credits {
    pub(crate) async fn load(cx: Context<'_>, group: &Group) -> Result<Self, Error> {
        Ok(Self(load(cx, group, Purpose::Balances).await?))
    }

    /// Returns the accounts' parts of a line of the books, or `None` if the accounts say nothing about it.
    pub(crate) fn of(&self, line: LinePosition) -> Option<Vec<AccountAmount>> {
        let ledger = &self.0;
        let index = ledger
            .items
            .binary_search_by_key(&(line.movement, line.item), |item| item.position)
            .ok()?;
        let item = &ledger.items[index];
        let parts = ledger.parts(item);
        (!parts.is_empty() || ledger.is_answered(item)).then_some(parts)
    }

    /// Returns each account's debt or share capital at the end of a day.
    pub(crate) fn balances_on(&self, fund: Fund, day: Date) -> BTreeMap<SeatId, i64> {
        let ledger = &self.0;
        if fund == Fund::Dues && !ledger.has_dues() {
            return BTreeMap::new();
        }
        let current = ledger.accounts.iter().map(|(number, account)| match fund {
            Fund::Dues => (*number, account.dues.owed()),
            Fund::Capital => (*number, account.capital),
        });
        let mut balances: BTreeMap<_, _> = current.collect();
        let mut undo = |account: SeatId, amount: i64| {
            let balance: &mut i64 = balances.entry(account).or_default();
            *balance = balance.saturating_sub(amount);
        };
        for line in ledger.lines.iter().filter(|line| line.fund == fund) {
            let date = match line.event {
                Event::Charge { period, .. } | Event::Changed { period, .. } => period.first,
                Event::Overlap { from, .. } => from,
                Event::Added => ledger.offset.day_of(line.at),
                _ => continue,
            };
            if date > day {
                for number in line.accounts() {
                    undo(ledger.account_of(number), line.amount);
                }
            }
        }
        let later = ledger.items.iter().filter(|item| item.date > day);
        for part in later
            .flat_map(|item| ledger.parts(item))
            .filter(|part| part.fund == fund)
        {
            match fund {
                Fund::Dues => undo(part.account, part.amount.saturating_neg()),
                Fund::Capital => undo(part.account, part.amount),
            }
        }
        balances
    }
}

/// Returns a group's debt or share capital at the end of a day, in each group that it belongs to.
pub(crate) async fn balances_elsewhere<'a>(
    cx: Context<'a>,
    member: &Group,
    fund: Fund,
    day: Date,
) -> Result<Vec<(&'a Group, i64)>, Error> {
    let mut all = Vec::new();
    for (parent, account) in accounts_of_group(cx, member) {
        if denom(cx, parent) != denom(cx, member) {
            continue;
        }
        let balance = if parent.remote().is_some() {
            let views = received::own(cx, parent).await?;
            let date = day.to_string();
            let mut lines = views
                .iter()
                .filter(|view| view.account == account)
                .flat_map(|view| &view.lines);
            lines
                .rfind(|line| line.fund == fund && line.date <= date)
                .map(|line| line.balance)
        } else {
            Credits::load(cx, parent)
                .await?
                .balances_on(fund, day)
                .remove(&account)
        };
        all.extend(balance.map(|balance| (parent, balance)));
    }
    Ok(all)
}
