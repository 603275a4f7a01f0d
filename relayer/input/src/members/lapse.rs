//! Recognises the rows of people who are no longer members.

use std::collections::BTreeSet;

use super::cells::Row;
use super::headings::Headings;
use super::list::Member;
use crate::fold::{is_listed, key, mentions, words};
use crate::statement::dates::Written;

const LAPSED: &str = "expired lapsed deceased died dead resigned cancelled canceled terminated former exmember inactive \
    left withdrawn suspended expelled removed archived nonmember notrenewed baja fallecido fallecida caducado caducada \
    vencido vencida inactivo inactiva exsocio exsocia ausgetreten verstorben abgelaufen gekundigt inaktiv ehemalig \
    expire expiree decede decedee demissionnaire radie radiee inactif overleden opgezegd verlopen scaduto deceduto";
/// In a column with such a heading, one word is enough, as in `Resigned in May`.
const STATUS: &str = "status state membership estado situacion statut note notes comment remark bemerkung observaciones";
/// `No` in such a column means that the person has lapsed.
const ACTIVE: &str = "active isactive current currentmember activemember member ismember renewed activo activa aktiv actif";
/// Such a column holds the last day of the membership.
const LAST_DAY: &str = "expir enddate membershipend validuntil paiduntil paidthrough memberuntil renewaldue dateleft \
    lefton leavingdate resigned baja caducidad vencimiento austritt";
const YES: &str = "yes y true x 1 si ja oui";
const NO: &str = "no n false 0 nein non nee";

#[derive(Clone, Copy)]
enum Kind {
    Status,
    Active,
    /// The heading is a word such as `Deceased`.
    Lapsed,
    Other,
}

struct Column<'a> {
    index: usize,
    heading: &'a str,
    kind: Kind,
    has_last_day: bool,
}

pub struct Lapses<'a>(Vec<Column<'a>>);

impl<'a> Lapses<'a> {
    /// Looks at the columns that aren't read as anything else.
    pub fn of(headings: &'a Headings<'_>, ignored: &BTreeSet<usize>) -> Self {
        let column = |&index: &usize| {
            let heading = headings.cells.get(index).map_or("", String::as_str);
            let words = words(heading);
            let kind = if words.iter().any(|word| is_listed(LAPSED, word)) {
                Kind::Lapsed
            } else if is_listed(ACTIVE, &words.concat()) {
                Kind::Active
            } else if mentions(&words, STATUS) {
                Kind::Status
            } else {
                Kind::Other
            };
            Column {
                index,
                heading,
                kind,
                has_last_day: mentions(&words, LAST_DAY) || matches!(kind, Kind::Lapsed),
            }
        };
        Self(ignored.iter().map(column).collect())
    }

    pub fn mark(&self, mut member: Member, row: &Row) -> Member {
        for column in &self.0 {
            let Some(cell) = row.cell(column.index) else {
                continue;
            };
            let is_lapsed = match column.kind {
                _ if is_listed(LAPSED, &key(cell)) => true,
                Kind::Status => words(cell)
                    .first()
                    .is_some_and(|word| is_listed(LAPSED, word)),
                Kind::Active => is_listed(NO, &key(cell)),
                Kind::Lapsed => is_listed(YES, &key(cell)),
                Kind::Other => false,
            };
            if is_lapsed && member.lapsed.is_none() {
                let text = match column.kind {
                    Kind::Active | Kind::Lapsed => format!("{}: {cell}", column.heading),
                    Kind::Status | Kind::Other => cell.to_owned(),
                };
                member.lapsed = Some(text.chars().take(60).collect());
            }
            if column.has_last_day {
                member.last_day = member
                    .last_day
                    .max(Written::parse(cell).and_then(Written::latest));
            }
        }
        member
    }
}
