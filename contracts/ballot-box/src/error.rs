//! The reasons for which the box rejects a request or a query.

use cosmwasm_std::StdError;
use folkmoot_counting::CountError;
use folkmoot_rules::{ProposalId, SeatId, TextError};
use folkmoot_wire::DecodeError;
use thiserror::Error;

pub(crate) type Result<T> = std::result::Result<T, BoxError>;

/// The reason that the ballot box rejects a request or a query.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Error, Debug)]
pub enum BoxError {
    #[error("the ballot box accepts no coins")]
    Coins,
    #[error("proposal {0} doesn't use this ballot box")]
    OtherBox(ProposalId),
    #[error("that is only possible {allowed}, not {now}")]
    Stage {
        allowed: &'static str,
        now: &'static str,
    },
    #[error("the proposal is not an election")]
    NoElection,
    #[error("the election has no candidates")]
    NoCandidates,
    #[error("at most {limit} {what} are allowed, not {found}")]
    TooMany {
        what: &'static str,
        limit: usize,
        found: usize,
    },
    #[error("member {0} is already nominated or standing")]
    AlreadyNominated(SeatId),
    #[error("member {0} is not a candidate")]
    NotACandidate(SeatId),
    #[error("the ballot lists member {0} twice")]
    MarkedTwice(SeatId),
    #[error("a secret ballot can't be demanded for this proposal")]
    NoDemand,
    #[error("member {0} has already done this")]
    Repeated(SeatId),
    #[error("the vote is secret")]
    Secret,
    #[error("the vote is not secret")]
    NotSecret,
    #[error("a secret ballot must be a signed order, so that the tellers can check its signature")]
    Unsigned,
    #[error("the ballot's revision must be above {last}, not {found}")]
    Revision { last: u32, found: u32 },
    #[error("member {0} has voted in person, so a delegate can't vote for them")]
    VotedInPerson(SeatId),
    #[error("proposal {0} didn't appoint the group's tellers")]
    NoCeremony(ProposalId),
    #[error("member {0} is not a teller")]
    NotATeller(SeatId),
    #[error("the key ceremony is at step {next}, not {found}")]
    Step { next: u8, found: u8 },
    #[error("the key ceremony is complete")]
    KeyReady,
    #[error(transparent)]
    Encryption(#[from] folkmoot_encryption::Error),
    #[error(transparent)]
    Count(#[from] CountError),
    #[error(transparent)]
    Text(#[from] TextError),
    #[error(transparent)]
    Decode(#[from] DecodeError),
    #[error(transparent)]
    Std(#[from] StdError),
}

pub(crate) fn at_most(what: &'static str, limit: usize, found: usize) -> Result<()> {
    if found > limit {
        return Err(BoxError::TooMany { what, limit, found });
    }
    Ok(())
}
