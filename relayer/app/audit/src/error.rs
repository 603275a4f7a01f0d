//! The reasons that a vote can't be read.

use folkmoot_api::msg::{ProposalId, SeatId};
use folkmoot_chain::ChainError;

/// The reason that a record, ceremony or ballot paper can't be read.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
#[expect(missing_docs, reason = "each message documents its variant")]
pub enum AuditError {
    #[error(transparent)]
    Chain(#[from] ChainError),
    #[error("proposal {0} is neither a secret vote nor an election")]
    NotInBox(ProposalId),
    #[error("proposal {0} isn't taking secret ballots now")]
    NotVoting(ProposalId),
    #[error("the group has no tellers; it must adopt bylaws and appoint tellers first")]
    NoTellers,
    #[error("the ballots on proposal {0} kept changing while they were read; try again")]
    Changing(ProposalId),
    #[error(
        "the node lacks the proofs of seat {seat}'s ballot, which are in block {height}; use a node that keeps old blocks"
    )]
    MissingProofs { seat: SeatId, height: u64 },
    #[error(
        "voting began on chain {before}, but the group has moved to {now}, which lacks the ballots' proofs in block \
         {height}; use a record that was saved before the move, or hold the vote again"
    )]
    ChainChanged {
        before: String,
        now: String,
        height: u64,
    },
}
