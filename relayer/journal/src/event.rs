//! Events, and the chain of hashes over them.

use std::collections::BTreeMap;
use std::str::FromStr;

use folkmoot_chain::TxHash;
use folkmoot_rules::ProposalId;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

/// Names of events that are not the contract's own. The first four are those of the Intercooperative Network (ICN).
pub mod names {
    /// A proposal or a mirror was opened.
    pub const PROPOSAL_CREATED: &str = "proposal_created";
    /// A person's ballot or a group's vote was counted.
    pub const VOTE_CAST: &str = "vote_cast";
    /// A proposal's receipt says that it passed.
    pub const CONSENSUS_REACHED: &str = "consensus_reached";
    /// A proposal's receipt says that it did not; `outcome` says how.
    pub const PROPOSAL_REJECTED: &str = "proposal_rejected";
    /// The bank moved `coins` `to` or `from` somebody.
    pub const COINS_MOVED: &str = "coins_moved";
    /// The bank holds a `balance` that the movements don't add up to: the `coins` that are the difference moved
    /// `in` or `out` (`way`) at some time before, in a block that was not read or without an event.
    pub const COINS_UNEXPLAINED: &str = "coins_unexplained";
    /// The `content` of a `version` that may be amended: a contract keeps only the last.
    pub const CONTENT_SEEN: &str = "content_seen";
    /// The journal has all that could be found of a group's past, and follows it from here.
    pub const GROUP_FOLLOWED: &str = "group_followed";
    /// Blocks up to the height `to` could not be had.
    pub const BLOCKS_MISSING: &str = "blocks_missing";
    /// What earlier events say of blocks above the height `to` did not happen.
    pub const CHAIN_SET_BACK: &str = "chain_set_back";
    /// A check found a row that is not what the contract says.
    pub const DIFFERENCE_FOUND: &str = "difference_found";
    /// A group's read models are to be made anew.
    pub const REBUILD_REQUESTED: &str = "rebuild_requested";
}

/// Something that happened.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// What it is known by: a second event of the same key is not appended.
    pub key: String,
    /// Whom it is about: a group's address; empty for all.
    pub stream: String,
    /// One of [`names`], or else the contract's.
    pub name: String,
    /// What the contract calls it, if it is the contract's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contract_name: Option<String>,
    /// When, in unix seconds of the chain.
    pub at: u64,
    /// The block that it is in, or the last one that was read before it.
    pub height: u64,
    /// The transaction that it is in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<Place>,
    /// Its attributes.
    pub data: BTreeMap<String, String>,
}

/// Where in a block an event stands.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Place {
    /// The transaction.
    pub tx: TxHash,
    /// Its message, from 0.
    pub message: usize,
    /// Who sent that message.
    pub sender: String,
}

impl Event {
    /// An attribute; empty if it has none of this name.
    pub fn text(&self, key: &str) -> &str {
        self.data.get(key).map_or("", String::as_str)
    }

    /// An attribute that is a number.
    pub fn number<T: FromStr>(&self, key: &str) -> Option<T> {
        self.text(key).parse().ok()
    }

    /// The most exact of its names.
    pub fn kind(&self) -> &str {
        self.contract_name.as_deref().unwrap_or(&self.name)
    }

    /// The proposal of its own group that it is about.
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
            _ if self.is_of_a_notice() => None,
            _ => self.number("mirror").or_else(|| self.number("proposal")),
        }
    }

    /// Whether a house tells it of another group's proposal.
    pub(crate) fn is_of_a_notice(&self) -> bool {
        ["notice_", "concern_", "veto_"]
            .iter()
            .any(|start| self.kind().starts_with(start))
    }
}

/// A sha-256; all zeros stand before the first event.
pub type Hash = [u8; 32];

/// An event as it is kept.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry {
    /// Its number, from 1 and without gaps.
    pub position: u64,
    /// The [`Event`] as JSON: the very bytes that were hashed.
    pub body: String,
    /// Of the hash before it and its body.
    pub hash: Hash,
}

impl Entry {
    /// The entry that follows one of this position and hash.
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

    /// What it says.
    ///
    /// # Errors
    /// It is no event.
    pub fn event(&self) -> Result<Event, serde_json::Error> {
        serde_json::from_str(&self.body)
    }
}
