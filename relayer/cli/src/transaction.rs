//! The result of sending or simulating a transaction, and how it appears in a report.

use std::collections::BTreeMap;

use folkmoot_chain::{ChainError, Event, Refusal, WriteError};
use folkmoot_group::msg::SeatId;
use serde::Serialize;

use super::CliError;
use super::api::Receipt;
use super::session::{Cost, Sent};

/// A transaction, as it appears in a report.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum Transaction {
    /// The transaction is in a block.
    Included {
        hash: String,
        height: u64,
        gas_used: u64,
    },
    /// The transaction was only simulated.
    DryRun {
        /// Always true.
        dry_run: bool,
        cost: Cost,
    },
    /// The message was submitted to a relayer.
    Relayed { receipt: Receipt },
    /// The message would have been submitted to a relayer.
    Unsigned {
        /// Always true.
        dry_run: bool,
    },
}

impl Transaction {
    /// Whether this was a dry run.
    pub fn is_dry_run(&self) -> bool {
        matches!(self, Self::DryRun { .. } | Self::Unsigned { .. })
    }

    /// Returns `would` for a dry run, and `did` otherwise.
    pub fn tense<'a>(&self, would: &'a str, did: &'a str) -> &'a str {
        if self.is_dry_run() { would } else { did }
    }

    /// Describes the transaction in one line.
    pub fn words(&self) -> String {
        match self {
            Self::Included { hash, height, .. } => format!("Transaction {hash} in block {height}."),
            Self::DryRun { cost, .. } => format!(
                "Nothing was sent: the chain would take it, for {} gas and a fee of {}.",
                cost.gas, cost.fee
            ),
            Self::Relayed { receipt } => receipt.words(),
            Self::Unsigned { .. } => {
                "Nothing was signed or sent. The group checks it once it is signed.".to_owned()
            }
        }
    }
}

impl From<&Sent> for Transaction {
    fn from(sent: &Sent) -> Self {
        match sent {
            Sent::Included(included) => Self::Included {
                hash: included.hash.to_string(),
                height: included.height,
                gas_used: included.gas_used,
            },
            Sent::DryRun(tried) => Self::DryRun {
                dry_run: true,
                cost: tried.cost.clone(),
            },
            Sent::Relayed { receipt, .. } => Self::Relayed {
                receipt: receipt.clone(),
            },
            Sent::Unsigned => Self::Unsigned { dry_run: true },
        }
    }
}

/// Finds an attribute of an event that the given contract emitted.
pub fn attribute<'a>(
    events: &'a [Event],
    contract: &str,
    event: &str,
    key: &str,
) -> Option<&'a str> {
    of_contract(events, contract, event).find_map(|event| event.attribute(key))
}

fn of_contract<'a>(
    events: &'a [Event],
    contract: &str,
    event: &str,
) -> impl Iterator<Item = &'a Event> {
    let kind = format!("wasm-{event}");
    events.iter().filter(move |event| {
        event.kind == kind && event.attribute("_contract_address") == Some(contract)
    })
}

/// A problem from a contract's `attention_needed` event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Attention {
    /// The kind of problem, such as `execution_failed`.
    pub what: String,
    /// The number of the proposal or seat.
    pub subject: String,
    /// The contract's description of the problem.
    pub reason: String,
}

/// Collects the problems that a contract reported in a transaction.
pub fn attention(events: &[Event], contract: &str) -> Vec<Attention> {
    let told = |event: &Event, key| event.attribute(key).unwrap_or_default().to_owned();
    of_contract(events, contract, "attention_needed")
        .map(|event| Attention {
            what: told(event, "what"),
            subject: told(event, "subject"),
            reason: told(event, "reason"),
        })
        .collect()
}

/// A warning about a new or amended proposal, such as an action that would fail if it were executed today.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Warned {
    /// The action's position in the proposal, starting at 1.
    pub action: u64,
    /// The kind of obstacle.
    pub what: String,
    /// The contract's description of the obstacle.
    pub reason: String,
}

impl Warned {
    /// Describes the warning in one line.
    pub fn words(&self) -> String {
        let (action, reason) = (self.action, crate::words::here().reason(&self.reason));
        match self.what == folkmoot_group::msg::Hindrance::Stake.as_str() {
            true => {
                format!("Warning: action {action} affects the current holder's money: {reason}.")
            }
            false => format!("Warning: action {action} could not be done today: {reason}."),
        }
    }
}

/// Collects the warnings that a group emitted in a transaction.
pub fn warnings(events: &[Event], group: &str) -> Vec<Warned> {
    let told = |event: &Event, key| event.attribute(key).unwrap_or_default().to_owned();
    of_contract(events, group, "opening_warned")
        .map(|event| Warned {
            action: told(event, "action")
                .parse::<u64>()
                .unwrap_or_default()
                .saturating_add(1),
            what: told(event, "warning"),
            reason: told(event, "reason"),
        })
        .collect()
}

/// Returns the reason for each rejected item in a batch, by its index.
pub fn refusals(events: &[Event], group: &str, event: &str) -> BTreeMap<usize, String> {
    of_contract(events, group, event)
        .filter_map(|event| {
            let index = event.attribute("index")?.parse().ok()?;
            Some((index, event.attribute("reason")?.to_owned()))
        })
        .collect()
}

/// Whether the group cancelled a seat's order, as it does when it refuses a correctly signed payment.
pub fn is_cancelled(events: &[Event], group: &str, seat: SeatId, number: u64) -> bool {
    let (seat, number) = (seat.0.to_string(), number.to_string());
    of_contract(events, group, "order_cancelled").any(|event| {
        event.attribute("seat") == Some(seat.as_str())
            && event.attribute("number") == Some(number.as_str())
    })
}

/// Extracts the contract's own message from the chain's error log.
pub fn plain(refusal: &Refusal) -> String {
    crate::words::here().reason(&refusal.log)
}

/// Converts a failed write to an error with the contract's own message, or with advice on fees.
pub fn explain(error: WriteError) -> CliError {
    if let Some(advice) = super::fees::advice(&error) {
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
        Some((head, refusal)) => CliError::refused(format!("{head}{}", plain(refusal))),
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
    fn the_contracts_own_words_are_told() {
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
            assert_eq!(plain(&refusal), words);
        }
    }
}
