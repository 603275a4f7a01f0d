//! Reads the first part of a BLT file: the header, withdrawals and ballots.

use std::collections::BTreeSet;

use super::error::Problem;

/// The most characters of a value that an error quotes.
const MAX_QUOTED: usize = 30;

/// A ranking, and how many voters cast it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Ballot {
    /// The number of identical ballots.
    pub count: u64,
    /// Zero-based indexes of standing candidates, first preference first. Empty for a blank ballot.
    pub ranking: Vec<usize>,
}

/// A line after the header. Candidates still have the file's numbers.
pub(super) enum Entry {
    Ballot(Ballot),
    Withdrawn(Vec<usize>),
    End,
}

/// Returns the numbers of candidates and places.
pub(super) fn header(text: &str) -> Result<(usize, usize), Problem> {
    let mut numbers = text.split_whitespace().map(str::parse);
    match (numbers.next(), numbers.next(), numbers.next()) {
        (Some(Ok(candidates @ 1..)), Some(Ok(places @ 1..)), None) => Ok((candidates, places)),
        _ => Err(Problem::Header),
    }
}

pub(super) fn entry(text: &str, candidates: usize) -> Result<Entry, Problem> {
    if text == "0" {
        Ok(Entry::End)
    } else if text.starts_with('-') {
        let words = text.split_whitespace().map(|word| {
            word.strip_prefix('-')
                .ok_or_else(|| Problem::Withdrawal(quote(word)))
        });
        candidate_list(words.collect::<Result<Vec<_>, _>>()?, candidates).map(Entry::Withdrawn)
    } else if text.starts_with('[') {
        let list = text
            .strip_prefix("[withdrawn")
            .and_then(|rest| rest.strip_suffix(']'));
        candidate_list(
            list.ok_or(Problem::UnknownOption)?.split_whitespace(),
            candidates,
        )
        .map(Entry::Withdrawn)
    } else {
        ballot(text, candidates).map(Entry::Ballot)
    }
}

pub(super) fn ballot(text: &str, candidates: usize) -> Result<Ballot, Problem> {
    // Some programs start a ballot with its identifier in parentheses, and write a skipped preference as `-`.
    let identified = text.strip_prefix('(').and_then(|rest| rest.split_once(')'));
    let mut words = identified.map_or(text, |(_, rest)| rest).split_whitespace();
    let count = words.next().unwrap_or_default();
    let count = count.parse().map_err(|_| Problem::Count(quote(count)))?;
    if words.next_back() != Some("0") {
        return Err(Problem::UnfinishedBallot);
    }
    let ranking = candidate_list(words.filter(|word| *word != "-"), candidates)?;
    Ok(Ballot { count, ranking })
}

fn candidate_list<'a>(
    words: impl IntoIterator<Item = &'a str>,
    candidates: usize,
) -> Result<Vec<usize>, Problem> {
    let mut seen = BTreeSet::new();
    let read = |word: &str| match word
        .parse()
        .ok()
        .filter(|number| (1..=candidates).contains(number))
    {
        Some(number) if seen.insert(number) => Ok(number),
        Some(number) => Err(Problem::Repeated(number)),
        None if word.contains('=') => Err(Problem::EqualRanks(quote(word))),
        None => Err(Problem::Candidate {
            candidates,
            found: quote(word),
        }),
    };
    words.into_iter().map(read).collect()
}

fn quote(word: &str) -> String {
    word.chars().take(MAX_QUOTED).collect()
}
