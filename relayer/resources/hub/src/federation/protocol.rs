//! The messages that servers exchange.

use folkmoot_commons::Seal;
use serde::{Deserialize, Serialize};

use crate::event_store::Checkpoint;

/// The largest response to accept from a peer.
pub(super) const MAX_RESPONSE_BYTES: usize = 16 << 20;

/// A server's request for the next page of a peer's log.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct FeedRequest {
    /// The origin of the peer, so that it can't replay the request to a third server.
    pub server: String,
    /// The last position that the requester has read.
    pub after: u64,
    /// The requester's clock, in Unix seconds.
    pub at: u64,
    /// Signatures of [`FeedRequest::statement`], one for each group that the requester writes for.
    pub seals: Vec<Seal>,
}

impl FeedRequest {
    /// Returns the text that is signed.
    pub fn statement(&self) -> String {
        format!("folkmoot feed {} {} {}", self.server, self.after, self.at)
    }
}

/// A page of a server's log.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Feed {
    /// The events in order, without gaps.
    pub entries: Vec<FeedEntry>,
    /// The checkpoint at the last entry.
    pub checkpoint: Checkpoint,
}

/// An event in a feed.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FeedEntry {
    /// The event's JSON, exactly as it was hashed.
    Event(String),
    /// The SHA-256 of an event that the requester may not read.
    Withheld(String),
}
