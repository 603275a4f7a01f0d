//! Compares a bank statement with the books of every group whose money is in that account.

use std::collections::{HashMap, HashSet};

use cosmwasm_std::{Coin, Uint128};
use folkmoot_api::funding::payee_seat;
use folkmoot_journal::{Group, Movement};
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use jiff::civil::Date;

use super::access::{is_running, keeper, require_statement};
use super::custody::{bank_for, bank_of, is_same, with_held};
use super::input::date_of;
use super::lines::{Line, Source, in_force, itemise};
use super::matching::{Expected, MAX_DELAY, TOLERANCE, pair};
use super::records::{Income, IncomeItem};
use super::statement::{self, Row};
use super::store::{self, Made};
use super::transfers::{self, Transfer, is_payment, key};
use super::types::{DraftEntry, Reconciliation};
use super::{handovers, income};
use crate::context::Context;
use crate::error::Error;
use crate::permissions::Operation;

struct Comparison {
    report: Reconciliation,
    /// The income that the bank shows and the books lack.
    missing: Income,
}

/// Returns `None` until a statement has been imported. Only those who keep the books see its rows.
pub(super) async fn report(
    cx: Context<'_>,
    group: &Group,
    denom: &str,
) -> Result<Option<Reconciliation>, Error> {
    let Some(Comparison { mut report, .. }) = compare(cx, group, denom).await? else {
        return Ok(None);
    };
    if keeper(cx, group, Operation::KeepBooks).is_none() {
        report.missing.clear();
        report.unexplained.clear();
    }
    Ok(Some(report))
}

/// Records all the income that only the bank shows, as one entry in the group's own books.
pub async fn record_missing(
    cx: Context<'_>,
    group: &Group,
    key: &str,
) -> Result<DraftEntry, Error> {
    let denom = require_statement(cx, group)?;
    match compare(cx, group, &denom).await? {
        Some(found) if !found.missing.items.is_empty() => {
            income::draft(cx, group, &found.missing, key).await
        }
        _ => Err(Error::missing("not-waiting")),
    }
}

async fn compare(cx: Context<'_>, bank: &Group, denom: &str) -> Result<Option<Comparison>, Error> {
    let rows = statement::load(cx, bank).await?;
    if rows.is_empty() {
        return Ok(None);
    }
    let readable = &cx.readable.including_former();
    let account = Account {
        cx: Context { readable, ..cx },
        bank,
        denom,
    };
    let mut expected = Vec::new();
    for group in with_held(cx.chain, bank) {
        let made = store::made(cx.db, group.address()).await?;
        expected.extend(account.expected_of(group, &made));
    }
    expected.extend(account.handovers());
    // A debt that may not have been paid yet mustn't take the row of a transaction that is certain.
    expected.sort_by_key(|transaction| (!transaction.is_confirmed, transaction.item.is_none()));
    Ok(account.comparison(&rows, &expected))
}

fn units(coin: &Coin) -> i64 {
    let units = Uint128::try_from(coin.amount).ok();
    units
        .and_then(|units| units.u128().try_into().ok())
        .unwrap_or(i64::MAX)
}

/// One group's bank account.
struct Account<'a> {
    cx: Context<'a>,
    bank: &'a Group,
    denom: &'a str,
}

impl Account<'_> {
    /// Returns the transactions that one group's books expect in this account.
    fn expected_of(&self, group: &Group, made: &HashMap<String, Made>) -> Vec<Expected> {
        let cx = self.cx;
        let incoming = transfers::incoming(cx, group);
        let from_groups: HashSet<usize> = incoming
            .iter()
            .filter_map(|transfer| transfer.confirmation)
            .collect();
        let mut all = Vec::from_iter(
            incoming
                .iter()
                .filter_map(|transfer| self.arrival(transfer)),
        );
        for line in in_force(itemise(cx, group)) {
            let index = line.position.index;
            if line.movement.coin.denom == self.denom
                && is_same(bank_for(cx.chain, group, index), self.bank)
                && !from_groups.contains(&index)
            {
                all.extend(self.of_line(group, line, made));
            }
        }
        if is_same(bank_of(cx.chain, group), self.bank) {
            let waiting = group
                .history
                .pending_entries()
                .map(|recorded| &recorded.entry);
            let items = waiting
                .filter(|entry| !entry.reversal)
                .filter_map(|entry| Income::find(cx, group, &entry.reference, &entry.amount))
                .flat_map(|income| income.items);
            all.extend(items.map(|item| Expected::of_item(item, false)));
            // Otherwise its row would be offered as income, and be counted twice.
            let stakes = group.pending_stakes().iter();
            for pending in stakes.filter(|pending| pending.stake.amount.denom == self.denom) {
                let stake = &pending.stake;
                let item = self.stake(Some(stake.seat), &stake.amount, pending.recorded_at);
                all.push(Expected::of_stake(item, false));
            }
        }
        if !is_same(group, self.bank) {
            // A seat's number means somebody else in the account holder's group.
            for item in all.iter_mut().filter_map(|expected| expected.item.as_mut()) {
                item.payer = None;
            }
        }
        all
    }

    fn stake(&self, payer: Option<SeatId>, amount: &Coin, at: u64) -> IncomeItem {
        IncomeItem {
            date: date_of(self.cx, at).to_string(),
            amount: units(amount).cast_unsigned(),
            payer,
            description: say!(self.cx.words, "books-stake"),
            is_imported: false,
        }
    }

    /// Returns `None` for a payment whose money is still in the account.
    fn of_line(
        &self,
        group: &Group,
        line: Line<'_>,
        made: &HashMap<String, Made>,
    ) -> Option<Expected> {
        let transfer = line.transfer(self.cx, group);
        let movement = line.movement.as_ref();
        let at = match line.source {
            Source::Item { item, .. } if movement.is_incoming => {
                return Some(Expected::of_item(item, true));
            }
            _ if movement.cause == Movement::STAKE_RECEIVED => {
                let item = self.stake(payee_seat(&movement.other), &movement.coin, movement.at);
                return Some(Expected::of_stake(item, true));
            }
            _ if movement.cause == Movement::BUDGET_RECEIVED => return None,
            _ if transfer.as_ref().is_some_and(Transfer::is_internal) => return None,
            _ if is_payment(movement) => match made.get(&key(movement, line.position)) {
                Some(mark) => mark.at,
                None => transfer?.paid_at()?,
            },
            _ => movement.at,
        };
        let sign = if movement.is_incoming { 1 } else { -1 };
        Some(Expected::new(
            date_of(self.cx, at),
            sign * units(&movement.coin),
        ))
    }

    /// Another group's payment arrives between its approval and its entry. Even an unrecorded one explains a row, which
    /// would otherwise be offered as ordinary income and be counted twice.
    fn arrival(&self, transfer: &Transfer<'_>) -> Option<Expected> {
        let is_confirmed = transfer.confirmation.is_some();
        let arrives_here = is_same(transfer.to_bank, self.bank)
            && !transfer.is_internal()
            && transfer.payment.coin.denom == self.denom;
        if !arrives_here || !(is_confirmed || is_running(transfer.payee)) {
            return None;
        }
        let recorded_at = transfer
            .recorded()
            .map_or(self.cx.now(), |recorded| recorded.at);
        let date = date_of(self.cx, recorded_at);
        let approved = (date_of(self.cx, transfer.payment.at) - date).get_days();
        Some(Expected {
            window: approved - TOLERANCE..=TOLERANCE,
            is_confirmed,
            ..Expected::new(date, units(&transfer.payment.coin))
        })
    }

    fn handovers(&self) -> Vec<Expected> {
        let all = handovers::concerning(self.cx.chain, self.bank).into_iter();
        let transferred = all.filter(|handover| {
            !is_same(handover.from_bank, handover.to_bank)
                && handover.amount.denom == self.denom
                && !handover.amount.amount.is_zero()
        });
        let expected = transferred.map(|handover| {
            let sign = if is_same(handover.to_bank, self.bank) {
                1
            } else {
                -1
            };
            Expected {
                window: -TOLERANCE..=MAX_DELAY,
                is_confirmed: handover.waiting.is_none(),
                ..Expected::new(
                    date_of(self.cx, handover.at),
                    sign * units(&handover.amount),
                )
            }
        });
        expected.collect()
    }

    fn money(&self, units: i64) -> String {
        let words = self.cx.words;
        words.price(
            units,
            words.decimals(self.denom),
            &words.denomination(self.denom),
        )
    }

    fn describe(&self, item: &IncomeItem) -> String {
        item.in_words(self.cx, self.bank, self.denom)
    }

    fn comparison(&self, rows: &[Row], expected: &[Expected]) -> Option<Comparison> {
        let first = rows.first()?;
        let last = rows.last()?;
        let start: Date = first.date.parse().unwrap_or_default();
        let end: Date = last.date.parse().unwrap_or_default();
        let (unmatched, is_matched) = pair(rows, expected);
        let mut balance = 0_i64;
        let mut absent = Vec::new();
        for (transaction, is_matched) in expected.iter().zip(is_matched) {
            let date = transaction.date;
            if !transaction.is_confirmed || !is_matched && date > end {
                continue;
            }
            balance = balance.saturating_add(transaction.amount);
            // Near either end, the transaction may be on the neighbouring statement.
            let is_inside = (date - start).get_days() > transaction.usual_delay
                && (end - date).get_days() > TOLERANCE;
            if !is_matched && is_inside {
                let item = transaction.item.as_ref().map(|item| self.describe(item));
                absent.push(item.unwrap_or_else(|| self.money(transaction.amount)));
            }
        }
        let is_complete = unmatched.is_empty() && absent.is_empty();
        let (incoming, outgoing): (Vec<&Row>, Vec<&Row>) =
            unmatched.into_iter().partition(|row| row.amount > 0);
        let has_begun = expected
            .iter()
            .any(|transaction| transaction.is_confirmed || transaction.item.is_some());
        let mut items = Vec::from_iter(first.opening_balance(self.cx).filter(|_| !has_begun));
        items.extend(incoming.into_iter().map(Row::item));
        let report = Reconciliation {
            agrees: is_complete && last.balance.is_none_or(|bank| bank == balance),
            summary: self.summary(last, balance, is_complete),
            bank_balance: last.balance,
            expected_balance: balance,
            missing: items.iter().map(|item| self.describe(item)).collect(),
            unexplained: outgoing
                .iter()
                .map(|row| self.describe(&row.item()))
                .collect(),
            absent,
        };
        let missing = Income {
            items,
            reverses: None,
        };
        Some(Comparison { report, missing })
    }

    fn summary(&self, last: &Row, books: i64, is_complete: bool) -> String {
        let words = self.cx.words;
        let day = words.day(
            words.read_date(&last.date).unwrap_or_default(),
            self.cx.now(),
        );
        match last.balance {
            Some(bank) if bank == books => {
                say!(words, "bank-agrees", day = day, amount = self.money(bank))
            }
            Some(bank) => say!(
                words,
                "bank-differs",
                day = day,
                bank = self.money(bank),
                books = self.money(books)
            ),
            None if is_complete => say!(words, "bank-all-found", day = day),
            None => say!(words, "bank-some-missing", day = day),
        }
    }
}
