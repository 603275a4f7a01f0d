//! Reads a list that has headings.

use std::collections::BTreeSet;

use folkmoot_api::msg::Standing;

use super::body::Body;
use super::cells::Row;
use super::guess::{self, MAX_COLUMNS};
use super::headings::Headings;
use super::lapse::Lapses;
use super::layout::{self, SecondPeople};
use super::list::{Member, MemberList};
use super::meaning::{Chooser, Meaning, Meanings};
use super::problem::{Column, Fault, Notice};
use super::skipped::SkipReason;
use super::values::{self, emails, has_wallet, is_wallet};
use super::{details, statuses};

/// Google Contacts joins a person's addresses with this.
const CONTACTS_SEPARATOR: &str = " ::: ";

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
    let mut body = Body::read(text, headings, list);
    list.is_download = layout::is_download(headings);
    if list.is_download {
        layout::simplify_download(headings, &mut body.rows);
    }
    let (mut meanings, mut assumptions) = guess::people(headings, &body.rows);
    if let Some(chooser) = chooser.filter(|_| !body.rows.is_empty()) {
        if let Some(second) = SecondPeople::find(headings, &meanings, &body.rows) {
            list.doubts.second_people = Some(headings.name_of(second.first_column()));
            if chooser.answers.takes_second_people {
                second.split(&mut body.rows, text.lines().count());
            }
        }
        list.columns = guess::choose(headings, &body.rows, &mut meanings, chooser);
        assumptions.clear();
    }
    let columns = Columns::new(meanings);
    let rows = take_people(headings, &columns, body, list);
    list.notices.extend(assumptions);
    if columns.name.is_empty() {
        list.add(headings.line.max(1), Err(Fault::UnknownColumns));
        return;
    }
    let mut ignored = columns.ignored(&rows);
    if list.doubts.second_people.is_none()
        && let Some(fault) = columns.second_table(headings, &rows, &ignored)
    {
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
    add_unexplained_rows(headings, &columns, rows, &ignored, list);
}

/// Returns the rows of people, and gives the list the others.
fn take_people(
    headings: &Headings<'_>,
    columns: &Columns,
    mut body: Body,
    list: &mut MemberList,
) -> Vec<Row> {
    // Somebody is shown the skipped rows, and can include them.
    let can_ask = !list.columns.is_empty() && columns.wallet.is_none();
    let skips_nameless = (can_ask || list.is_download) && !columns.name.is_empty();
    body.skip(|row| {
        let has_name = columns.name.iter().any(|name| row.cell(*name).is_some());
        let mut cells = row.cells.iter();
        let has_address = cells.any(|cell| has_wallet(cell) || emails(cell).next().is_some());
        let is_marked = row.has_hash && !row.cell(0).is_some_and(values::is_error);
        let is_numbered = has_name && !columns.name.contains(&0) && columns.wallet.is_none();
        if skips_nameless && !has_name && !has_address {
            Some(SkipReason::NoName)
        } else if is_marked && !is_numbered && (can_ask || !has_address) {
            Some(SkipReason::Comment)
        } else {
            // In a list of wallets, a row without one is an error anyway.
            details::is_total(&columns.meanings, row, columns.wallet.is_none())
                .then_some(SkipReason::Total)
        }
    });
    let mut lines: Vec<_> = body.skipped.iter().map(|(row, _)| row.line).collect();
    // Unless somebody is asked, this is the only sign that a person may have been read as the headings.
    lines.extend(list.doubts.first_row.filter(|_| list.columns.is_empty()));
    lines.sort_unstable();
    list.note(Notice::SkippedLines, lines);
    for (mut row, reason) in body.skipped {
        if let Some(first) = row.cells.first_mut().filter(|_| row.has_hash) {
            *first = first.trim_start_matches(['#', ' ']).to_owned();
        }
        list.skip(row.line, reason, columns.member(headings, &row).ok());
    }
    body.rows
}

/// Adds the rows of a list whose columns nobody has explained, and looks for former members in the `ignored` ones.
fn add_unexplained_rows(
    headings: &Headings<'_>,
    columns: &Columns,
    mut rows: Vec<Row>,
    ignored: &BTreeSet<usize>,
    list: &mut MemberList,
) {
    let lapses = Lapses::of(headings, ignored);
    let mut lapsed = Vec::new();
    add_rows(headings, columns, &rows, list, |member, row| {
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
    let is_reviewed = columns.wallet.is_none() && !list.columns.is_empty();
    let allows_paper = is_reviewed || columns.wallet.is_none() && columns.email.is_some();
    let shared = rows.iter().filter(|row| {
        let cell = columns.email_cell(row).unwrap_or_default();
        !cell.contains(CONTACTS_SEPARATOR) && emails(cell).nth(1).is_some()
    });
    list.note(
        Notice::SeveralAddresses,
        shared.map(|row| row.line).collect(),
    );
    for row in rows {
        let mut member = if row.has_hash && !is_numbered && !is_reviewed {
            Err(Fault::Commented)
        } else {
            columns
                .member(headings, row)
                .and_then(|member| check(member, row))
        };
        if allows_paper {
            // Otherwise a fault in the name would be reported as a missing address.
            member = member.and_then(Member::checked);
        }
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
        let letters = |column: usize| layout::letters(headings, column);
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
        let email = self.email_cell(row).map(|cell| {
            let mut addresses = emails(cell);
            match (addresses.next(), addresses.next()) {
                (Some(first), Some(_)) => first,
                _ => cell.split(CONTACTS_SEPARATOR).next().unwrap_or(cell),
            }
        });
        Ok(Member {
            line: row.line,
            name,
            wallet: cell(self.wallet_in(row)).map(str::to_owned),
            email: email.map(str::to_owned),
            standing,
            weight,
            details: details::read(&self.meanings, row),
            ..Member::default()
        })
    }

    fn email_cell<'r>(&self, row: &'r Row) -> Option<&'r str> {
        let columns = self.meanings.all(Meaning::Email);
        let mut cells = columns.filter_map(|column| details::filled(row, column));
        cells.find(|cell| values::is_meant_as_email(cell))
    }

    /// Whether a row is wider than the headings because of a delimiter in its name, as in an unquoted `Lee, Ann`.
    fn may_have_split_name(&self, row: &Row, width: usize) -> bool {
        // Without headings, only an address in the wrong column shows that cells have moved.
        if width == 0 && !row.cells.iter().any(|cell| cell.contains('@')) {
            return false;
        }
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
