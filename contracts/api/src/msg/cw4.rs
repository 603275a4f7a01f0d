//! Responses in the cw4 format, which let tools read a group as a weighted member list. `docs/integrating/interop.md`
//! describes the mapping.

use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The response to `admin`.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct AdminResponse {
    /// The group's own address, because members are admitted and removed only by its decisions.
    pub admin: Option<String>,
}

/// A seat in the cw4 format.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// The holder's contract address, its first Cosmos wallet, or otherwise its first wallet.
    pub addr: String,
    /// The seat's number of votes, or 0 if it doesn't vote.
    pub weight: u64,
}

/// The response to `list_members`.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct MemberListResponse {
    /// One page, with one entry per seat.
    pub members: Vec<Member>,
}

/// The response to `member`, `voter` and `total_weight`.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemberResponse {
    /// The number of votes, or null if the address has no seat.
    pub weight: Option<u64>,
}

/// The response to `hooks`.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct HooksResponse {
    /// Always empty, because a group calls no hooks.
    pub hooks: Vec<String>,
}
