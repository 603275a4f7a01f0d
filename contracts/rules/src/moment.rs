//! Points in time on a chain, as a block height and a block time.

use core::fmt;

use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A block's number on the chain. Electorates, rules and weights are looked up by height, so it has a separate type that can't
/// be confused with a time.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Encode,
    Deserialize,
    Decode,
    JsonSchema,
)]
#[serde(transparent)]
pub struct Height(pub u64);

impl Height {
    /// Returns the height `blocks` later, saturating at `u64::MAX`.
    #[must_use]
    pub const fn saturating_add(self, blocks: u64) -> Self {
        Self(self.0.saturating_add(blocks))
    }
}

folkmoot_wire::error_values!(Number: Height => |height, values| values.number(height.0));

impl fmt::Display for Height {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A time and a block height. Both are needed because time keeps passing while a halted chain produces no blocks.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    Hash,
    Serialize,
    Encode,
    Deserialize,
    Decode,
    JsonSchema,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Moment {
    /// The block time, in Unix seconds.
    pub at: u64,
    /// The block's number on the chain.
    pub height: Height,
}
