//! The crate's errors. None of them contains a secret.

/// The result of any operation in this crate.
pub type Result<T, E = Error> = std::result::Result<T, E>;

/// The reason that an input was refused. Indexes of tellers and marks start at zero.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[expect(missing_docs, reason = "each message documents its variant")]
pub enum Error {
    #[error("the {what} must be {expected} bytes long, but has {actual}")]
    Length {
        what: &'static str,
        expected: usize,
        actual: usize,
    },
    #[error("expected {expected} {what}, but got {actual}")]
    Count {
        what: &'static str,
        expected: usize,
        actual: usize,
    },
    #[error("the {what} contains an invalid key, point or scalar")]
    Malformed { what: &'static str },
    #[error("encrypted marks must be at most 255 blocks of 64 bytes, but have {actual} bytes")]
    MarksLength { actual: usize },
    #[error(
        "the limit on marks must be between 1 and the number of options ({marks}), but is {max_marks}"
    )]
    MarkLimit { marks: u8, max_marks: u8 },
    #[error("the ballot has {actual} marks set, but the limit is {max_marks}")]
    TooManyMarks { max_marks: u8, actual: u64 },
    #[error(
        "the proof of the mark at index {mark} is invalid for this question, seat and revision"
    )]
    MarkProof { mark: usize },
    #[error("the ballot doesn't prove that its number of marks is at most {max_marks}")]
    LimitProof { max_marks: u8 },
    #[error(
        "the threshold must be between 1 and the number of tellers ({tellers}), but is {threshold}"
    )]
    Threshold { tellers: u8, threshold: u8 },
    #[error("a teller's index must be below {tellers}, but is {teller}")]
    UnknownTeller { teller: u8, tellers: u8 },
    #[error("the transport key of the teller at index {teller} can't be used for encryption")]
    TransportKey { teller: u8 },
    #[error("the dealing of the teller at index {teller} doesn't match their commitment")]
    CommitmentMismatch { teller: u8 },
    #[error("the dealing of the teller at index {teller} has an invalid proof")]
    DealingProof { teller: u8 },
    #[error("the teller at index {dealer} dealt an invalid part of the key; start a new ceremony")]
    BadPart { dealer: u8 },
    #[error("the dealing shown for the teller at index {teller} was altered; start a new ceremony")]
    AlteredDealing { teller: u8 },
    #[error("the joint key belongs to another ceremony")]
    OtherCeremony,
    #[error("the confirmation of the teller at index {teller} is invalid for this key")]
    ConfirmationProof { teller: u8 },
    #[error("the share of the teller at index {teller} is invalid for this key and sum")]
    ShareProof { teller: u8 },
    #[error("the teller at index {teller} has more than one share")]
    DuplicateShare { teller: u8 },
    #[error("the count needs shares from {threshold} tellers, but has {actual}")]
    TooFewShares { threshold: u8, actual: usize },
    #[error("the total of the mark at index {mark} is not {total}")]
    WrongTotal { mark: usize, total: u64 },
    #[error("the total of the mark at index {mark} is not between 0 and {max}")]
    TotalNotFound { mark: usize, max: u64 },
    #[error("a teller code has {expected} letters and digits, but this one has {actual}")]
    CodeLength { expected: usize, actual: usize },
    #[error("the teller code has a typing mistake; compare it with the printed code")]
    CodeTypo,
    #[error("this is not the code that the teller at index {teller} used in this ceremony")]
    WrongCode { teller: u8 },
}

pub(crate) fn check_length(what: &'static str, expected: usize, bytes: &[u8]) -> Result<()> {
    let actual = bytes.len();
    if actual != expected {
        return Err(Error::Length {
            what,
            expected,
            actual,
        });
    }
    Ok(())
}

pub(crate) fn check_count(what: &'static str, expected: usize, actual: usize) -> Result<()> {
    if actual != expected {
        return Err(Error::Count {
            what,
            expected,
            actual,
        });
    }
    Ok(())
}
