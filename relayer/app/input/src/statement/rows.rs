//! Tells transactions from the other rows of a table, and reads their cells.

use jiff::civil::Date;

use super::context::{Books, Stop};
use super::currency;
use super::dates::{self, Written, is_date};
use super::layout::{Layout, Meaning, Role};
use super::money::{Mark, Money, is_unit};
use super::outcome::{Doubt, LeftOut, ReadError, Reason, Transaction};
use super::pending;
use super::table::{Row, SAMPLE, Table};
use super::vocabulary as known;
use crate::fold::{is_listed, key, mentions, words};

const AMOUNTS: [Role; 3] = [Role::Amount, Role::MoneyIn, Role::MoneyOut];

/// What a row's own words say that it is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Label {
    Opening,
    Closing,
    /// A balance at some other moment.
    Balance,
    Total,
}

/// A row with its cells read. Its direction is still to be settled.
#[derive(Debug, Clone)]
pub struct Entry<'a> {
    pub row: &'a Row,
    pub label: Option<Label>,
    /// The amount is that of the amount column or the money-in column, as written.
    pub transaction: Transaction,
    /// The money-out column, as written.
    pub money_out: i64,
    pub mark: Mark,
    /// The direction column, in lower case.
    pub word: String,
    pub fee: i64,
}

/// A row that is worth reading.
struct Kept<'a> {
    row: &'a Row,
    label: Option<Label>,
    /// The date of an earlier row, if the bank prints each date once. Empty for an undated balance.
    date: &'a str,
    /// Text that continues on the following rows.
    continued: Vec<&'a str>,
}

struct Cells<'a> {
    table: &'a Table,
    roles: Vec<Role>,
    /// The columns whose headings say that they count in cents.
    minor_units: Vec<usize>,
    /// PayPal's column, which says `Memo` for a completed row that moved no money.
    impact: Option<usize>,
    bank_id: Option<usize>,
    /// A second column of dates, which a pending row may leave empty.
    booking_date: Option<usize>,
}

/// Returns the transactions and stated balances, and the rows that are left out.
pub fn read<'a>(
    table: &'a Table,
    books: Books<'_>,
    layout: &mut Layout,
) -> Result<(Vec<Entry<'a>>, Vec<LeftOut>), Stop> {
    let is_minor = |column: &usize| mentions(&words(&table.headings[*column]), known::MINOR_UNITS);
    let cells = Cells {
        table,
        roles: layout.roles.clone(),
        booking_date: pending::booking_column(table, layout),
        minor_units: (0..table.headings.len()).filter(is_minor).collect(),
        impact: table
            .headings
            .iter()
            .position(|heading| key(heading) == "balanceimpact"),
        bank_id: (table.headings.iter())
            .position(|heading| is_listed(known::BANK_ID, &key(heading))),
    };
    let (kept, left_out) = cells.sort(layout)?;
    currency::check(table, &cells.roles, kept.iter().map(|one| one.row), books)?;
    let decimal_mark = cells.decimal_mark(&kept, books, layout)?;
    let dated = kept.iter().filter(|one| !one.date.is_empty());
    let dated: Vec<_> = dated.map(|one| (one.row.line, one.date)).collect();
    let dates = dates::read_all(&dated, &cells.other_dates(), books, &mut layout.date_order)?;
    let mut dates = dates.into_iter();
    let mut entries = Vec::new();
    for one in &kept {
        let date = (!one.date.is_empty()).then(|| dates.next()).flatten();
        entries.push(cells.entry(one, date.unwrap_or(Date::ZERO), books, decimal_mark)?);
    }
    Ok((entries, left_out))
}

/// Returns the label of a cell that has no other words, such as `Opening balance as of 1 May`.
fn label(cell: &str) -> Option<Label> {
    let mut words = words(cell.get(..80).unwrap_or(cell));
    let is_number = |word: &String| word.starts_with(|one: char| one.is_ascii_digit());
    let has = |words: &[String], list| words.iter().any(|word| is_listed(list, word));
    let is_balance = has(&words, known::BALANCE_LABEL) || has(&words, known::BALANCE_COMPOUND);
    let label = match () {
        () if is_balance && has(&words, known::OPENING) => Label::Opening,
        () if is_balance && has(&words, known::CLOSING) => Label::Closing,
        () if is_balance => Label::Balance,
        () if has(&words, known::TOTAL) => Label::Total,
        () => return None,
    };
    let lists = [
        known::BALANCE_LABEL,
        known::OPENING,
        known::CLOSING,
        known::TOTAL,
        known::LABEL_FILLERS,
    ];
    words.retain(|word| !is_number(word) && !is_unit(word) && !is_date(&format!("1 {word} 2000")));
    (words
        .iter()
        .all(|word| lists.iter().any(|list| is_listed(list, word))))
    .then_some(label)
}

impl<'a> Cells<'a> {
    fn columns(&self, role: Role) -> impl Iterator<Item = usize> {
        (0..self.roles.len()).filter(move |column| self.roles[*column] == role)
    }

    /// A lone dash stands for an empty cell, except as a direction.
    fn cell(&self, row: &'a Row, role: Role) -> &'a str {
        let cell = self
            .columns(role)
            .next()
            .map_or("", |column| row.cell(column));
        match cell {
            "-" | "–" | "--" if role != Role::Direction => "",
            _ => cell,
        }
    }

    fn texts(&self, row: &'a Row, role: Role) -> Vec<&'a str> {
        let cells = self.columns(role).map(|column| row.cell(column));
        cells
            .filter(|cell| cell.contains(char::is_alphanumeric))
            .collect()
    }

    fn has_amount(&self, row: &'a Row) -> bool {
        (AMOUNTS.iter()).any(|role| Money::parse(self.cell(row, *role)).is_some())
    }

    /// Returns why a row is left out without being read.
    fn reason(
        &self,
        row: &'a Row,
        label: Option<Label>,
        layout: &Layout,
    ) -> Result<Option<Reason>, Doubt> {
        let date = self.cell(row, Role::Date);
        let is_dated = is_date(date);
        let has_fee = Money::parse(self.cell(row, Role::Fee)).is_some();
        let is_blank = AMOUNTS.iter().all(|role| self.cell(row, *role).is_empty()) && !has_fee;
        Ok(match label {
            Some(Label::Opening | Label::Closing) => None,
            Some(Label::Balance) => Some(Reason::Balance),
            Some(Label::Total) if !is_dated => Some(Reason::Total),
            _ if is_listed(known::NOT_BOOKED, &key(date)) => Some(Reason::NotBooked),
            _ if is_blank || !is_dated && !self.has_amount(row) => Some(Reason::NoAmount),
            _ if !self.is_booked(row, layout)? => Some(Reason::NotBooked),
            // The row has a transaction date, but no booking date yet.
            _ if date.is_empty() && row.is_data() => Some(Reason::NotBooked),
            _ => None,
        })
    }

    fn sort(&self, layout: &Layout) -> Result<(Vec<Kept<'a>>, Vec<LeftOut>), Stop> {
        let mut kept: Vec<Kept<'a>> = Vec::new();
        let mut left_out = Vec::new();
        // Sorting a sheet can move its headings below some transactions.
        let above = self.table.titles.iter().filter(|row| {
            row.cells.len() == self.roles.len()
                && is_date(self.cell(row, Role::Date))
                && self.has_amount(row)
        });
        let last_balance =
            (self.table.rows.iter()).rfind(|row| !self.cell(row, Role::Balance).is_empty());
        let mut previous_line = 0;
        for row in above.chain(&self.table.rows) {
            let mut date = self.cell(row, Role::Date);
            let is_dated = is_date(date);
            self.check_shape(row, is_dated)?;
            let label = self.label(row, is_dated);
            let reason = self.reason(row, label, layout)?;
            if reason == Some(Reason::NoAmount) {
                if is_dated && self.has_stray_amount(row) {
                    return Err(Doubt::Columns.into());
                }
                let texts = [Role::Party, Role::Description]
                    .map(|role| self.texts(row, role))
                    .concat();
                let is_only_text =
                    texts.len() == row.cells.iter().filter(|cell| !cell.is_empty()).count();
                if let Some(last) = kept
                    .last_mut()
                    .filter(|_| is_only_text && row.line == previous_line + 1)
                {
                    last.continued.extend(texts);
                    previous_line = row.line;
                    continue;
                }
            }
            if let Some(reason) = reason {
                left_out.push(LeftOut::new(row.line, reason, &row.text()));
                continue;
            }
            if label.is_some() && !is_dated {
                date = "";
            } else if date.is_empty() {
                // Only a later balance can confirm that an undated row is a transaction.
                let is_confirmed = last_balance.is_some_and(|last| last.line >= row.line);
                let earlier = kept.last().map(|last| last.date);
                date = earlier
                    .filter(|date| is_confirmed && !date.is_empty())
                    .ok_or(ReadError::Date {
                        line: row.line,
                        cell: String::new(),
                    })?;
            }
            previous_line = row.line;
            let continued = Vec::new();
            kept.push(Kept {
                row,
                label,
                date,
                continued,
            });
        }
        Ok((kept, left_out))
    }

    /// Refuses a transaction whose cells may be under the wrong headings.
    fn check_shape(&self, row: &'a Row, is_dated: bool) -> Result<(), ReadError> {
        let has_extra = row
            .cells
            .iter()
            .skip(self.roles.len())
            .any(|cell| !cell.is_empty());
        // Some banks don't quote their last column. That is harmless, unless a decimal comma split an amount.
        let is_whole = |role: &Role| self.cell(row, *role).contains(['.', ',']);
        let is_harmless = self.roles.last() == Some(&Role::Description)
            && (!self.table.is_split_by_commas || AMOUNTS.iter().any(is_whole));
        // A row in another delimiter is one cell that starts with a date.
        let is_unsplit = || {
            let first = row
                .cell(0)
                .split([',', ';', '\t'])
                .next()
                .unwrap_or_default();
            !is_dated && is_date(first.trim_matches('"'))
        };
        let is_suspect = row.is_broken || has_extra && !is_harmless;
        if is_suspect && (is_dated || row.is_data())
            || self.roles.first() == Some(&Role::Date) && is_unsplit()
        {
            return Err(ReadError::Cells { line: row.line });
        }
        Ok(())
    }

    fn label(&self, row: &'a Row, is_dated: bool) -> Option<Label> {
        let mut texts = [Role::Party, Role::Description]
            .map(|role| self.texts(row, role))
            .concat();
        let is_certain = |cell: &String| is_listed(known::CERTAIN_LABELS, &key(cell));
        if !is_dated || texts.is_empty() || row.cells.iter().any(is_certain) {
            return row.cells.iter().find_map(|cell| label(cell));
        }
        texts.retain(|text| text.contains(char::is_alphabetic));
        // A payment's reference can be `Final balance`. Such a row also names its payee, or changes the balance.
        let labels: Vec<_> = texts.into_iter().map(label).collect();
        let label = labels
            .first()
            .copied()
            .flatten()
            .filter(|_| !labels.contains(&None))?;
        let size = |role| Some(Money::parse(self.cell(row, role))?.units(3, '.')?.abs());
        let amount = AMOUNTS
            .into_iter()
            .filter_map(size)
            .find(|amount| *amount != 0);
        let changes_balance =
            (amount.zip(size(Role::Balance))).is_some_and(|(amount, balance)| amount != balance);
        (label == Label::Total || !changes_balance).then_some(label)
    }

    fn is_booked(&self, row: &'a Row, layout: &Layout) -> Result<bool, Doubt> {
        let word = self.cell(row, Role::Status).to_lowercase();
        let answer = layout.words.get(&word).copied();
        match answer.or_else(|| pending::usual_meaning(&word)) {
            _ if self.impact.is_some_and(|column| row.cell(column) == "Memo") => Ok(false),
            _ if word.is_empty() => self.is_booked_by_date(row, layout),
            Some(meaning) => Ok(meaning != Meaning::NotBooked),
            None => Err(Doubt::Word {
                column: self.columns(Role::Status).next().unwrap_or_default(),
                word,
                choices: vec![Meaning::Booked, Meaning::NotBooked],
            }),
        }
    }

    /// Asks about a row that has neither a booking date nor a balance.
    fn is_booked_by_date(&self, row: &'a Row, layout: &Layout) -> Result<bool, Doubt> {
        match self.booking_date {
            Some(column)
                if !is_date(row.cell(column))
                    && is_date(self.cell(row, Role::Date))
                    && self.cell(row, Role::Balance).is_empty() =>
            {
                Ok(layout.undated.ok_or(Doubt::Undated { column })? == Meaning::Booked)
            }
            _ => Ok(true),
        }
    }

    /// Whether the only column of amounts has an unnamed neighbour that holds this row's money.
    fn has_stray_amount(&self, row: &Row) -> bool {
        let neighbours = self
            .columns(Role::Amount)
            .flat_map(|at| [at.saturating_sub(1), at + 1]);
        let mut unnamed = neighbours.filter(|at| {
            self.roles.get(*at) == Some(&Role::Ignored) && self.table.headings[*at].is_empty()
        });
        unnamed.any(|at| Money::parse(row.cell(at)).is_some_and(Money::looks_like_money))
    }

    /// Returns the mark by which `1,500` is read.
    fn decimal_mark(
        &self,
        kept: &[Kept<'a>],
        books: Books<'_>,
        layout: &mut Layout,
    ) -> Result<char, Doubt> {
        let cells = kept
            .iter()
            .flat_map(|one| Role::MONEY.map(|role| self.cell(one.row, role)));
        let amounts: Vec<_> = cells
            .filter_map(|cell| Some((cell, Money::parse(cell)?)))
            .collect();
        let is_shown = |mark: &char| {
            amounts
                .iter()
                .any(|(_, money)| money.decimal_mark() == Some(*mark))
        };
        if let [mark] = ['.', ','].into_iter().filter(is_shown).collect::<Vec<_>>()[..] {
            layout.decimal_mark = Some(mark);
        }
        let ambiguous = amounts.iter().find(|(_, money)| money.is_ambiguous());
        match (layout.decimal_mark, ambiguous) {
            (Some(','), _) => Ok(','),
            (Some(_), _) | (None, None) => Ok('.'),
            // A currency without decimals has only thousands.
            (None, Some((cell, _))) if books.decimals == 0 => {
                Ok(if cell.contains(',') { '.' } else { ',' })
            }
            (None, Some((cell, _))) => Err(Doubt::DecimalMark {
                cell: (*cell).to_owned(),
            }),
        }
    }

    /// Returns the dates with a full year in the titles and the unused columns.
    fn other_dates(&self) -> Vec<Written> {
        let titles = self.table.titles.iter().flat_map(|row| &row.cells);
        let rows = self.table.rows.iter().take(SAMPLE);
        let unused =
            rows.flat_map(|row| self.columns(Role::Ignored).map(|column| row.cell(column)));
        let cells = titles.flat_map(|cell| cell.split(' ')).chain(unused);
        let dates = cells
            .filter(|cell| cell.contains(['/', '-']))
            .filter_map(Written::parse);
        let has_full_year = |date: &Written| {
            matches!(
                date,
                Written::Numbers {
                    numbers: [.., 1000..=9999],
                    ..
                }
            )
        };
        dates.filter(has_full_year).collect()
    }

    fn entry(
        &self,
        kept: &Kept<'a>,
        date: Date,
        books: Books<'_>,
        decimal_mark: char,
    ) -> Result<Entry<'a>, ReadError> {
        let row = kept.row;
        let amount = |role| {
            let cell = self.cell(row, role);
            let is_minor = |column: usize| self.minor_units.contains(&column);
            let decimals = if self.columns(role).any(is_minor) {
                0
            } else {
                books.decimals
            };
            match Money::parse(cell).and_then(|money| money.units(decimals, decimal_mark)) {
                None if cell.is_empty() || kept.date.is_empty() => Ok(None),
                None if role == Role::Balance && !cell.contains(char::is_numeric) => Ok(None),
                None => Err(ReadError::Amount {
                    line: row.line,
                    cell: cell.to_owned(),
                }),
                units => Ok(units),
            }
        };
        let mut texts = self.texts(row, Role::Description);
        texts.extend(row.cells.iter().skip(self.roles.len()).map(String::as_str));
        texts.extend(&kept.continued);
        let party = self.texts(row, Role::Party).join(" ");
        let written = amount(Role::Amount)?.or(amount(Role::MoneyIn)?);
        let mut transaction = Transaction::new(date, written.unwrap_or_default(), &party, &texts);
        transaction.balance = amount(Role::Balance)?;
        transaction
            .bank_id
            .extend(self.bank_id.map(|column| row.cell(column)));
        let money_out = amount(Role::MoneyOut)?;
        let has_value = written.or(money_out).or(transaction.balance).is_some();
        Ok(Entry {
            row,
            label: kept
                .label
                .map(|label| if has_value { label } else { Label::Balance }),
            transaction,
            money_out: money_out.unwrap_or_default(),
            mark: Money::parse(self.cell(row, Role::Amount)).map_or(Mark::None, |money| money.mark),
            word: self.cell(row, Role::Direction).to_lowercase(),
            fee: amount(Role::Fee)?.unwrap_or_default(),
        })
    }
}
