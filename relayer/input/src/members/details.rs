//! Finds the columns that an existing organisation brings: offices, ends of terms, joining dates, shares and arrears.

use super::cells::Row;
use super::headings::Headings;
use super::offices::{BOARD, ListedOffice, offices_in};
use super::values::{NO, YES, standing_in_table};
use crate::fold::{is_listed, key, words};

const OFFICE: &str = "office offices officer officeheld boardrole boardposition committeerole cargo cargos amt \
    officerrole officerposition committeeposition positionheld";
/// Read as the office only if the column names one of the usual offices.
const MAYBE_OFFICE: &str =
    "role roles position post title function rol puesto funktion fonction functie";
const TERM_END: &str = "termends termend termenddate endofterm termexpires termexpiry termexpiration termuntil \
    officeuntil inofficeuntil findelmandato findemandato mandatohasta amtszeitbis findemandat termending \
    termendson termexpirydate termexpirationdate boardtermends";
/// Read as the end of a term only if nobody but officers has one. Otherwise it may end a membership.
const MAYBE_TERM_END: &str =
    "until term ends enddate expires hasta mandato bis termofoffice boardterm currentterm";
const JOINED: &str = "joined joinedon joindate datejoined joiningdate dateofjoining yearjoined membersince since \
    admitted dateadmitted admissiondate alta fechadealta fechaalta fechadeingreso sociodesde miembrodesde eintritt \
    eintrittsdatum mitgliedseit datedadhesion lidsinds joineddate dateofadmission dateofentry entrydate \
    membershipdate membershipstart membershipstartdate beitritt beitrittsdatum";
const SHARE: &str = "sharecapital capital capitalpaid paidincapital shareamount sharepaid sharebalance share \
    membershare equity memberequity equitypaid capitalsocial aportacion geschaftsguthaben einlage \
    sharecapitalpaid paidupcapital capitalaccount capitalcontribution equitybalance valueofshares";
/// Such a column may count shares instead of money.
const SHARES: &str = "shares sharesheld numberofshares noofshares shareholding participaciones aportaciones anteile \
    geschaftsanteile partssociales sharesowned membershares";
const OWED: &str = "owes owed owing arrears amountowed amountowing duesowed duesowing rentarrears outstanding \
    outstandingbalance balancedue balanceowed amountdue pastdue overdue unpaid unpaiddues debe deuda atrasos \
    cuotaspendientes ruckstand arrieres impayes achterstand duesoutstanding outstandingdues duesarrears \
    duesinarrears amountoutstanding balanceowing totalowed totaldue feesowed subsowed subsowing rentowed";
/// In a column of arrears, these mean 0.
const SETTLED: &str =
    "paid paidup paidinfull uptodate current ok no nothing pagado aldia alcorriente bezahlt ajour";
const NOTHING: &str = "na none nil unknown tbd tbc";
const TOTAL: &str = "total totals subtotal grandtotal sum suma totales summe gesamt totaal";

/// Internal. What a row says besides the name and the address. Dates and amounts are as they were written, because
/// reading them takes the whole column and the group's currency.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Details {
    /// In the order of the cell.
    pub offices: Vec<ListedOffice>,
    /// Applies to all of the row's offices.
    pub term_end: Option<String>,
    /// The day on which the person joined the organisation.
    pub joined: Option<String>,
    /// The share capital that the person has paid in.
    pub share: Option<String>,
    /// Whether the column of shares may hold their number instead of their value.
    pub may_count_shares: bool,
    /// Negative if the person has paid in advance.
    pub owed: Option<String>,
}

#[derive(Default)]
pub struct DetailColumns {
    pub office: Option<usize>,
    /// A column in which the directors are ticked.
    board: Option<usize>,
    term_end: Option<usize>,
    joined: Option<usize>,
    share: Option<usize>,
    may_count_shares: bool,
    owed: Option<usize>,
}

/// Returns a cell, unless it is a dash or a word such as `n/a`.
fn filled(row: &Row, column: usize) -> Option<&str> {
    row.cell(column).filter(|cell| {
        let key = key(cell);
        let is_overflow = cell.starts_with('#');
        is_overflow || !key.is_empty() && !is_listed(NOTHING, &key)
    })
}

/// Returns the columns that have one of these headings, the best first. A heading may end in a currency or a date.
fn headed(headings: &Headings<'_>, list: &str) -> Vec<usize> {
    let keys = Vec::from_iter(headings.cells.iter().map(|heading| {
        let mut words = words(heading.split('(').next().unwrap_or_default());
        // As in `Arrears at 31 Dec 2026`.
        let date_start = words
            .iter()
            .position(|word| is_listed("at as al per", word));
        if let Some(start) = date_start.filter(|_| heading.contains(char::is_numeric)) {
            words.truncate(start);
        }
        words.retain(|word| {
            !is_listed("eur usd gbp chf cad aud", word) && word.parse::<u16>().is_err()
        });
        words.concat()
    }));
    let mut columns = Vec::new();
    for wanted in list.split_ascii_whitespace() {
        // Of `Arrears 2026` and `Arrears 2027`, the later one is usually on the right.
        columns.extend(
            (0..keys.len())
                .rev()
                .filter(|column| keys[*column] == wanted),
        );
    }
    columns
}

impl DetailColumns {
    pub fn of(headings: &Headings<'_>, rows: &[Row]) -> Self {
        let cells = |column: usize| rows.iter().filter_map(move |row| filled(row, column));
        let holding = |list: &str, is_wanted: fn(&str) -> bool| {
            let mut columns = headed(headings, list).into_iter();
            columns.find(|column| cells(*column).any(is_wanted))
        };
        let has_digit = |cell: &str| cell.contains(char::is_numeric);
        let has_usual = |cell: &str| {
            let offices = offices_in(cell);
            offices
                .iter()
                .any(|office| matches!(office, ListedOffice::Usual(_)))
        };
        let is_tick = |cell: &str| is_listed(YES, &key(cell)) || is_listed(NO, &key(cell));
        let mut found = Self {
            office: holding(OFFICE, has_usual)
                .or_else(|| holding(MAYBE_OFFICE, has_usual))
                .or_else(|| holding(BOARD, has_usual))
                .or_else(|| holding(OFFICE, |_| true)),
            board: holding(BOARD, is_tick).filter(|column| cells(*column).all(is_tick)),
            term_end: holding(TERM_END, has_digit),
            joined: holding(JOINED, has_digit),
            share: holding(SHARE, has_digit),
            may_count_shares: false,
            owed: holding(OWED, has_digit),
        };
        if found.share.is_none() {
            found.share = holding(SHARES, has_digit);
            found.may_count_shares = found
                .share
                .is_some_and(|column| cells(column).all(may_be_count));
        }
        if found.term_end.is_none() {
            found.term_end = holding(MAYBE_TERM_END, has_digit).filter(|column| {
                let mut dated = rows.iter().filter(|row| filled(row, *column).is_some());
                dated.all(|row| !found.read(row).offices.is_empty())
            });
        }
        found
    }

    pub fn contains(&self, column: usize) -> bool {
        [
            self.office,
            self.board,
            self.term_end,
            self.joined,
            self.share,
            self.owed,
        ]
        .contains(&Some(column))
    }

    /// Whether a row adds up the others. It would otherwise be a member who owns every share again.
    pub fn is_total(&self, row: &Row) -> bool {
        let has_amount = [self.share, self.owed]
            .into_iter()
            .flatten()
            .any(|column| row.cell(column).is_some());
        let others =
            (0..row.cells.len()).filter(|column| ![self.share, self.owed].contains(&Some(*column)));
        let mut labels = others.filter_map(|column| row.cell(column));
        has_amount && labels.all(|label| !label.contains(char::is_alphabetic) || is_total(label))
    }

    pub fn read(&self, row: &Row) -> Details {
        let cell = |column: Option<usize>| filled(row, column?).map(str::to_owned);
        let office = cell(self.office).filter(|cell| standing_in_table(cell).is_none());
        let mut offices = offices_in(&office.unwrap_or_default());
        if cell(self.board).is_some_and(|tick| is_listed(YES, &key(&tick))) {
            offices.push(ListedOffice::Usual("board"));
        }
        Details {
            term_end: cell(self.term_end).filter(|_| !offices.is_empty()),
            offices,
            joined: cell(self.joined),
            share: cell(self.share),
            may_count_shares: self.may_count_shares,
            owed: cell(self.owed).filter(|cell| !is_listed(SETTLED, &key(cell))),
        }
    }
}

/// `1,000` and `2.5` may count shares. A currency or two decimals show that a cell is money.
fn may_be_count(cell: &str) -> bool {
    let has_cents = cell
        .rsplit_once(['.', ','])
        .is_some_and(|(_, decimals)| decimals.len() == 2);
    let is_plain = |character: char| {
        character.is_ascii_digit() || character.is_whitespace() || ".,'".contains(character)
    };
    !has_cents && cell.chars().all(is_plain)
}

fn is_total(label: &str) -> bool {
    is_listed(TOTAL, &key(label.split('(').next().unwrap_or_default()))
}
