//! Lists the transactions that the books expect in a bank account, for every group whose money is in it.

use std::collections::{HashMap, HashSet};
use std::ops::RangeInclusive;

use cosmwasm_std::{Coin, Uint128};
use folkmoot_api::funding::payee_seat;
use folkmoot_journal::{Group, Movement};
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use jiff::civil::Date;

use super::access::is_running;
use super::custody::{bank_for, bank_of, is_same, with_held};
use super::handovers;
use super::input::date_of;
use super::lines::{Line, Source, in_force, itemise};
use super::records::{EntryKind, Income, IncomeItem};
use super::statement::{day_number, short_id};
use super::store::{self, Made};
use super::transfers::{self, Transfer, is_payment, key};
use crate::context::Context;
use crate::error::Error;

/// How many days the bank's date may differ from the recorded one.
pub(super) const TOLERANCE: i32 = 5;
/// How many days after a transfer a treasurer may still mark it as made.
const MAX_DELAY: i32 = 60;
/// How many days usually pass at most between a stake's arrival and the end of its notice or vote.
const STAKE_DELAY: i32 = 30;

/// Something in the books that the bank should show.
pub(super) struct Expected {
    /// Identifies it in the books.
    source: String,
    pub(super) date: Date,
    pub(super) day: i32,
    /// The days on which the bank may show it, counted from `date`.
    pub(super) window: RangeInclusive<i32>,
    /// Negative for money that leaves the account.
    pub(super) amount: i64,
    pub(super) item: Option<IncomeItem>,
    /// The name of a payment's payee, or of the group that paid.
    pub(super) party: String,
    pub(super) description: String,
    /// The reference that the treasurer gave the transfer.
    pub(super) reference: String,
    /// Until then it explains a row, but isn't part of the balance.
    pub(super) is_confirmed: bool,
    /// Within this many days of a statement's start, it may be on the previous statement.
    pub(super) usual_delay: i32,
    /// Whether its payer and description have been removed, so that it matches a row in any words.
    pub(super) is_anonymous: bool,
}

impl Expected {
    fn new(source: String, date: Date, amount: i64) -> Self {
        let before = if amount < 0 { MAX_DELAY } else { TOLERANCE };
        Self {
            source,
            date,
            day: day_number(date),
            window: -before..=TOLERANCE,
            amount,
            item: None,
            party: String::new(),
            description: String::new(),
            reference: String::new(),
            is_confirmed: true,
            usual_delay: TOLERANCE,
            is_anonymous: false,
        }
    }

    fn of_item(source: String, item: IncomeItem, is_incoming: bool) -> Self {
        let date = item.date.parse().unwrap_or_default();
        let amount = item.amount.try_into().unwrap_or(i64::MAX);
        Self {
            description: item.description.clone(),
            item: Some(item),
            ..Self::new(source, date, if is_incoming { amount } else { -amount })
        }
    }

    /// A stake counts long after it has arrived, and its owner may record it before the transfer.
    fn of_stake(source: String, item: IncomeItem, is_confirmed: bool) -> Self {
        let after = if is_confirmed { TOLERANCE } else { MAX_DELAY };
        Self {
            window: -(MAX_DELAY + STAKE_DELAY)..=after,
            usual_delay: STAKE_DELAY,
            is_confirmed,
            ..Self::of_item(source, item, true)
        }
    }

    /// Removes what the caller may not see. She could otherwise import guesses, and find out which of them match.
    pub(super) fn anonymise(&mut self, cx: Context<'_>, bank: &Group) {
        if let Some(item) = self
            .item
            .as_mut()
            .filter(|item| item.is_confidential(cx, bank))
        {
            item.description = item.shown_description(cx, bank);
            item.payer = None;
            self.description.clear();
            self.is_anonymous = true;
        }
    }

    pub(super) fn id(&self) -> String {
        short_id(&self.source)
    }

    pub(super) fn payer(&self) -> Option<SeatId> {
        self.item.as_ref()?.payer
    }

    /// Whether it was copied from a statement, and so has the bank's own date.
    pub(super) fn is_imported(&self) -> bool {
        self.item.as_ref().is_some_and(|item| item.is_imported)
    }
}

pub(super) fn units(coin: &Coin) -> i64 {
    let units = Uint128::try_from(coin.amount).ok();
    units
        .and_then(|units| units.u128().try_into().ok())
        .unwrap_or(i64::MAX)
}

/// Returns the confirmed transactions first, because a debt that may not have been paid yet mustn't take the row of one
/// that is certain.
pub(super) async fn in_account(
    cx: Context<'_>,
    bank: &Group,
    denom: &str,
) -> Result<Vec<Expected>, Error> {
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
    expected.sort_by_key(|transaction| (!transaction.is_confirmed, transaction.item.is_none()));
    Ok(expected)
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
            all.extend(self.waiting(group));
        }
        if !is_same(group, self.bank) {
            // A seat's number means somebody else in the account holder's group.
            for item in all.iter_mut().filter_map(|expected| expected.item.as_mut()) {
                item.payer = None;
            }
        }
        all
    }

    /// Returns the entries and stakes that don't count yet. Their rows would otherwise be offered again.
    fn waiting(&self, group: &Group) -> Vec<Expected> {
        let mut all = Vec::new();
        for entry in group
            .history
            .pending_entries()
            .map(|recorded| &recorded.entry)
        {
            let record = Income::find(self.cx, group, &entry.reference, &entry.amount);
            let Some(record) = record.filter(|record| {
                record.reverses.is_none() && !matches!(record.kind, EntryKind::Return(_))
            }) else {
                continue;
            };
            all.extend(
                record
                    .items
                    .into_iter()
                    .enumerate()
                    .map(|(place, item)| Expected {
                        is_confirmed: false,
                        ..Expected::of_item(
                            format!("{} {place}", entry.reference),
                            item,
                            !entry.reversal,
                        )
                    }),
            );
        }
        let stakes = group.pending_stakes().iter();
        for pending in stakes.filter(|pending| pending.stake.amount.denom == self.denom) {
            let stake = &pending.stake;
            let item = self.stake(Some(stake.seat), &stake.amount, pending.recorded_at);
            let source = format!("stake {} {}", stake.seat, pending.recorded_at);
            all.push(Expected::of_stake(source, item, false));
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
            may_be_dues: false,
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
        let is_return = line.is_return();
        let movement = line.movement.as_ref();
        let source = format!("{} {}", group.address(), line.position.index);
        let mark_of = |key: &str| made.get(key).filter(|mark| !mark.cancelled);
        let mark = mark_of(&key(movement, line.position));
        let at = match line.source {
            // The money of a cancelled payment never left, unless the payment was made all the same.
            _ if is_return && mark_of(&movement.other).is_none() => return None,
            Source::Item {
                id: (entry, place),
                item,
                ..
            } => {
                return Some(Expected::of_item(
                    format!("{entry} {place}"),
                    item,
                    movement.is_incoming,
                ));
            }
            _ if movement.cause == Movement::STAKE_RECEIVED => {
                let item = self.stake(payee_seat(&movement.other), &movement.coin, movement.at);
                return Some(Expected::of_stake(source, item, true));
            }
            _ if movement.cause == Movement::BUDGET_RECEIVED => return None,
            _ if transfer.as_ref().is_some_and(Transfer::is_internal) => return None,
            _ if is_payment(movement) => match mark {
                Some(mark) => mark.at,
                None => transfer?.paid_at()?,
            },
            _ => movement.at,
        };
        let sign = if movement.is_incoming { 1 } else { -1 };
        Some(Expected {
            party: line
                .party
                .filter(|_| is_payment(movement))
                .unwrap_or_default(),
            description: line.description.unwrap_or_default(),
            reference: mark.map(|mark| mark.reference.clone()).unwrap_or_default(),
            ..Expected::new(source, date_of(self.cx, at), sign * units(&movement.coin))
        })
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
            party: self.cx.words.quoted(transfer.payer.name()),
            ..Expected::new(
                transfer.entry.reference.clone(),
                date,
                units(&transfer.payment.coin),
            )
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
                    format!("handover {} {}", handover.at, handover.amount),
                    date_of(self.cx, handover.at),
                    sign * units(&handover.amount),
                )
            }
        });
        expected.collect()
    }
}
