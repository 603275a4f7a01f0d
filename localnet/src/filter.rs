//! Lets the program that hosts a chain refuse a transaction before it runs. A replay isn't filtered.

use std::sync::Arc;

use futures::future::BoxFuture;

/// Returns the reason to refuse the transaction that has this part, if there is one.
pub(crate) type Filter = Arc<dyn Fn(TxPart) -> BoxFuture<'static, Option<String>> + Send + Sync>;

/// Something that a transaction addresses to one account or contract.
#[derive(Debug, Clone)]
pub struct TxPart {
    /// The account that signs for it.
    pub sender: String,
    /// In lower case. For a new contract, this is its admin, or empty if it has none.
    pub recipient: String,
    /// What the chain would keep.
    pub content: TxContent,
}

/// The content of a [`TxPart`].
#[derive(Debug, Clone)]
pub enum TxContent {
    /// The JSON of a call to a contract.
    Call(Vec<u8>),
    /// The JSON that creates a contract.
    Creation(Vec<u8>),
    /// The transaction has a memo, which counts as addressed to every recipient.
    Memo,
}
