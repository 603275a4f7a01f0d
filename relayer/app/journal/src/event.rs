//! The journal's events, and the hash chain that protects them.

use std::collections::BTreeMap;
use std::str::FromStr;

use folkmoot_chain::TxHash;
use folkmoot_rules::ProposalId;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

/// Event names that the journal defines, as opposed to the contract. The first four come from the Intercooperative
/// Network (ICN).
pub mod names {
    /// A proposal or a mirror was opened.
    pub(crate) const PROPOSAL_CREATED: &str = "proposal_created";
    /// A person's ballot or a group's vote was counted.
    pub(crate) const VOTE_CAST: &str = "vote_cast";
    /// A proposal's receipt says that it passed.
    pub const CONSENSUS_REACHED: &str = "consensus_reached";
    /// A proposal's receipt says that it did not pass. `outcome` has the details.
    pub const PROPOSAL_REJECTED: &str = "proposal_rejected";
    /// The bank transferred `coins` `to` or `from` another address.
    pub(crate) const COINS_MOVED: &str = "coins_moved";
    /// The bank's `balance` doesn't match the recorded movements. The difference, `coins`, moved `in` or `out` (`way`)
    /// at some earlier time, either in a block that was not read or without an event.
    pub(crate) const COINS_UNEXPLAINED: &str = "coins_unexplained";
    /// Saves the `content` of a `version` that may be amended, because a contract keeps only the latest.
    pub(crate) const CONTENT_SEEN: &str = "content_seen";
    /// The journal has read all the history of a group that it could find, and follows the group from here on.
    pub(crate) const GROUP_FOLLOWED: &str = "group_followed";
    /// Blocks up to the height `to` were unavailable.
    pub(crate) const BLOCKS_MISSING: &str = "blocks_missing";
    /// The chain was rolled back to the height `to`. Earlier events from higher blocks no longer count.
    pub(crate) const CHAIN_SET_BACK: &str = "chain_set_back";
    /// A check found a row that differs from the contract's state.
    pub(crate) const DIFFERENCE_FOUND: &str = "difference_found";
    /// The read models must be rebuilt.
    pub(crate) const REBUILD_REQUESTED: &str = "rebuild_requested";
}

/// Something that happened on chain, or that the journal observed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// The deduplication key. A second event with the same key is not appended.
    pub key: String,
    /// The address of the group that the event is about. Empty if it applies to all groups.
    pub stream: String,
    /// One of [`names`], or otherwise the contract's name for the event.
    pub name: String,
    /// The contract's name for the event, if the contract emitted it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contract_name: Option<String>,
    /// The chain time, in Unix seconds.
    pub at: u64,
    /// The height of the event's block. For the journal's own events, the last block that had been read.
    pub height: u64,
    /// The transaction and message that emitted the event, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<Place>,
    /// The event's attributes, by name.
    pub data: BTreeMap<String, String>,
}

/// The message in a block that emitted an event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Place {
    /// The hash of the transaction.
    pub tx: TxHash,
    /// The index of the message in the transaction, counted from 0.
    pub message: usize,
    /// The address that sent the message.
    pub sender: String,
}

impl Event {
    /// Returns an attribute, or an empty string if it is missing.
    pub fn text(&self, key: &str) -> &str {
        self.data.get(key).map_or("", String::as_str)
    }

    /// Parses an attribute. Returns `None` if it is missing or malformed.
    pub fn number<T: FromStr>(&self, key: &str) -> Option<T> {
        self.text(key).parse().ok()
    }

    /// Returns the most specific name: the contract's if there is one.
    pub fn kind(&self) -> &str {
        self.contract_name.as_deref().unwrap_or(&self.name)
    }

    /// Returns the proposal that the event is about, if it belongs to the event's own group.
    pub fn proposal(&self) -> Option<ProposalId> {
        const OF_PROPOSALS: [&str; 5] = [
            "execution_failed",
            "ask_failed",
            "vote_lost",
            "notice_unanswered",
            "notice_refused",
        ];
        match self.kind() {
            "attention_needed" if OF_PROPOSALS.contains(&self.text("what")) => {
                self.number("subject")
            }
            "veto_failed" => self.number("veto"),
            // It was adopted at founding.
            "document_adopted" if self.text("proposal") == "0" => None,
            _ if self.is_about_a_notice() => None,
            _ => self.number("mirror").or_else(|| self.number("proposal")),
        }
    }

    /// Whether an oversight group emitted the event about another group's proposal.
    pub(crate) fn is_about_a_notice(&self) -> bool {
        ["notice_", "concern_", "veto_"]
            .iter()
            .any(|start| self.kind().starts_with(start))
    }
}

/// A SHA-256 hash. The hash before the first event is all zeros.
pub type Hash = [u8; 32];

/// An event in its stored form.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry {
    /// The sequence number, counted from 1 without gaps.
    pub position: u64,
    /// The [`Event`] as JSON, exactly as it was hashed.
    pub body: String,
    /// The hash of the previous entry's hash followed by `body`.
    pub hash: Hash,
}

impl Entry {
    /// Creates the entry that follows the one with this position and hash.
    pub fn behind((position, hash): (u64, Hash), body: String) -> Self {
        Self {
            position: position + 1,
            hash: Sha256::new()
                .chain_update(hash)
                .chain_update(&body)
                .finalize()
                .into(),
            body,
        }
    }

    /// Decodes the body.
    ///
    /// # Errors
    /// The body is not a valid event.
    pub fn event(&self) -> Result<Event, serde_json::Error> {
        serde_json::from_slice(self.body.as_bytes())
    }
}
