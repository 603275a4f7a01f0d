//! Limits, and the reasons to refuse a count.

/// Bounds the size of an STV result, which has a total for each candidate in each round.
pub const MAX_CANDIDATES: usize = 1_000;

/// Keeps every STV total within a `u64`, with its five decimal places.
pub const MAX_VOTES: u64 = 100_000_000_000_000;

/// Why an election can't be counted. Ballots and candidates are zero-based indexes.
#[derive(thiserror::Error, Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "each message describes its variant")]
pub enum CountError {
    #[error("an election needs at least 1 place, but this one has 0")]
    NoPlaces,
    #[error("an election can have at most {MAX_CANDIDATES} candidates, but this one has {0}")]
    TooManyCandidates(usize),
    #[error("an election can have at most {MAX_VOTES} votes, but this one has at least {0}")]
    TooManyVotes(u64),
    #[error("ballot {ballot} ranks candidate {candidate}, but indexes must be below {candidates}")]
    UnknownCandidate {
        ballot: usize,
        candidate: usize,
        candidates: usize,
    },
    #[error("ballot {ballot} ranks candidate {candidate} more than once")]
    RepeatedCandidate { ballot: usize, candidate: usize },
    #[error("the lot must list each of the {candidates} candidates exactly once")]
    InvalidLot { candidates: usize },
}
