//! The response that tells a relayer what the books are waiting for.

use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::execute::ExecuteMsg;

/// A message that anyone can send to count a stake, or to give money in the books back to its owner.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct BooksStep {
    /// The time from which the contract accepts the message, in Unix seconds. It may be in the past.
    pub at: u64,
    /// One of `count_stake`, `settle`, `pay_claim` and `wind_up`.
    pub message: Box<ExecuteMsg>,
}

impl BooksStep {
    /// Describes a message that is due at a time.
    #[must_use]
    pub fn new(at: u64, message: ExecuteMsg) -> Self {
        let message = Box::new(message);
        Self { at, message }
    }
}
