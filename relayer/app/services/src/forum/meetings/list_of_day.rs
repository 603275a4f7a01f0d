//! The member list as it was when a meeting began. Minutes are often written weeks later, after the list has changed.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::meeting::Meeting;
use super::rules_of_day::executed_after;
use crate::base::context::Context;
use crate::base::membership::has_joined;
use crate::base::register::members::{Counts, Day, Entry, EntryChange, MemberList};

pub(super) struct ListOfDay<'a> {
    group: &'a Group,
    pub list: MemberList<'a>,
    day: Day,
}

impl<'a> ListOfDay<'a> {
    pub(super) fn of(cx: Context<'_>, group: &'a Group, meeting: &Meeting) -> Self {
        let list = MemberList::of(cx, group);
        let founded_at = group.state.about.group.founded_at.unwrap_or_default();
        // A meeting from before the group's founding has the founding list.
        let at = meeting.at.max(founded_at);
        let mut earlier_votes = BTreeMap::new();
        // A member's entry changes before she signs in, and her seat afterwards. The first change shows what she had.
        let (_, applied) = list.changes();
        let later = applied.iter().filter(|row| row.at > at);
        for edit in later.filter_map(|row| row.parsed()) {
            if let EntryChange::Edit {
                standing: Some(standing),
                ..
            } = edit.change
            {
                let account = list.account(edit.member);
                earlier_votes.entry(account).or_insert(!standing.is_core());
            }
        }
        for action in executed_after(group, at).flat_map(|proposal| &proposal.content.actions) {
            if let Action::ChangeSeat {
                seat,
                standing: Some(standing),
                ..
            } = action
            {
                earlier_votes.entry(*seat).or_insert(!standing.is_core());
            }
        }
        Self {
            group,
            list,
            day: Day { at, earlier_votes },
        }
    }

    fn was_member(&self, entry: &Entry<'_>) -> bool {
        // The founding list is approved a moment after the group is created.
        let first_place = entry.places.first();
        let founding_place = first_place.filter(|_| entry.is_founding_member(self.group));
        let listed_at = founding_place.map_or(0, |place| place.approved_at);
        entry.was_member_at(self.day.at.max(listed_at))
    }

    fn had_seat(&self, entry: &Entry<'_>) -> bool {
        entry.seat.is_some_and(|seat| {
            seat.since <= self.day.at && seat.left_at.is_none_or(|left_at| self.day.at < left_at)
        })
    }

    fn had_voting_standing(&self, entry: &Entry<'_>) -> bool {
        let earlier = self.day.earlier_votes.get(&entry.account);
        earlier.copied().unwrap_or(entry.standing.is_core())
    }

    /// Whether a member is in the total for the quorum.
    pub(super) fn is_counted(&self, entry: &Entry<'_>) -> bool {
        self.was_member(entry) && self.had_voting_standing(entry)
    }

    /// A member whose membership the officers have ended keeps her vote for as long as she has a seat.
    pub(super) fn could_vote(&self, entry: &Entry<'_>) -> bool {
        (self.was_member(entry) || self.had_seat(entry)) && self.had_voting_standing(entry)
    }

    /// Returns the co-ops that had a vote in a federation, by account, each with its number of votes.
    pub(super) fn coops(&self) -> BTreeMap<SeatId, u64> {
        let mut coops = BTreeMap::new();
        for entry in self.list.starting_at(SeatId(0)) {
            let is_only_offer = entry
                .seat
                .is_some_and(|seat| seat.holder.is_group() && !has_joined(seat));
            if self.is_counted(&entry) && !is_only_offer {
                let votes = entry.seat.map_or(1, |seat| seat.weight.max(1));
                coops.insert(self.list.account(entry.account), votes);
            }
        }
        coops
    }

    pub(super) fn counts(&self) -> Counts {
        let cache = &self.list.index.day_counts;
        cache.get_or_count(&self.day, || self.count_entries())
    }

    fn count_entries(&self) -> Counts {
        let mut counts = Counts::default();
        for entry in self.list.starting_at(SeatId(0)) {
            let had_seat = self.had_seat(&entry);
            counts.members += usize::from(self.was_member(&entry));
            counts.voters += usize::from(self.is_counted(&entry));
            counts.signed_in += usize::from(had_seat);
            counts.signed_in_voters += usize::from(had_seat && self.had_voting_standing(&entry));
        }
        counts
    }
}

/// Counts the members on the day of a meeting. It checks no permission.
pub fn counts_of_day(cx: Context<'_>, group: &Group, meeting: &Meeting) -> Counts {
    ListOfDay::of(cx, group, meeting).counts()
}
