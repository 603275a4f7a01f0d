//! The crate's error type.

use folkmoot_chain::ChainError;

/// Why a group or a ballot box can't be created as requested.
#[derive(Debug, thiserror::Error)]
pub enum FoundingError {
    /// The request is invalid, or conflicts with a group on chain. The message is written for the founder.
    #[error("{0}")]
    Refused(String),
    /// A message can't be encoded, or the chain can't be queried.
    #[error(transparent)]
    Chain(#[from] ChainError),
}
