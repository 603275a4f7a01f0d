//! Converts the chain's errors to messages that a user can act on.

use folkmoot_chain::{ChainError, WriteError};

use super::fees;
use crate::CliError;

/// Converts a failed write to an error with the contract's own message, or with advice on fees.
pub fn explain(error: WriteError) -> CliError {
    if let Some(advice) = fees::advice(&error) {
        return CliError::refused(advice);
    }
    let failed = match &error {
        WriteError::Simulated(refusal) => Some((String::new(), refusal)),
        WriteError::Failed {
            hash,
            height,
            refusal,
        } => Some((
            format!("transaction {hash} failed in block {height}: "),
            refusal,
        )),
        WriteError::Chain(ChainError::Refused { refusal, .. }) => Some((String::new(), refusal)),
        _ => None,
    };
    match failed {
        Some((head, refusal)) => CliError::contract(head, &refusal.log),
        None if matches!(error, WriteError::Unfunded { .. }) => {
            CliError::refused(format!("{error} (see `folkmoot keys fund --help`)"))
        }
        None => error.into(),
    }
}
