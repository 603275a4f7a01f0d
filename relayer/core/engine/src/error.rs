//! The errors of starting and controlling the engine.

use folkmoot_chain::{ChainError, SignerError};
use folkmoot_store::StoreError;
use thiserror::Error;

use crate::jobs::JobError;

/// Why the engine failed to start, or can't take a request.
#[derive(Debug, Error)]
pub enum EngineError {
    /// A request to the node failed.
    #[error(transparent)]
    Chain(#[from] ChainError),
    /// The node belongs to a different chain from the configured one.
    #[error("the node belongs to chain {found}, the configuration says {expected}")]
    OtherChain {
        /// The configured chain ID.
        expected: String,
        /// The node's chain ID.
        found: String,
    },
    /// The database can't be opened or used.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// A signer has no address on this chain.
    #[error(transparent)]
    Signer(#[from] SignerError),
    /// The HTTP client for other relayers can't be created.
    #[error("can't set up connections to other relayers: {0}")]
    Peers(#[from] reqwest::Error),
    /// The groups' state can't be read.
    #[error(transparent)]
    Unreadable(Box<JobError>),
    /// The engine has stopped, so it can't take the request.
    #[error("the relayer has stopped")]
    Stopped,
}

impl From<JobError> for EngineError {
    fn from(error: JobError) -> Self {
        Self::Unreadable(Box::new(error))
    }
}
