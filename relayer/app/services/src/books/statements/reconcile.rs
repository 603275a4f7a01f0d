//! Compares a bank statement with the books of every group whose money is in that account.

use std::cell::OnceCell;
use std::collections::{HashMap, HashSet};

use folkmoot_journal::Group;
use folkmoot_words::say;
use jiff::ToSpan;
use jiff::civil::Date;

use super::doubts::{self, price};
use super::expected::{self, Expectations, Expected, TOLERANCE};
use super::matching::Pairing;
use super::opening_day::OpeningDay;
use super::statement::{Choice, OPENING_BALANCE, Row, Statement, parse_day};
use super::suggestions::Suggester;
use super::types::{OpenEntry, RowState};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::register::members::MemberList;
use crate::books::common::access::keeper;
use crate::books::common::payer::words_in_order;
use crate::books::common::time_zone;
use crate::books::common::types::Reconciliation;
use crate::books::ledger::index::around;
use crate::books::ledger::records::EntryKind;

/// How many days after a statement's end an entry can still be matched by hand.
const MATCHING_MARGIN: i32 = 60;

/// One of the statement's own rows, and what the books say about it.
pub(crate) struct Checked {
    pub(crate) row: Row,
    pub(crate) state: RowState,
    /// The indices of the transactions that it is, or may be.
    pub(crate) entries: Vec<usize>,
    /// The ID of the obligation whose transfer the row seems to be, and that the books lack.
    pub(super) obligation: Option<String>,
}

impl Checked {
    fn new(
        row: &Row,
        matched: &[usize],
        suggested: Vec<usize>,
        opening: Option<&OpeningDay>,
    ) -> Self {
        let in_opening =
            opening.and_then(|opening| Some((opening.state_of(row)?, vec![opening.entry])));
        let (state, entries) = match (&row.choice, in_opening) {
            _ if !matched.is_empty() => (RowState::Matched, matched.to_vec()),
            (Some(Choice::New), _) => (RowState::New, Vec::new()),
            (_, Some(included @ (RowState::Matched, _))) => included,
            _ if !suggested.is_empty() => (RowState::Question, suggested),
            (Some(Choice::LeftOut), _) => (RowState::LeftOut, Vec::new()),
            (_, Some(question)) => question,
            (_, None) => (RowState::New, Vec::new()),
        };
        Self {
            row: row.clone(),
            state,
            entries,
            obligation: None,
        }
    }
}

pub(crate) struct Comparison<'a> {
    cx: Context<'a>,
    bank: &'a Group,
    denom: &'a str,
    pub(crate) rows: Vec<Checked>,
    pub(crate) expected: Vec<Expected>,
    /// The total of the transactions that are too old to be in `expected`.
    earlier: Option<i64>,
    /// For each transaction, whether a row of this statement accounts for it, or one of another statement.
    seen: Vec<Option<Seen>>,
    /// For each transaction, the day of the row that accounts for it.
    row_days: Vec<Option<String>>,
    last_day: String,
    start: i32,
    covered_from: i32,
    opening_balance: Option<i64>,
    /// The day of the books' opening entry.
    opening_day: Option<i32>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Seen {
    Here,
    Before,
    After,
}

/// Returns `None` until a statement has been imported. Only those who may read it see its rows.
pub(crate) async fn report(
    cx: Context<'_>,
    group: &Group,
    denom: &str,
) -> Result<Option<Reconciliation>, Error> {
    let statement = Statement::load(cx, group).await?;
    let may_read = keeper(cx, group, Operation::KeepBooks).is_some()
        && statement.require_reader(cx, group).is_ok();
    let understood = &statement.understood;
    if let Some(doubt) = understood
        .doubt
        .as_ref()
        .filter(|_| may_read && statement.period().is_none())
    {
        let question = doubts::question(
            cx.words,
            denom,
            doubt,
            &understood.columns,
            &understood.layout,
        );
        return Ok(Some(Reconciliation {
            summary: say!(cx.words, "bank-needs-answer", question = question.text),
            may_read,
            ..Reconciliation::default()
        }));
    }
    let Some(comparison) = Comparison::new(cx, group, denom, &statement).await? else {
        return Ok(None);
    };
    let mut report = comparison.report();
    if !may_read {
        report.may_read = false;
        report.missing.clear();
        report.unexplained.clear();
        report.questions.clear();
    }
    Ok(Some(report))
}

/// Returns the transactions that any of the stored rows could be matched with, as the importer may see them.
async fn expected_near(
    cx: Context<'_>,
    bank: &Group,
    denom: &str,
    statement: &Statement,
    first_day: &str,
) -> Result<Expectations, Error> {
    let words = &time_zone::words(cx, bank).await?;
    let cx = Context { words, ..cx };
    let days = statement.rows.iter().map(|row| row.date.as_str());
    let oldest: Date = days.fold(first_day, Ord::min).parse().unwrap_or_default();
    let from = oldest.saturating_sub((MATCHING_MARGIN + TOLERANCE).days());
    let mut expected = expected::in_account(cx, bank, denom, around(from, Date::MAX)).await?;
    if statement.understood.importer.is_some() {
        for transaction in &mut expected.transactions {
            transaction.anonymise(cx, bank);
        }
    }
    let list = MemberList::of(cx, bank);
    for transaction in &mut expected.transactions {
        let payer = transaction.payer().and_then(|number| list.get(number));
        transaction.payer_numbers = payer.map(|entry| entry.numbers()).unwrap_or_default();
    }
    Ok(expected)
}

impl<'a> Comparison<'a> {
    /// Returns `None` if the statement has no rows.
    pub(crate) async fn new(
        cx: Context<'a>,
        bank: &'a Group,
        denom: &'a str,
        statement: &Statement,
    ) -> Result<Option<Self>, Error> {
        let Some((first_day, last_day)) = statement.period() else {
            return Ok(None);
        };
        let expectations = expected_near(cx, bank, denom, statement, &first_day).await?;
        let start = parse_day(&first_day);
        let covered_from = statement.covered_from(start);
        let known = statement.known_rows();
        let opening = OpeningDay::find(&expectations, &known);
        let expected = expectations.transactions;
        let opening_day = opening.as_ref().map(|opening| opening.day);
        let pairing = Pairing::new(&known, &expected, opening_day);
        let suggestions = Suggester {
            bank,
            payers: OnceCell::new(),
            rows: &known,
            expected: &expected,
            pairing: &pairing,
            covered_from,
            opening_day,
            continues_previous: statement.continues_previous(start),
        }
        .all();
        let all = known.iter().zip(&pairing.of_row).zip(suggestions);
        let own = all.filter(|((row, _), _)| !row.is_earlier && row.amount != 0);
        let rows = own.map(|((row, matched), suggested)| {
            Checked::new(row, matched, suggested, opening.as_ref())
        });
        let seen = pairing.of_expected.iter().map(|row| {
            row.map(|row| match known[row] {
                row if !row.is_earlier => Seen::Here,
                row if row.date <= first_day => Seen::Before,
                _ => Seen::After,
            })
        });
        let row_days = pairing
            .of_expected
            .iter()
            .map(|row| row.map(|row| known[row].date.clone()));
        let mut comparison = Self {
            cx,
            bank,
            denom,
            rows: rows.collect(),
            seen: seen.collect(),
            row_days: row_days.collect(),
            earlier: expectations.earlier,
            opening_day,
            expected,
            last_day,
            start,
            covered_from,
            opening_balance: statement.opening_balance(),
        };
        comparison.offer_opening_balance();
        comparison.find_obligations();
        Ok(Some(comparison))
    }

    /// Finds the unrecorded transfers. A part payment has another amount than its obligation, so only its reference
    /// identifies it.
    fn find_obligations(&mut self) {
        let codes = self
            .expected
            .iter()
            .filter_map(|transaction| transaction.code.as_ref());
        let by_code: HashMap<_, _> = codes.map(|(code, id)| (code.to_lowercase(), id)).collect();
        for checked in &mut self.rows {
            if checked.state == RowState::New && !by_code.is_empty() {
                let words = words_in_order(&checked.row.description);
                checked.obligation = words
                    .iter()
                    .find_map(|word| by_code.get(word).copied())
                    .cloned();
            } else if checked.state == RowState::Matched {
                let mut matched = checked.entries.iter().map(|index| &self.expected[*index]);
                checked.obligation = matched.find_map(|transfer| transfer.unrecorded.clone());
            }
        }
    }

    /// Empty books can begin with the balance before the first row.
    fn offer_opening_balance(&mut self) {
        let mut expected = self.expected.iter();
        let has_begun = self.earlier.is_some()
            || expected.any(|transaction| transaction.is_confirmed || transaction.item.is_some());
        let amount = self
            .opening_balance
            .filter(|amount| *amount > 0 && !has_begun);
        if let Some((amount, first)) = amount.zip(self.rows.first()) {
            let row = Row {
                id: OPENING_BALANCE.to_owned(),
                amount,
                description: say!(self.cx.words, "opening-balance"),
                balance: Some(amount),
                payer: None,
                gap_line: None,
                ..first.row.clone()
            };
            let opening = Checked {
                row,
                state: RowState::OpeningBalance,
                entries: Vec::new(),
                obligation: None,
            };
            self.rows.insert(0, opening);
        }
    }

    /// Returns the recorded transactions that a row accounts for, each with that row's day.
    pub(super) fn bank_days(&self) -> impl Iterator<Item = (&Expected, &str)> {
        let all = self.expected.iter().zip(&self.row_days);
        all.filter(|(transaction, _)| !transaction.is_opening && transaction.unrecorded.is_none())
            .filter_map(|(transaction, day)| Some((transaction, day.as_deref()?)))
    }

    /// Only for callers who may read the statement.
    pub(crate) fn heading(&self, row: &Row) -> String {
        let mut item = row.item();
        item.payer = row.sender();
        item.in_full(self.cx, self.bank, self.denom)
    }

    pub(crate) fn entry(&self, index: usize) -> OpenEntry {
        let (words, transaction) = (self.cx.words, &self.expected[index]);
        let described = || {
            let day = words
                .read_date(&transaction.date.to_string())
                .unwrap_or_default();
            let mut parts = vec![
                price(words, self.denom, transaction.amount),
                transaction.party.clone(),
                words.foreign(&transaction.description),
                words.day(day, self.cx.now()),
            ];
            parts.retain(|part| !part.is_empty());
            parts.join(" · ")
        };
        OpenEntry {
            id: transaction.id(),
            heading: transaction.item.as_ref().map_or_else(described, |item| {
                let kind = if transaction.amount < 0 {
                    EntryKind::Charge
                } else {
                    EntryKind::Income
                };
                item.in_words(self.cx, self.bank, self.denom, &kind)
            }),
            amount: transaction.amount,
        }
    }

    /// A row can combine an unrecorded transfer with recorded transactions, so each of its entries then says which it is.
    pub(super) fn entry_of_row(&self, checked: &Checked, index: usize) -> OpenEntry {
        let mut entry = self.entry(index);
        if checked.obligation.is_some() {
            let key = match self.expected[index].unrecorded {
                Some(_) => "statement-expected",
                None => "statement-in-books",
            };
            entry.heading = format!("{} {}", say!(self.cx.words, key), entry.heading);
        }
        entry
    }

    /// Returns the indices of the transactions that a row could be matched with by hand.
    pub(crate) fn open_entries(&self) -> impl Iterator<Item = usize> {
        let days = self.start - MATCHING_MARGIN..=parse_day(&self.last_day) + MATCHING_MARGIN;
        (0..self.expected.len()).filter(move |index| {
            self.seen[*index].is_none()
                && days.contains(&self.expected[*index].day)
                && !self.is_opening(*index)
        })
    }

    /// No row accounts for the money that was in the bank when the books began.
    fn is_opening(&self, index: usize) -> bool {
        let transaction = &self.expected[index];
        transaction.is_opening
            || Some(transaction.amount) == self.opening_balance
                && transaction.day <= self.start + TOLERANCE
    }

    /// Whether a row is part of the opening balance, or the treasurer is asked about that.
    pub(super) fn is_in_opening(&self, checked: &Checked) -> bool {
        matches!(checked.entries[..], [index] if self.expected[index].is_opening)
    }

    fn ends_before_books(&self) -> bool {
        Some(parse_day(&self.last_day)) < self.opening_day
    }

    /// Explains a difference from the bank by the entries that are dated before the opening balance.
    pub(super) fn counted_twice(&self) -> Option<String> {
        let opening_day = self.opening_day?;
        let early = self
            .expected
            .iter()
            .filter(|transaction| transaction.is_confirmed && transaction.day < opening_day);
        let count = early.count();
        (count > 0).then(|| say!(self.cx.words, "statement-before-opening", count = count))
    }

    fn headings(&self, is_wanted: impl Fn(&Checked) -> bool) -> Vec<String> {
        let rows = self.rows.iter().filter(|checked| is_wanted(checked));
        rows.map(|checked| self.heading(&checked.row)).collect()
    }

    pub(crate) fn report(&self) -> Reconciliation {
        let end = parse_day(&self.last_day);
        let in_question: HashSet<&usize> = self
            .rows
            .iter()
            .flat_map(|checked| &checked.entries)
            .collect();
        let mut balance = self.earlier.unwrap_or_default();
        let (mut absent, mut unseen) = (Vec::new(), Vec::new());
        for (index, transaction) in self.expected.iter().enumerate() {
            let (seen, day) = (self.seen[index], transaction.day);
            if !transaction.is_confirmed || seen.map_or(day > end, |seen| seen == Seen::After) {
                continue;
            }
            balance = balance.saturating_add(transaction.amount);
            if seen.is_some()
                || in_question.contains(&index)
                || day < self.covered_from - TOLERANCE
                || self.is_opening(index)
            {
                continue;
            }
            // Near either end of the known statements, the transaction may be on the neighbouring one.
            let is_at_start = day - self.covered_from <= transaction.usual_delay;
            if !is_at_start && end - day > TOLERANCE {
                absent.push(self.entry(index).heading);
            } else if transaction.amount > 0 {
                unseen.push(self.entry(index).heading);
            }
        }
        let is_settled = |checked: &Checked| {
            matches!(checked.state, RowState::Matched | RowState::OpeningBalance)
                && checked.obligation.is_none()
        };
        let is_complete = absent.is_empty() && self.rows.iter().all(is_settled);
        let last_row = self.rows.last().filter(|_| !self.ends_before_books());
        let bank_balance = last_row.and_then(|checked| checked.row.balance);
        let is_new =
            |checked: &Checked| matches!(checked.state, RowState::New | RowState::OpeningBalance);
        Reconciliation {
            agrees: is_complete && bank_balance.is_none_or(|bank| bank == balance),
            summary: self.summary(bank_balance, balance, is_complete),
            bank_balance,
            expected_balance: balance,
            missing: self.headings(|checked| is_new(checked) && checked.row.amount > 0),
            unexplained: self.headings(|checked| is_new(checked) && checked.row.amount < 0),
            questions: self.headings(|checked| checked.state == RowState::Question),
            absent,
            unseen,
            may_read: true,
        }
    }

    fn summary(&self, bank: Option<i64>, books: i64, is_complete: bool) -> String {
        let words = self.cx.words;
        let day = words.day(
            words.read_date(&self.last_day).unwrap_or_default(),
            self.cx.now(),
        );
        let money = |units| price(words, self.denom, units);
        match bank {
            Some(bank) if bank == books => {
                say!(words, "bank-agrees", day = day, amount = money(bank))
            }
            Some(bank) => say!(
                words,
                "bank-differs",
                day = day,
                bank = money(bank),
                books = money(books)
            ),
            None if is_complete && self.ends_before_books() => {
                say!(words, "bank-before-books", day = day)
            }
            None if is_complete => say!(words, "bank-all-found", day = day),
            None => say!(words, "bank-some-missing", day = day),
        }
    }
}
