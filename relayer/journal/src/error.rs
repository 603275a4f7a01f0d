//! What can go wrong.

use std::path::PathBuf;

use folkmoot_chain::ChainError;

/// Why the journal can't be read or kept.
#[derive(Debug, thiserror::Error)]
pub enum JournalError {
    /// Its file.
    #[error("journal {path} can't be opened: {source}")]
    Open {
        /// The file.
        path: PathBuf,
        /// Why.
        source: sqlx::Error,
    },
    /// Its database.
    #[error("the journal's database: {0}")]
    Database(#[from] sqlx::Error),
    /// Something in it has another form than it was written in.
    #[error("the journal holds something that can't be read: {0}")]
    Form(#[from] serde_json::Error),
    /// The chain of hashes does not hold.
    #[error(
        "the journal was altered: event {position} is missing, or is not the one that was written; move the file away, and it is made anew from the chain"
    )]
    Altered {
        /// The first event that does not follow from those before it.
        position: u64,
    },
    /// It belongs to another chain.
    #[error("the journal is of chain {kept}, the node of chain {found}")]
    OtherChain {
        /// The journal's.
        kept: String,
        /// The node's.
        found: String,
    },
    /// A node has named a block that it does not give, or gave blocks that don't follow each other.
    #[error("block {height} can't be had just now")]
    NoBlock {
        /// Its height.
        height: u64,
    },
    /// The node.
    #[error(transparent)]
    Chain(#[from] ChainError),
}
