//! Finds the columns that an existing organisation brings: offices, ends of terms, joining dates, shares and arrears.

use super::cells::Row;
use super::headings::Headings;
use super::meaning::{Meaning, Meanings};
use super::offices::{BOARD, ListedOffice, offices_in};
use super::values::{NO, YES, standing_in_table};
use crate::amount::currencies_of_symbol;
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
const CURRENCIES: &str = "eur usd gbp chf cad aud";
const TOTAL: &str = "total totals subtotal grandtotal sum suma totales summe gesamt totaal";

/// A row's details besides the name and the address. Dates and amounts are as they were written, because
/// reading them takes the whole column and the group's currency.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Details {
    /// In the order of the cell.
    pub offices: Vec<ListedOffice>,
    /// Applies to all of the row's offices.
    pub term_end: Option<String>,
    /// The day on which the person joined the organisation.
    pub joined: Option<String>,
    /// The last day of the membership.
    pub left_on: Option<String>,
    /// The cells of the columns of [money](Meaning::is_money).
    pub amounts: Vec<(Meaning, String)>,
}

/// Returns a cell, unless it is a dash or a word such as `n/a`.
pub fn filled(row: &Row, column: usize) -> Option<&str> {
    row.cell(column).filter(|cell| !is_nothing(cell))
}

pub fn is_nothing(cell: &str) -> bool {
    let key = key(cell);
    let is_overflow = cell.starts_with('#');
    !is_overflow && !cell.contains('@') && (key.is_empty() || is_listed(NOTHING, &key))
}

/// Returns the columns that have one of these headings, the best first. A heading may end in a currency or a date.
fn headed(headings: &Headings<'_>, list: &str) -> Vec<usize> {
    let keys: Vec<_> = headings
        .cells
        .iter()
        .map(|heading| {
            let mut words = words(heading.split('(').next().unwrap_or_default());
            // As in `Arrears at 31 Dec 2026`.
            let date_start = words
                .iter()
                .position(|word| is_listed("at as al per", word));
            if let Some(start) = date_start.filter(|_| heading.contains(char::is_numeric)) {
                words.truncate(start);
            }
            words.retain(|word| !is_listed(CURRENCIES, word) && word.parse::<u16>().is_err());
            words.concat()
        })
        .collect();
    let mut columns = Vec::new();
    for wanted in list.split_ascii_whitespace() {
        columns.extend((0..keys.len()).filter(|column| keys[*column] == wanted));
    }
    columns
}

/// Whether a heading says that its numbers may not be money, as `Share #` and `Arrears (months)` do.
fn has_other_unit(heading: &str, currency: &str) -> bool {
    let (_, unit) = heading.split_once('(').unwrap_or_default();
    let is_other = |word: &String| {
        word.contains(char::is_alphabetic)
            && !is_listed(CURRENCIES, word)
            && !word.eq_ignore_ascii_case(currency)
    };
    heading.contains(['#', '%'])
        || words(unit).iter().any(is_other)
        || other_currency(heading, currency).is_some()
}

/// Returns the code or the symbol in a heading such as `Owes (USD)`, unless it can stand for `currency`.
pub fn other_currency(heading: &str, currency: &str) -> Option<String> {
    let codes = words(heading).into_iter();
    let mut codes = codes.filter(|word| is_listed(CURRENCIES, word));
    let code = codes.find(|code| !code.eq_ignore_ascii_case(currency));
    let symbol = heading.chars().map(String::from).find(|symbol| {
        let codes = currencies_of_symbol(symbol);
        !codes.is_empty() && !codes.contains(&currency)
    });
    let other = code.map(|code| code.to_uppercase()).or(symbol);
    other.filter(|_| !currency.is_empty())
}

/// Adds the columns that the headings suggest. Returns the columns of numbers that somebody has to explain.
pub fn guess(
    headings: &Headings<'_>,
    rows: &[Row],
    currency: &str,
    meanings: &mut Meanings,
) -> Vec<usize> {
    let cells = |column: usize| rows.iter().filter_map(move |row| filled(row, column));
    let all_holding = |list: &str, is_wanted: fn(&str) -> bool| {
        let mut columns = headed(headings, list);
        columns.retain(|column| cells(*column).any(is_wanted));
        columns
    };
    let holding =
        |list: &str, is_wanted: fn(&str) -> bool| all_holding(list, is_wanted).first().copied();
    let has_digit = |cell: &str| cell.contains(char::is_numeric);
    let has_usual = |cell: &str| {
        let offices = offices_in(cell);
        offices
            .iter()
            .any(|office| matches!(office, ListedOffice::Usual(_)))
    };
    let is_tick = |cell: &str| is_listed(YES, &key(cell)) || is_listed(NO, &key(cell));
    let office = holding(OFFICE, has_usual)
        .or_else(|| holding(MAYBE_OFFICE, has_usual))
        .or_else(|| holding(BOARD, has_usual))
        .or_else(|| holding(OFFICE, |_| true));
    meanings.add(Meaning::Office, office);
    let board = holding(BOARD, is_tick).filter(|column| cells(*column).all(is_tick));
    meanings.add(Meaning::Board, board);
    meanings.add(Meaning::Joined, holding(JOINED, has_digit));
    let is_for_officers = |column: &usize| {
        let mut dated = rows.iter().filter(|row| filled(row, *column).is_some());
        dated.all(|row| !read(meanings, row).offices.is_empty())
    };
    let term_end = holding(TERM_END, has_digit)
        .or_else(|| holding(MAYBE_TERM_END, has_digit).filter(is_for_officers));
    meanings.add(Meaning::TermEnd, term_end);

    let mut shares = all_holding(SHARE, has_digit);
    let mut share_meaning = Meaning::Share;
    if shares.is_empty() {
        shares = all_holding(SHARES, has_digit);
        if shares.iter().all(|column| cells(*column).all(may_be_count)) {
            share_meaning = Meaning::ShareCount;
        }
    }
    let mut doubtful = Vec::new();
    for (meaning, columns) in [
        (share_meaning, shares),
        (Meaning::Owed, all_holding(OWED, has_digit)),
    ] {
        match columns[..] {
            [only] if !has_other_unit(&headings.cells[only], currency) => {
                meanings.add(meaning, columns)
            }
            _ => doubtful.extend(columns),
        }
    }
    doubtful
}

/// Whether a row adds up the others' amounts, or counts the people. It would otherwise become a member.
pub(crate) fn is_total(meanings: &Meanings, row: &Row, may_count_people: bool) -> bool {
    let is_amount =
        |(column, meaning): &(usize, Meaning)| meaning.is_money() && row.cell(*column).is_some();
    let others = (0..row.cells.len()).filter(|column| !meanings.of(*column).is_money());
    let (labels, numbers): (Vec<&str>, Vec<&str>) = others
        .filter_map(|column| row.cell(column))
        .partition(|cell| cell.contains(char::is_alphabetic));
    let is_count = |cell: &&str| !cell.starts_with('0') && cell.parse::<u16>().is_ok();
    let is_only_total = |label: &&str| {
        let word = label.trim_end_matches(|character: char| !character.is_alphabetic());
        word.eq_ignore_ascii_case("total")
    };
    let counts_people = may_count_people
        && !labels.is_empty()
        && (numbers.iter().any(is_count) || labels.iter().all(is_only_total));
    (counts_people || meanings.0.iter().any(is_amount))
        && labels.iter().all(|label| names_total(label))
}

pub fn read(meanings: &Meanings, row: &Row) -> Details {
    let mut details = Details::default();
    for &(column, meaning) in &meanings.0 {
        let cell = || filled(row, column).map(str::to_owned);
        match meaning {
            Meaning::Office => {
                let titles = cell().filter(|cell| standing_in_table(cell).is_none());
                details
                    .offices
                    .extend(offices_in(&titles.unwrap_or_default()));
            }
            Meaning::Board if cell().is_some_and(|tick| !is_listed(NO, &key(&tick))) => {
                details.offices.push(ListedOffice::Usual("board"));
            }
            Meaning::TermEnd => details.term_end = cell(),
            Meaning::Joined => details.joined = cell(),
            Meaning::LeftOn => details.left_on = cell(),
            Meaning::Owed | Meaning::OwedCount
                if cell().is_some_and(|cell| is_listed(SETTLED, &key(&cell))) =>
            {
                details.amounts.push((meaning, "0".to_owned()));
            }
            _ if meaning.is_money() => details.amounts.extend(cell().map(|cell| (meaning, cell))),
            _ => {}
        }
    }
    if details.offices.is_empty() {
        details.term_end = None;
    }
    details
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

/// Recognises `Total` and `Total share capital`, but not `Suma Rao`.
fn names_total(label: &str) -> bool {
    let words = words(label.split('(').next().unwrap_or_default());
    let Some((first, rest)) = words.split_first() else {
        return false;
    };
    let is_about_money = |word: &String| {
        [SHARE, SHARES, OWED, SETTLED]
            .iter()
            .any(|list| is_listed(list, word))
    };
    let has_subject = !label.contains('@') && (first == "total" || rest.iter().any(is_about_money));
    is_listed(TOTAL, &words.concat()) || is_listed(TOTAL, first) && has_subject
}
