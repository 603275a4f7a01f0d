//! The errors of starting and running a relayer.

use folkmoot_chain::keystore::KeystoreError;
use folkmoot_chain::{ChainError, SignerError};
use folkmoot_engine::EngineError;
use folkmoot_engine::jobs::JobError;
use folkmoot_store::StoreError;
use thiserror::Error;

/// Why a relayer failed to start, or stopped.
#[derive(Debug, Error)]
pub enum RelayError {
    /// A request to the node failed.
    #[error(transparent)]
    Chain(#[from] ChainError),
    /// The node belongs to a different chain from the configured one.
    #[error("the node belongs to chain {found}, the configuration says {expected}")]
    OtherChain {
        /// The chain in the configuration.
        expected: String,
        /// The node's chain.
        found: String,
    },
    /// The database can't be opened or used.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// A key can't be loaded.
    #[error(transparent)]
    Keystore(#[from] KeystoreError),
    /// A signer has no address on this chain.
    #[error(transparent)]
    Signer(#[from] SignerError),
    /// The HTTP client for other relayers can't be created.
    #[error("can't set up connections to other relayers: {0}")]
    Peers(#[from] reqwest::Error),
    /// The journal can't be opened or updated.
    #[error(transparent)]
    Journal(#[from] folkmoot_journal::JournalError),
    /// The web app's database can't be opened.
    #[error(transparent)]
    Pages(#[from] folkmoot_pages::DatabaseError),
    /// The commons can't be opened.
    #[error(transparent)]
    Commons(#[from] Box<folkmoot_hub::OpenError>),
    /// A file that the configuration names is unusable.
    #[error(transparent)]
    Config(#[from] crate::config::ConfigError),
    /// A listening socket can't be bound.
    #[error("the API can't listen at {address}: {source}")]
    Listen {
        /// The address to listen on.
        address: std::net::SocketAddr,
        /// The operating system's error.
        source: std::io::Error,
    },
    /// The groups' state can't be read.
    #[error(transparent)]
    Unseen(Box<JobError>),
    /// A running relayer with the commons can't replace the account of the group at this address.
    #[error(
        "the commons encrypt data with the account of group {0}: list its old key in former_keys, and restart the relayer"
    )]
    NeedsRestart(String),
    /// A task ended unexpectedly, or the relayer was already stopped.
    #[error("the relayer has stopped: {0}")]
    Ended(String),
}

impl From<JobError> for RelayError {
    fn from(error: JobError) -> Self {
        Self::Unseen(Box::new(error))
    }
}

impl From<EngineError> for RelayError {
    fn from(error: EngineError) -> Self {
        match error {
            EngineError::Chain(error) => Self::Chain(error),
            EngineError::OtherChain { expected, found } => Self::OtherChain { expected, found },
            EngineError::Store(error) => Self::Store(error),
            EngineError::Signer(error) => Self::Signer(error),
            EngineError::Peers(error) => Self::Peers(error),
            EngineError::Unreadable(error) => Self::Unseen(error),
            EngineError::Stopped => Self::Ended("a shutdown was requested".to_owned()),
        }
    }
}
