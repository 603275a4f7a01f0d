//! What a site knows about one of its links.

use cosmwasm_std::HexBinary;
use folkmoot_api::msg::LinkSide;
use folkmoot_proxy::msg::{Position, Stage};
use folkmoot_proxy::terms::{Party, Terms, opposite};
use serde::{Deserialize, Serialize};

/// The difference between two sites' clocks, in seconds, from which the host is warned.
pub const SKEW_WARNING: u64 = 300;

/// Times are in Unix seconds.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct LinkStatus {
    pub id: HexBinary,
    pub terms: Terms,
    /// The local group's side.
    pub side: LinkSide,
    pub stage: Stage,
    pub position: Position,
    /// The partner's current address, which replaces the one in the terms after a renaming.
    pub partner_url: String,
    /// When the latest signed request or response arrived, by this site's clock.
    pub last_heard: Option<u64>,
    /// This site's statements that the partner isn't known to have accepted.
    pub waiting: u64,
    /// When the oldest of those statements was stored.
    pub waiting_since: Option<u64>,
    /// The seconds by which the partner's clock is ahead.
    pub skew: Option<i64>,
    pub fault: Option<LinkFault>,
}

impl LinkStatus {
    /// Returns the local group as it was at pairing. Its `proxy` names this link on this site.
    pub const fn own(&self) -> &Party {
        self.terms.party(self.side)
    }

    /// Returns the remote group as it was at pairing.
    pub const fn partner(&self) -> &Party {
        self.terms.party(opposite(self.side))
    }
}

/// Why statements don't travel. A `reason` is English for the host, and may quote the other site.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum LinkFault {
    SwitchedOff,
    Blocked,
    /// Neither site has reached the other lately.
    Unreachable {
        reason: String,
    },
    /// The partner refuses this site's requests or statements.
    Refused {
        reason: String,
    },
    /// This site has signed two histories. Its host must start a new epoch.
    OwnConflict,
    /// The partner has signed two histories. The partner's host must start a new epoch.
    PartnerConflict,
    /// This site lacks the keys to sign a waiting statement.
    NoKey {
        accounts: Vec<String>,
    },
    /// This site's chain, database or budget failed, or it refused one of the partner's statements.
    Local {
        reason: String,
    },
}
