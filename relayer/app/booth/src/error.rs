//! The booth's errors. None of them contains a teller's code or a valid choice.

use folkmoot_encryption::Error as EncryptionError;
use folkmoot_rules::SeatId;

/// The result of any operation in this crate.
pub type Result<T, E = BoothError> = std::result::Result<T, E>;

/// The reason that the booth refuses to go on.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
#[expect(missing_docs, reason = "each message documents its variant")]
pub enum BoothError {
    #[error("the file can't be read: {0}")]
    Format(#[from] folkmoot_wire::DecodeError),
    #[error("the record has version {found}, but this booth reads version {supported}")]
    Version { supported: u32, found: u32 },
    #[error("the vote's data is inconsistent: {0}")]
    Inconsistent(&'static str),
    #[error("the record gives {what} as {stated}, but the recount gives {found}")]
    Miscount {
        what: &'static str,
        stated: String,
        found: String,
    },
    #[error("the ballot of seat {seat} is invalid: {reason}")]
    Ballot { seat: SeatId, reason: String },
    #[error("the question's key is not the one that the tellers made")]
    OtherKey,
    #[error("seat {0} is not a candidate")]
    NotACandidate(SeatId),
    #[error("candidate {0} is marked twice")]
    MarkedTwice(SeatId),
    #[error("this ballot takes {0}")]
    Selection(&'static str),
    #[error("seat {0} is not a teller")]
    NotATeller(SeatId),
    #[error("this is not the code that you used to set up the tellers' key")]
    WrongCode,
    #[error("some tellers have yet to take step {step} of 3 in setting up their key")]
    Waiting { step: u8 },
    #[error("the tellers' key is ready, so there are no more steps")]
    KeyReady,
    #[error(
        "the key ceremony had the fingerprint {before}, but now has {now}; stop, and tell the other tellers"
    )]
    CeremonyChanged { before: String, now: String },
    #[error("this vote has no secret ballots to count")]
    NotSecret,
    #[error("voting is open for another {seconds} seconds")]
    StillOpen { seconds: u64 },
    #[error(
        "a secret vote is counted only with at least {min} ballots, but this one has {found}; at least 5 must be cast by different people"
    )]
    TooFewBallots { min: u32, found: u32 },
    #[error("the count is over, or already has this teller's share")]
    NoShareNeeded,
    #[error(
        "you already counted this vote with other ballots (fingerprint {before}, now {now}); \
         a second count could reveal a member's vote, so stop, and tell the other tellers"
    )]
    OtherSum { before: String, now: String },
    #[error(transparent)]
    Encryption(#[from] EncryptionError),
    #[error(transparent)]
    Count(#[from] folkmoot_counting::CountError),
}

impl BoothError {
    /// Returns a stable name for the kind of error, by which a front end can choose a translation.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        use EncryptionError::{CodeLength, CodeTypo, TooManyMarks};
        match self {
            Self::Format(_) | Self::Version { .. } => "format",
            Self::NotACandidate(_) | Self::MarkedTwice(_) | Self::Selection(_) => "selection",
            Self::Encryption(TooManyMarks { .. }) => "too_many_marks",
            Self::Encryption(CodeLength { .. } | CodeTypo) => "code_typo",
            Self::NotATeller(_) => "not_a_teller",
            Self::WrongCode => "wrong_code",
            Self::Waiting { .. } => "waiting",
            Self::KeyReady => "key_ready",
            Self::CeremonyChanged { .. } => "ceremony_changed",
            Self::StillOpen { .. } => "still_open",
            Self::TooFewBallots { .. } => "too_few_ballots",
            Self::NotSecret | Self::NoShareNeeded => "no_share_needed",
            Self::OtherSum { .. } => "other_sum",
            Self::Inconsistent(_)
            | Self::Miscount { .. }
            | Self::Ballot { .. }
            | Self::OtherKey
            | Self::Encryption(_)
            | Self::Count(_) => "invalid",
        }
    }
}

pub(crate) const fn ensure(holds: bool, problem: &'static str) -> Result<()> {
    if !holds {
        return Err(BoothError::Inconsistent(problem));
    }
    Ok(())
}

/// Compares a figure in a record with the booth's own.
pub(crate) fn compare<T: PartialEq + folkmoot_wire::Encode>(
    what: &'static str,
    stated: &T,
    found: &T,
) -> Result<()> {
    if stated == found {
        return Ok(());
    }
    let json = |value| String::from_utf8_lossy(&folkmoot_wire::to_json::<T>(value)).into_owned();
    Err(BoothError::Miscount {
        what,
        stated: json(stated),
        found: json(found),
    })
}
