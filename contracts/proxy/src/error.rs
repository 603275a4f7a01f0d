//! Errors that revert a transaction. A request that is only refused gets a result instead, and blocks nothing.

use cosmwasm_std::StdError;
use thiserror::Error;

#[derive(Debug, Error)]
pub enum ProxyError {
    #[error("{0}")]
    Std(StdError),
    #[error("the message is malformed: {0}")]
    Malformed(#[from] serde_json::Error),
    #[error("coins can't be sent to a group on another site")]
    Coins,
    #[error("the proxy holds no {denom}")]
    NoCoins { denom: String },
    #[error("the terms are invalid: {0}")]
    Terms(&'static str),
    #[error("a link needs from {threshold} to {limit} different accounts, not {found}")]
    AccountCount {
        threshold: u8,
        limit: usize,
        found: usize,
    },
    #[error("'{0}' is not an account's address")]
    Account(String),
    #[error("a statement has at most {limit} bytes, not {bytes}")]
    TooLong { limit: usize, bytes: usize },
    #[error("a hash has 32 bytes, not {bytes}")]
    Hash { bytes: usize },
    #[error("{signer} is not one of the partner's accounts, or has signed twice")]
    Signer { signer: String },
    #[error("the signature of {signer} is invalid: {reason}")]
    Signature { signer: String, reason: String },
    #[error("the link needs {threshold} signatures, not {found}")]
    TooFewSignatures { threshold: u8, found: usize },
    #[error("a contract can't deliver a statement")]
    DeliveredByContract,
    #[error("epoch {epoch} is older than the partner's epoch {current}")]
    OldEpoch { epoch: u64, current: u64 },
    #[error("epoch {epoch} is in the future: the time here is {now}")]
    FutureEpoch { epoch: u64, now: u64 },
    #[error("statement {number} is out of order: the last accepted one is {last}")]
    OutOfOrder { number: u64, last: u64 },
    #[error("the partner's statements conflict in epoch {epoch}: its host must start a new epoch")]
    Halted { epoch: u64 },
    #[error("the link was completed in this block: deliver the question in the next one")]
    NextBlock,
    #[error("only one of the group's accounts can start an epoch or report a turnout")]
    NotGroupAccount,
    #[error("the epoch is already {epoch}, and the time is {now}")]
    EpochNotLater { epoch: u64, now: u64 },
    #[error("no replaced keys can end the link now")]
    NoRetiredKeys,
    #[error("this message can't be sent to a group on another site")]
    NotCarried,
    #[error("the offer differs from the terms of the link")]
    OtherTerms,
    #[error("the link with the group on another site has ended")]
    Ended,
    #[error(
        "only an oversight group on another site can end its review, unless it has been silent for 90 days"
    )]
    StillReviews,
    #[error("the oversight group on another site has been silent for 90 days")]
    Silent,
    #[error("the group on another site knows no proposal {proposal}")]
    UnknownProposal { proposal: u64 },
    #[error("the review of proposal {proposal} hasn't ended without a veto")]
    NotCleared { proposal: u64 },
    #[error(
        "the notice of proposal {proposal} wasn't refused, was sent less than an hour ago, or is no longer needed"
    )]
    NoResend { proposal: u64 },
    #[error("proposal {proposal} is not a refusal to join")]
    NoRefusal { proposal: u64 },
    #[error("the partner has reported no {0}")]
    NotReported(&'static str),
}

impl From<StdError> for ProxyError {
    fn from(error: StdError) -> Self {
        Self::Std(error)
    }
}
