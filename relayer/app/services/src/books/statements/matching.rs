//! Pairs the rows of a bank statement with the transactions that the books expect.

use std::cmp::Reverse;
use std::collections::{HashMap, HashSet, VecDeque};

use folkmoot_input::statement::REFERENCE_LABEL;
use folkmoot_rules::SeatId;

use super::expected::Expected;
use super::statement::{Choice, Row};
use crate::books::common::payer::words_in_order;

/// Shorter words, such as "to", say nothing about a match.
const MIN_WORD: usize = 3;
/// How many pairs may be moved to make room for one more.
const MAX_MOVES: usize = 20;

/// Why a row and a transaction of the same amount belong together, weakest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Evidence {
    NearDate,
    SameParty,
    SameReference,
    /// The transaction was imported from a row of the same day, which differs only in case or punctuation.
    Reformatted,
    Copy,
    CopyWithPayer,
}

/// How well a row fits a transaction. The greater fit is the better one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Fit {
    evidence: Evidence,
    shared_words: usize,
    /// An unrecorded transfer has today's date, which says nothing about its row.
    is_recorded: bool,
    distance: Reverse<i32>,
}

/// The words by which a transaction can be recognised.
struct Clues {
    description: Vec<String>,
    party: Vec<String>,
    reference: Vec<String>,
    all: HashSet<String>,
}

impl Clues {
    fn of(expected: &Expected) -> Self {
        let party = words_in_order(&expected.party);
        let description = words_in_order(&expected.description);
        let all = description.iter().chain(&party).cloned();
        Self {
            all: all.filter(|word| word.len() >= MIN_WORD).collect(),
            reference: words_in_order(&expected.reference),
            description,
            party,
        }
    }

    /// Whole words must match, so that `TX-1` isn't found in `TX-17`.
    fn has_reference(&self, words: &[String]) -> bool {
        let joined = self.reference.concat();
        joined.len() >= MIN_WORD
            && (words.contains(&joined)
                || words
                    .windows(self.reference.len())
                    .any(|part| part == self.reference))
    }
}

pub(crate) fn has_other_payer(row: &Row, expected: &Expected) -> bool {
    row.payer
        .zip(expected.payer())
        .is_some_and(|(named, recorded)| {
            named != recorded && !expected.payer_numbers.contains(&named)
        })
}

/// Release 0.1.1 imported the same row without the references that a file has apart from the description.
fn adds_reference(row: &Row, expected: &Expected) -> bool {
    let added = row.description.strip_prefix(expected.description.as_str());
    added.is_some_and(|added| added.trim_start().starts_with(REFERENCE_LABEL))
}

/// `days` are from the transaction to the row.
fn fit(row: &Row, words: &[String], days: i32, expected: &Expected, clues: &Clues) -> Option<Fit> {
    let is_copy = days == 0 && expected.item.is_some() && expected.description == row.description;
    let evidence = if days == 0 && expected.is_anonymous {
        Evidence::Copy
    } else if is_copy && row.item().payer == expected.payer() {
        Evidence::CopyWithPayer
    } else if is_copy && (expected.is_imported() || !has_other_payer(row, expected)) {
        Evidence::Copy
    } else if has_other_payer(row, expected) {
        return None;
    } else if expected.is_imported() {
        // Other words can mean a second transfer on a day that two statements share, so the treasurer is asked.
        if clues.description != words && !adds_reference(row, expected) {
            return None;
        }
        Evidence::Reformatted
    } else if clues.has_reference(words) {
        Evidence::SameReference
    } else if row.payer.is_some() && expected.payer().is_some()
        || !clues.party.is_empty() && clues.party.iter().all(|word| words.contains(word))
    {
        Evidence::SameParty
    } else {
        Evidence::NearDate
    };
    // A row that the treasurer has called new matches only the entry that was then made from it.
    let is_refused = matches!(row.choice, Some(Choice::New | Choice::LeftOut))
        && !((is_copy || expected.is_anonymous) && expected.is_imported());
    (!is_refused).then(|| Fit {
        evidence,
        shared_words: words
            .iter()
            .filter(|word| clues.all.contains(*word))
            .count(),
        is_recorded: expected.unrecorded.is_none(),
        distance: Reverse(days.abs()),
    })
}

/// The details that a row shares with its copy in the books, besides the day and the amount.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Likeness {
    TextAndPayer,
    Text,
    /// Nothing, because the caller may not see the entry's text.
    Anonymous,
    /// The payer, and the text without its case and punctuation.
    Words,
}

impl Likeness {
    fn key(self, text: &str, payer: impl FnOnce() -> Option<SeatId>) -> (String, Option<SeatId>) {
        match self {
            Self::TextAndPayer => (text.to_owned(), payer()),
            Self::Text => (text.to_owned(), None),
            Self::Anonymous => (String::new(), None),
            Self::Words => (words_in_order(text).join(" "), payer()),
        }
    }
}

/// Which row accounts for which transactions, both by index.
pub(crate) struct Pairing {
    pub(crate) of_row: Vec<Vec<usize>>,
    pub(crate) of_expected: Vec<Option<usize>>,
    /// Each row's possible transactions, best first.
    fits: Vec<Vec<(Fit, usize)>>,
    /// Whether only the date speaks for a row's pair, so that another pair would do as well.
    is_movable: Vec<bool>,
}

impl Pairing {
    /// The treasurer's own matches come first, and then the best fits, whatever the order of the rows.
    pub(crate) fn new(rows: &[&Row], expected: &[Expected], opening_day: Option<i32>) -> Self {
        let mut pairing = Self {
            of_row: vec![Vec::new(); rows.len()],
            of_expected: vec![None; expected.len()],
            fits: Vec::new(),
            is_movable: vec![false; rows.len()],
        };
        pairing.add_chosen(rows, expected);
        pairing.add_copies(rows, expected);
        pairing.fits = all_fits(rows, expected, &pairing, opening_day);
        let fits = pairing.fits.iter().enumerate();
        let pairs = fits.flat_map(|(row, fits)| {
            fits.iter()
                .map(move |(fit, index)| (Reverse(*fit), *index, row))
        });
        let mut pairs: Vec<_> = pairs.collect();
        pairs.sort_unstable();
        for (Reverse(fit), index, row) in pairs {
            if pairing.of_row[row].is_empty() && pairing.of_expected[index].is_none() {
                pairing.pair(row, index, fit);
            }
        }
        for row in 0..rows.len() {
            if pairing.of_row[row].is_empty() {
                pairing.make_room(row, &mut HashSet::new());
            }
        }
        pairing
    }

    fn pair(&mut self, row: usize, index: usize, fit: Fit) {
        self.of_row[row] = vec![index];
        self.of_expected[index] = Some(row);
        self.is_movable[row] = fit.evidence == Evidence::NearDate;
    }

    /// A match lapses if one of its entries has been reversed or discarded.
    fn add_chosen(&mut self, rows: &[&Row], expected: &[Expected]) {
        let mut by_id: Option<HashMap<String, usize>> = None;
        // The current statement's rows come last, and their answers are the newest.
        for (row, found) in rows.iter().enumerate().rev() {
            let Some(Choice::Matches(ids)) = &found.choice else {
                continue;
            };
            let by_id =
                by_id.get_or_insert_with(|| expected.iter().map(Expected::id).zip(0..).collect());
            let indices: Option<Vec<usize>> = ids.iter().map(|id| by_id.get(id).copied()).collect();
            // Several rows can be parts of one batch, or of the opening balance.
            let is_part = |index: usize| ids.len() == 1 && expected[index].amount != found.amount;
            let is_free = |index: &usize| self.of_expected[*index].is_none() || is_part(*index);
            if let Some(indices) = indices.filter(|all| all.iter().all(is_free)) {
                for index in &indices {
                    self.of_expected[*index] = Some(row);
                }
                self.of_row[row] = indices;
            }
        }
    }

    /// Pairs imported entries with the rows that they were copied from. A run of direct debits has too many equal amounts
    /// to compare every pair.
    fn add_copies(&mut self, rows: &[&Row], expected: &[Expected]) {
        for likeness in [
            Likeness::TextAndPayer,
            Likeness::Text,
            Likeness::Anonymous,
            Likeness::Words,
        ] {
            let mut open: HashMap<_, VecDeque<usize>> = HashMap::new();
            for (index, transaction) in expected.iter().enumerate() {
                if self.of_expected[index].is_none()
                    && transaction.is_imported()
                    && transaction.is_anonymous == (likeness == Likeness::Anonymous)
                {
                    let key = likeness.key(&transaction.description, || transaction.payer());
                    open.entry((transaction.day, transaction.amount, key))
                        .or_default()
                        .push_back(index);
                }
            }
            for (place, row) in rows.iter().enumerate() {
                let is_refused = likeness == Likeness::Words
                    && matches!(row.choice, Some(Choice::New | Choice::LeftOut));
                if open.is_empty() || is_refused || !self.of_row[place].is_empty() {
                    continue;
                }
                let key = likeness.key(&row.description, || row.item().payer);
                let copies = open.get_mut(&(row.day(), row.amount, key));
                if let Some(index) = copies.and_then(VecDeque::pop_front) {
                    self.of_row[place] = vec![index];
                    self.of_expected[index] = Some(place);
                }
            }
        }
    }

    /// Finds a row a transaction by moving other rows to their next best. The nearest date isn't always the right one:
    /// entries of the 5th and the 10th can be the rows of the 9th and the 14th.
    fn make_room(&mut self, row: usize, tried: &mut HashSet<usize>) -> bool {
        for place in 0..self.fits[row].len() {
            let (fit, index) = self.fits[row][place];
            let is_free = match self.of_expected[index] {
                None => true,
                Some(other) => {
                    other != row
                        && self.is_movable[other]
                        && tried.len() < MAX_MOVES
                        && tried.insert(index)
                        && self.make_room(other, tried)
                }
            };
            if is_free {
                self.pair(row, index, fit);
                return true;
            }
        }
        false
    }
}

/// Compares the rows and transactions that have no pair yet.
fn all_fits(
    rows: &[&Row],
    expected: &[Expected],
    pairing: &Pairing,
    opening_day: Option<i32>,
) -> Vec<Vec<(Fit, usize)>> {
    // An imported transaction has the bank's own date, so it fits only a row of that day.
    let mut open: HashMap<(i64, Option<i32>), Vec<usize>> = HashMap::new();
    for (index, transaction) in expected.iter().enumerate() {
        if pairing.of_expected[index].is_none() {
            let day = transaction.is_imported().then_some(transaction.day);
            open.entry((transaction.amount, day))
                .or_default()
                .push(index);
        }
    }
    let mut clues = HashMap::new();
    let all = rows.iter().zip(&pairing.of_row).map(|(row, paired)| {
        if !paired.is_empty() {
            return Vec::new();
        }
        let day = row.day();
        let words = words_in_order(&row.description);
        let lists = [Some(day), None].map(|day| open.get(&(row.amount, day)));
        let fits = lists.into_iter().flatten().flatten().filter_map(|index| {
            let transaction = &expected[*index];
            let days = day - transaction.day;
            // The opening balance includes an earlier row, so no later entry is that row.
            let spans_opening =
                opening_day.is_some_and(|opening| day < opening && opening <= transaction.day);
            // A transfer can equal the opening balance by chance, so the treasurer is asked.
            let is_opening = transaction.is_opening && row.day() == transaction.day;
            if spans_opening || is_opening || !transaction.window.contains(&days) {
                return None;
            }
            let clues = clues
                .entry(*index)
                .or_insert_with(|| Clues::of(transaction));
            Some((fit(row, &words, days, transaction, clues)?, *index))
        });
        let mut fits: Vec<_> = fits.collect();
        fits.sort_unstable_by_key(|(fit, index)| (Reverse(*fit), *index));
        fits
    });
    all.collect()
}
