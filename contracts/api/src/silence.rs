//! Member groups that have stopped taking part in joint votes.

use folkmoot_rules::{SeatId, Seconds};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// How long a member group must be silent before the others can remove it without its vote.
pub const SILENCE: Seconds = Seconds::days(90);

/// A member group that has ignored a joint vote, and has had no ballot since.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Silence {
    /// The member group's seat number.
    pub seat: SeatId,
    /// When the first ignored vote opened, in Unix seconds.
    pub since: u64,
}

impl Silence {
    /// `since` is in Unix seconds.
    #[must_use]
    pub const fn new(seat: SeatId, since: u64) -> Self {
        Self { seat, since }
    }
}

/// Internal. Returns the storage key with which a network's genesis tells a group that it has updated the code of a
/// partner's proxy, whose checksum the group's rules can't know. Only the current proxy can end a partner's silence.
#[doc(hidden)]
#[must_use]
pub fn updated_proxy_key(proxy: &str) -> Vec<u8> {
    ["updated_proxy/", proxy].concat().into_bytes()
}
