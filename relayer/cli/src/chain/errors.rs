//! Converts the chain's errors to messages that a user can act on.

use folkmoot_chain::{ChainError, Refusal, WriteError};

use super::fees;
use crate::{CliError, display};

/// Extracts the contract's own message from the chain's error log.
pub fn contract_message(refusal: &Refusal) -> String {
    display::locale().reason(&refusal.log)
}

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
        Some((head, refusal)) => CliError::refused(format!("{head}{}", contract_message(refusal))),
        None if matches!(error, WriteError::Unfunded { .. }) => {
            CliError::refused(format!("{error} (see `folkmoot keys fund --help`)"))
        }
        None => error.into(),
    }
}
