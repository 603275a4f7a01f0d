//! Reads a list that has headings.

use std::collections::BTreeSet;

use folkmoot_api::msg::Standing;

use super::cells::{Row, is_blank, is_declaration};
use super::guess::{self, MAX_COLUMNS};
use super::headings::Headings;
use super::lapse::Lapses;
use super::list::{Member, MemberList};
use super::meaning::{Chooser, Meaning, Meanings};
use super::problem::{Column, Fault, Notice};
use super::values::{self, emails, has_wallet, is_wallet};
use super::{details, statuses};

/// The position of each column that is read.
struct Columns {
    /// One column, or the first name and the last names.
    name: Vec<usize>,
    wallet: Option<usize>,
    email: Option<usize>,
    standing: Option<usize>,
    weight: Option<usize>,
    meanings: Meanings,
}

/// Without a chooser, only the columns of a seat are read, and the others are searched for reasons to warn.
pub fn read(
    text: &str,
    headings: &Headings<'_>,
    chooser: Option<Chooser<'_>>,
    list: &mut MemberList,
) {
    let mut skipped = titles(text, headings.line, list);
    let mut rows = rows(headings, &mut skipped, list);
    let (mut meanings, mut assumptions) = guess::people(headings, &rows);
    if let Some(chooser) = chooser.filter(|_| !rows.is_empty()) {
        list.columns = guess::choose(headings, &rows, &mut meanings, chooser);
        assumptions.clear();
    }
    let totals = rows.extract_if(.., |row| details::is_total(&meanings, row));
    skipped.extend(totals.map(|row| row.line));
    list.note(Notice::SkippedLines, skipped);
    list.notices.extend(assumptions);
    let columns = Columns::new(meanings);
    if columns.name.is_empty() {
        list.add(headings.line.max(1), Err(Fault::UnknownColumns));
        return;
    }
    let mut ignored = columns.ignored(&rows);
    if let Some(fault) = columns.second_table(headings, &rows, &ignored) {
        list.add(headings.line, Err(fault));
        return;
    }
    ignored.retain(|column| {
        let mut filled = rows.iter().filter(|row| row.cell(*column).is_some());
        filled.any(|row| columns.wallet_in(row) != Some(*column))
    });
    let named = ignored.iter().map(|column| headings.name_of(*column));
    list.note(Notice::IgnoredColumns, named.collect());
    if columns.standing.is_none() {
        let mut rows = rows.iter();
        list.notices
            .extend(rows.find_map(|row| ignored_standing(headings, row, &ignored)));
    }
    if chooser.is_some() {
        add_rows(headings, &columns, &rows, list, |member, _| Ok(member));
        list.questions = statuses::of_chosen(headings, &columns.meanings, &rows);
        return;
    }
    let lapses = Lapses::of(headings, &ignored);
    let mut lapsed = Vec::new();
    add_rows(headings, &columns, &rows, list, |member, row| {
        let member = lapses.mark(check_standing(member, headings, row)?, row);
        lapsed.extend(member.lapsed.is_some().then_some(row.line));
        Ok(member)
    });
    rows.retain(|row| lapsed.binary_search(&row.line).is_err());
    for &column in ignored.iter().take(MAX_COLUMNS) {
        list.questions
            .extend(statuses::of_unread(headings, column, &rows));
    }
    list.note(Notice::Lapsed, lapsed);
}

fn add_rows(
    headings: &Headings<'_>,
    columns: &Columns,
    rows: &[Row],
    list: &mut MemberList,
    mut check: impl FnMut(Member, &Row) -> Result<Member, Fault>,
) {
    // `#1`, `#2` and so on in a column of their own are member numbers.
    let is_numbered = !columns.name.contains(&0) && rows.iter().all(|row| row.has_hash);
    let allows_paper =
        columns.wallet.is_none() && (columns.email.is_some() || !list.columns.is_empty());
    for row in rows {
        let member = if row.has_hash && !is_numbered {
            Err(Fault::Commented)
        } else {
            columns
                .member(headings, row)
                .and_then(|member| check(member, row))
        };
        if let Ok(member) = &member
            && allows_paper
            && member.email.is_none()
        {
            list.keep_without_email(member.clone());
        }
        list.add(row.line, member);
    }
}

/// Warns about a contributor or an observer under a heading that may mean something else, such as `notes`.
fn ignored_standing(
    headings: &Headings<'_>,
    row: &Row,
    ignored: &BTreeSet<usize>,
) -> Option<Notice> {
    let mut cells = row
        .non_voting()
        .filter(|(column, _)| ignored.contains(column));
    cells.find_map(|(column, value)| match headings.name_of(column) {
        Column::Heading(column) => Some(Notice::IgnoredStanding {
            line: row.line,
            column,
            value: value.to_owned(),
        }),
        Column::Number(_) => None,
    })
}

/// Refuses to give a vote to a member who is called a contributor or an observer in a column without a heading.
fn check_standing(member: Member, headings: &Headings<'_>, row: &Row) -> Result<Member, Fault> {
    let unheaded = row
        .non_voting()
        .find(|(column, _)| headings.cells.get(*column).is_none_or(String::is_empty));
    match unheaded {
        Some((column, value)) if member.standing.is_core() => Err(Fault::StandingWithoutHeading {
            column: column + 1,
            value: value.to_owned(),
        }),
        _ => Ok(member),
    }
}

/// Returns the lines above the headings that are skipped.
fn titles(text: &str, headings_line: usize, list: &mut MemberList) -> Vec<usize> {
    let (mut skipped, mut commented) = (Vec::new(), Vec::new());
    for (number, line) in (1..headings_line).zip(text.lines()) {
        if has_wallet(line) && !line.trim_start().starts_with('#') {
            list.add(number, Err(Fault::AboveHeadings));
        } else if has_wallet(line) {
            commented.push(number);
        } else if !is_blank(line) && !is_declaration(line) {
            skipped.push(number);
        }
    }
    list.note(Notice::SkippedWallets, commented);
    skipped
}

fn rows(headings: &Headings<'_>, skipped: &mut Vec<usize>, list: &mut MemberList) -> Vec<Row> {
    let (mut cursor, mut rows) = (headings.body, Vec::new());
    while let Some(text) = cursor.peek_line() {
        let (line, has_hash) = (cursor.line, text.trim_start().starts_with('#'));
        let is_comment = has_hash && !has_wallet(text) && emails(text).next().is_none();
        if is_comment || is_blank(text) && text.matches('"').count().is_multiple_of(2) {
            skipped.extend(is_comment.then_some(line));
            cursor.skip_line();
            continue;
        }
        match cursor.row(headings.delimiter) {
            Ok(cells) if cells == headings.cells => skipped.push(line),
            Ok(cells) => rows.push(Row {
                line,
                has_hash,
                cells,
            }),
            Err(fault) => list.add(line, Err(fault)),
        }
    }
    rows
}

impl Columns {
    fn new(meanings: Meanings) -> Self {
        let name: Vec<_> = meanings
            .all(Meaning::Name)
            .chain(meanings.all(Meaning::LastName))
            .collect();
        Self {
            name,
            wallet: meanings.first(Meaning::Wallet),
            email: meanings.first(Meaning::Email),
            standing: meanings.first(Meaning::Standing),
            weight: meanings.first(Meaning::Weight),
            meanings,
        }
    }

    /// Returns the column from which this row's wallet is read.
    fn wallet_in(&self, row: &Row) -> Option<usize> {
        let mut others = self.meanings.all(Meaning::Wallet).skip(1);
        let filled = self.wallet.filter(|column| row.cell(*column).is_some());
        filled.or_else(|| others.find(|column| row.cell(*column).is_some_and(is_wallet)))
    }

    /// Returns the columns that have content but aren't read in every row.
    fn ignored(&self, rows: &[Row]) -> BTreeSet<usize> {
        let mut columns = guess::filled_columns(rows);
        columns.retain(|column| match self.meanings.of(*column) {
            Meaning::Unused => true,
            Meaning::Wallet => self.wallet != Some(*column),
            _ => false,
        });
        columns
    }

    /// Looks to the right of the table for a repeated name heading and for more wallets.
    fn second_table(
        &self,
        headings: &Headings<'_>,
        rows: &[Row],
        ignored: &BTreeSet<usize>,
    ) -> Option<Fault> {
        // Spreadsheets number repeated headings, as in `Name 2`.
        let letters = |column: usize| {
            let heading = headings.cells.get(column).map_or("", String::as_str);
            heading
                .to_lowercase()
                .replace(|letter: char| !letter.is_alphabetic(), "")
        };
        let is_name = |column: &usize| {
            self.name
                .iter()
                .any(|name| letters(*name) == letters(*column))
        };
        let identifies_member = |cell: &str| match self.wallet {
            Some(_) => is_wallet(cell),
            None => values::has_full_email(cell),
        };
        let has_members = |column: &usize| {
            let mut cells = rows.iter().filter_map(|row| row.cell(*column));
            cells.any(identifies_member)
        };
        let last = self
            .name
            .iter()
            .copied()
            .chain(self.wallet.or(self.email))
            .max()?;
        Some(Fault::SecondTable {
            name: ignored.range(last..).copied().find(is_name)? + 1,
            wallet: ignored.range(last..).copied().find(has_members)? + 1,
        })
    }

    fn member(&self, headings: &Headings<'_>, row: &Row) -> Result<Member, Fault> {
        if (row.cells.iter()).any(|cell| self.swallows_rows(cell, headings.delimiter)) {
            return Err(Fault::OpenQuote);
        }
        if self.may_have_split_name(row, headings.cells.len()) {
            return Err(Fault::ExtraCells);
        }
        let cell = |column: Option<usize>| row.cell(column?);
        let standing = match cell(self.standing) {
            Some(cell) => {
                values::standing_in_table(cell).ok_or_else(|| Fault::Standing(cell.to_owned()))?
            }
            None => Standing::Core,
        };
        let weight = match cell(self.weight) {
            Some("0") if !standing.is_core() => None,
            Some(cell) => Some(values::weight(cell).ok_or_else(|| Fault::Weight(cell.to_owned()))?),
            None => None,
        };
        let name: Vec<&str> = self
            .name
            .iter()
            .filter_map(|column| row.cell(*column))
            .collect();
        let name = match name[..] {
            // The first column already holds the whole name.
            [whole, last] if whole.ends_with(&format!(" {last}")) => whole.to_owned(),
            [first, whole]
                if whole.starts_with(&format!("{first} "))
                    || whole.ends_with(&format!(", {first}")) =>
            {
                whole.to_owned()
            }
            _ => name.join(" "),
        };
        let email = self
            .meanings
            .all(Meaning::Email)
            .filter_map(|column| details::filled(row, column))
            .find(|cell| values::is_meant_as_email(cell));
        Ok(Member {
            line: row.line,
            name,
            wallet: cell(self.wallet_in(row)).map(str::to_owned),
            // Google Contacts joins a person's addresses with `:::`.
            email: email
                .and_then(|cell| cell.split(" ::: ").next())
                .map(str::to_owned),
            standing,
            weight,
            details: details::read(&self.meanings, row),
            ..Member::default()
        })
    }

    /// Whether a row is wider than the headings because of a delimiter in its name, as in an unquoted `Lee, Ann`.
    fn may_have_split_name(&self, row: &Row, width: usize) -> bool {
        let is_after_name = |column: &usize| self.name.iter().all(|name| name < column);
        let holds_wallet = |column: usize| row.cell(column).is_some_and(is_wallet);
        let holds_email = |column: usize| row.cell(column).is_some_and(values::has_full_email);
        let wallet = self.wallet.filter(is_after_name);
        // A cell that is under its own heading shows that the cells before it haven't moved.
        let is_aligned = wallet.is_some_and(holds_wallet)
            || self.email.filter(is_after_name).is_some_and(holds_email);
        let end = row.cells.len();
        let has_overflow = (width..end).any(|column| row.cell(column).is_some());
        let has_moved_wallet = wallet.is_some_and(|column| (column + 1..end).any(holds_wallet));
        end > width && !is_aligned && (has_overflow || has_moved_wallet)
    }

    /// Whether two stray quotes have turned other members' rows into one cell.
    fn swallows_rows(&self, cell: &str, delimiter: char) -> bool {
        let identifies_member = |part: &str| match self.wallet {
            Some(_) => is_wallet(part.trim()),
            None => emails(part).next() == Some(part.trim()),
        };
        let is_row =
            |line: &str| line.contains(delimiter) && line.split(delimiter).any(identifies_member);
        cell.contains('\n') && cell.lines().any(is_row)
    }
}
