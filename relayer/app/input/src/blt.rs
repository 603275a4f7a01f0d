//! Reads BLT files, in which Scottish councils and most STV programs publish ballots.
//!
//! ```
//! let text = "3 1\n-1\n4 1 3 2 0\n0\nAda\nBen\nCleo\nChair";
//! let election = folkmoot_input::blt::parse(text)?;
//! assert_eq!(election.withdrawn[0].name, "Ada");
//! assert_eq!(election.candidates[1].name, "Cleo");
//! assert_eq!(election.ballots[0].ranking, [1, 0]);
//! # Ok::<(), folkmoot_input::blt::BltError>(())
//! ```

mod error;
mod lines;
mod names;
mod numbers;

use std::collections::BTreeSet;

pub use error::{BltError, Problem};
pub use names::Candidate;
pub use numbers::Ballot;

/// The content of a BLT file, with withdrawn candidates removed from the ballots.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Election {
    /// The line after the names. Any notes after it are ignored.
    pub title: String,
    /// The number of candidates to elect, which is at least 1.
    pub places: usize,
    /// The candidates who are standing, in the file's order.
    pub candidates: Vec<Candidate>,
    /// The candidates who take no part in the count.
    pub withdrawn: Vec<Candidate>,
    /// One entry for each line of ballots, including blank ballots.
    pub ballots: Vec<Ballot>,
}

/// Reads the [decoded](crate::decode) text of a BLT file.
///
/// # Errors
/// The file is incomplete, or a line is malformed or ambiguous. No ballot is ever skipped or repaired.
pub fn parse(text: &str) -> Result<Election, BltError> {
    let lines = lines::split(&crate::clean(text))?;
    let (header, rest) = lines.split_first().ok_or(BltError::Empty)?;
    let (count, places) = header.read(numbers::header)?;
    let mut rest = rest.iter();
    let (mut ballots, mut withdrawn) = (Vec::new(), BTreeSet::new());
    loop {
        let line = rest.next().ok_or(BltError::Unfinished)?;
        match line.read(|text| numbers::entry(text, count))? {
            numbers::Entry::Ballot(ballot) => ballots.push(ballot),
            numbers::Entry::Withdrawn(numbers) => withdrawn.extend(numbers),
            numbers::Entry::End => break,
        }
    }
    let (listed, title) = names::read(rest.as_slice(), count)?;
    let (withdrawn, candidates): (Vec<_>, Vec<_>) = listed
        .into_iter()
        .partition(|candidate| withdrawn.contains(&candidate.number));
    let index = |number: &usize| {
        candidates
            .binary_search_by_key(number, |candidate| candidate.number)
            .ok()
    };
    for ballot in &mut ballots {
        ballot.ranking = ballot.ranking.iter().filter_map(index).collect();
    }
    Ok(Election {
        title,
        places,
        candidates,
        withdrawn,
        ballots,
    })
}
