//! The errors of starting and running a relayer.

use std::net::SocketAddr;

use folkmoot_engine::EngineError;
use folkmoot_store::StoreError;
use thiserror::Error;

/// Why a relayer failed to start, or stopped.
#[derive(Debug, Error)]
pub enum ServerError {
    /// The engine can't start, or has stopped.
    #[error(transparent)]
    Engine(#[from] EngineError),
    /// Another relayer uses the database, or its lock file can't be written.
    #[error(transparent)]
    Lock(#[from] StoreError),
    /// A listening socket can't be bound.
    #[error("the API can't listen at {address}: {source}")]
    Listen {
        /// The address to listen on.
        address: SocketAddr,
        /// The operating system's error.
        source: std::io::Error,
    },
    /// A task ended unexpectedly.
    #[error("the relayer has stopped: {0}")]
    Ended(String),
}
