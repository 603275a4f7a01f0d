//! Checks and joins the statements in an OFX, CAMT.053 or MT940 file. A file can have several days and several accounts.

use std::collections::BTreeSet;

use jiff::civil::Date;

use super::context::{Books, Stop, sum};
use super::layout::Layout;
use super::money::exact;
use super::outcome::{Doubt, Format, LeftOut, ReadError, Reading, Transaction};

/// One statement of one account.
#[derive(Debug, Default)]
pub struct Part {
    pub account: String,
    /// Another currency than that of the books, if the statement names one. Its amounts may then be unread.
    pub foreign_currency: Option<String>,
    /// A line and the balance that it states.
    pub opening: Option<(usize, i64)>,
    pub closing: Option<(usize, i64)>,
    pub first_day: Option<Date>,
    pub last_day: Option<Date>,
    pub transactions: Vec<Transaction>,
    pub left_out: Vec<LeftOut>,
}

impl Part {
    /// Whether it is a second download of the same statement.
    fn repeats(&self, other: &Self) -> bool {
        let balances = |part: &Self| Some((part.opening?.1, part.closing?.1));
        balances(self).is_some()
            && balances(self) == balances(other)
            && self.last_day == other.last_day
            && self.transactions == other.transactions
    }

    pub(crate) fn note_currency(&mut self, code: &str, books: Books<'_>) {
        if !code.is_empty() && !code.eq_ignore_ascii_case(books.currency) {
            self.foreign_currency
                .get_or_insert_with(|| code.chars().take(8).collect());
        }
    }

    /// Reads an amount. Another currency may have more decimals, so its amounts count as zero.
    pub fn amount(&self, line: usize, text: &str, books: Books<'_>) -> Result<i64, ReadError> {
        let amount = self
            .foreign_currency
            .as_ref()
            .map(|_| 0)
            .or_else(|| exact(text, books));
        amount.ok_or_else(|| ReadError::Amount {
            line,
            cell: text.to_owned(),
        })
    }
}

/// Returns a transaction's date, if it was read and is plausible.
pub fn checked_date(
    date: Option<Date>,
    line: usize,
    text: &str,
    books: Books<'_>,
) -> Result<Date, ReadError> {
    let cell = text.to_owned();
    match date {
        Some(date) if books.is_plausible(date) => Ok(date),
        Some(_) => Err(ReadError::DateRange { line, cell }),
        None => Err(ReadError::Date { line, cell }),
    }
}

/// Returns the accounts' numbers, each once.
pub fn names(parts: &[Part]) -> Vec<String> {
    parts
        .iter()
        .map(|part| part.account.clone())
        .collect::<BTreeSet<_>>()
        .into_iter()
        .collect()
}

pub fn read(mut parts: Vec<Part>, format: Format, layout: &Layout) -> Result<Reading, Stop> {
    if parts.is_empty() {
        return Err(ReadError::NotAStatement.into());
    }
    choose_account(&mut parts, layout)?;
    if let Some(found) = parts.iter().find_map(|part| part.foreign_currency.clone()) {
        return Err(ReadError::Currency { found }.into());
    }
    parts.sort_by_cached_key(|part| {
        part.last_day
            .or_else(|| part.transactions.iter().map(|one| one.date).max())
    });
    parts.dedup_by(|part, previous| part.repeats(previous));
    let mut opening = None;
    let mut moved = 0_i64;
    let mut balances = 0;
    for part in &parts {
        let change = sum(part.transactions.iter().map(|one| one.amount));
        for (change, stated) in [(0, part.opening), (change, part.closing)] {
            moved = moved.saturating_add(change);
            let Some((line, found)) = stated else {
                continue;
            };
            let expected = opening
                .get_or_insert(found.saturating_sub(moved))
                .saturating_add(moved);
            if expected != found {
                return Err(ReadError::Unbalanced {
                    line,
                    expected,
                    found,
                }
                .into());
            }
            balances += 1;
        }
    }
    let transactions = parts.iter().flat_map(|part| &part.transactions);
    let transactions = transactions.filter(|one| one.amount != 0).cloned();
    let mut reading = Reading::new(format, transactions.collect(), opening)?;
    for part in parts {
        reading.first_day = part
            .first_day
            .map_or(reading.first_day, |day| day.min(reading.first_day));
        reading.last_day = part
            .last_day
            .map_or(reading.last_day, |day| day.max(reading.last_day));
        reading.left_out.extend(part.left_out);
    }
    reading.is_balance_checked = balances >= 2;
    Ok(reading)
}

fn choose_account(parts: &mut Vec<Part>, layout: &Layout) -> Result<(), Doubt> {
    let choices = names(parts);
    match layout
        .account
        .as_ref()
        .filter(|account| choices.contains(account))
    {
        Some(account) => parts.retain(|part| part.account == *account),
        None if choices.len() > 1 => return Err(Doubt::Account { choices }),
        None => {}
    }
    Ok(())
}
