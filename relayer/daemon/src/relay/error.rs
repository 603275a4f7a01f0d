//! Why a relayer does not run.

use folkmoot_chain::keystore::KeystoreError;
use folkmoot_chain::{ChainError, SignerError};
use folkmoot_store::StoreError;
use thiserror::Error;

use crate::duty::DutyError;

/// Why a relayer does not run.
#[derive(Debug, Error)]
pub enum RelayError {
    /// The chain.
    #[error(transparent)]
    Chain(#[from] ChainError),
    /// The node belongs to another chain than the configuration says.
    #[error("the node belongs to chain {found}, the configuration says {expected}")]
    OtherChain {
        /// The chain in the configuration.
        expected: String,
        /// The node's chain.
        found: String,
    },
    /// The database.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The keystore.
    #[error(transparent)]
    Keystore(#[from] KeystoreError),
    /// A signer.
    #[error(transparent)]
    Signer(#[from] SignerError),
    /// Connections to other relayers.
    #[error("the system offers no connections to other relayers: {0}")]
    Peers(#[from] reqwest::Error),
    /// The journal.
    #[error(transparent)]
    Journal(#[from] folkmoot_journal::JournalError),
    /// The pages' own file.
    #[error(transparent)]
    Pages(#[from] folkmoot_pages::TalkError),
    /// The commons can't be opened.
    #[error(transparent)]
    Commons(#[from] Box<folkmoot_hub::OpenError>),
    /// A file that the configuration names.
    #[error(transparent)]
    Config(#[from] crate::config::ConfigError),
    /// The API's address.
    #[error("the API can't listen at {address}: {source}")]
    Listen {
        /// The address.
        address: std::net::SocketAddr,
        /// What the system said.
        source: std::io::Error,
    },
    /// What the groups say can't be read.
    #[error(transparent)]
    Unseen(Box<DutyError>),
    /// A task ended by itself.
    #[error("the relayer has stopped: {0}")]
    Ended(String),
}

impl From<DutyError> for RelayError {
    fn from(error: DutyError) -> Self {
        Self::Unseen(Box::new(error))
    }
}
