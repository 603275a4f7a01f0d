//! The errors of starting and running a relayer.

use folkmoot_engine::EngineError;
use folkmoot_server::ServerError;
use thiserror::Error;

/// Why a relayer failed to start, or stopped.
#[derive(Debug, Error)]
pub enum RelayError {
    /// The engine or a listener can't start, or a task has ended.
    #[error(transparent)]
    Server(#[from] ServerError),
    /// The site can't be opened.
    #[error(transparent)]
    Site(#[from] folkmoot_runtime::OpenError),
    /// The journal can't be opened or updated.
    #[error(transparent)]
    Journal(#[from] folkmoot_journal::JournalError),
    /// A file that the configuration names is unusable.
    #[error(transparent)]
    Config(#[from] crate::config::ConfigError),
    /// A running relayer with the commons can't replace the account of the group at this address.
    #[error(
        "the commons encrypt data with the account of group {0}: list its old key in former_keys, and restart the relayer"
    )]
    NeedsRestart(String),
}

impl From<EngineError> for RelayError {
    fn from(error: EngineError) -> Self {
        Self::Server(error.into())
    }
}
