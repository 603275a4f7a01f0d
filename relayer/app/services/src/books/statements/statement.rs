//! The stored bank statement, with the treasurer's answers about its rows.
//!
//! The rows of the statements before and after it are kept for a few months. They aren't shown, but they account for the
//! entries near either end.

use std::collections::{HashMap, HashSet};

use folkmoot_input::statement::{Column, Doubt, Layout, LeftOut, Settled};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::books::common::names::short_id;
use crate::books::common::payer::suggests_dues;
use crate::books::common::{dues_reference, store, unreadable};
use crate::books::ledger::records::IncomeItem;

/// How many days before a statement the books are still checked against earlier ones.
const LOOK_BACK: i32 = 100;
/// A row can belong to an entry that is up to 90 days younger, so rows are kept for longer than they are checked.
pub(crate) const KEEP_DAYS: i32 = 2 * LOOK_BACK;
/// With more days than this between two rows, a statement is probably missing.
const MAX_GAP: i32 = 31;

/// The ID of the row that stands for the opening balance.
pub(super) const OPENING_BALANCE: &str = "opening";

/// Counts days, so that dates can be compared cheaply.
pub(crate) fn day_number(date: Date) -> i32 {
    (date - Date::default()).get_days()
}

pub(crate) fn parse_day(date: &str) -> i32 {
    day_number(date.parse().unwrap_or_default())
}

/// The treasurer's explanation of a row.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Choice {
    /// It is none of the entries that it resembles.
    New,
    /// It isn't to be recorded.
    LeftOut,
    /// It is the sum of the entries with these IDs, or part of a single entry.
    Matches(Vec<String>),
}

/// A transaction at the bank. Amounts are in the currency's smallest unit.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Row {
    /// The same in every statement that has the transaction in the same words.
    #[serde(default)]
    pub(crate) id: String,
    pub(crate) date: String,
    pub(crate) amount: i64,
    pub(crate) description: String,
    pub(crate) balance: Option<i64>,
    /// A hash of the bank's own ID for the transaction, if the file has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) bank_id: Option<String>,
    pub(crate) payer: Option<SeatId>,
    /// Whether the treasurer chose the payer, or chose to have none.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_payer_chosen: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) choice: Option<Choice>,
    /// Whether it came from an earlier import.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_earlier: bool,
    /// Its line in the file, if the file leaves out transactions before it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) gap_line: Option<usize>,
}

impl Row {
    pub(crate) fn day(&self) -> i32 {
        parse_day(&self.date)
    }

    /// Returns the member who seems to have sent the money, whether or not it is dues.
    pub(crate) fn sender(&self) -> Option<SeatId> {
        self.payer.filter(|_| self.amount > 0)
    }

    /// Only a reference or the treasurer credits a member. A name alone is a suggestion.
    pub(crate) fn item(&self) -> IncomeItem {
        let is_credited = |payer: &SeatId| {
            self.is_payer_chosen || dues_reference::is_only(&self.description, *payer)
        };
        IncomeItem {
            date: self.date.clone(),
            amount: self.amount.unsigned_abs(),
            payer: self.payer.filter(is_credited),
            description: self.description.clone(),
            is_imported: true,
            may_be_dues: self.payer.is_some()
                || self.amount > 0 && suggests_dues(&self.description),
            opening: None,
            is_correction: false,
        }
        .with_opening(self.id == OPENING_BALANCE)
    }

    pub(super) fn balance_before(&self) -> Option<i64> {
        Some(self.balance?.saturating_sub(self.amount))
    }
}

/// How two statements relate on the day on which one ends and the other begins.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SharedDay {
    /// The newer import repeats the day, and replaces the earlier import's rows.
    Repeated,
    /// The balances or the bank's IDs prove that each has other transactions.
    Split,
    /// A row in both may be one transfer or two, so the treasurer is asked.
    Unknown,
}

/// Gives the rows of one statement their IDs. Identical rows are numbered.
pub(crate) fn assign_ids(rows: &mut [Row]) {
    let mut counts = HashMap::new();
    for row in rows {
        let text = format!("{} {} {}", row.date, row.amount, row.description);
        let count: &mut usize = counts.entry(text.clone()).or_default();
        *count += 1;
        row.id = short_id(&format!("{count} {text}"));
    }
}

/// The parser's account of the file. It is empty for a statement that an earlier release imported.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Understood {
    pub(crate) columns: Vec<Column>,
    pub(crate) layout: Layout,
    /// While this is set, the statement has no rows of its own, or none that can be recorded.
    pub(crate) doubt: Option<Doubt>,
    pub(crate) settled: Vec<Settled>,
    pub(crate) left_out: Vec<LeftOut>,
    /// The first and the last day.
    pub(crate) period: Option<(String, String)>,
    pub(crate) is_balance_checked: bool,
    /// The lines before which the file leaves out transactions.
    pub(crate) gaps: Vec<usize>,
    /// Set if a member who isn't an officer imported it. Any core member can while there is no treasurer.
    pub(crate) importer: Option<SeatId>,
}

#[derive(Default)]
pub(crate) struct Statement {
    /// The earlier imports' rows and then this statement's, each oldest first.
    pub(crate) rows: Vec<Row>,
    pub(crate) understood: Understood,
    /// The rows as they are stored, to detect a concurrent change.
    pub(crate) json: String,
}

impl Statement {
    pub(crate) async fn load(cx: Context<'_>, group: &Group) -> Result<Self, Error> {
        let stored = store::statement(cx.db, group.address()).await?;
        let (json, reading) = stored.unwrap_or_default();
        let address = group.address();
        let rows = unreadable::parse(cx.db, address, "bank_statements/lines", &json).await;
        let understood =
            unreadable::parse(cx.db, address, "bank_statements/reading", &reading).await;
        let mut rows: Vec<Row> = rows.unwrap_or_default();
        if reading.is_empty() {
            assign_ids(&mut rows);
        }
        Ok(Self {
            rows,
            understood: understood.unwrap_or_default(),
            json,
        })
    }

    /// A statement shows who has paid, so it is for officers and for the member who imported it.
    pub(crate) fn require_reader(&self, cx: Context<'_>, group: &Group) -> Result<(), Error> {
        let is_importer =
            (cx.member_of(group)).is_ok_and(|own| Some(own.seat) == self.understood.importer);
        if is_importer || self.json.is_empty() {
            Ok(())
        } else {
            cx.require(group, Operation::ReadArrears)
        }
    }

    /// Like [`Self::load`], for a caller who reads or changes the rows.
    pub(crate) async fn open(cx: Context<'_>, group: &Group) -> Result<Self, Error> {
        let statement = Self::load(cx, group).await?;
        statement.require_reader(cx, group)?;
        Ok(statement)
    }

    pub(crate) fn own_rows(&self) -> impl DoubleEndedIterator<Item = &Row> {
        self.rows.iter().filter(|row| !row.is_earlier)
    }

    /// Returns the first and the last day, unless the statement has no rows.
    pub(crate) fn period(&self) -> Option<(String, String)> {
        let first = self.own_rows().next()?;
        let last = self.own_rows().next_back()?;
        let of_rows = || (first.date.clone(), last.date.clone());
        Some(self.understood.period.clone().unwrap_or_else(of_rows))
    }

    /// Returns the day on which the earlier imports end and this statement begins, or the other way round.
    fn shared_day(&self) -> Option<(String, SharedDay)> {
        let (first, last) = self.period()?;
        let earlier = || self.rows.iter().filter(|row| row.is_earlier);
        let mut overlapping = earlier().filter(|row| (&first..=&last).contains(&&row.date));
        let day = &overlapping.next()?.date;
        if overlapping.any(|row| row.date != *day) {
            return None;
        }
        let old: Vec<_> = earlier().filter(|row| row.date == *day).collect();
        let new: Vec<_> = self.own_rows().filter(|row| row.date == *day).collect();
        let relation = match (*day == first, *day == last) {
            (true, _) => self.compare(&old, &new)?,
            (false, true) => self.compare(&new, &old)?,
            (false, false) => return None,
        };
        Some((day.clone(), relation))
    }

    /// Compares one day's rows in the statement that ends on it with those in the statement that begins on it.
    fn compare(&self, ending: &[&Row], beginning: &[&Row]) -> Option<SharedDay> {
        if let Some(opening) = beginning.first()?.balance_before() {
            let continues = ending.last()?.balance == Some(opening);
            let starts_again = ending.first()?.balance_before() == Some(opening);
            match (continues, starts_again) {
                (true, false) => return Some(SharedDay::Split),
                (false, true) => return Some(SharedDay::Repeated),
                _ => {}
            }
        }
        let has_bank_ids = ending
            .iter()
            .chain(beginning)
            .all(|row| row.bank_id.is_some());
        let identity = |row: &&Row| match &row.bank_id {
            Some(id) if has_bank_ids => id.clone(),
            // Comparing the wording would confirm an ordinary member's guess at who has paid.
            _ if self.understood.importer.is_some() => row.amount.to_string(),
            _ => row.id.clone(),
        };
        let later: HashSet<String> = beginning.iter().map(identity).collect();
        let repeated = ending
            .iter()
            .filter(|row| later.contains(&identity(row)))
            .count();
        Some(match repeated {
            0 if has_bank_ids => SharedDay::Split,
            0 => SharedDay::Repeated,
            _ if repeated == ending.len() && (has_bank_ids || repeated > 1) => SharedDay::Repeated,
            _ => SharedDay::Unknown,
        })
    }

    /// Returns the day whose earlier rows may be other transactions than this statement's, even in the same words.
    pub(crate) fn split_day(&self) -> Option<String> {
        let (day, relation) = self.shared_day()?;
        (relation != SharedDay::Repeated).then_some(day)
    }

    /// Returns this statement's rows, and those of the earlier imports that it doesn't replace.
    pub(crate) fn known_rows(&self) -> Vec<&Row> {
        let period = self.period();
        let split_day = self.split_day();
        let is_matched = |row: &&Row| matches!(row.choice, Some(Choice::Matches(_)));
        let repeated: HashSet<&String> = self
            .own_rows()
            .filter(is_matched)
            .map(|row| &row.id)
            .collect();
        let is_replaced = |row: &Row| {
            let mut period = period.iter();
            row.is_earlier
                && period.any(|(first, last)| (first..=last).contains(&&row.date))
                && (split_day.as_ref() != Some(&row.date) || repeated.contains(&row.id))
        };
        self.rows.iter().filter(|row| !is_replaced(row)).collect()
    }

    pub(crate) fn opening_balance(&self) -> Option<i64> {
        self.own_rows().next()?.balance_before()
    }

    fn rows_before(&self, start: i32) -> impl Iterator<Item = &Row> {
        self.rows
            .iter()
            .rev()
            .filter(move |row| row.is_earlier && row.day() < start)
    }

    /// Returns the first day from which the known rows have no long gap. `start` is this statement's first day.
    pub(crate) fn covered_from(&self, start: i32) -> i32 {
        let mut covered = start;
        for day in self.rows_before(start).map(Row::day) {
            if covered - day > MAX_GAP {
                break;
            }
            covered = day;
        }
        covered.max(start - LOOK_BACK)
    }

    /// Whether the balances or the bank's IDs prove that no row of the previous statement appears here again.
    pub(crate) fn continues_previous(&self, start: i32) -> bool {
        if let Some((_, relation @ (SharedDay::Split | SharedDay::Unknown))) = self.shared_day() {
            return relation == SharedDay::Split;
        }
        let closing = self.rows_before(start).next().and_then(|row| row.balance);
        closing.is_some() && closing == self.opening_balance()
    }
}
