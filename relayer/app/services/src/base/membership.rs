//! How a person belongs to a group: with a seat of their own, or through its partners at any depth.
//!
//! A link counts only if the joint group reports it, because any group can claim one.

use std::collections::{BTreeSet, VecDeque};

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, LinkState, ProposalSpec, SeatView, Standing, Text};
use folkmoot_journal::{Group, Model, Proposal};
use folkmoot_rules::Status;

/// One way in which a person belongs to a group.
#[derive(Debug, Clone)]
pub struct Membership<'m> {
    /// The group in which the person has a seat, and signs.
    pub home: &'m Group,
    /// The person's seat in `home`.
    pub seat: &'m SeatView,
    /// The joint groups from `home` upwards. Empty for the membership of `home` itself.
    pub path: Vec<&'m Group>,
}

impl<'m> Membership<'m> {
    /// Returns the group that the person belongs to in this way.
    pub fn group(&self) -> &'m Group {
        self.path.last().copied().unwrap_or(self.home)
    }

    /// Whether the person has a seat of their own in the group.
    pub fn is_direct(&self) -> bool {
        self.path.is_empty()
    }

    /// Returns the partner that holds the seat in the joint group, or `home` for a direct membership.
    pub fn partner(&self) -> &'m Group {
        self.path.iter().rev().nth(1).copied().unwrap_or(self.home)
    }

    /// Whether the person may propose in the joint groups of `home` without its vote.
    pub fn is_representative(&self) -> bool {
        let representatives = &self.home.state.about.representatives;
        representatives.contains(&self.seat.seat)
    }

    /// Builds the message that the person signs in `home` to make a proposal in the group. Each group on the way
    /// first votes on passing it on, except for a representative's own.
    pub fn proposal_message(&self, mut proposal: ProposalSpec) -> ExecuteMsg {
        let Some((nearest, higher)) = self.path.split_first() else {
            return ExecuteMsg::Propose { proposal };
        };
        for joint in higher.iter().rev() {
            proposal = request_to_propose(joint.address(), proposal);
        }
        if self.is_representative() {
            let group = nearest.address().to_owned();
            return ExecuteMsg::ProposeUpstream { group, proposal };
        }
        let proposal = request_to_propose(nearest.address(), proposal);
        ExecuteMsg::Propose { proposal }
    }
}

/// Wraps a proposal in a member group's vote on opening it in the group at the address `joint`.
pub fn request_to_propose(joint: &str, proposal: ProposalSpec) -> ProposalSpec {
    ProposalSpec {
        title: proposal.title.clone(),
        text: Text::None,
        actions: vec![Action::ProposeUpstream {
            group: joint.to_owned(),
            proposal: Box::new(proposal),
        }],
        parties: Vec::new(),
    }
}

/// Returns every way in which a wallet belongs to a group, nearest first and then oldest first.
pub fn memberships<'m>(model: &'m Model, wallet: &str, group: &str) -> Vec<Membership<'m>> {
    let mut found = walk_up(model, wallet);
    found.retain(|membership| membership.group().address() == group);
    found
}

/// Returns a wallet's nearest membership of each group that it belongs to.
pub fn all_memberships<'m>(model: &'m Model, wallet: &str) -> Vec<Membership<'m>> {
    let mut seen = BTreeSet::new();
    let mut found = walk_up(model, wallet);
    found.retain(|membership| seen.insert(membership.group().address()));
    found
}

/// Returns the membership through which a wallet's proposal reaches a group with the fewest votes on the way.
pub fn proposer<'m>(model: &'m Model, wallet: &str, group: &str) -> Option<Membership<'m>> {
    let found = memberships(model, wallet, group).into_iter();
    found.min_by_key(|membership| (membership.path.len(), !membership.is_representative()))
}

fn walk_up<'m>(model: &'m Model, wallet: &str) -> Vec<Membership<'m>> {
    let mut seats: Vec<_> = model.seats_of(wallet).collect();
    seats.retain(|(_, seat)| seat.left_at.is_none());
    seats.sort_by_key(|(_, seat)| seat.since);
    let mut waiting = VecDeque::new();
    for (home, seat) in seats {
        let path = Vec::new();
        waiting.push_back(Membership { home, seat, path });
    }
    let mut followed = BTreeSet::new();
    let mut found = Vec::new();
    while let Some(membership) = waiting.pop_front() {
        let partner = membership.group();
        for joint in joint_groups_of(model, partner) {
            if followed.insert([membership.home, partner, joint].map(Group::address)) {
                let mut higher = membership.clone();
                higher.path.push(joint);
                waiting.push_back(higher);
            }
        }
        found.push(membership);
    }
    found
}

/// Returns the joint groups in which a group is a partner now.
pub(crate) fn joint_groups_of<'m>(
    model: &'m Model,
    partner: &'m Group,
) -> impl Iterator<Item = &'m Group> {
    let links = partner.state.about.uplinks.iter();
    let claimed = links.filter_map(|link| model.group(&link.group));
    claimed.filter(|joint| {
        joint
            .state
            .seats
            .of(partner.address())
            .is_some_and(has_joined)
    })
}

/// Returns the new names of a joint group's partners, whose seats keep the names under which they joined. A partner
/// that has taken another partner's name keeps its seat's name in brackets.
pub(crate) fn renamed_partners(
    chain: &Model,
    joint: &Group,
) -> Vec<(folkmoot_rules::SeatId, String)> {
    let seats = || joint.on_chain().state.seats.of_groups();
    let renamed = seats().filter_map(|seat| {
        let name = &group_in_seat(chain, seat)?.renaming()?.title;
        let mut others = seats().filter(|other| other.seat != seat.seat && other.left_at.is_none());
        let has_namesake = others.any(|other| {
            group_in_seat(chain, other).is_some_and(|other| other.name().eq_ignore_ascii_case(name))
        });
        if has_namesake {
            Some((seat.seat, format!("{name} ({})", seat.name)))
        } else {
            Some((seat.seat, name.clone()))
        }
    });
    renamed.collect()
}

/// Whether a seat belongs to a group that accepted it. The group may have left since.
pub fn has_joined(seat: &SeatView) -> bool {
    seat.link == Some(LinkState::Linked)
}

/// Whether a seat in a federation is, or was, a member co-op's. The other seats are officers' and open offers.
pub fn stands_for_coop(federation: &Group, seat: &SeatView) -> bool {
    if seat.holder.is_group() {
        has_joined(seat)
    } else {
        seat.standing.is_core() || is_suspended(federation, seat)
    }
}

/// Whether a decision has made a voter an observer. The chain keeps no earlier standing, but the decision shows it: the
/// member was among its voters or was recused, or an office used its power to suspend.
fn is_suspended(group: &Group, seat: &SeatView) -> bool {
    let takes_vote = |action: &Action| matches!(action, Action::ChangeSeat { seat: changed, standing: Some(Standing::Observer), .. } if *changed == seat.seat);
    let suspends = |proposal: &Proposal| {
        let recused = proposal.formalities().and_then(|found| found.recused);
        proposal.view.status == Status::Executed
            && proposal.mirrors().is_none()
            && proposal.content.actions.iter().any(takes_vote)
            && (proposal.electorate.contains(seat.seat)
                || recused == Some(seat.seat)
                || proposal.view.electorate_kind.is_office())
    };
    seat.standing == Standing::Observer && seat.revision > 1 && group.proposals().any(suspends)
}

/// Whether a partner was among the last in a joint group that has closed. Its members go on reading that group.
pub(crate) fn stayed_to_the_end(joint: &Group, seat: &SeatView) -> bool {
    let mut seats = joint.state.seats.iter();
    has_joined(seat) && seats.all(|other| other.left_at.is_some() && other.left_at <= seat.left_at)
}

/// Whether a joint group's last partners have left it.
pub fn has_closed(joint: &Group) -> bool {
    let seats = &joint.state.seats;
    seats.held_count() == 0 && seats.of_groups().any(|seat| stayed_to_the_end(joint, seat))
}

/// Returns how a wallet belongs to one of the last partners of a joint group that has closed.
pub(crate) fn last_membership<'m>(
    model: &'m Model,
    wallet: &str,
    joint: &str,
) -> Option<Membership<'m>> {
    walk_up(model, wallet)
        .into_iter()
        .find_map(|mut membership| {
            let (closed, _) = model
                .seats_of(membership.group().address())
                .find(|(group, seat)| group.address() == joint && stayed_to_the_end(group, seat))?;
            membership.path.push(closed);
            Some(membership)
        })
}

/// Returns a wallet's group that was a partner in a joint group, and has left it. Returns `None` if the wallet still
/// belongs to the joint group in any way.
pub fn former_partner<'m>(chain: &'m Model, wallet: &str, joint: &Group) -> Option<&'m Group> {
    let own: Vec<_> = walk_up(chain, wallet)
        .iter()
        .map(Membership::group)
        .collect();
    if own.iter().any(|group| group.address() == joint.address()) {
        return None;
    }
    own.into_iter().find(|group| {
        let seats = joint.state.seats.of_groups();
        let mut ended = seats.filter(|seat| has_joined(seat) && seat.left_at.is_some());
        ended.any(|seat| seat.holder.keys() == [group.address()] && !stayed_to_the_end(joint, seat))
    })
}

/// Whether other groups' members take part in a group now.
pub fn has_partners(group: &Group) -> bool {
    group.state.seats.held_by_groups().any(has_joined)
}

/// Returns the roles that have a holder at a Unix time. A copy has those that its own site last reported.
pub fn filled_roles(group: &Group, now: u64) -> Vec<String> {
    let is_filled = |role: &String| match group.remote() {
        Some(remote) => remote.filled_roles.contains(role),
        None => !group.holders_of(role, now).is_empty(),
    };
    let roles = group.state.about.charter.charter.roles.iter();
    roles
        .map(|role| role.name.clone())
        .filter(is_filled)
        .collect()
}

/// Returns the group that holds a seat, if the model has it.
pub fn group_in_seat<'m>(model: &'m Model, seat: &SeatView) -> Option<&'m Group> {
    seat.link?;
    model.group(seat.holder.keys().first()?)
}

/// Whether a seat had been admitted, and hadn't ended, by a Unix time.
pub(crate) fn was_held_at(seat: &SeatView, at: u64) -> bool {
    seat.since <= at && seat.left_at.is_none_or(|left_at| left_at >= at)
}

/// Returns a group, followed by its partners at every depth at a Unix time.
pub(crate) fn with_partners_at<'m>(chain: &'m Model, group: &'m Group, at: u64) -> Vec<&'m Group> {
    let mut seen = BTreeSet::from([group.address()]);
    let mut waiting = vec![group];
    let mut found = Vec::new();
    while let Some(joint) = waiting.pop() {
        let seats = joint.state.seats.of_groups();
        let held = seats.filter(|seat| has_joined(seat) && was_held_at(seat, at));
        let partners = held.filter_map(|seat| group_in_seat(chain, seat));
        waiting.extend(partners.filter(|partner| seen.insert(partner.address())));
        found.push(joint);
    }
    found
}

/// Returns the joint groups that have offered a group a seat, each with that seat.
pub(crate) fn offers_to<'m>(chain: &'m Model, invited: &str) -> Vec<(&'m Group, &'m SeatView)> {
    let seats = chain.seats_of(invited);
    seats
        .filter(|(_, seat)| seat.left_at.is_none() && seat.link == Some(LinkState::Offered))
        .collect()
}

/// Whether a key has a seat in any of the site's groups. Anybody can sign in with a new key, so a session proves less.
pub fn is_site_member(chain: &Model, wallet: &str) -> bool {
    let mut seats = chain.seats_of(wallet);
    seats.any(|(_, seat)| seat.left_at.is_none())
}
