//! Counts the people or the co-ops in a room against the member list and the rules of the meeting's day.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_api::action::Action;
use folkmoot_api::changes::quorum_of;
use folkmoot_api::charter::OWN_PROCEDURES;
use folkmoot_journal::Group;
use folkmoot_rules::{Ratio, SeatId};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::coops::{self, counts_coops};
use super::list_of_day::ListOfDay;
use super::meeting::Meeting;
use super::record::MeetingRecord;
use super::room::types::Proxy;
use super::rules_of_day::RulesOfDay;
use crate::base::context::Context;
use crate::base::member_names::member_name;
use crate::base::people::delegates;
use crate::base::register::members::MemberList;

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "RoomRoll")]
pub struct Roll {
    /// The voting members on the list, which in a federation are co-ops, or the holders of the office that meets.
    pub voters: usize,
    /// How many of them are present.
    pub present: usize,
    /// The proxies that count, because the member is absent and the holder is present.
    pub proxies: Vec<Proxy>,
    /// How many must be present or represented for a general decision.
    pub quorum: usize,
    /// Only in a federation in which a co-op has several votes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub votes: Option<Votes>,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "RoomVotes")]
pub struct Votes {
    /// Those of the co-ops that are present or represented.
    pub represented: u64,
    pub total: u64,
}

/// Keeps the proxies that count, and returns everybody who is present or represented. `voter` returns the number by which
/// `present` names a member, if the member has a vote.
fn apply_proxies(
    proxies: &mut Vec<Proxy>,
    present: &BTreeSet<SeatId>,
    voter: impl Fn(SeatId) -> Option<SeatId>,
) -> BTreeSet<SeatId> {
    let mut represented = present.clone();
    proxies.retain(|proxy| {
        voter(proxy.holder).is_some_and(|holder| present.contains(&holder))
            && voter(proxy.member).is_some_and(|member| represented.insert(member))
    });
    represented
}

impl Roll {
    pub fn of(cx: Context<'_>, group: &Group, meeting: &Meeting, record: &MeetingRecord) -> Self {
        let day = ListOfDay::of(cx, group, meeting);
        let holders = RulesOfDay::of(group, meeting).officers();
        let mut proxies = record.proxies().to_vec();
        if holders.is_none() {
            proxies.extend(&record.sheet.delegations);
            proxies.extend(delegations(group, meeting));
        }
        let mut roll = if counts_coops(group, meeting) {
            let present = coops::present(cx, group, meeting, record, &day);
            Self::of_coops(&day, &present.into_keys().collect(), proxies)
        } else {
            Self::of_people(&day, holders.as_deref(), record, proxies)
        };
        roll.quorum = roll.quorum_for(group, meeting, &[]);
        roll
    }

    fn of_people(
        day: &ListOfDay<'_>,
        holders: Option<&[SeatId]>,
        record: &MeetingRecord,
        mut proxies: Vec<Proxy>,
    ) -> Self {
        let voter = |number: SeatId| {
            let entry = day.list.get(number)?;
            let has_vote = match holders {
                Some(holders) => holders.contains(&entry.account),
                None => day.could_vote(&entry),
            };
            has_vote.then_some(entry.number)
        };
        let own = record.present.iter().filter(|person| person.is_direct());
        let present: BTreeSet<_> = own.filter_map(|person| voter(person.seat)).collect();
        let represented = apply_proxies(&mut proxies, &present, voter);
        let voters = holders.map(<[SeatId]>::len).unwrap_or_else(|| {
            let entries = represented
                .iter()
                .filter_map(|number| day.list.get(*number));
            day.counts().voters + entries.filter(|entry| !day.is_counted(entry)).count()
        });
        Self {
            voters,
            present: present.len(),
            proxies,
            quorum: 0,
            votes: None,
        }
    }

    fn of_coops(day: &ListOfDay<'_>, present: &BTreeSet<SeatId>, mut proxies: Vec<Proxy>) -> Self {
        let coops = day.coops();
        let voter = |number| Some(day.list.account(number)).filter(|one| coops.contains_key(one));
        let represented = apply_proxies(&mut proxies, present, voter);
        let in_room = represented.iter().filter_map(|account| coops.get(account));
        let votes = Votes {
            represented: in_room.copied().fold(0, u64::saturating_add),
            total: coops.values().copied().fold(0, u64::saturating_add),
        };
        Self {
            voters: coops.len(),
            present: present.len(),
            proxies,
            quorum: 0,
            votes: coops.values().any(|votes| *votes > 1).then_some(votes),
        }
    }

    /// Each member has one vote, unless [`Self::votes`] says otherwise.
    pub(super) fn votes(&self) -> Votes {
        self.votes.unwrap_or_else(|| Votes {
            represented: self.represented() as u64,
            total: self.voters as u64,
        })
    }

    pub const fn represented(&self) -> usize {
        self.present + self.proxies.len()
    }

    pub const fn has_quorum(&self) -> bool {
        self.represented() >= self.quorum
    }

    pub fn proxies_by_holder(&self) -> BTreeMap<SeatId, usize> {
        let mut counts = BTreeMap::new();
        for proxy in &self.proxies {
            *counts.entry(proxy.holder).or_default() += 1;
        }
        counts
    }

    /// Returns how many members the rules let one member vote for.
    pub fn max_proxies(group: &Group, meeting: &Meeting) -> usize {
        RulesOfDay::of(group, meeting).max_proxies()
    }

    pub(super) fn quorum_for(&self, group: &Group, meeting: &Meeting, actions: &[Action]) -> usize {
        let rules = RulesOfDay::of(group, meeting);
        let share = quorum_of(&rules.rule_for(actions)).unwrap_or(Ratio::LEAST);
        let product = self.voters as u128 * u128::from(share.numerator());
        let needed = product.div_ceil(share.denominator().into());
        let needed = usize::try_from(needed).unwrap_or(self.voters);
        match (meeting.office(), rules.quorum_cap()) {
            (Some(_), _) => needed.max(self.voters / 2 + 1),
            (None, Some(cap)) => needed.min(cap as usize),
            (None, None) => needed,
        }
    }
}

/// Returns the delegations on the site that cover all of the group's own votes on the day.
pub(super) fn delegations(group: &Group, meeting: &Meeting) -> Vec<Proxy> {
    let mut proxies = Vec::new();
    for given in &group.state.about.delegations {
        let names = &given.procedures;
        let covers_all = names.is_empty() || names.iter().any(|name| name == OWN_PROCEDURES);
        let since = group.history.delegated_at(given.seat).unwrap_or_default();
        if covers_all && since < meeting.ends_at() && given.until > meeting.at {
            proxies.push(Proxy {
                member: given.seat,
                holder: given.to,
            });
        }
    }
    proxies
}

/// Returns the name of anybody on the member list, ready for display. It checks no permission.
pub fn listed_name(cx: Context<'_>, group: &Group, number: SeatId) -> String {
    let list = MemberList::of(cx, group);
    match list.get(number) {
        Some(entry) if entry.seat.is_none() => list.label(cx.words, number),
        // The list also knows the names that the caller may not read.
        Some(entry)
            if entry.seat.is_some_and(|seat| seat.name == entry.name)
                && list.has_namesake(&entry) =>
        {
            list.label(cx.words, number)
        }
        _ => member_name(cx.words, group, list.account(number)),
    }
}

/// Like [`listed_name`], where a person is meant. A co-op's name is followed by that of its delegate at a Unix time.
pub fn person_name(cx: Context<'_>, group: &Group, number: SeatId, at: u64) -> String {
    let list = MemberList::of(cx, group);
    match list.get(number).and_then(|entry| entry.seat) {
        Some(seat) if group.is_federation() => delegates::label_at(cx, group, seat.seat, at),
        _ => listed_name(cx, group, number),
    }
}
