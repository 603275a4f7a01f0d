//! Lists the transactions that the books expect in a bank account, for every group whose money is in it.

use std::collections::HashSet;
use std::ops::RangeInclusive;

use cosmwasm_std::Coin;
use folkmoot_api::funding::payee_seat;
use folkmoot_journal::{Group, Movement};
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use jiff::civil::Date;

use super::bank_dates::{BankDates, transfer_source};
use super::statement::day_number;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::balances::advances::recorded_corrections;
use crate::books::balances::load::balances_of;
use crate::books::balances::types::{Balances, Outcome};
use crate::books::bank_transfers::side::Side;
use crate::books::bank_transfers::types::Role;
use crate::books::common::custody::{bank_for, bank_of, is_same, with_held};
use crate::books::common::input::date_of;
use crate::books::common::names::short_id;
use crate::books::debts::list as obligations;
use crate::books::history::amounts::units;
use crate::books::history::dated::Times;
use crate::books::history::key::Key;
use crate::books::history::movements::{self, is_payment};
use crate::books::ledger::index as ledger_index;
use crate::books::ledger::lines::{self, Line, Source};
use crate::books::ledger::opening_entry::OpeningMarks;
use crate::books::ledger::position::LinePosition;
use crate::books::ledger::records::{EntryKind, Income, IncomeItem};
use crate::books::obligations::debtor;
use crate::books::obligations::obligation::Obligation;
use crate::books::obligations::payment_selection::Selection;

/// How many days the bank's date may differ from the recorded one.
pub(crate) const TOLERANCE: i32 = 5;
/// How many days after a transfer a treasurer may still mark it as made.
const MAX_DELAY: i32 = 60;
/// How many days usually pass at most between a stake's arrival and the end of its notice or vote.
const STAKE_DELAY: i32 = 30;

/// Something in the books that the bank should show.
pub(crate) struct Expected {
    /// Identifies it in the books.
    source: String,
    /// The address of the group whose money it is. Empty means the group that has the account.
    pub(crate) books: String,
    pub(crate) date: Date,
    pub(crate) day: i32,
    /// The days on which the bank may show it, counted from `date`.
    pub(crate) window: RangeInclusive<i32>,
    /// Negative for money that leaves the account.
    pub(crate) amount: i64,
    pub(crate) item: Option<IncomeItem>,
    /// Every number that the item's payer has had, because her bank reference may be older than her seat.
    pub(super) payer_numbers: Vec<SeatId>,
    /// The name of a payment's payee, or of the group that paid.
    pub(crate) party: String,
    pub(crate) description: String,
    /// The reference that the treasurer gave the transfer.
    pub(crate) reference: String,
    /// Until then it explains a row, but isn't part of the balance.
    pub(crate) is_confirmed: bool,
    /// Within this many days of a statement's start, it may be on the previous statement.
    pub(crate) usual_delay: i32,
    /// Whether its payer and description have been removed, so that it matches a row in any words.
    pub(crate) is_anonymous: bool,
    /// Whether it is the money with which the account's own books began.
    pub(crate) is_opening: bool,
    /// The line of the books that it belongs to.
    pub(crate) line: Option<LinePosition>,
    /// Set for a transfer on an obligation.
    pub(crate) role: Option<Role>,
    /// For a transfer between groups, the code in its reference and the obligation's ID.
    pub(crate) code: Option<(String, String)>,
    /// The obligation's ID, if this is a transfer that nobody has recorded yet.
    pub(super) unrecorded: Option<String>,
}

impl Expected {
    fn new(source: String, date: Date, amount: i64) -> Self {
        let before = if amount < 0 { MAX_DELAY } else { TOLERANCE };
        Self {
            source,
            books: String::new(),
            date,
            day: day_number(date),
            window: -before..=TOLERANCE,
            amount,
            item: None,
            payer_numbers: Vec::new(),
            party: String::new(),
            description: String::new(),
            reference: String::new(),
            is_confirmed: true,
            usual_delay: TOLERANCE,
            is_anonymous: false,
            is_opening: false,
            line: None,
            role: None,
            code: None,
            unrecorded: None,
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

    /// No later row is the opening balance, even if it has the same amount.
    fn opening_if(mut self, is_opening: bool) -> Self {
        if is_opening && self.amount > 0 {
            self.is_opening = true;
            self.window = -TOLERANCE..=0;
        }
        self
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
    pub(crate) fn anonymise(&mut self, cx: Context<'_>, bank: &Group) {
        let kind = match self.amount {
            0.. => EntryKind::Income,
            _ => EntryKind::Charge,
        };
        if let Some(item) = self
            .item
            .as_mut()
            .filter(|item| item.is_confidential(cx, bank))
        {
            item.description = item.shown_description(cx, bank, &kind);
            item.payer = None;
            self.description.clear();
            self.is_anonymous = true;
        }
    }

    pub(crate) fn id(&self) -> String {
        short_id(&self.source)
    }

    /// Returns the bank's day, or else the recorded one.
    pub(crate) fn date_at_bank(&self, dates: &BankDates) -> Date {
        dates.get(&self.id()).unwrap_or(self.date)
    }

    pub(crate) fn payer(&self) -> Option<SeatId> {
        self.item.as_ref()?.payer
    }

    /// Whether it was copied from a statement, and so has the bank's own date.
    pub(crate) fn is_imported(&self) -> bool {
        self.item.as_ref().is_some_and(|item| item.is_imported)
    }
}

/// The transactions that a bank account should show up to the end of a period.
pub(crate) struct Expectations {
    /// All of the period's transactions, and perhaps others. The confirmed ones come first, because a debt that may
    /// not have been paid yet mustn't take the row of one that is certain.
    pub(crate) transactions: Vec<Expected>,
    /// The total of the confirmed transactions before the period that aren't listed, if there are any.
    pub(crate) earlier: Option<i64>,
}

pub(crate) async fn in_account(
    cx: Context<'_>,
    bank: &Group,
    denom: &str,
    times: Times,
) -> Result<Expectations, Error> {
    let readable = &cx.readable.including_former();
    let cx = Context { readable, ..cx };
    let mut selection = Selection::for_account(times.clone(), bank, denom);
    let obligations = obligations::list(cx, bank, &mut selection).await?;
    let mut account = Account {
        cx,
        bank,
        denom,
        times,
        marks: OpeningMarks::load(cx, bank).await?,
        covered: selection.skipped_entries.drain(..).collect(),
    };
    let mut expected = Vec::new();
    for obligation in obligations {
        for side in &obligation.sides {
            account.cover(&obligation, side);
            if is_same(side.bank, bank) && obligation.amount.denom == denom {
                expected.extend(account.of_side(&obligation, side));
            }
        }
    }
    for group in with_held(cx.chain, bank) {
        let balances = balances_of(cx, group).await?;
        account.covered.extend(recorded_corrections(cx, group));
        expected.extend(account.costs_after_closing(group, &balances));
        expected.extend(account.expected_of(group, &mut selection));
    }
    expected.sort_by_key(|transaction| (!transaction.is_confirmed, transaction.item.is_none()));
    Ok(Expectations {
        transactions: expected,
        earlier: selection.earlier,
    })
}

/// One group's bank account.
struct Account<'a> {
    cx: Context<'a>,
    bank: &'a Group,
    denom: &'a str,
    times: Times,
    marks: OpeningMarks,
    /// The address and the reference of each entry whose money an obligation's transfers account for.
    covered: HashSet<(String, String)>,
}

impl Account<'_> {
    fn cover(&mut self, obligation: &Obligation<'_>, side: &Side<'_>) {
        for books in [side.group, side.bank] {
            for reference in &side.drafts {
                self.covered
                    .insert((books.address().to_owned(), reference.clone()));
            }
        }
        if let Some(reference) = obligation.earlier_own_refund() {
            self.covered
                .insert((obligation.payee_address().to_owned(), reference.clone()));
        }
        if let Some(handover) = &obligation.handover {
            self.covered.insert((
                handover.joint.address().to_owned(),
                handover.reference.clone(),
            ));
        }
        if let Some(key) = Key::parse(&obligation.key).filter(|_| side.role == Role::Payee) {
            let reference = key.entry_reference(obligation.payer.address());
            self.covered
                .insert((side.group.address().to_owned(), reference));
        }
    }

    /// Closed books have no line for a cost, although it has left the account.
    fn costs_after_closing(&self, joint: &Group, balances: &Balances) -> Vec<Expected> {
        let is_held = is_same(bank_of(self.cx.chain, joint), self.bank);
        let costs = balances
            .items
            .iter()
            .filter(|item| is_held && matches!(item.outcome, Outcome::PaidAfterClosing { .. }));
        let all = costs.enumerate().map(|(index, cost)| {
            let source = format!("{} cost {index}", joint.address());
            Expected {
                books: joint.address().to_owned(),
                description: cost.description.clone(),
                ..Expected::new(source, cost.date.parse().unwrap_or_default(), cost.amount)
            }
        });
        all.collect()
    }

    fn is_covered(&self, group: &Group, reference: &str) -> bool {
        self.covered
            .contains(&(group.address().to_owned(), reference.to_owned()))
    }

    /// Returns the transactions that one group's entries expect in this account. Earlier ones are added to `selection`.
    fn expected_of(&self, group: &Group, selection: &mut Selection<'_>) -> Vec<Expected> {
        let cx = self.cx;
        let mut all = Vec::new();
        let ledger = ledger_index::of(cx, group);
        for dated in &ledger.movements {
            let movement = movements::at(group, dated.position.index);
            if is_payment(movement)
                || movement.coin.denom != self.denom
                || dated.times.start() > self.times.end()
                || !is_same(bank_for(cx.chain, group, dated.position.index), self.bank)
                || self.is_covered(group, &movement.other)
            {
                continue;
            }
            let is_at_bank = movement.cause == Movement::STAKE_RECEIVED
                || dated.entry.as_ref().is_some_and(|entry| !entry.is_return);
            if !is_at_bank || dated.times.end() >= self.times.start() {
                let lines = ledger.lines(cx, group, dated).into_iter();
                all.extend(lines.filter_map(|line| {
                    Some(Expected {
                        line: Some(LinePosition::of(&line)),
                        ..self.of_line(group, line)?
                    })
                }));
            } else if dated.amount != 0 {
                selection.add_earlier(dated.amount);
            }
        }
        if is_same(bank_of(cx.chain, group), self.bank) {
            all.extend(self.waiting(group));
        }
        if !is_same(group, self.bank) {
            for expected in &mut all {
                group.address().clone_into(&mut expected.books);
                expected.is_opening = false;
            }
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
            .filter(|entry| !self.is_covered(group, &entry.reference))
        {
            let record = Income::find(self.cx, group, &entry.reference, &entry.amount);
            let Some(record) = record.filter(|record| {
                record.reverses.is_none() && !matches!(record.kind, EntryKind::Return(_))
            }) else {
                continue;
            };
            for (place, item) in record.items.into_iter().enumerate() {
                let is_opening = item.is_opening_balance();
                let source = format!("{} {place}", entry.reference);
                all.push(Expected {
                    is_confirmed: false,
                    ..Expected::of_item(source, item, !entry.reversal).opening_if(is_opening)
                });
            }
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
            opening: None,
            is_correction: false,
        }
    }

    /// Returns `None` for a payment, whose transfers say what left the account, and for money that never moved.
    fn of_line(&self, group: &Group, line: Line<'_>) -> Option<Expected> {
        let movement = line.movement.as_ref();
        if line.is_return()
            || is_payment(movement)
            || matches!(
                movement.cause.as_str(),
                Movement::BUDGET_RECEIVED | Movement::DEBT_ASSIGNED
            )
        {
            return None;
        }
        if let Source::Item {
            id: (entry, place),
            item,
            ..
        } = line.source
        {
            let is_opening = self.marks.is_opening((entry, place), &item);
            let expected =
                Expected::of_item(format!("{entry} {place}"), item, movement.is_incoming);
            return Some(expected.opening_if(is_opening));
        }
        let source = format!("{} {}", group.address(), line.position.index);
        if movement.cause == Movement::STAKE_RECEIVED {
            let item = self.stake(payee_seat(&movement.other), &movement.coin, movement.at);
            return Some(Expected::of_stake(source, item, true));
        }
        let sign = if movement.is_incoming { 1 } else { -1 };
        Some(Expected {
            description: line.description.unwrap_or_default(),
            ..Expected::new(
                source,
                date_of(self.cx, movement.at),
                sign * units(&movement.coin),
            )
        })
    }

    fn of_side(&self, obligation: &Obligation<'_>, side: &Side<'_>) -> Vec<Expected> {
        let mut all = Vec::new();
        for row in side.rows.iter().filter(|row| row.moved() != 0) {
            all.push(Expected {
                reference: row.reference.clone(),
                is_confirmed: !obligation.awaits_confirmation(side),
                ..self.of_transfer(obligation, side, row.number, row.moved(), row.at)
            });
        }
        // Even an unrecorded transfer explains a row, which would otherwise be entered in the books a second time.
        if side.owed() != 0 {
            let (number, now) = (side.next_number, self.cx.now());
            let mut next = self.of_transfer(obligation, side, number, side.owed(), now);
            let arose = (date_of(self.cx, obligation.at) - next.date).get_days();
            next.window = *next.window.start().min(&(arose - TOLERANCE))..=*next.window.end();
            next.is_confirmed = false;
            next.unrecorded = Some(obligation.id());
            all.push(next);
        }
        all
    }

    fn of_transfer(
        &self,
        obligation: &Obligation<'_>,
        side: &Side<'_>,
        number: u32,
        amount: i64,
        at: u64,
    ) -> Expected {
        let cx = self.cx;
        let payer = obligation.payer;
        let source = transfer_source(obligation, side, number);
        let mut expected = Expected::new(source, date_of(cx, at), side.signed(amount));
        let is_joint_money =
            obligation.handover.is_some() || (obligation.is_balance && !side.enters_transfers);
        let books = if is_joint_money { payer } else { side.group };
        books.address().clone_into(&mut expected.books);
        expected.role = Some(side.role);
        expected.line = line_of(obligation, side);
        expected.code = debtor::code(obligation).map(|code| (code, obligation.id()));
        let arose = (date_of(cx, obligation.at) - expected.date)
            .get_days()
            .min(0);
        if let Some(other) = obligation
            .sides
            .iter()
            .find(|other| other.role != side.role)
        {
            expected.party = cx.words.quoted(other.bank.name());
        }
        match (side.role, obligation.position) {
            _ if obligation.handover.is_some() => expected.window = arose - TOLERANCE..=MAX_DELAY,
            (Role::Payer, Some(position)) => {
                let line = lines::payment(cx, payer, position);
                expected.party = line.party.unwrap_or_default();
                expected.description = line.description.unwrap_or_default();
            }
            (Role::Payer, None) => {}
            (Role::Payee, _) => {
                expected.window = arose - TOLERANCE..=TOLERANCE;
                expected.party = cx.words.quoted(obligation.debtor().name());
            }
        }
        expected
    }
}

/// Returns the payment or the entry that an obligation has in one side's own books.
fn line_of(obligation: &Obligation<'_>, side: &Side<'_>) -> Option<LinePosition> {
    let movement = match side.role {
        Role::Payer if is_same(side.group, obligation.payer) => obligation.position?.index,
        Role::Payer => return None,
        Role::Payee => obligation.between.as_ref()?.confirmation?,
    };
    Some(LinePosition { movement, item: 0 })
}
