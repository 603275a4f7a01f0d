//! One person on the list.

use std::ops::Range;

use folkmoot_api::invitation::Batch;
use folkmoot_api::msg::{SeatView, Standing};
use folkmoot_journal::Group;
use folkmoot_protocol::reference::Reference;
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::stored::StoppedBy;
use crate::base::membership::was_held_at;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "MemberStatus")]
pub enum Status {
    Member,
    /// Becomes a member by signing in.
    Invited,
    /// On a list from release 0.1.2 or earlier, which didn't say whether its people were members.
    Unconfirmed,
    Former,
}

impl Status {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Member => "member",
            Self::Invited => "invited",
            Self::Unconfirmed => "unconfirmed",
            Self::Former => "former",
        }
    }
}

/// When two entries are joined, the one with the lower value gives the details, whichever account remains.
pub(super) fn precedence(status: Status, number: SeatId) -> (bool, bool, SeatId) {
    (status != Status::Member, status != Status::Former, number)
}

/// A person's place in one approved batch.
#[derive(Clone)]
pub(crate) struct Place {
    pub(crate) number: SeatId,
    /// The batch's position among the group's batches.
    pub(super) position: usize,
    pub(crate) index: u32,
    /// In Unix seconds.
    pub(crate) approved_at: u64,
    /// The text in the register that has her name.
    pub(crate) name: Option<Reference>,
}

impl Place {
    pub(crate) fn batch<'g>(&self, group: &'g Group) -> Option<&'g Batch> {
        group.batches().get(self.position)
    }

    /// Returns the hash of its list, as the rows of `invitees` have it.
    pub(crate) fn list(&self, group: &Group) -> String {
        self.batch(group)
            .map(|batch| batch.spec.list.to_hex())
            .unwrap_or_default()
    }
}

#[derive(Clone, Copy)]
pub struct Entry<'a> {
    /// Stays the same when she signs in.
    pub number: SeatId,
    /// The key of her account in the books: her seat if she has one, or else `number`.
    pub account: SeatId,
    /// Empty if it was lost or erased before she signed in.
    pub name: &'a str,
    /// Empty if she has none.
    pub email: &'a str,
    pub standing: Standing,
    /// It may be a group's, or have ended.
    pub seat: Option<&'a SeatView>,
    pub status: Status,
    /// When she became a member on this site, or else when she was invited, in Unix seconds.
    pub since: u64,
    pub left_at: Option<u64>,
    /// When she joined the organisation, such as `2019-05-01`. It is only shown.
    pub member_since: Option<&'a str>,
    pub has_stopped_mail: bool,
    pub(crate) mail_stopped_by: Option<StoppedBy>,
    pub is_erased: bool,
    pub(crate) is_from_older_list: bool,
    /// The times during which the list made her a member, oldest first. The end of her seat also ends them.
    pub(crate) periods: &'a [Range<u64>],
    /// The times during which her membership had ended although she held a seat, oldest first.
    pub(crate) gaps: &'a [Range<u64>],
    /// Oldest first.
    pub(crate) places: &'a [Place],
}

impl Entry<'_> {
    pub fn is_member(&self) -> bool {
        self.status == Status::Member
    }

    /// Whether she votes at meetings. A vote on the site also needs a seat.
    pub fn is_voter(&self) -> bool {
        self.is_member() && self.standing.is_core()
    }

    pub const fn has_been_member(&self) -> bool {
        matches!(self.status, Status::Member | Status::Former)
    }

    /// Whether her membership has ended while she still has her seat, and so her vote.
    pub fn awaits_removal(&self) -> bool {
        self.status == Status::Former && self.seat.is_some_and(|seat| seat.left_at.is_none())
    }

    /// Whether she can be marked as present at a meeting that starts at this Unix time. A seat is enough for that.
    pub fn may_attend(&self, at: u64) -> bool {
        self.may_stand(at) || self.seat.is_some_and(|seat| was_held_at(seat, at))
    }

    /// Whether she can be a candidate at a meeting that starts at this Unix time, which may be entered afterwards.
    pub fn may_stand(&self, at: u64) -> bool {
        self.is_member() || self.was_member_at(at)
    }

    /// Returns the entry whose address she keeps if this one is joined to `other`.
    pub(crate) fn addressee_with<'e>(&'e self, other: &'e Self) -> &'e Self {
        let is_first =
            precedence(self.status, self.number) < precedence(other.status, other.number);
        let has_address = !self.email.is_empty() && (is_first || other.email.is_empty());
        if has_address && other.seat.is_none() {
            self
        } else {
            other
        }
    }

    /// Returns the numbers by which stored lines may name her.
    pub(crate) fn numbers(&self) -> Vec<SeatId> {
        let places = self.places.iter().map(|place| place.number);
        places.chain([self.number, self.account]).collect()
    }

    pub fn was_member_at(&self, at: u64) -> bool {
        self.was_member_during(&(at..at.saturating_add(1)))
    }

    pub(crate) fn was_member_during(&self, time: &Range<u64>) -> bool {
        let overlaps = |period: &Range<u64>| period.start < time.end && time.start < period.end;
        let had_joined = self.seat.is_some_and(|seat| seat.since < time.end)
            || self.periods.iter().any(overlaps);
        had_joined
            && !self.was_ended_throughout(time)
            && self.left_at.is_none_or(|left_at| time.start < left_at)
    }

    /// Whether she held a seat without being a member for all of this time.
    pub(crate) fn was_ended_throughout(&self, time: &Range<u64>) -> bool {
        let mut gaps = self.gaps.iter();
        gaps.any(|gap| gap.start <= time.start && time.end <= gap.end)
    }

    /// False for a member with a seat, whose own subscription decides.
    pub fn may_be_mailed(&self) -> bool {
        self.is_member() && self.seat.is_none() && !self.email.is_empty() && !self.has_stopped_mail
    }

    /// Whether only the secretary has stopped her mail.
    pub const fn is_switched_to_letters(&self) -> bool {
        matches!(self.mail_stopped_by, Some(StoppedBy::Secretary))
    }

    pub fn needs_letter(&self) -> bool {
        self.is_member() && self.seat.is_none() && !self.may_be_mailed()
    }

    pub fn is_founding_member(&self, group: &Group) -> bool {
        let first = self.places.first().and_then(|place| place.batch(group));
        first.is_some_and(|batch| batch.wait_until.is_some())
    }

    pub const fn has_lost_name(&self) -> bool {
        self.name.is_empty() && self.seat.is_none() && !self.is_erased
    }

    /// Returns the Unix time at which her latest invitation ends. Somebody who is only invited has no rate after that.
    pub(crate) fn invited_until(&self, group: &Group) -> u64 {
        let batches = self.places.iter().filter_map(|place| place.batch(group));
        batches.map(|batch| batch.until).max().unwrap_or(0)
    }

    /// Whether this place can't admit her, because she has a seat or has left since it was approved.
    pub(crate) fn has_outlived(&self, place: &Place) -> bool {
        self.seat.is_some()
            || self.is_erased
            || self.left_at.is_some_and(|at| at >= place.approved_at)
    }

    /// Returns the batch and the index of the invitation with which she can still sign in.
    pub fn open_place<'g>(&self, group: &'g Group, now: u64) -> Option<(&'g Batch, u32)> {
        self.places.iter().rev().find_map(|place| {
            let batch = place.batch(group)?;
            let is_open = !self.has_outlived(place)
                && group.is_open(batch, now)
                && group.claimed_by(batch.batch, place.index).is_none();
            is_open.then_some((batch, place.index))
        })
    }
}
