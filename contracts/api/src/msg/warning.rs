//! Warnings reported when a proposal is opened or amended.

use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Reports that an action would fail if it were executed now. The proposal still opens, because that can change before execution.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Warning {
    /// The action's index in the proposal, starting at 0.
    pub action: u32,
    /// The category of the problem, for programs to match on.
    pub what: Hindrance,
    /// A readable explanation that includes the relevant numbers.
    pub reason: String,
}

/// The reason that an action would currently fail.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Hindrance {
    /// The common fund or pool has too little money in that denomination, or none.
    TooLittle,
    /// The funding cycle doesn't exist yet or can't be opened, or another cycle is still running.
    Cycle,
    /// There is no free place in the role, among its apprentices or under the `core_limit`.
    Full,
    /// A required link isn't complete, or the link to be created already exists.
    Link,
    /// The address isn't a contract or a trusted group, or the group already runs the code of the upgrade.
    Contract,
    /// The current charter doesn't allow the action, or the document belongs to other parties.
    Rules,
    /// The action would succeed, but the seat's stake would go to its current payout address, or be locked without one.
    Stake,
    /// The action repeats a recently vetoed one, so the proposal needs the oversight group's Yes.
    Vetoed,
}

impl Hindrance {
    /// Returns the name used in events.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::TooLittle => "too_little",
            Self::Cycle => "cycle",
            Self::Full => "full",
            Self::Link => "link",
            Self::Contract => "contract",
            Self::Rules => "rules",
            Self::Stake => "stake",
            Self::Vetoed => "vetoed",
        }
    }
}
