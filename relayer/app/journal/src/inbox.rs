//! Everything that needs a member's attention.

mod ballot_box;
pub(crate) mod item;
pub(crate) mod recovery;
mod tellers;

use std::collections::BTreeSet;

use folkmoot_api::limits::MAX_DEPTH;
use folkmoot_api::msg::{Origin, PendingChange, SeatView};
use folkmoot_rules::{ReviewMode, Status};

use self::item::{InboxItem, RecoveryNeed, SeatEffect, Topic};
use crate::model::state::Proposal;
use crate::model::{Group, Model};

impl Model {
    /// Returns everything that needs a wallet's attention in all groups, nearest deadline first.
    pub fn inbox(&self, wallet: &str) -> Vec<InboxItem<'_>> {
        let (mut all, now) = (Vec::new(), self.now.at);
        for (group, own) in self
            .seats_of(wallet)
            .filter(|(_, seat)| seat.left_at.is_none())
        {
            let topics = decisions(group, own, now)
                .chain(ballot_box::tasks(group, own.seat, now))
                .chain(seat_proposals(group, own, now))
                .chain(key_changes(group, own, now));
            all.extend(topics.map(|(topic, until)| InboxItem {
                group,
                seat: own.seat,
                topic,
                until,
            }));
        }
        for group in self.groups.values() {
            all.extend(recovery::tasks(group, wallet, now));
        }
        all.retain(|item| {
            item.proposal()
                .is_none_or(|one| !self.is_needless(item.group, one))
        });
        all.sort_by_key(|item| item.until);
        all
    }

    /// Whether this is a group's vote on a joint proposal that has been withdrawn or decided, at any level. Members can
    /// still vote, but nobody should ask them to.
    pub fn is_needless(&self, group: &Group, vote: &Proposal) -> bool {
        let joints = std::iter::successors(Some(vote), |below| match &below.view.origin {
            Origin::Mirror {
                group, proposal, ..
            } => self.group(group)?.proposal(*proposal),
            _ => None,
        });
        let mut joints = joints.skip(1).take(MAX_DEPTH.into());
        joints.any(|joint| !joint.is_undecided()) || self.is_called_off(group, vote)
    }

    /// Whether this is a group's vote on a joint proposal that was withdrawn. It stays open, but can't count.
    pub fn is_called_off(&self, group: &Group, vote: &Proposal) -> bool {
        vote.mirrors().is_some()
            && self
                .original(group, vote)
                .is_some_and(|(_, joint)| joint.view.status == Status::Withdrawn)
    }
}

fn decisions<'a>(
    group: &'a Group,
    own: &'a SeatView,
    now: u64,
) -> impl Iterator<Item = (Topic<'a>, u64)> {
    let seat = own.seat;
    let proposals = group
        .unfinished()
        .filter_map(move |one| match one.view.status {
            _ if one.waits_for(seat) => Some((Topic::Vote(one), one.closes_at())),
            Status::Resolving { until } if one.view.origin == (Origin::Own { seat }) => {
                Some((Topic::Amend(one), until))
            }
            Status::Resolving { until } if one.has_objection_of(seat) => {
                Some((Topic::Objection(one), until))
            }
            _ => None,
        });
    let notices = group
        .state
        .notices
        .iter()
        .filter(|one| one.is_open() && one.view.mode == ReviewMode::Optimistic);
    let nominations = group.state.about.roles.iter().flat_map(move |role| {
        let open = role
            .nominations
            .iter()
            .filter(move |one| one.until > now && one.objection.is_none() && one.by != seat);
        open.map(|one| (Topic::Nomination(&role.role.name), one.until))
    });
    let core_only = notices
        .map(|one| (Topic::Notice(one), one.view.ends.at))
        .chain(nominations);
    proposals.chain(core_only.filter(|_| own.standing.is_core()))
}

/// Unfinished proposals that affect a seat, each with its most serious effect. A proposal that can be executed is due now.
fn seat_proposals<'a>(group: &'a Group, own: &SeatView, now: u64) -> Vec<(Topic<'a>, u64)> {
    group
        .unfinished()
        .filter(|one| one.mirrors().is_none())
        .filter_map(|one| {
            let actions = one.content.actions.iter();
            let effect = actions
                .filter_map(|action| SeatEffect::of(action, own))
                .max()?;
            Some((Topic::SeatProposal(one, effect), one.until().unwrap_or(now)))
        })
        .collect()
}

/// Pending changes to a seat's keys and money. A change without a deadline, or past it, is due now.
fn key_changes<'a>(group: &'a Group, own: &'a SeatView, now: u64) -> Vec<(Topic<'a>, u64)> {
    let keys = group.state.seats.keys(own.seat);
    let removals = own.dropping.iter();
    let mut all: Vec<_> = removals
        .map(|one| (Topic::WalletRemoval(one.wallet.key()), one.from))
        .collect();
    for change in keys.iter().flat_map(|keys| &keys.pending) {
        let topic = match change {
            PendingChange::Offer { wallet, .. } => Topic::Offer(wallet.key()),
            PendingChange::PayOut { address, .. } => Topic::PayOut(address),
            PendingChange::Plan { .. } => Topic::RecoveryPlan,
            PendingChange::Suspended { .. } => continue,
        };
        all.push((topic, change.until()));
    }
    // Offers from before contract 0.4.0 don't expire, and are only in the seat's own view.
    for key in own.offered.iter().map(|wallet| wallet.key()) {
        let is_listed =
            |(topic, _): &(Topic<'_>, u64)| matches!(topic, Topic::Offer(listed) if *listed == key);
        if !all.iter().any(is_listed) {
            all.push((Topic::Offer(key), now));
        }
    }
    let mut approved = BTreeSet::new();
    let approvals = (keys.into_iter().flat_map(|keys| &keys.approvals))
        .filter(|one| one.until > now && approved.insert(one.wallet.key()));
    all.extend(approvals.map(|one| (Topic::Approval(one), one.until)));
    let recovery = keys.and_then(|keys| keys.recovery.as_ref());
    all.extend(recovery.map(|one| (Topic::Recovery(RecoveryNeed::Own(one)), one.from.max(now))));
    all
}
