//! Errors about a group's books.

use thiserror::Error;

/// The reason that an entry in the books, or a use of their balance, is rejected.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Error, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum BooksError {
    #[error("the books are kept in a denomination such as books~EUR, not {denom}")]
    Denom { denom: String },
    #[error(
        "{denom} exists only in this group's books, and can only be spent from the common fund"
    )]
    NotCoins { denom: String },
    #[error("this entry is already waiting to be confirmed, or {limit} others are")]
    Full { limit: usize },
    #[error("no such entry is waiting to be confirmed")]
    NotPending,
    #[error("another member must confirm the entry")]
    OwnEntry,
}
