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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_contracts_own_error_message_is_reported() {
        let table = [
            (
                "wallet 'a' is malformed: kind: Other, error: Wrong bech32 prefix",
                "wallet 'a' is malformed: Wrong bech32 prefix",
            ),
            (
                "failed to execute message; message index: 0: wasm1a holds no seat: execute wasm contract failed",
                "wasm1a holds no seat",
            ),
            (
                "rpc error: code = Unknown desc = kind: Other, error: there is no proposal 9: query wasm contract failed",
                "there is no proposal 9",
            ),
            (
                "insufficient fees; got: 1ustake required: 5ustake",
                "insufficient fees; got: 1ustake required: 5ustake",
            ),
        ];
        for (log, words) in table {
            let refusal = Refusal {
                code: 5,
                codespace: "wasm".to_owned(),
                log: log.to_owned(),
            };
            assert_eq!(contract_message(&refusal), words);
        }
    }
}
