//! Decides whose private pages and texts a member may read.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_api::msg::{LinkState, SeatView};
use folkmoot_journal::{Group, Model};

use crate::base::committees;
use crate::base::membership::{all_memberships, has_joined, joint_groups_of, stayed_to_the_end};

/// The groups that a [`Readable`](super::Readable) has, for a caller who needs none of their texts.
#[derive(Default)]
pub(crate) struct ReadableGroups {
    pub(super) current: BTreeSet<String>,
    pub(super) former: BTreeSet<String>,
}

impl ReadableGroups {
    pub(crate) fn of(chain: &Model, wallet: &str) -> Self {
        let access = Access::of(chain, wallet);
        Self {
            current: access.current.into_iter().map(str::to_owned).collect(),
            former: access.former.into_keys().map(str::to_owned).collect(),
        }
    }

    pub(crate) fn keep_only(&mut self, groups: &BTreeSet<&str>) {
        self.current.retain(|group| groups.contains(group.as_str()));
        self.former.clear();
    }
}

#[derive(Default)]
pub(super) struct Access<'m> {
    pub(super) current: BTreeSet<&'m str>,
    /// The joint groups that the member's groups were part of, each with the Unix time at which that ended. One that
    /// has closed is also in `current`.
    pub(super) former: BTreeMap<&'m str, u64>,
}

impl<'m> Access<'m> {
    pub(super) fn of(chain: &'m Model, wallet: &str) -> Self {
        let mut access = Self::default();
        for membership in all_memberships(chain, wallet) {
            let group = membership.group();
            if membership.is_direct() {
                access.current.extend(quoted_by(chain, group));
                // A committee spends the group's money, and its treasurer makes the payments.
                let funded =
                    committees::of(chain, group).filter(|committee| committee.budget().is_some());
                access.current.extend(funded.map(Group::address));
            }
            for (joint, seat) in chain.seats_of(group.address()) {
                if is_invited_to_form(joint, seat) || stayed_to_the_end(joint, seat) {
                    access.current.insert(joint.address());
                }
                if let Some(left_at) = last_departure(joint, group) {
                    access.add_former(chain, joint, left_at);
                }
            }
        }
        access
    }

    /// Adds a joint group, and those that it had joined by then.
    fn add_former(&mut self, chain: &'m Model, joint: &'m Group, until: u64) {
        if self
            .former
            .get(joint.address())
            .is_some_and(|known| *known >= until)
        {
            return;
        }
        self.former.insert(joint.address(), until);
        for (higher, seat) in chain.seats_of(joint.address()) {
            // A seat dates from its offer, so only a vote shows that the link was complete in time.
            let mut earlier = joint
                .proposals()
                .filter(|proposal| proposal.view.opened_at <= until);
            if earlier.any(|proposal| {
                proposal
                    .mirrors()
                    .is_some_and(|(asker, _)| asker == higher.address())
            }) {
                let left_at = last_departure(higher, joint)
                    .filter(|_| seat.left_at.is_some() || !has_joined(seat));
                self.add_former(chain, higher, left_at.unwrap_or(until).min(until));
            }
        }
    }
}

/// Until its first proposal, a joint group without people has nothing to read but its terms.
fn is_invited_to_form(joint: &Group, seat: &SeatView) -> bool {
    let mut seats = joint.state.seats.iter();
    seat.left_at.is_none()
        && joint.proposals().next().is_none()
        && seats.all(|other| other.link.is_some())
}

/// Returns when a partner last left a joint group, even if it has been invited again.
fn last_departure(joint: &Group, partner: &Group) -> Option<u64> {
    let seats = joint.state.seats.of_groups();
    let own = seats.filter(|seat| has_joined(seat) && seat.holder.keys() == [partner.address()]);
    own.filter_map(|seat| seat.left_at).max()
}

/// Returns a group and those whose texts can appear in it: the joint groups above it, both sides of its oversight, and
/// the teams on whose vetoes it votes in a joint group. Its members may read their registers. A link counts only if the
/// other group reports it, because any group can claim one.
pub(crate) fn quoted_by<'a>(chain: &'a Model, own: &'a Group) -> BTreeSet<&'a str> {
    let mut found = BTreeSet::from([own.address()]);
    let mut partners = vec![own];
    let mut overseen = Vec::new();
    while let Some(partner) = partners.pop() {
        partners
            .extend(joint_groups_of(chain, partner).filter(|joint| found.insert(joint.address())));
        let links = partner.state.about.reviewed.iter();
        let teams = links.filter_map(|link| chain.group(&link.group));
        overseen.extend(teams.filter(|team| {
            let mut houses = team.state.about.houses.iter();
            houses.any(|house| house.group == partner.address() && house.state == LinkState::Linked)
        }));
    }
    let links = own
        .state
        .about
        .houses
        .iter()
        .filter(|link| link.state == LinkState::Linked);
    let overseers = links
        .filter_map(|link| chain.group(&link.group))
        .filter(|other| {
            let mut reviewed = other.state.about.reviewed.iter();
            reviewed.any(|link| link.group == own.address())
        });
    found.extend(overseen.into_iter().chain(overseers).map(Group::address));
    found
}
