//! Reads a list that has headings.

use std::collections::BTreeSet;

use folkmoot_api::msg::Standing;

use super::cells::{Row, is_blank, is_declaration};
use super::content;
use super::details::DetailColumns;
use super::headings::{
    EMAIL, FIRST_NAME, Headings, LAST_NAME, MAYBE_STANDING, MAYBE_WALLET, MAYBE_WEIGHT, NAME,
    PERSON, SECOND_LAST_NAME, SHORT_NAME, STANDING, SURNAME_PREFIX, WALLET, WEIGHT,
};
use super::lapse::Lapses;
use super::list::{Member, MemberList};
use super::offices::has_only_usual;
use super::problem::{Column, Fault, Notice};
use super::statuses;
use super::values::{self, emails, has_wallet, is_wallet};

/// The most unused columns that are searched for statuses.
const MAX_ASKED_COLUMNS: usize = 200;

/// Which columns the caller can use. A notice names the others.
#[derive(Clone, Copy)]
pub enum Scope {
    People,
    Details,
}

/// The position of each column that is read.
struct Columns {
    /// One column, or the first name and the last names.
    name: Vec<usize>,
    wallet: Option<usize>,
    /// Other wallet columns, such as `passkey` beside `wallet`. They are read in rows where `wallet` is empty.
    other_wallets: Vec<usize>,
    email: Option<usize>,
    standing: Option<usize>,
    weight: Option<usize>,
    details: DetailColumns,
}

pub fn read(text: &str, headings: &Headings<'_>, scope: Scope, list: &mut MemberList) {
    let mut skipped = titles(text, headings.line, list);
    let mut rows = rows(headings, &mut skipped, list);
    let details = match scope {
        Scope::People => DetailColumns::default(),
        Scope::Details => DetailColumns::of(headings, &rows),
    };
    let totals = rows.extract_if(.., |row| details.is_total(row));
    skipped.extend(totals.map(|row| row.line));
    list.note(Notice::SkippedLines, skipped);
    let columns = Columns::of(headings, &rows, details, &mut list.notices);
    if columns.name.is_empty() {
        list.add(headings.line.max(1), Err(Fault::UnknownColumns));
        return;
    }
    let mut ignored = columns.ignored(&rows);
    let lapses = Lapses::of(headings, &ignored);
    if let Some(fault) = columns.second_table(headings, &rows, &ignored) {
        list.add(headings.line, Err(fault));
        return;
    }
    ignored.retain(|column| {
        let mut filled = rows.iter().filter(|row| row.cell(*column).is_some());
        filled.any(|row| columns.wallet_in(row) != Some(*column))
    });
    let named = ignored.iter().map(|column| name_column(headings, *column));
    list.note(Notice::IgnoredColumns, named.collect());
    if columns.standing.is_none() {
        let mut rows = rows.iter();
        list.notices
            .extend(rows.find_map(|row| ignored_standing(headings, row, &ignored)));
    }
    // `#1`, `#2` and so on in a column of their own are member numbers.
    let is_numbered = !columns.name.contains(&0) && rows.iter().all(|row| row.has_hash);
    let mut lapsed = Vec::new();
    for row in &rows {
        let member = match row.has_hash && !is_numbered {
            true => Err(Fault::Commented),
            false => columns
                .member(headings, row)
                .and_then(|member| check_standing(member, headings, row))
                .map(|member| lapses.mark(member, row)),
        };
        lapsed.extend(
            member
                .iter()
                .filter(|one| one.lapsed.is_some())
                .map(|one| one.line),
        );
        if let Ok(member) = &member
            && columns.wallet.is_none()
            && columns.email.is_some()
            && member.email.is_none()
        {
            list.keep_without_email(member.clone());
        }
        list.add(row.line, member);
    }
    let current = Vec::from_iter(
        rows.iter()
            .filter(|row| lapsed.binary_search(&row.line).is_err()),
    );
    ask_statuses(headings, &columns, &ignored, &current, list);
    list.note(Notice::Lapsed, lapsed);
}

fn ask_statuses(
    headings: &Headings<'_>,
    columns: &Columns,
    ignored: &BTreeSet<usize>,
    rows: &[&Row],
    list: &mut MemberList,
) {
    let questions = |column| statuses::questions(&name_column(headings, column), column, rows);
    for &column in ignored.iter().take(MAX_ASKED_COLUMNS) {
        list.questions.extend(questions(column));
    }
    // A column such as `Role` can mix offices with kinds of membership.
    if let Some(column) = columns
        .details
        .office
        .filter(|column| columns.standing != Some(*column))
    {
        let mut asked = questions(column);
        asked.retain(|question| !has_only_usual(&question.value));
        list.questions.extend(asked);
    }
}

fn name_column(headings: &Headings<'_>, column: usize) -> Column {
    match headings.cells.get(column) {
        Some(heading) if !heading.is_empty() => Column::Heading(heading.clone()),
        _ => Column::Number(column + 1),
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
    cells.find_map(|(column, value)| match name_column(headings, column) {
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

/// Returns the column of whole names, or those of the first and last names.
fn name_by_heading(headings: &Headings<'_>, rows: &[Row]) -> Vec<usize> {
    let named = |kind| headings.columns(kind).next();
    let is_short = named(NAME).is_some() && named(SHORT_NAME) == named(NAME);
    let (first, last) = match (named(NAME), named(FIRST_NAME), named(LAST_NAME)) {
        (name, None, Some(last)) if is_short => (name, Some(last)),
        (name, Some(first), None) if is_short => (Some(first), name),
        (Some(name), ..) => return vec![name],
        (None, None, None) => {
            let has_letters = |column: &usize| {
                let mut cells = rows.iter().filter_map(|row| row.cell(*column));
                cells.any(|cell| cell.contains(char::is_alphabetic))
            };
            let person = headings.columns(PERSON).find(has_letters);
            return Vec::from_iter(
                person.or_else(|| named(PERSON).filter(|_| named(WALLET).is_some())),
            );
        }
        (None, first, last) => (first, last),
    };
    let parts = [first, named(SURNAME_PREFIX), last, named(SECOND_LAST_NAME)];
    parts.into_iter().flatten().collect()
}

impl Columns {
    fn of(
        headings: &Headings<'_>,
        rows: &[Row],
        details: DetailColumns,
        notices: &mut Vec<Notice>,
    ) -> Self {
        let named = |kind| headings.columns(kind).next();
        let holding = |kind, is_wanted: fn(&str) -> bool| {
            let holds = |column: &usize| {
                rows.iter()
                    .any(|row| row.cell(*column).is_some_and(is_wanted))
            };
            headings.columns(kind).find(holds)
        };
        let wallet = named(WALLET).or_else(|| holding(MAYBE_WALLET, is_wallet));
        let email = match wallet {
            Some(_) => named(EMAIL),
            None => content::email_column(headings, rows).or_else(|| named(EMAIL)),
        };
        let mut name = name_by_heading(headings, rows);
        if name.is_empty() {
            name = content::name_columns(headings, rows, email);
            let columns = name.iter().map(|column| name_column(headings, *column));
            notices.push(Notice::ReadAsName(columns.collect()));
        }
        let mut assumed = |column: Option<usize>, notice: fn(String) -> Notice| {
            notices.extend(column.map(|column| notice(headings.cells[column].clone())));
            column
        };
        let is_weight = |cell: &str| values::weight(cell).is_some();
        Self {
            name,
            details,
            wallet,
            other_wallets: headings.columns(WALLET).skip(1).collect(),
            email,
            standing: named(STANDING).or_else(|| {
                assumed(
                    holding(MAYBE_STANDING, values::is_non_voting),
                    Notice::ReadAsStanding,
                )
            }),
            weight: named(WEIGHT)
                .or_else(|| assumed(holding(MAYBE_WEIGHT, is_weight), Notice::ReadAsWeight)),
        }
    }

    /// Returns the column from which this row's wallet is read.
    fn wallet_in(&self, row: &Row) -> Option<usize> {
        let mut others = self.other_wallets.iter().copied();
        let filled = self.wallet.filter(|column| row.cell(*column).is_some());
        filled.or_else(|| others.find(|column| row.cell(*column).is_some_and(is_wallet)))
    }

    /// Returns the columns that have content but aren't read in every row.
    fn ignored(&self, rows: &[Row]) -> BTreeSet<usize> {
        let read = [self.wallet, self.email, self.standing, self.weight];
        let filled = rows
            .iter()
            .flat_map(|row| (0..row.cells.len()).filter(move |column| row.cell(*column).is_some()));
        filled
            .filter(|column| !self.name.contains(column) && !read.contains(&Some(*column)))
            .filter(|column| !self.details.contains(*column))
            .collect()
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
            Some(cell) if self.standing == self.details.office && has_only_usual(cell) => {
                Standing::Core
            }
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
        Ok(Member {
            line: row.line,
            name,
            wallet: cell(self.wallet_in(row)).map(str::to_owned),
            // Google Contacts joins a person's addresses with `:::`.
            email: cell(self.email)
                .and_then(|cell| cell.split(" ::: ").next())
                .map(str::to_owned),
            standing,
            weight,
            details: self.details.read(row),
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
