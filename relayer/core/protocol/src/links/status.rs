//! What a site knows about one of its links.

use cosmwasm_std::HexBinary;
use folkmoot_api::msg::LinkSide;
use folkmoot_proxy::msg::{Position, Stage};
use folkmoot_proxy::terms::{Party, Terms, opposite};
use serde::{Deserialize, Serialize};

use crate::reader::version::numbers;

/// The oldest release with which a site shares money and special rules. Votes cross with any release.
pub const MINIMUM_RELEASE: &str = "0.1.4";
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
    /// The release in the partner's latest message. It is the partner's own text.
    pub partner_release: Option<String>,
    /// The partner's items that this site can't show.
    pub backlog: Backlog,
    /// This site's items that the partner says it can't show.
    pub partner_backlog: Backlog,
    /// When the partner sent a statement that this release can't read, if that was in the last 28 days.
    pub unknown_statement_at: Option<u64>,
}

impl LinkStatus {
    /// Whether the partner has announced a release before [`MINIMUM_RELEASE`], or none. False until it has been heard
    /// from, and for a release that isn't a version number.
    pub fn has_outdated_partner(&self) -> bool {
        match &self.partner_release {
            Some(release) => {
                numbers(release).is_some_and(|own| Some(own) < numbers(MINIMUM_RELEASE))
            }
            None => self.last_heard.is_some(),
        }
    }

    /// Returns the local group as it was at pairing. Its `proxy` names this link on this site.
    pub const fn own(&self) -> &Party {
        self.terms.party(self.side)
    }

    /// Returns the remote group as it was at pairing.
    pub const fn partner(&self) -> &Party {
        self.terms.party(opposite(self.side))
    }
}

/// Counts the items that a site has received on a link, and can't show to its members.
#[derive(Serialize, Deserialize, Clone, Copy, Debug, Default, PartialEq, Eq)]
#[serde(default)]
pub struct Backlog {
    /// This release can't parse them, but a later one may.
    pub unreadable: u64,
    /// They exceed a limit on size.
    pub over_quota: u64,
    /// They are invalid, or the sender may not write them. A comment that crosses its group's departure is an example.
    pub refused: u64,
    /// When the oldest item that is unreadable or over quota arrived, in Unix seconds.
    pub since: Option<u64>,
}

impl Backlog {
    pub const fn is_empty(&self) -> bool {
        self.unreadable == 0 && self.over_quota == 0 && self.refused == 0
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
