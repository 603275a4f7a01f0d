//! Definitions of new seats, proposals and subgroups, as submitted in messages.

use cosmwasm_std::{Coin, HexBinary};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Standing;
use crate::action::Action;
use crate::charter::CharterSpec;
use crate::wallet::Holder;
use folkmoot_rules::SeatId;

/// A member to admit.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct SeatSpec {
    /// The display name: one line of 1 to 100 bytes. It doesn't have to be unique.
    pub name: String,
    /// The person, group or contract that gets the seat. A holder can have only one seat in a group.
    pub holder: Holder,
    /// Determines whether the seat votes. Default: `core`.
    #[serde(default, skip_serializing_if = "Standing::is_core")]
    pub standing: Standing,
    /// The number of votes under `fixed` weighting, from 1 to 10^12. Default: 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub weight: Option<u64>,
}

impl SeatSpec {
    /// Returns true if the holder has this key or address, ignoring case.
    #[must_use]
    pub fn brings(&self, key: &str) -> bool {
        let keys = self.holder.keys();
        keys.iter().any(|own| own.eq_ignore_ascii_case(key))
    }
}

/// The content of a new proposal, or of a new version of one.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct ProposalSpec {
    /// One line of 1 to 200 bytes.
    pub title: String,
    /// The description that members read. Default: `none`.
    #[serde(default)]
    pub text: Text,
    /// At most 20 actions, which must all fall under one procedure unless they join a group, pay into it and name
    /// representatives. With none (the default), the proposal is a statement.
    #[serde(default)]
    pub actions: Vec<Action>,
    /// For an agreement between some member groups, their 2 to 20 seats. Only they vote, each must vote Yes, and the proposal
    /// can only adopt documents. Default: the procedure's electorate votes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub parties: Vec<SeatId>,
}

/// A group that a `found_subgroup` action creates.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct SubgroupSpec {
    /// One line of 1 to 100 bytes.
    pub name: String,
    /// The subgroup's initial rules.
    pub charter: CharterSpec,
    /// The initial members, at most 200. A member group's seat is only an offer until that group joins.
    pub seats: Vec<SeatSpec>,
    /// Coins to give the subgroup from the common fund. They count as spending. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub funds: Vec<Coin>,
}

/// A proposal's description, and where to store it.
#[derive(
    Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, Default, PartialEq, Eq,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Text {
    /// The proposal has no description. This is the default.
    #[default]
    None,
    /// Text of at most 65,536 bytes that the contract stores.
    Stored(String),
    /// Text of at most 65,536 bytes that appears only in the opening transaction. The contract stores its hash.
    Carried(String),
    /// Text stored off chain. The contract stores the link and the hash.
    Linked {
        /// A link to the text, of at most 500 bytes.
        uri: String,
        /// The SHA-256 hash of the text, as 64 hex digits.
        sha256: HexBinary,
    },
}
