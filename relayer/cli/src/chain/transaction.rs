//! The result of sending or simulating a transaction, and how it appears in a report.

use folkmoot_chain::{Event, Included};
use folkmoot_protocol::intake::ReceiptState;
use serde::Serialize;

use crate::relayer_api::Receipt;

/// The first line of the report on a ballot that [is waiting](Transaction::is_waiting).
pub const BALLOT_IS_WAITING: &str = "The ballot isn't counted yet. The relayer can keep it for up to an hour, to submit it with others. You needn't vote again.";

/// The result of sending messages.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Sent {
    /// The transaction is in a block.
    Included(Included),
    /// The transaction was simulated successfully.
    DryRun(DryRunResult),
    /// A relayer has accepted a ballot, or put an order on the chain.
    Relayed {
        receipt: Receipt,
        /// The order's events, if the node provided them.
        events: Vec<Event>,
        /// The gas of the whole transaction, which may include other members' ballots.
        gas_used: Option<u64>,
    },
    /// A dry run of a relayed message. Nothing is signed or simulated, because anyone who sees a signed order can
    /// submit it.
    Unsigned,
}

impl Sent {
    /// Returns the events that were emitted, or would have been.
    pub fn events(&self) -> &[Event] {
        match self {
            Self::Included(included) => &included.events,
            Self::DryRun(tried) => &tried.events,
            Self::Relayed { events, .. } => events,
            Self::Unsigned => &[],
        }
    }
}

/// The result of a simulation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DryRunResult {
    pub cost: Cost,
    /// The events that would have been emitted.
    pub events: Vec<Event>,
}

/// The estimated cost of a transaction.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Cost {
    /// The gas that the simulation used.
    pub gas: u64,
    /// The fee that would be paid.
    pub fee: String,
}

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
    Relayed {
        receipt: Box<Receipt>,
        #[serde(skip_serializing_if = "Option::is_none")]
        hash: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        height: Option<u64>,
        #[serde(skip_serializing_if = "Option::is_none")]
        gas_used: Option<u64>,
    },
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

    /// Whether a relayer has accepted the message, and hasn't submitted it yet.
    pub fn is_waiting(&self) -> bool {
        matches!(self, Self::Relayed { receipt, .. } if receipt.state == ReceiptState::Received)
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
                "Nothing was sent: the chain would accept it, for {} gas and a fee of {}.",
                cost.gas, cost.fee
            ),
            Self::Relayed { receipt, .. } => receipt.words(),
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
            Sent::Relayed {
                receipt, gas_used, ..
            } => Self::Relayed {
                receipt: Box::new(receipt.clone()),
                hash: receipt.tx.clone(),
                height: receipt.height,
                gas_used: *gas_used,
            },
            Sent::Unsigned => Self::Unsigned { dry_run: true },
        }
    }
}
