//! Recognises the rows of people who are no longer members.

use std::collections::BTreeSet;

use jiff::civil::Date;

use super::cells::Row;
use super::details::filled;
use super::headings::{Headings, MAYBE_STANDING};
use super::list::Member;
use super::meaning::Meaning;
use super::values::{NO, YES, is_non_voting};
use crate::fold::{is_listed, key, mentions, words};
use crate::statement::dates::Written;

const LAPSED: &str = "expired lapsed deceased died dead resigned cancelled canceled terminated former exmember inactive \
    left withdrawn suspended expelled removed archived nonmember notrenewed baja fallecido fallecida caducado caducada \
    vencido vencida inactivo inactiva exsocio exsocia ausgetreten verstorben abgelaufen gekundigt inaktiv ehemalig \
    expire expiree decede decedee demissionnaire radie radiee inactif overleden opgezegd verlopen scaduto deceduto";
/// In a column with such a heading, a first word is enough to ask, as in `Resigned in May`.
const STATUS: &str = "status membership estado situacion statut";
/// Like `STATUS`, but most values in such a column say nothing about membership.
const NOTES: &str = "state note notes comment remark bemerkung observaciones";
/// `No` in such a column means that the person has lapsed.
pub(crate) const ACTIVE: &str = "active isactive current currentmember activemember member ismember renewed activo activa aktiv actif";
/// Such a column holds the last day of the membership.
const LAST_DAY: &str = "expir enddate membershipend validuntil paiduntil paidthrough memberuntil renewaldue dateleft \
    lefton leavingdate resigned baja caducidad vencimiento austritt";

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Status,
    Notes,
    Active,
    /// The whole heading says so, as `Deceased` and `Date left` do.
    Lapsed,
    Other,
}

impl Kind {
    pub fn of(heading: &[String]) -> Self {
        if mentions_lapse(heading) && is_only_about_membership(heading) {
            Self::Lapsed
        } else if is_listed(ACTIVE, &heading.concat()) {
            Self::Active
        } else if mentions(heading, STATUS) {
            Self::Status
        } else if mentions(heading, NOTES) {
            Self::Notes
        } else {
            Self::Other
        }
    }
}

fn mentions_lapse(heading: &[String]) -> bool {
    heading.iter().any(|word| is_listed(LAPSED, word))
}

/// False for a heading with a subject of its own, such as `Year left school` or `Card expires`.
fn is_only_about_membership(heading: &[String]) -> bool {
    let is_known = |word: &String| {
        word.len() <= 2
            || [LAPSED, STATUS, ACTIVE, "date year fecha"]
                .iter()
                .any(|list| is_listed(list, word))
            || mentions(std::slice::from_ref(word), LAST_DAY)
    };
    is_listed(LAST_DAY, &heading.concat()) || heading.iter().all(is_known)
}

/// Reads a date, or a year as its last day.
fn last_day(cell: &str) -> Option<Date> {
    match cell.parse() {
        Ok(year @ 1900..=2200) => Date::new(year, 12, 31).ok(),
        _ => Written::parse(cell).and_then(Written::latest),
    }
}

/// A heading's hint about the end of a membership.
pub struct Column<'a> {
    index: usize,
    heading: &'a str,
    pub kind: Kind,
    /// Whether the heading is a word such as `Type`.
    pub is_type: bool,
    /// Whether the heading has a word such as `left`, but may be about something else.
    pub is_doubtful: bool,
    may_have_last_day: bool,
    has_last_day: bool,
}

impl<'a> Column<'a> {
    pub fn new(headings: &'a Headings<'_>, index: usize) -> Self {
        let heading = headings.cells.get(index).map_or("", String::as_str);
        let words = words(heading);
        let kind = Kind::of(&words);
        let may_have_last_day = mentions(&words, LAST_DAY) || kind == Kind::Lapsed;
        Self {
            index,
            heading,
            kind,
            is_type: words
                .iter()
                .any(|word| MAYBE_STANDING.contains(&word.as_str())),
            is_doubtful: mentions_lapse(&words) && kind != Kind::Lapsed,
            may_have_last_day,
            has_last_day: may_have_last_day && is_only_about_membership(&words),
        }
    }

    /// Whether the whole cell, or the whole heading, says that the membership has ended.
    pub(crate) fn says_lapsed(&self, cell: &str) -> bool {
        let key = key(cell);
        match self.kind {
            Kind::Other if !self.is_type && !self.heading.is_empty() => false,
            _ if is_listed(LAPSED, &key) => true,
            Kind::Active => is_listed(NO, &key),
            Kind::Lapsed => is_listed(YES, &key),
            Kind::Status | Kind::Notes | Kind::Other => false,
        }
    }

    /// Whether somebody has to say what a cell means, as with the note `Former treasurer`, or `Left` under `Side`.
    pub(crate) fn hints_at_lapse(&self, cell: &str) -> bool {
        let is_prose = matches!(self.kind, Kind::Status | Kind::Notes);
        let first_word = words(cell).into_iter().next().filter(|_| is_prose);
        let has_word = first_word.is_some_and(|word| is_listed(LAPSED, &word));
        !self.says_lapsed(cell) && (has_word || is_listed(LAPSED, &key(cell)))
    }

    /// Returns `None` for past dates under a heading such as `Paid until`, which needn't end a membership.
    pub fn guess(&self, rows: &[Row], today: Date) -> Option<Meaning> {
        let cells: BTreeSet<_> = rows
            .iter()
            .filter_map(|row| filled(row, self.index))
            .collect();
        if self.is_doubtful && !cells.is_empty() {
            return None;
        }
        if self.may_have_last_day {
            let days: Vec<_> = cells.iter().filter_map(|cell| last_day(cell)).collect();
            match self.kind {
                Kind::Lapsed if days.len() == cells.len() => return Some(Meaning::LeftOn),
                Kind::Lapsed => return Some(Meaning::Status),
                _ if days.iter().any(|day| *day < today) => return None,
                _ => {}
            }
        }
        let has_words = cells.iter().any(|cell| !cell.contains(char::is_numeric));
        let is_named = has_words
            && (self.kind == Kind::Status || MAYBE_STANDING.contains(&key(self.heading).as_str()));
        let is_status = is_named
            || cells.iter().any(|cell| {
                self.says_lapsed(cell) || self.hints_at_lapse(cell) || is_non_voting(cell)
            });
        Some(if is_status {
            Meaning::Status
        } else {
            Meaning::Unused
        })
    }
}

pub(crate) struct Lapses<'a>(Vec<Column<'a>>);

impl<'a> Lapses<'a> {
    /// Looks at the columns that aren't read as anything else.
    pub fn of(headings: &'a Headings<'_>, ignored: &BTreeSet<usize>) -> Self {
        Self(
            ignored
                .iter()
                .map(|index| Column::new(headings, *index))
                .collect(),
        )
    }

    pub fn mark(&self, mut member: Member, row: &Row) -> Member {
        for column in &self.0 {
            let Some(cell) = row.cell(column.index) else {
                continue;
            };
            if column.says_lapsed(cell) && member.lapsed.is_none() {
                let text = match column.kind {
                    Kind::Active | Kind::Lapsed => format!("{}: {cell}", column.heading),
                    Kind::Status | Kind::Notes | Kind::Other => cell.to_owned(),
                };
                member.lapsed = Some(text.chars().take(60).collect());
            }
            if column.has_last_day {
                member.last_day = member.last_day.max(last_day(cell));
            }
        }
        member
    }
}
