//! The journal's error type.

use std::path::PathBuf;

use folkmoot_chain::ChainError;

/// A failure to read or update the journal.
#[derive(Debug, thiserror::Error)]
pub enum JournalError {
    /// The SQLite file can't be opened.
    #[error("journal {path} can't be opened: {source}")]
    Open {
        /// The path of the file.
        path: PathBuf,
        /// The driver's error.
        source: sqlx::Error,
    },
    /// A database operation failed.
    #[error("the journal's database: {0}")]
    Database(#[from] sqlx::Error),
    /// Stored JSON can't be decoded.
    #[error("the journal contains data that can't be read: {0}")]
    Form(#[from] serde_json::Error),
    /// The hash chain is broken.
    #[error(
        "the journal was altered: event {position} is missing or has changed; move the file away, and the journal will be rebuilt from the chain"
    )]
    Altered {
        /// The position of the first event that fails the check.
        position: u64,
    },
    /// The journal belongs to a different chain than the node.
    #[error("the journal belongs to chain {kept}, but the node is on chain {found}")]
    OtherChain {
        /// The chain id in the journal.
        kept: String,
        /// The chain id that the node reports.
        found: String,
    },
    /// The node didn't return a block that it should have, or returned blocks that don't link up.
    #[error("block {height} is temporarily unavailable")]
    NoBlock {
        /// The height of the block.
        height: u64,
    },
    /// A request to the node failed.
    #[error(transparent)]
    Chain(#[from] ChainError),
}

impl JournalError {
    /// Returns whether the database is locked or unreachable, so that a later attempt may succeed.
    pub fn is_database_unavailable(&self) -> bool {
        matches!(self, Self::Database(error) if folkmoot_database::is_transient(error))
    }
}
