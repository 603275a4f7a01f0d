//! The errors of jobs, and whether to retry them.

use folkmoot_api::error::with_sentence;
use folkmoot_chain::{ChainError, WriteError};
use folkmoot_store::StoreError;
use thiserror::Error;

/// Why a job failed, and whether to retry it.
#[derive(Debug, Error)]
pub enum JobError {
    /// The job is retried later.
    #[error("{}", with_sentence(&.0.to_string()))]
    Retry(Reason),
    /// The job is abandoned until the chain's state changes, because the contract would reject it again.
    #[error("{}", with_sentence(&.0.to_string()))]
    Fail(Reason),
}

/// The cause of a job's failure.
#[derive(Debug, Error)]
pub enum Reason {
    /// The transaction failed.
    #[error(transparent)]
    Write(#[from] WriteError),
    /// A request to the node failed.
    #[error(transparent)]
    Chain(#[from] ChainError),
    /// The database failed.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// There is no account to sign with.
    #[error("no account signs for group {group}: configure one for it, or a carrier")]
    NoAccount {
        /// The group's address.
        group: String,
    },
    /// Nothing was sent, because the contract says that it is too early, or stored data can't be read.
    #[error("{0}")]
    NotDone(String),
    /// The transaction is in a block, but the contract shows that the job is still not done.
    #[error("{what}")]
    InVain {
        /// What remains to be done, and why.
        what: String,
        /// Whether a simulation predicted this.
        foreseen: bool,
    },
    /// The contract's response can't be parsed.
    #[error("the contract's answer in transaction {hash} can't be read: {reason}")]
    Answer {
        /// The transaction's hash.
        hash: String,
        /// The parse error.
        reason: String,
    },
}

/// What a failed attempt cost, which determines the delay before the next.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Cost {
    /// Whether a fee was paid.
    pub paid: bool,
    /// Whether a simulation can predict if the next attempt will fail too.
    pub foreseen: bool,
}

impl JobError {
    /// Returns what the attempt cost, or `None` if it cost nothing and failed for a reason unrelated to the job.
    pub(crate) fn cost(&self) -> Option<Cost> {
        let (Self::Retry(reason) | Self::Fail(reason)) = self;
        let (paid, foreseen) = match reason {
            Reason::InVain { foreseen, .. } => (true, *foreseen),
            Reason::Write(WriteError::Foreseen(_)) => (false, true),
            Reason::Write(WriteError::Failed { .. }) => (true, false),
            _ => return None,
        };
        Some(Cost { paid, foreseen })
    }

    /// Checks whether the job will be retried automatically.
    pub fn is_retry(&self) -> bool {
        matches!(self, Self::Retry(_))
    }

    pub(crate) fn is_store_error(&self) -> bool {
        let (Self::Retry(reason) | Self::Fail(reason)) = self;
        matches!(reason, Reason::Store(_))
    }

    /// Makes a contract's rejection final, for jobs that it would reject again. A rejection that cost a fee keeps its
    /// backoff instead: otherwise every change to the proposal would cost another fee.
    pub(crate) fn final_if_refused(self) -> Self {
        match self {
            Self::Retry(Reason::Write(error))
                if !error.is_retry()
                    && error.refusal().is_some()
                    && !matches!(error, WriteError::Failed { .. }) =>
            {
                Self::Fail(Reason::Write(error))
            }
            other => other,
        }
    }
}

impl<R: Into<Reason>> From<R> for JobError {
    fn from(reason: R) -> Self {
        Self::Retry(reason.into())
    }
}
