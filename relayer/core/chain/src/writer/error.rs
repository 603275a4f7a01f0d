//! The writer's errors, and which of them the caller can retry.

use thiserror::Error;

use super::config::WriterConfig;
use super::prices::GasPriceTooHigh;
use crate::{ChainError, Refusal, SignerError, TxHash};

/// SDK code: the account's balance is too low.
const INSUFFICIENT_FUNDS: u32 = 5;
/// SDK code: the transaction ran out of gas.
const OUT_OF_GAS: u32 = 11;
/// SDK code: the mempool is full.
const MEMPOOL_FULL: u32 = 20;
/// SDK code: the timeout height has passed.
const TIMEOUT_HEIGHT: u32 = 30;
/// SDK code: the sequence is wrong, because another transaction of the account came first.
const WRONG_SEQUENCE: u32 = 32;

/// Why a job failed. Its messages haven't taken effect and never will, except after [`WriteError::Unknown`] and
/// [`WriteError::Stopped`], where the outcome is still open.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum WriteError {
    /// The simulation failed, so nothing was signed.
    #[error("the chain would refuse it: {0}")]
    Simulated(Refusal),
    /// The job's [`crate::SimulationCheck`] found that the fee would be wasted, so nothing was signed.
    #[error("it would be paid for in vain: {0}")]
    Foreseen(String),
    /// The node rejected the broadcast.
    #[error("the chain refused transaction {hash}: {refusal}")]
    Refused {
        /// The hash of the rejected transaction.
        hash: TxHash,
        /// The chain's error.
        refusal: Refusal,
    },
    /// The transaction was included and failed. It had no effect, but its fee was paid.
    #[error("transaction {hash} failed at height {height}: {refusal}")]
    Failed {
        /// The hash of the failed transaction.
        hash: TxHash,
        /// The height of the block that includes it.
        height: u64,
        /// The chain's error.
        refusal: Refusal,
    },
    /// The job needs more gas than the configured limit, so nothing was signed.
    #[error("it takes {gas} gas, more than max_gas, which is {max}")]
    TooMuchGas {
        /// The gas needed, including the margin.
        gas: u64,
        /// The configured limit.
        max: u64,
    },
    /// The gas price is above the configured maximum, so nothing was signed.
    #[error(transparent)]
    TooDear(#[from] GasPriceTooHigh),
    /// The account can't pay the fee, or doesn't exist.
    #[error("account {address} can't pay: {reason}; send it some {denom}")]
    Unfunded {
        /// The paying account: the writer's own, or a fee granter.
        address: String,
        /// The denomination that fees are paid in.
        denom: String,
        /// The chain's explanation.
        reason: String,
    },
    /// The fee grant is missing, spent or expired.
    #[error(
        "account {grantee} has no fee grant from {granter} that pays for this: {reason}; run `folkmoot relay check`, which says how to grant one"
    )]
    Ungranted {
        /// The account that should pay the fees.
        granter: String,
        /// The writer's account.
        grantee: String,
        /// The chain's explanation.
        reason: String,
    },
    /// The transaction expired without being included.
    #[error("transaction {hash} did not get into any block up to {timeout_height}")]
    TimedOut {
        /// The hash of the expired transaction.
        hash: TxHash,
        /// The last height at which it could have been included.
        timeout_height: u64,
    },
    /// The sequence was wrong on every attempt, so another client is using the account.
    #[error("account {address} was used by somebody else {attempts} times in a row")]
    Contended {
        /// The writer's account.
        address: String,
        /// The number of attempts made.
        attempts: u32,
    },
    /// The chain has stalled. The transaction may still be included.
    #[error(
        "transaction {hash} may still get into a block up to {timeout_height}: the chain did not move for {seconds} s"
    )]
    Unknown {
        /// The hash of the pending transaction.
        hash: TxHash,
        /// The last height at which it can be included.
        timeout_height: u64,
        /// How long the writer waited without a new block.
        seconds: u64,
    },
    /// The job's [`crate::BroadcastHook`] failed, so the transaction wasn't sent.
    #[error("the transaction was not sent: {0}")]
    Unannounced(String),
    /// A request to the chain failed.
    #[error(transparent)]
    Chain(#[from] ChainError),
    /// Signing failed.
    #[error(transparent)]
    Signer(#[from] SignerError),
    /// The writer stopped before it answered. The transaction may have been sent, so look it up.
    #[error("the account's writer has stopped")]
    Stopped,
}

/// Returns whether the fee can't be paid, because the balance is too low or no grant covers it. It also matches the
/// message, because simulations lose the error code.
pub(super) fn is_unpaid(refusal: &Refusal) -> bool {
    let words = ["does not allow to pay fees for", "fee payer address"];
    refusal.is_sdk(INSUFFICIENT_FUNDS)
        || refusal.codespace == "feegrant"
        || words.iter().any(|words| refusal.log.contains(words))
}

impl WriteError {
    /// Explains a refusal for which [`is_unpaid`] holds. `None` means that the account doesn't exist: a grant would
    /// have created it.
    pub(super) fn unpaid(config: &WriterConfig, address: &str, refusal: Option<&Refusal>) -> Self {
        let reason = refusal.map_or_else(
            || "the chain has no such account".to_owned(),
            Refusal::to_string,
        );
        let lacks_coins = refusal.is_some_and(|refusal| refusal.is_sdk(INSUFFICIENT_FUNDS));
        match &config.fee_granter {
            Some(granter) if !lacks_coins => Self::Ungranted {
                granter: granter.clone(),
                grantee: address.to_owned(),
                reason,
            },
            granter => Self::Unfunded {
                address: granter.as_deref().unwrap_or(address).to_owned(),
                denom: config.gas_price.denom().to_owned(),
                reason,
            },
        }
    }

    /// Returns whether the account can't pay the fee, so that another account may succeed.
    pub fn is_unpaid(&self) -> bool {
        matches!(self, Self::Unfunded { .. } | Self::Ungranted { .. })
    }

    /// Returns whether the same job may succeed later. Always check the contract's state before retrying.
    pub fn is_retry(&self) -> bool {
        match self {
            Self::Unfunded { .. }
            | Self::Ungranted { .. }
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
            // The gas needed or the sequence changed between the simulation and the block.
            Self::Failed { refusal, .. } => {
                refusal.is_sdk(OUT_OF_GAS) || refusal.is_sdk(WRONG_SEQUENCE)
            }
            Self::Chain(error) => error.is_retry(),
            Self::Signer(_) => false,
        }
    }

    /// Returns whether the job needs too much gas or too many bytes, so that a smaller one may succeed.
    pub fn is_too_large(&self) -> bool {
        match self {
            Self::TooMuchGas { .. } => true,
            Self::Chain(error) => error.is_too_large(),
            _ => false,
        }
    }

    /// Returns the chain's error, if the chain rejected the job.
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
