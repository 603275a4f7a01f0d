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

    /// Returns each account's debt or share capital at the end of a day. It starts from today's balances, and undoes every
    /// later change.
    pub(crate) fn balances_on(&self, fund: Fund, day: Date) -> BTreeMap<SeatId, i64> {
        let ledger = &self.0;
        if fund == Fund::Dues && !ledger.has_dues() {
            return BTreeMap::new();
        }
        let mut balances = BTreeMap::new();
        for (number, account) in &ledger.accounts {
            let balance = match fund {
                Fund::Dues => account.dues.owed(),
                Fund::Capital => account.capital,
            };
            balances.insert(*number, balance);
        }
        let later = self.lines_after(fund, day).into_iter();
        for (account, increase) in later.chain(self.payments_after(fund, day)) {
            let balance: &mut i64 = balances.entry(account).or_default();
            *balance = balance.saturating_sub(increase);
        }
        balances
    }

    /// Returns how much each charge or correction after a day has added to an account's balance.
    fn lines_after(&self, fund: Fund, day: Date) -> Vec<(SeatId, i64)> {
        let ledger = &self.0;
        let mut increases = Vec::new();
        for line in ledger.lines.iter().filter(|line| line.fund == fund) {
            let date = match line.event {
                Event::Charge { period, .. } | Event::Changed { period, .. } => period.first,
                Event::Overlap { from, .. } => from,
                Event::Added => ledger.offset.day_of(line.at),
                _ => continue,
            };
            if date > day {
                for number in line.accounts() {
                    increases.push((ledger.account_of(number), line.amount));
                }
            }
        }
        increases
    }

    /// Returns how much each payment after a day has added to an account's balance.
    fn payments_after(&self, fund: Fund, day: Date) -> Vec<(SeatId, i64)> {
        let ledger = &self.0;
        let later = ledger.items.iter().filter(|item| item.date > day);
        let parts = later.flat_map(|item| ledger.parts(item));
        let mut increases = Vec::new();
        for part in parts.filter(|part| part.fund == fund) {
            // The balance of dues is a debt, which a payment lowers. Capital is the member's money, which a payment raises.
            let increase = match fund {
                Fund::Dues => part.amount.saturating_neg(),
                Fund::Capital => part.amount,
            };
            increases.push((part.account, increase));
        }
        increases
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
            reported_balance(cx, parent, account, fund, day).await?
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

/// Returns an account's balance at the end of a day, as the site of a group elsewhere has reported it.
async fn reported_balance(
    cx: Context<'_>,
    parent: &Group,
    account: SeatId,
    fund: Fund,
    day: Date,
) -> Result<Option<i64>, Error> {
    let views = received::own(cx, parent).await?;
    let own = views.iter().filter(|view| view.account == account);
    let mut lines = own.flat_map(|view| &view.lines);
    // The lines' dates are texts such as `2027-01-31`, which sort like the days.
    let date = day.to_string();
    let last = lines.rfind(|line| line.fund == fund && line.date <= date);
    Ok(last.map(|line| line.balance))
}
