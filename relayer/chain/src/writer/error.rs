//! Why something was not written.

use thiserror::Error;

use super::super::{ChainError, Refusal, SignerError, TxHash};
use super::TooDear;

/// Out of gas.
const OUT_OF_GAS: u32 = 11;
/// The mempool is full.
const MEMPOOL_FULL: u32 = 20;
/// The transaction's last height has passed.
const TIMEOUT_HEIGHT: u32 = 30;
/// Another transaction of the account came between.
const WRONG_SEQUENCE: u32 = 32;

/// Why something was not written. In every case it is certain that it has not happened and will not, except in
/// [`WriteError::Unknown`] and [`WriteError::Stopped`], which say so.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum WriteError {
    /// The simulation says no: nothing was signed.
    #[error("the chain would refuse it: {0}")]
    Simulated(Refusal),
    /// The simulation says that it would be in a block and do nothing of what it is for: nothing was signed.
    #[error("it would be paid for in vain: {0}")]
    Foreseen(String),
    /// The node did not take it.
    #[error("the chain refused transaction {hash}: {refusal}")]
    Refused {
        /// Its hash.
        hash: TxHash,
        /// The chain's words.
        refusal: Refusal,
    },
    /// It is in a block and failed; nothing of it counts, but its fee is paid.
    #[error("transaction {hash} failed at height {height}: {refusal}")]
    Failed {
        /// Its hash.
        hash: TxHash,
        /// The block's height.
        height: u64,
        /// The chain's words.
        refusal: Refusal,
    },
    /// It takes more gas than a transaction may get: nothing was signed.
    #[error("it takes {gas} gas, more than max_gas, which is {max}")]
    TooMuchGas {
        /// What it takes.
        gas: u64,
        /// The most that it may get.
        max: u64,
    },
    /// Gas costs more than one is ready to pay: nothing was signed.
    #[error(transparent)]
    TooDear(#[from] TooDear),
    /// The account can't pay the fee, or does not exist.
    #[error("account {address} can't pay: {reason}; send it some {denom}")]
    Unfunded {
        /// The account.
        address: String,
        /// The denomination that fees are paid in.
        denom: String,
        /// What the chain said.
        reason: String,
    },
    /// No block up to its last height holds it.
    #[error("transaction {hash} did not get into any block up to {timeout_height}")]
    TimedOut {
        /// Its hash.
        hash: TxHash,
        /// Its last height.
        timeout_height: u64,
    },
    /// The sequence was corrected again and again.
    #[error("account {address} was used by somebody else {attempts} times in a row")]
    Contended {
        /// The account.
        address: String,
        /// How often.
        attempts: u32,
    },
    /// The chain stands still: whether it will get into a block is open.
    #[error(
        "transaction {hash} may still get into a block up to {timeout_height}: the chain did not move for {seconds} s"
    )]
    Unknown {
        /// Its hash.
        hash: TxHash,
        /// Its last height.
        timeout_height: u64,
        /// How long it was looked for.
        seconds: u64,
    },
    /// Whoever is told before a transaction leaves did not let it; so it didn't.
    #[error("the transaction was not sent: {0}")]
    Unannounced(String),
    /// The chain could not be asked.
    #[error(transparent)]
    Chain(#[from] ChainError),
    /// It could not be signed.
    #[error(transparent)]
    Signer(#[from] SignerError),
    /// The writer has stopped before the answer: look for the transaction.
    #[error("the account's writer has stopped")]
    Stopped,
}

/// Whether a refusal says that nobody pays: too few coins, or no grant that covers the fee. Simulations keep the words and
/// lose the code.
pub(super) fn is_unpaid(refusal: &Refusal) -> bool {
    /// The chain's code for an account that can't pay.
    const INSUFFICIENT_FUNDS: u32 = 5;
    let words = ["does not allow to pay fees for", "fee payer address"];
    refusal.is_sdk(INSUFFICIENT_FUNDS)
        || refusal.codespace == "feegrant"
        || words.iter().any(|words| refusal.log.contains(words))
}

impl WriteError {
    /// Whether the same may succeed later. Who tries again looks at the contract first, always.
    pub fn is_retry(&self) -> bool {
        match self {
            Self::Unfunded { .. }
            | Self::TooMuchGas { .. }
            | Self::TooDear(_)
            | Self::TimedOut { .. }
            | Self::Contended { .. }
            | Self::Unknown { .. }
            | Self::Unannounced(_)
            | Self::Foreseen(_)
            | Self::Stopped => true,
            Self::Simulated(refusal) => refusal.expected_sequence().is_some(),
            Self::Refused { refusal, .. } => {
                refusal.is_fee_too_low()
                    || [MEMPOOL_FULL, TIMEOUT_HEIGHT, WRONG_SEQUENCE]
                        .iter()
                        .any(|code| refusal.is_sdk(*code))
            }
            // what it takes had changed between the simulation and the block
            Self::Failed { refusal, .. } => {
                refusal.is_sdk(OUT_OF_GAS) || refusal.is_sdk(WRONG_SEQUENCE)
            }
            Self::Chain(error) => error.is_retry(),
            Self::Signer(_) => false,
        }
    }

    /// Whether less at once may do: it takes too much gas, or too many bytes.
    pub fn is_too_large(&self) -> bool {
        match self {
            Self::TooMuchGas { .. } => true,
            Self::Chain(error) => error.is_too_large(),
            _ => false,
        }
    }

    /// The chain's own words, if it spoke.
    pub fn refusal(&self) -> Option<&Refusal> {
        match self {
            Self::Simulated(refusal)
            | Self::Refused { refusal, .. }
            | Self::Failed { refusal, .. } => Some(refusal),
            Self::Chain(error) => error.refusal(),
            _ => None,
        }
    }
}
