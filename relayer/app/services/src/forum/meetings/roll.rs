//! Counts the people in a room against the member list. The work depends on the attendance, and not on the list's size.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_api::action::{Action, Bill};
use folkmoot_api::changes::quorum_of;
use folkmoot_api::charter::{Delegating, OWN_PROCEDURES};
use folkmoot_journal::Group;
use folkmoot_presets::room_elections::fallback;
use folkmoot_rules::{Ratio, Rule, SeatId};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::meeting::Meeting;
use super::record::MeetingRecord;
use super::room::types::Proxy;
use crate::base::context::Context;
use crate::base::member_names::member_name;
use crate::base::register::members::MemberList;

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "RoomRoll")]
pub struct Roll {
    /// The voting members on the list, or the holders of the office that meets.
    pub voters: usize,
    /// How many of them are present.
    pub present: usize,
    /// The proxies that count, because the member is absent and the holder is present.
    pub proxies: Vec<Proxy>,
    /// How many must be present or represented for a general decision.
    pub quorum: usize,
}

impl Roll {
    pub fn of(cx: Context<'_>, group: &Group, meeting: &Meeting, record: &MeetingRecord) -> Self {
        let list = MemberList::of(cx, group);
        let holders = meeting
            .office()
            .map(|role| group.holders_of(role, meeting.at));
        let voter = |number: SeatId| {
            let entry = list.get(number)?;
            let has_vote = match &holders {
                Some(holders) => holders.contains(&entry.account),
                None => entry.standing.is_core(),
            };
            has_vote.then_some(entry.number)
        };
        let own = record.present.iter().filter(|person| person.is_direct());
        let present: BTreeSet<_> = own.filter_map(|person| voter(person.seat)).collect();
        let mut represented = present.clone();
        let mut proxies = record.proxies().to_vec();
        if holders.is_none() {
            proxies.extend(delegations(group, meeting));
        }
        proxies.retain(|proxy| {
            voter(proxy.holder).is_some_and(|holder| present.contains(&holder))
                && voter(proxy.member).is_some_and(|member| represented.insert(member))
        });
        let mut roll = Self {
            voters: holders.as_ref().map_or(list.counts().voters, Vec::len),
            present: present.len(),
            proxies,
            quorum: 0,
        };
        roll.quorum = roll.quorum_for(group, meeting, &[]);
        roll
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
    pub fn max_proxies(group: &Group) -> usize {
        if group.state.about.charter.charter.delegation == Delegating::Nowhere {
            return 0;
        }
        let bylaws = group.bylaws().and_then(|view| view.bylaws.as_ref());
        bylaws.map_or(usize::MAX, |bylaws| bylaws.max_proxies as usize)
    }

    pub(super) fn quorum_for(&self, group: &Group, meeting: &Meeting, actions: &[Action]) -> usize {
        let share = quorum_of(&rule_for(group, meeting, actions)).unwrap_or(Ratio::LEAST);
        let product = self.voters as u128 * u128::from(share.numerator());
        let needed = product.div_ceil(share.denominator().into());
        let needed = usize::try_from(needed).unwrap_or(self.voters);
        match (meeting.office(), group.special_rules().quorum_cap) {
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

/// Returns the rule by which a count on these actions is judged. Its quorum isn't capped yet.
pub(super) fn rule_for(group: &Group, meeting: &Meeting, actions: &[Action]) -> Rule {
    let special = group.special_rules();
    if meeting.office().is_some() {
        let own = special
            .rules
            .iter()
            .find(|rule| rule.office.as_deref() == meeting.office() && rule.has_topics_of(actions));
        return own.map_or_else(Rule::majority, |rule| rule.round.rule);
    }
    let charter = &group.state.about.charter.charter;
    let bill = Bill::of(actions).unwrap_or_default();
    let procedure = charter.procedure_for(actions.first().and_then(Action::kind), &bill);
    let Some(usual) = procedure.and_then(|(_, procedure)| procedure.round()) else {
        return Rule::majority();
    };
    let round = special.for_members(usual, actions, &[], None).round;
    fallback(&round).unwrap_or(round).rule
}

/// Returns the name of anybody on the member list, ready for display. It checks no permission.
pub fn listed_name(cx: Context<'_>, group: &Group, number: SeatId) -> String {
    let list = MemberList::of(cx, group);
    match list.get(number) {
        Some(entry) if entry.seat.is_none() => list.label(cx.words, number),
        _ => member_name(cx.words, group, list.account(number)),
    }
}
