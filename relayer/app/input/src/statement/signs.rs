//! Lists the ways in which a table's amounts can be signed. The balance chooses among them, or else the treasurer.

use std::collections::BTreeSet;

use super::balance::{self, Stated, Step};
use super::context::{layout_id, sum};
use super::layout::{Layout, Meaning, Role, Signs};
use super::money::{Mark, Money};
use super::outcome::{Doubt, UnsignedRow};
use super::rows::Entry;
use super::table::{Row, Table};
use super::vocabulary as known;
use crate::fold::{is_listed, key, mentions, words};

/// A few round amounts without signs are ordinary in a quiet month, so they are shown as income for the treasurer to
/// confirm. More suggest that the file leaves out its signs.
const MAX_UNSIGNED_ROWS: usize = 3;

pub struct Options {
    /// Each has a signed amount for every entry. The most likely is first.
    pub amounts: Vec<Vec<i64>>,
    /// What to ask unless the balance confirms one of them.
    pub doubt: Option<Doubt>,
    /// Whether the amounts only seem to be income. Unless the balance confirms that, the treasurer must.
    pub is_assumed: bool,
}

impl Options {
    fn certain(amounts: Vec<i64>) -> Self {
        Self {
            amounts: vec![amounts],
            doubt: None,
            is_assumed: false,
        }
    }
}

pub struct Signer<'a> {
    pub table: &'a Table,
    pub entries: &'a [Entry<'a>],
    pub stated: Stated,
    /// One unit of the currency, in its smallest unit.
    pub whole_unit: i64,
}

/// Returns the meaning of a word in the direction column, if it has only one.
pub fn meaning(word: &str, layout: &Layout) -> Option<Meaning> {
    match layout.words.get(word) {
        Some(meaning) => Some(*meaning),
        None if word == "+" || is_listed(known::IN, &key(word)) => Some(Meaning::In),
        None if word == "-" || is_listed(known::OUT, &key(word)) => Some(Meaning::Out),
        None => None,
    }
}

pub(crate) fn ask_word(column: usize, word: &str) -> Doubt {
    Doubt::Word {
        column,
        word: word.to_owned(),
        choices: vec![Meaning::In, Meaning::Out],
    }
}

/// A word in the direction column may also mark rows that moved no money.
pub(crate) fn ask_direction(column: usize, word: &str) -> Doubt {
    let mut choices = vec![Meaning::In, Meaning::Out];
    choices.extend((!word.is_empty()).then_some(Meaning::NotBooked));
    Doubt::Word {
        column,
        word: word.to_owned(),
        choices,
    }
}

fn negated(amounts: &[i64]) -> Vec<i64> {
    amounts.iter().map(|amount| -amount).collect()
}

impl Signer<'_> {
    /// Adds the direction words that it works out to the layout.
    pub fn options(&self, layout: &mut Layout) -> Result<Options, Doubt> {
        let written: Vec<_> = self
            .entries
            .iter()
            .map(|entry| entry.transaction.amount)
            .collect();
        self.limit_answers_to_file(layout);
        if let Some(amounts) = self.by_rows(layout)? {
            return Ok(Options::certain(amounts));
        }
        let Some(amount_column) = layout.column(Role::Amount) else {
            let money_out: Vec<_> = self.entries.iter().map(|entry| entry.money_out).collect();
            return Ok(self.two_sides(&written, &money_out, layout));
        };
        if let Some(direction) = layout.column(Role::Direction) {
            return self.by_words(direction, &written, layout);
        }
        let count = |marks: &[Mark]| {
            self.entries
                .iter()
                .filter(|entry| marks.contains(&entry.mark))
                .count()
        };
        let has_negatives = written.iter().any(|amount| *amount < 0);
        if count(&[Mark::Credit, Mark::Plus]) > 0 && !has_negatives && count(&[Mark::None]) > 0 {
            // Only money in is marked.
            return Ok(Options {
                amounts: vec![self.negate_unmarked(), written.clone()],
                doubt: None,
                is_assumed: false,
            });
        }
        if count(&[Mark::Credit, Mark::Debit]) > 0
            || count(&[Mark::Plus]) > 0 && layout.signs.is_none()
        {
            return Ok(Options::certain(written));
        }
        if layout.signs.is_none() && self.is_card(&written) {
            return Err(self.ask_amounts(&written, layout));
        }
        let mut options = match layout.signs {
            Some(Signs::PositiveIsOut) => Options::certain(negated(&written)),
            Some(Signs::PositiveIsIn) => Options::certain(written.clone()),
            Some(Signs::Mixed) | None => Options {
                doubt: self
                    .is_doubtful(&written, layout)
                    .then(|| self.ask_amounts(&written, layout)),
                amounts: vec![written.clone()],
                is_assumed: !has_negatives && !self.shows_signs(amount_column, layout),
            },
        };
        let is_explained =
            |amounts: &[i64]| balance::fit(&self.steps(amounts), self.stated).is_ok();
        if !has_negatives && !is_explained(&written) && !is_explained(&options.amounts[0]) {
            options
                .amounts
                .extend(self.by_balance(amount_column, &written, layout)?);
        } else if options.is_assumed && self.may_begin_with_payment(&written) {
            let answered = self.by_balance(amount_column, &written, layout)?;
            options.amounts.splice(..0, answered);
        }
        Ok(options)
    }

    /// Returns the amounts, reading each one without a mark as money out.
    fn negate_unmarked(&self) -> Vec<i64> {
        let signed = self.entries.iter().map(|entry| match entry.mark {
            Mark::None => -entry.transaction.amount,
            _ => entry.transaction.amount,
        });
        signed.collect()
    }

    /// Whether the amounts are in one column, without any sign or word for their direction.
    fn is_unsigned(&self, layout: &Layout) -> bool {
        layout.roles.contains(&Role::Amount)
            && !layout.roles.contains(&Role::Direction)
            && self.entries.iter().all(|entry| entry.mark == Mark::None)
    }

    /// Forgets the answers about another file without signs, and ties any coming answer to this one.
    fn limit_answers_to_file(&self, layout: &mut Layout) {
        let rows = self.table.rows.iter();
        let rows: Vec<_> = rows
            .map(|row| format!("{} {}", row.line, row.cells.join("\t")))
            .collect();
        let file = layout_id(&rows.join("\n"));
        if layout
            .unsigned_file
            .take_if(|known| *known != file)
            .is_some()
        {
            layout.signs = None;
            layout.directions.clear();
        }
        if !self.is_unsigned(layout) {
            layout.signs.take_if(|signs| *signs == Signs::Mixed);
            layout.directions.clear();
        } else if matches!(layout.signs, Some(Signs::Mixed) | None) {
            layout.unsigned_file = Some(file);
        }
    }

    /// Takes each sign from the treasurer, if she has said that the rows go both ways.
    fn by_rows(&self, layout: &Layout) -> Result<Option<Vec<i64>>, Doubt> {
        match layout.signs {
            Some(Signs::Mixed) => return Err(self.ask_directions()),
            None if !layout.directions.is_empty() => {}
            _ => return Ok(None),
        }
        let signed = |entry: &Entry<'_>| match layout.directions.get(&entry.row.line) {
            Some(Meaning::In) => Ok(entry.transaction.amount),
            Some(Meaning::Out) => Ok(-entry.transaction.amount),
            _ => Err(self.ask_directions()),
        };
        let amounts = self.entries.iter().map(signed);
        amounts.collect::<Result<_, _>>().map(Some)
    }

    fn ask_directions(&self) -> Doubt {
        let rows = self.entries.iter().map(|entry| UnsignedRow {
            line: entry.row.line,
            date: entry.transaction.date.to_string(),
            description: entry.transaction.description.chars().take(120).collect(),
            amount: entry.transaction.amount,
        });
        Doubt::Directions {
            rows: rows.collect(),
        }
    }

    /// Asks about all rows at once.
    pub(crate) fn ask_income(&self) -> Doubt {
        let first = &self.entries[0];
        Doubt::Income {
            line: first.row.line,
            description: first.transaction.description.clone(),
            amount: first.transaction.amount,
            count: self.entries.len(),
            total: sum(self.entries.iter().map(|entry| entry.transaction.amount)),
        }
    }

    /// Asks what the amount column means. One row can settle that only if the file has signs.
    pub(crate) fn ask_amounts(&self, amounts: &[i64], layout: &Layout) -> Doubt {
        if self.is_unsigned(layout) {
            self.ask_income()
        } else {
            self.ask_signs(amounts)
        }
    }

    /// Whether the oldest row, whose direction no balance shows, is described like a payment.
    fn may_begin_with_payment(&self, written: &[i64]) -> bool {
        let raised = balance::directions(&self.steps(written), self.stated).unwrap_or_default();
        self.entries.iter().zip(raised).any(|(entry, is_raised)| {
            let words = words(&entry.transaction.description);
            is_raised.is_none()
                && mentions(&words, known::SPENDING)
                && !mentions(&words, known::INCOME)
        })
    }

    /// Whether something besides the booked amounts shows that a positive one is income, such as a pending payment's minus.
    fn shows_signs(&self, amount_column: usize, layout: &Layout) -> bool {
        let status = layout.column(Role::Status);
        let is_signed = |row: &Row| {
            status.is_some_and(|status| !row.cell(status).is_empty())
                && Money::parse(row.cell(amount_column)).is_some_and(Money::is_negative)
        };
        layout.has_minus_signs || self.is_receipts(layout) || self.table.rows.iter().any(is_signed)
    }

    /// Whether the file is a payment service's report of customers' payments, with its fee for each.
    fn is_receipts(&self, layout: &Layout) -> bool {
        self.has_heading(known::RECEIPTS) && layout.roles.contains(&Role::Fee)
    }

    pub fn steps(&self, amounts: &[i64]) -> Vec<Step> {
        let step = |(entry, change): (&Entry<'_>, &i64)| Step {
            line: entry.row.line,
            date: entry.transaction.date,
            change: *change,
            balance: entry.transaction.balance,
        };
        self.entries.iter().zip(amounts).map(step).collect()
    }

    /// Asks about the first positive amount.
    fn ask_signs(&self, amounts: &[i64]) -> Doubt {
        let index = amounts
            .iter()
            .position(|amount| *amount > 0)
            .unwrap_or_default();
        Doubt::Signs {
            line: self.entries[index].row.line,
            description: self.entries[index].transaction.description.clone(),
            amount: amounts[index],
        }
    }

    /// Signs amounts that are split into money in and money out. A bank may write either side with minus signs, and an
    /// amount with the other sign is then a reversal.
    fn two_sides(&self, money_in: &[i64], money_out: &[i64], layout: &Layout) -> Options {
        let count =
            |side: &[i64], sign| side.iter().filter(|amount| amount.signum() == sign).count();
        let (positive, negative) = (count(money_out, 1), count(money_out, -1));
        let mut doubt = None;
        let mut out_factor = if negative > positive { 1 } else { -1 };
        if positive.min(negative) * 3 > positive.max(negative) {
            match layout.signs {
                Some(Signs::PositiveIsIn) => out_factor = 1,
                Some(Signs::PositiveIsOut) => out_factor = -1,
                Some(Signs::Mixed) | None => doubt = Some(self.ask_signs(money_out)),
            }
        }
        let mut in_factor = 1;
        let in_column = layout.column(Role::MoneyIn).or(layout.column(Role::Amount));
        let has_both_sides =
            layout.roles.contains(&Role::MoneyOut) || layout.roles.contains(&Role::Direction);
        if has_both_sides && out_factor == -1 && count(money_in, -1) > count(money_in, 1) {
            match layout.words.get("-") {
                Some(Meaning::In) => in_factor = -1,
                Some(_) => {}
                None => doubt = doubt.or(in_column.map(|column| ask_word(column, "-"))),
            }
        }
        let signed = |in_factor: i64, out_factor: i64| {
            let rows = money_in.iter().zip(money_out);
            rows.map(|(came, went)| came * in_factor + went * out_factor)
                .collect::<Vec<_>>()
        };
        let mut amounts = vec![signed(in_factor, out_factor)];
        amounts.extend((negative > 0).then(|| signed(in_factor, -out_factor)));
        amounts.extend((count(money_in, -1) > 0).then(|| signed(-in_factor, out_factor)));
        Options {
            amounts,
            doubt,
            is_assumed: false,
        }
    }

    fn by_words(
        &self,
        column: usize,
        written: &[i64],
        layout: &mut Layout,
    ) -> Result<Options, Doubt> {
        self.learn_words(column, written, layout);
        let mut money_in = vec![0; written.len()];
        let mut money_out = money_in.clone();
        for (index, entry) in self.entries.iter().enumerate() {
            match meaning(&entry.word, layout) {
                Some(Meaning::In) => money_in[index] = written[index],
                Some(Meaning::Out) => money_out[index] = written[index],
                _ => return Err(ask_direction(column, &entry.word)),
            }
        }
        Ok(self.two_sides(&money_in, &money_out, layout))
    }

    /// Works out single letters from each other, a blank from the only mark, and any word from the balance.
    fn learn_words(&self, column: usize, written: &[i64], layout: &mut Layout) {
        let used: BTreeSet<_> = self
            .entries
            .iter()
            .map(|entry| entry.word.as_str())
            .collect();
        let is_explicit = is_listed(known::DIRECTION, &key(&self.table.headings[column]));
        let mut learned = Vec::new();
        for [money_in, money_out] in known::LETTER_PAIRS {
            let has_both = used.contains(money_in) && used.contains(money_out);
            let has_no_other = used.iter().all(|word| [money_in, money_out].contains(word));
            if has_both || is_explicit && has_no_other {
                learned.extend([(money_in, Meaning::In), (money_out, Meaning::Out)]);
            }
        }
        match used.iter().copied().collect::<Vec<_>>()[..] {
            ["", "cr" | "credit" | "+"] => learned.push(("", Meaning::Out)),
            ["", "dr" | "debit" | "-"] => learned.push(("", Meaning::In)),
            _ => {}
        }
        // A word that goes both ways is learned wrongly here, and then fails the check of the balance.
        let raised = balance::directions(&self.steps(written), self.stated).unwrap_or_default();
        for (entry, is_raised) in self.entries.iter().zip(raised) {
            let meaning =
                is_raised.map(|is_raised| if is_raised { Meaning::In } else { Meaning::Out });
            learned.extend(meaning.map(|meaning| (entry.word.as_str(), meaning)));
        }
        for (word, learned) in learned {
            if meaning(word, layout).is_none() {
                layout.words.insert(word.to_owned(), learned);
            }
        }
    }

    /// Takes each sign from the change of the balance. Only the treasurer can say which way the oldest row went.
    fn by_balance(
        &self,
        column: usize,
        written: &[i64],
        layout: &Layout,
    ) -> Result<Option<Vec<i64>>, Doubt> {
        let Some(raised) = balance::directions(&self.steps(written), self.stated) else {
            return Ok(None);
        };
        let signed = self.entries.iter().zip(raised).map(|(entry, is_raised)| {
            let transaction = &entry.transaction;
            let word = format!("{} {}", transaction.date, entry.row.cell(column));
            let answer = layout
                .words
                .get(&word)
                .map(|meaning| *meaning == Meaning::In);
            match is_raised.or(answer) {
                Some(true) => Ok(transaction.amount),
                Some(false) => Ok(-transaction.amount),
                None => Err(ask_word(column, &word)),
            }
        });
        signed.collect::<Result<_, _>>().map(Some)
    }

    /// Whether a row with a positive amount fills a column that has one of these headings.
    fn has_heading(&self, list: &str) -> bool {
        let is_used = |column: usize| {
            let mut positive = self
                .entries
                .iter()
                .filter(|entry| entry.transaction.amount > 0);
            positive.any(|entry| !entry.row.cell(column).is_empty())
        };
        let mut headings = self.table.headings.iter().enumerate();
        headings.any(|(column, heading)| mentions(&words(heading), list) && is_used(column))
    }

    /// Whether the file looks like a card statement with positive purchases. Its balance, being a debt, would agree.
    fn is_card(&self, written: &[i64]) -> bool {
        let positive = written.iter().filter(|amount| **amount > 0).count();
        let is_repayment = |entry: &Entry<'_>| {
            entry.transaction.amount < 0
                && mentions(&words(&entry.transaction.description), known::REPAYMENT)
        };
        positive * 2 >= written.len()
            && (self.has_heading(known::CARD) || self.entries.iter().any(is_repayment))
    }

    /// Whether anything suggests that a positive amount isn't money in.
    fn is_doubtful(&self, written: &[i64], layout: &Layout) -> bool {
        let mut agreeing = 0;
        let mut disagreeing = 0;
        for entry in self.entries {
            let words = words(&entry.transaction.description);
            let is_positive = entry.transaction.amount > 0;
            // A group also pays dues and salaries, so a negative row with such a word shows nothing.
            if mentions(&words, known::INCOME) {
                agreeing += usize::from(is_positive);
            } else if mentions(&words, known::SPENDING) {
                agreeing += usize::from(!is_positive);
                disagreeing += usize::from(is_positive);
            }
        }
        // Prices have cents more often than dues and gifts do.
        let prices = written
            .iter()
            .filter(|amount| **amount > 0 && **amount % self.whole_unit != 0)
            .count();
        let negative = written.iter().filter(|amount| **amount < 0).count();
        if negative > 0 {
            return disagreeing >= 2 && disagreeing > agreeing
                || agreeing == 0 && prices > negative;
        }
        if self.is_receipts(layout) {
            return false;
        }
        let says_out = |entry: &Entry<'_>| {
            entry
                .row
                .cells
                .iter()
                .any(|cell| is_listed(known::OUT, &key(cell)))
        };
        let heading = layout
            .column(Role::Amount)
            .map(|column| words(&self.table.headings[column]));
        let is_named = heading.is_some_and(|heading| mentions(&heading, known::AMOUNT));
        let has_unread_words = |entry: &Entry<'_>| {
            let mut cells = entry.row.cells.iter().zip(&layout.roles);
            cells.any(|(cell, role)| *role == Role::Ignored && cell.contains(char::is_alphabetic))
        };
        let is_plain = written.len() <= MAX_UNSIGNED_ROWS
            && prices == 0
            && !self.entries.iter().any(has_unread_words);
        let is_usual = if layout.has_minus_signs {
            prices == 0
        } else {
            is_plain
        };
        !is_named && !layout.has_minus_signs
            || disagreeing > 0
            || self.entries.iter().any(says_out)
            || !is_usual && agreeing * 2 < written.len()
    }
}
