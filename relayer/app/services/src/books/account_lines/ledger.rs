//! An index of a group's lines and payments, with each account's balance. Each is added once, so a page's cost doesn't
//! grow with them.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Arc, Mutex, Weak};

use folkmoot_journal::{Group, Seats};
use folkmoot_rules::SeatId;
use jiff::civil::Date;

use super::dues_cache::RunningReport;
use super::item::{Basis, Item};
use super::line::{Event, Line};
use super::period::{Offset, Period};
use super::rates::Rates;
use super::types::{AccountAmount, Fund};
use crate::base::people::invited;
use crate::base::people::succession::Succession;
use crate::base::register::members::ListIndex;
use crate::base::secret::id_of;
use crate::books::bank_transfers::balance::Balance;
use crate::books::bank_transfers::transfers::TransferKind;
use crate::books::common::dues_reference;

/// A line with more accounts than this isn't listed in each of them, to save memory.
const MAX_LISTED: usize = 16;

#[derive(Clone, Default)]
pub(crate) struct Account {
    pub(crate) dues: Balance,
    pub(crate) capital: i64,
    /// Indices of lines, without the shared ones.
    lines: Vec<usize>,
    /// Indices of the items that name the account as their payer.
    pub(crate) items: Vec<usize>,
}

/// A charge after its corrections.
#[derive(Clone, Copy)]
pub(crate) struct Charge {
    pub(crate) period: Period,
    pub(crate) amount: i64,
    /// Whether its amount was set for this member alone.
    pub(crate) is_own: bool,
    /// Whether the treasurer has waived or changed it for this member. No usual rate then applies to its days.
    pub(crate) is_agreed: bool,
}

/// The effect that a waiting correction would have.
pub(crate) struct Preview {
    /// The day and the members for which it was computed.
    pub(crate) day: Date,
    pub(crate) seats: Weak<Seats>,
    /// The accounts whose debts would rise by each amount, in order.
    pub(crate) changes: BTreeMap<i64, Vec<SeatId>>,
}

/// Results that take long to compute in a large group. A new line or a reversal discards them.
#[derive(Default)]
pub(crate) struct Derived {
    pub(crate) report: Mutex<Option<RunningReport>>,
    /// By the number of a waiting correction.
    pub(crate) previews: Mutex<HashMap<u32, Arc<Preview>>>,
}

#[derive(Clone, Default)]
pub(crate) struct Ledger {
    pub(crate) revision: i64,
    pub(crate) lines: Vec<Line>,
    /// The number of the last row that couldn't be parsed.
    pub(crate) last_unreadable: Option<u32>,
    pub(crate) items: Vec<Item>,
    pub(crate) accounts: BTreeMap<SeatId, Account>,
    /// The accounts that owe dues, and their total.
    pub(crate) behind: BTreeSet<SeatId>,
    pub(crate) arrears: i64,
    /// Whether anybody has ever had share capital.
    pub(crate) has_capital: bool,
    pub(crate) derived: Arc<Derived>,
    pub(crate) rates: Rates,
    pub(crate) offset: Offset,
    /// The Unix time up to which everything has been charged. `None` until the group has dues.
    pub(crate) billed_at: Option<u64>,
    /// The index of the line with the group's latest rate.
    pub(crate) last_rate: Option<usize>,
    /// The new members whose dues the site has suspended until the treasurer sets their rates.
    pub(crate) awaiting_rate: BTreeSet<SeatId>,
    /// The index of each waiting correction, by its number.
    pub(crate) waiting: BTreeMap<u32, usize>,
    /// The indices of the items that the treasurer is asked about.
    pub(crate) questions: BTreeSet<usize>,
    /// The indices of the items that have ever counted as share capital.
    pub(crate) capital_items: BTreeSet<usize>,
    /// The number after that of the last line that a member wrote.
    pub(crate) version: u32,
    /// The account of each entry's number or detached seat that occurs.
    pub(crate) aliases: BTreeMap<SeatId, SeatId>,
    /// The accounts that have moved to another seat. A change builds the ledger again.
    pub(crate) succession: Succession,
    /// The list of members as it was at the last update.
    pub(crate) list: Arc<ListIndex>,
    shared_lines: Vec<usize>,
    item_by_id: HashMap<String, usize>,
    /// The indices of the lines about each item, which the books may not have at present.
    about_item: HashMap<String, Vec<usize>>,
}

impl Ledger {
    pub(crate) const fn has_dues(&self) -> bool {
        self.billed_at.is_some()
    }

    pub(crate) fn next_number(&self) -> u32 {
        let last = self.lines.last().map(|line| line.number);
        last.max(self.last_unreadable)
            .map_or(0, |number| number.saturating_add(1))
    }

    /// Until a group has dues, its members' payments are ordinary income.
    pub(crate) fn balance(&self, account: SeatId) -> Balance {
        let own = self.accounts.get(&account).filter(|_| self.has_dues());
        own.map(|own| own.dues).unwrap_or_default()
    }

    pub(crate) fn capital(&self, account: SeatId) -> i64 {
        self.accounts.get(&account).map_or(0, |own| own.capital)
    }

    /// Whether neither the member nor the group owes the other anything.
    pub(crate) fn is_settled(&self, account: SeatId) -> bool {
        self.balance(account).owed() == 0 && self.capital(account) == 0
    }

    pub(crate) fn item(&self, id: &str) -> Option<&Item> {
        let item = &self.items[*self.item_by_id.get(id)?];
        (!item.is_reversed).then_some(item)
    }

    pub(crate) fn index_of(&self, item: &Item) -> usize {
        self.item_by_id[&item.id]
    }

    pub(crate) fn lines_of(&self, account: SeatId) -> Vec<&Line> {
        let shared = self.shared_lines.iter().copied();
        let mut indices: Vec<_> = shared
            .filter(|index| self.lines[*index].covers(account))
            .collect();
        if let Some(own) = self.accounts.get(&account) {
            indices.extend(&own.lines);
        }
        indices.sort_unstable();
        indices
            .into_iter()
            .map(|index| &self.lines[index])
            .collect()
    }

    /// Returns the items that name an account or were ever credited to it, oldest first.
    pub(crate) fn items_of(&self, account: SeatId) -> Vec<&Item> {
        let named = self
            .accounts
            .get(&account)
            .into_iter()
            .flat_map(|own| &own.items);
        let mut items: Vec<_> = named.map(|index| &self.items[*index]).collect();
        for line in self.lines_of(account) {
            if let Event::Credit(id) = &line.event {
                items.extend(self.item(id));
            }
        }
        items.sort_by_key(|item| item.position);
        items.dedup_by_key(|item| item.position);
        items
    }

    /// Returns an account's charges, without those that another rate has replaced entirely.
    pub(crate) fn charges(&self, account: SeatId) -> Vec<Charge> {
        let mut all: Vec<Charge> = Vec::new();
        for line in self.lines_of(account) {
            let (first, end, is_own) = match line.event {
                Event::Charge { period, is_own } => {
                    all.push(Charge {
                        period,
                        amount: line.amount,
                        is_own,
                        is_agreed: false,
                    });
                    continue;
                }
                Event::Overlap { first, from } => (first, from, false),
                Event::Changed { period, is_own } => (period.first, period.end, is_own),
                _ => continue,
            };
            if let Some(charge) = all.iter_mut().rfind(|charge| charge.period.first == first) {
                charge.amount = charge.amount.saturating_add(line.amount);
                charge.period.end = charge.period.end.min(end);
                charge.is_own |= is_own;
                charge.is_agreed |= is_own;
            }
        }
        all.retain(|charge| charge.period.first < charge.period.end);
        all
    }

    pub(crate) fn lines_about(&self, item: &Item) -> Vec<&Line> {
        let indices = self.about_item.get(&item.id).into_iter().flatten();
        indices.map(|index| &self.lines[*index]).collect()
    }

    /// Whether a treasurer has said whose an item is.
    pub(crate) fn is_answered(&self, item: &Item) -> bool {
        self.lines_about(item).iter().any(|line| line.by.is_some())
    }

    /// Returns the account that a line's number stands for now.
    pub(crate) fn account_of(&self, number: SeatId) -> SeatId {
        self.succession
            .latest(self.aliases.get(&number).copied().unwrap_or(number))
    }

    /// Returns whose an item is now. The amounts have the item's sign.
    pub(crate) fn parts(&self, item: &Item) -> Vec<AccountAmount> {
        self.parts_after(item, &self.lines_about(item))
    }

    /// Like [`Self::parts`], with only some of the lines about the item.
    pub(crate) fn parts_after(&self, item: &Item, lines: &[&Line]) -> Vec<AccountAmount> {
        let fund = match item.basis {
            Basis::Named | Basis::NameAlone => Some(Fund::Dues),
            Basis::Repaid(fund) => Some(fund),
            Basis::None | Basis::Guess => None,
        };
        let mut sums = BTreeMap::from_iter(item.payer.zip(fund).map(|key| (key, item.amount)));
        for line in lines {
            for number in line.accounts() {
                let account = self.account_of(number);
                let sum = sums.entry((account, line.fund)).or_default();
                *sum = sum.saturating_add(line.amount);
            }
        }
        sums.retain(|_, amount| *amount != 0 && !item.is_reversed);
        sums.into_iter()
            .map(|((account, fund), amount)| AccountAmount {
                account,
                fund,
                amount,
            })
            .collect()
    }

    pub(crate) fn is_question(&self, item: &Item) -> bool {
        let lines = self.lines_about(item);
        if item.is_reversed
            || lines
                .iter()
                .any(|line| matches!(line.event, Event::Reviewed(_)))
        {
            return false;
        }
        let is_original_moved = item.returns.is_some_and(|index| {
            let lines = self.lines_about(&self.items[index]);
            lines.iter().any(|line| line.amount != 0)
        });
        matches!(item.basis, Basis::Guess | Basis::NameAlone)
            || is_original_moved
            || !lines.is_empty()
    }

    /// Returns the reference for an account's transfers. A member who had lines before she signed in keeps hers.
    pub(crate) fn reference(&self, group: &Group, account: SeatId) -> String {
        let first = self.succession.first(account);
        let entry = self.list.entry(group, first);
        let earlier = entry
            .filter(|entry| !entry.periods.is_empty() && self.aliases.contains_key(&entry.number));
        dues_reference::of(group.address(), earlier.map_or(first, |entry| entry.number))
    }

    fn resolve(&mut self, number: SeatId) -> SeatId {
        let mut account = number;
        if number >= invited::FIRST || self.list.detached.contains_key(&number) {
            account = *self
                .aliases
                .entry(number)
                .or_insert_with(|| self.list.current(number));
        }
        self.succession.latest(account)
    }

    fn post(&mut self, number: SeatId, fund: Fund, kind: TransferKind, amount: i64) {
        let account = self.accounts.entry(number).or_default();
        if fund == Fund::Capital {
            self.has_capital = true;
            account.capital = account.capital.saturating_add(amount);
            return;
        }
        let before = account.dues.owed().max(0);
        account.dues.add(kind, amount);
        let after = account.dues.owed().max(0);
        self.arrears = self.arrears.saturating_add(after - before);
        if after == 0 {
            self.behind.remove(&number);
        } else if before == 0 {
            self.behind.insert(number);
        }
    }

    /// Adds an item's parts to their accounts, or takes them out if `sign` is -1.
    fn count(&mut self, index: usize, sign: i64) {
        for part in self.parts(&self.items[index]) {
            if part.fund == Fund::Capital {
                self.capital_items.insert(index);
            }
            self.post(
                part.account,
                part.fund,
                TransferKind::Moved,
                part.amount.saturating_mul(sign),
            );
        }
        self.update_question(index);
    }

    fn update_question(&mut self, index: usize) {
        if self.is_question(&self.items[index]) {
            self.questions.insert(index)
        } else {
            self.questions.remove(&index)
        };
    }

    pub(crate) fn add_item(&mut self, mut item: Item) {
        let index = self.items.len();
        // Members can confirm one reference twice.
        while self.item_by_id.contains_key(&item.id) {
            item.id = id_of(&item.id);
        }
        item.payer = item.payer.map(|payer| self.resolve(payer));
        if let Some(payer) = item.payer {
            let earlier = &mut self.accounts.entry(payer).or_default().items;
            if item.amount < 0 && !matches!(item.basis, Basis::Repaid(_)) {
                item.returns = earlier.iter().copied().rfind(|other| {
                    let other = &self.items[*other];
                    other.amount == -item.amount && !other.is_reversed
                });
                // Another amount may be the bank's fee, or include it.
                item.basis = item.returns.map_or(Basis::Guess, |_| item.basis);
            }
            earlier.push(index);
        }
        self.item_by_id.insert(item.id.clone(), index);
        self.items.push(item);
        self.count(index, 1);
    }

    /// Takes back the oldest copy of an item that still counts.
    pub(crate) fn reverse(&mut self, id: &str) {
        let ids = std::iter::successors(Some(id.to_owned()), |id| Some(id_of(id)));
        let mut copies = ids.map_while(|id| self.item_by_id.get(&id).copied());
        if let Some(index) = copies.find(|index| !self.items[*index].is_reversed) {
            self.count(index, -1);
            self.items[index].is_reversed = true;
            self.derived = Arc::default();
            self.questions.remove(&index);
        }
    }

    pub(crate) fn add_line(&mut self, line: Line) {
        self.derived = Arc::default();
        let index = self.lines.len();
        let is_shared = line.accounts().nth(MAX_LISTED).is_some()
            && self.succession.is_empty()
            && self.list.detached.is_empty()
            && line.accounts().next_back() < Some(invited::FIRST);
        self.shared_lines.extend(is_shared.then_some(index));
        let accounts: Vec<_> = line.accounts().map(|number| self.resolve(number)).collect();
        for number in &accounts {
            let account = self.accounts.entry(*number).or_default();
            account.lines.extend((!is_shared).then_some(index));
            // A credit counts with its item, and only while the books have that.
            if line.kind() == TransferKind::Charged {
                self.post(*number, line.fund, line.kind(), line.amount);
            }
        }
        self.lines.push(line.clone());
        if line.by.is_some() {
            self.version = self.next_number();
        }
        match line.event {
            Event::Credit(id) | Event::Reviewed(id) => self.add_about_item(id, index),
            Event::Rate { from, rate } => {
                self.rates.set(accounts.first().copied(), from, rate);
                match (accounts.first(), line.by) {
                    (None, _) => self.last_rate = Some(index),
                    (Some(account), None) => self.awaiting_rate.extend([account]),
                    (Some(account), Some(_)) => self.awaiting_rate.retain(|other| other != account),
                }
            }
            Event::Billed(offset) => {
                self.offset = offset;
                self.billed_at = Some(line.at);
            }
            Event::Requested { .. } => {
                self.waiting.insert(line.number, index);
            }
            Event::Answered { request, .. } => {
                self.waiting.remove(&request);
            }
            Event::Charge { .. } | Event::Overlap { .. } | Event::Changed { .. } | Event::Added => {
            }
        }
    }

    fn add_about_item(&mut self, id: String, line: usize) {
        let Some(&index) = self.item_by_id.get(&id) else {
            return self.about_item.entry(id).or_default().push(line);
        };
        self.count(index, -1);
        self.about_item.entry(id).or_default().push(line);
        self.count(index, 1);
        // If the payment has been returned, the return may have to move too.
        let payer = self.items[index]
            .payer
            .and_then(|payer| self.accounts.get(&payer));
        for other in payer.map(|payer| payer.items.clone()).unwrap_or_default() {
            if self.items[other].returns == Some(index) {
                self.update_question(other);
            }
        }
    }
}
