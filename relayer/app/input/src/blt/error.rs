//! The reasons to refuse a BLT file.

use thiserror::Error;

/// Why a BLT file can't be read. Lines are counted from 1.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[expect(missing_docs, reason = "each message describes its variant")]
pub enum BltError {
    #[error("it is empty")]
    Empty,
    #[error(
        "it ends too early: the ballots must be followed by a line with only 0, the names and a title"
    )]
    Unfinished,
    #[error(
        "it must end with a line for each of the {candidates} candidates and one for the title, but has only {found} there"
    )]
    MissingNames { candidates: usize, found: usize },
    #[error("line {line}: {problem}")]
    Line { line: usize, problem: Problem },
}

/// What is wrong with one line. Candidates are numbered from 1.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[expect(missing_docs, reason = "each message describes its variant")]
pub enum Problem {
    #[error("expected the numbers of candidates and places, each at least 1, such as “7 3”")]
    Header,
    #[error(
        "expected a whole number of ballots, or a line with only 0 before the names, but found “{0}”"
    )]
    Count(String),
    #[error("expected a candidate's number from 1 to {candidates}, but found “{found}”")]
    Candidate { candidates: usize, found: String },
    #[error("candidate {0} appears more than once")]
    Repeated(usize),
    #[error(
        "“{0}” ranks candidates equally: give each a separate preference, or end the ballot before them"
    )]
    EqualRanks(String),
    #[error("a ballot must end with 0")]
    UnfinishedBallot,
    #[error("expected a withdrawn candidate, such as “-2”, but found “{0}”")]
    Withdrawal(String),
    #[error("the only supported option in brackets is “[withdrawn …]”: remove this line")]
    UnknownOption,
    #[error("this ballot comes after the line with only 0, which ends the ballots")]
    LateBallot,
    #[error("a quotation mark isn't closed")]
    OpenQuote,
    #[error("a comment starts with /* but never ends with */")]
    OpenComment,
    #[error("candidate {0} has no name")]
    EmptyName(usize),
    #[error("expected the name of candidate {expected}, but found that of candidate {found}")]
    NameOrder { expected: usize, found: usize },
}
