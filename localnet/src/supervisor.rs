//! Lets the program that hosts a chain choose its block times, and refuse transactions.

use std::fmt;
use std::ops::Range;

use cosmwasm_std::Event;

/// Decides what a chain with [`BlockMode::PerTransaction`](crate::BlockMode) includes, and when. A refusal leaves no
/// trace in the chain, so a replay needs no supervisor.
pub trait Supervisor: fmt::Debug + Send + Sync {
    /// Returns the time of the block after one at `last_nanos`, which is 0 before the first block.
    ///
    /// # Errors
    /// The reason why no block may be made now.
    fn block_time(&self, last_nanos: u64) -> Result<BlockTime, String>;

    /// Decides whether a transaction that has just run becomes a block.
    ///
    /// # Errors
    /// The reason why it is undone.
    fn admit(&self, trial: &Trial<'_>) -> Result<(), String>;
}

/// A supervisor's choice for one block.
#[derive(Debug, Clone)]
pub struct BlockTime {
    /// Unix time in nanoseconds. The chain raises it if it isn't after the last block.
    pub nanos: u64,
    /// A period without service, in Unix seconds, which the chain's file records with the block.
    pub outage: Option<Range<u64>>,
}

/// Sends a JSON query to the contract at an address, and returns the answer.
type Query<'a> = &'a dyn Fn(&str, &[u8]) -> Option<Vec<u8>>;

/// Takes an event's type and a contract's address. Returns the events, oldest first, each with its Unix time in seconds.
type Search<'a> = &'a dyn Fn(&str, &str) -> Vec<(u64, Event)>;

/// A transaction that has run, and can still be undone.
pub struct Trial<'a> {
    /// The addresses that signed it.
    pub signers: &'a [String],
    /// Everything that it emitted.
    pub events: &'a [Event],
    /// Reads the state after the transaction.
    pub query: Query<'a>,
    /// Reads the state as the last block left it.
    pub query_before: Query<'a>,
    /// Finds a contract's events in earlier blocks.
    pub earlier_events: Search<'a>,
}
