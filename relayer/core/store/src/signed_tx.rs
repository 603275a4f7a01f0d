//! The record of a signed transaction, which jobs, ballots and orders share.

use serde::Serialize;

/// A signed transaction, recorded *before* its broadcast so that it can be found after a restart. It can only be in the
/// blocks from `from_height + 1` to `timeout_height`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SignedTx {
    /// The transaction's hash, in upper-case hexadecimal.
    pub hash: String,
    /// The chain's height at signing.
    pub from_height: u64,
    /// The last height at which the transaction can be included.
    pub timeout_height: u64,
    /// The index of this record's first message in the transaction.
    pub place: u64,
}
