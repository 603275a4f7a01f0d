//! A stored post, and its author.

use folkmoot_database::internal::from_row;
use folkmoot_journal::{Group, Model};
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use super::anchors;
use crate::base::group_names::founded_at;
use crate::base::membership::Membership;

/// Identifies a person within one group's discussion.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Author {
    /// The address of the partner in which they have `seat`. Empty if the seat is in the group itself.
    pub home: String,
    pub seat: SeatId,
}

impl Author {
    pub const fn direct(seat: SeatId) -> Self {
        Self {
            home: String::new(),
            seat,
        }
    }

    pub fn of(member: &Membership<'_>) -> Self {
        let seat = member.seat.seat;
        if member.is_direct() {
            Self::direct(seat)
        } else {
            Self {
                home: member.home.address().to_owned(),
                seat,
            }
        }
    }

    pub fn is_direct(&self) -> bool {
        self.home.is_empty()
    }

    /// Returns the group that has the seat of an author in the discussion of `group`.
    pub(crate) fn home_group<'m>(&self, model: &'m Model, group: &'m Group) -> Option<&'m Group> {
        if self.is_direct() {
            Some(group)
        } else {
            model.group(&self.home)
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Kind {
    /// The opening question of a sharing round.
    Round,
    Draft,
    /// A meeting, or in its thread its agenda, its attendance, its minutes or a signature of them.
    Meeting,
    /// A member's single contribution to a sharing round.
    Share,
    /// A comment, or the opening post of a thread.
    #[serde(rename = "remark")]
    Comment,
    /// An attachment in a discussion, a shared document, or a group's logo.
    File,
    /// The question of a poll, or the role of an election.
    Poll,
}

impl TryFrom<String> for Kind {
    type Error = serde_json::Error;

    fn try_from(name: String) -> Result<Self, Self::Error> {
        serde_json::from_value(name.into())
    }
}

/// Its JSON form is part of the format of a group's archive.
#[derive(Clone, Serialize, Deserialize)]
pub struct Post {
    pub id: i64,
    pub group: String,
    pub thread: String,
    pub seat: u32,
    pub wallet: String,
    pub at: u64,
    pub text: String,
    pub details: String,
    pub kind: Kind,
    /// See [`anchors::seat_since`].
    pub seat_since: i64,
    /// See [`anchors::opening`].
    pub opening: String,
    /// See [`Author::home`].
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub home: String,
    /// When the group was founded, if the post was written for its partners or its oversight groups too. Otherwise 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub joint_since: i64,
}

from_row!(Post {
    id,
    group = "grp",
    thread,
    seat as i64,
    wallet,
    at as i64,
    text,
    details,
    kind as String,
    seat_since,
    opening,
    home,
    joint_since,
});

const fn is_zero(number: &i64) -> bool {
    *number == 0
}

impl Post {
    pub fn author(&self) -> Author {
        Author {
            home: self.home.clone(),
            seat: SeatId(self.seat),
        }
    }

    /// Returns the comment that this one replies to.
    pub fn reply_to(&self) -> Option<i64> {
        let details: serde_json::Value = serde_json::from_slice(self.details.as_bytes()).ok()?;
        details.get("reply_to")?.as_i64()
    }

    /// Whether this note links a thread only to a proposal that the note's author makes.
    pub(crate) fn expects_own_proposal(&self) -> bool {
        let details = serde_json::from_slice::<serde_json::Value>(self.details.as_bytes());
        details.is_ok_and(|details| details["by_author"] == true)
    }

    pub(crate) fn is_announcement(&self) -> bool {
        let details = serde_json::from_slice::<serde_json::Value>(self.details.as_bytes());
        details.is_ok_and(|details| details["is_announcement"] == true)
    }

    /// Returns the name that came with a post from another site. It is empty if it has been erased.
    pub(crate) fn remote_author(&self) -> Option<String> {
        let details: serde_json::Value = serde_json::from_slice(self.details.as_bytes()).ok()?;
        let name = details.get("author")?.as_str()?;
        self.wallet.is_empty().then(|| name.to_owned())
    }

    /// Whether the chain still has the group, seat and proposal that this post was written for.
    pub fn belongs_to(&self, group: &Group) -> bool {
        let is_same_proposal = || {
            self.opening != anchors::NO_PROPOSAL
                && self.opening == anchors::opening(group, &self.thread)
        };
        let is_anchored = if self.home.is_empty() {
            anchors::is_same_seat(group, SeatId(self.seat), self.seat_since)
        } else {
            self.joint_since == founded_at(group).cast_signed()
        };
        self.group == group.address()
            && is_anchored
            && (self.opening.is_empty() || is_same_proposal())
    }
}
