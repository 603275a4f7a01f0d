//! Everything that needs a member's attention.

use std::collections::BTreeSet;

use folkmoot_api::action::Action;
use folkmoot_api::msg::{Approval, Origin, PendingChange, SeatView};
use folkmoot_rules::{ReviewMode, SeatId, Status};

use crate::model::{Group, Model};
use crate::needs::{Matter, Need};
use crate::recoveries::{self, RecoveryNeed};
use crate::state::Proposal;

/// A task for a member, or a pending change that they should know about.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct InboxItem<'a> {
    /// The group that the seat belongs to.
    pub group: &'a Group,
    /// The reader's seat. For a recovery, it is the seat that is being recovered.
    pub seat: SeatId,
    /// The kind of item, with its details.
    pub topic: Topic<'a>,
    /// The time by which the inbox is sorted, in Unix seconds. Show [`InboxItem::deadline`] to people.
    pub until: u64,
}

impl<'a> InboxItem<'a> {
    /// The same as `until`, but `None` for an item that waits indefinitely, and for one that is already due.
    pub fn deadline(&self, now: u64) -> Option<u64> {
        let is_frozen =
            matches!(self.topic, Topic::Recovery(RecoveryNeed::Own(one)) if one.is_contested());
        (self.until > now && !is_frozen).then_some(self.until)
    }

    /// Names the proposal, role, wallet or seat concerned. Members wrote this text, so escape it before display.
    pub fn subject(&self) -> String {
        let seat = self.group.state.seats.get(self.seat);
        let name = seat.map_or("", |seat| seat.name.as_str());
        match self.topic {
            Topic::Matter(matter) => self.need(matter).subject(),
            Topic::SeatProposal(one, _) => format!("#{} {}", one.view.proposal, one.view.title),
            Topic::Offer(key) | Topic::PayOut(key) => key.to_owned(),
            Topic::Recovery(RecoveryNeed::Own(one)) => one.wallet.key().to_owned(),
            Topic::Approval(one) => one.wallet.key().to_owned(),
            Topic::Recovery(RecoveryNeed::Approve(one)) => {
                format!("{name} ({})", one.wallet.key())
            }
            Topic::WalletRemoval(_) | Topic::RecoveryPlan | Topic::Recovery(_) => name.to_owned(),
        }
    }

    /// Returns the proposal of this group that the item is about, if any.
    pub const fn proposal(&self) -> Option<&'a Proposal> {
        match self.topic {
            Topic::Matter(Matter::Vote(one) | Matter::Amend(one) | Matter::Objection(one))
            | Topic::SeatProposal(one, _) => Some(one),
            _ => None,
        }
    }

    pub(crate) const fn need(&self, matter: Matter<'a>) -> Need<'a> {
        Need {
            group: self.group,
            seat: self.seat,
            matter,
            until: self.until,
        }
    }
}

/// The kinds of inbox item.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub enum Topic<'a> {
    /// An action to take in a decision. It is never [`Matter::Wallet`], which [`Topic::WalletRemoval`] replaces.
    Matter(Matter<'a>),
    /// A proposal that is undecided, or passed and not yet executed, would affect the reader's seat.
    SeatProposal(&'a Proposal, SeatEffect),
    /// The wallet with this key will be removed from the seat, unless a wallet of the seat keeps it.
    WalletRemoval(&'a str),
    /// The wallet with this key can join the seat.
    Offer(&'a str),
    /// The seat will be paid to this address.
    PayOut(&'a str),
    /// The seat's guardians or recovery code will change.
    RecoveryPlan,
    /// Another wallet may replace all of the seat's wallets.
    Recovery(RecoveryNeed<'a>),
    /// Another member has approved a new wallet for the seat. Enough approvals start a recovery.
    Approval(&'a Approval),
}

/// What a proposal would do to a seat, from the least to the most serious.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum SeatEffect {
    /// Change its name, standing or weight.
    Change,
    /// Start or uphold a recovery, which replaces its wallets.
    Recovery,
    /// Give it to another person.
    Handover,
    /// End it.
    Removal,
}

impl SeatEffect {
    fn of(action: &Action, own: &SeatView) -> Option<Self> {
        let (seat, effect) = match action {
            Action::RemoveSeat { seat } => (seat, Self::Removal),
            // Another decision has changed the seat since, so this action can't be executed.
            Action::ChangeSeat { revision, .. } if *revision < own.revision => return None,
            Action::ChangeSeat {
                seat,
                holder: Some(_),
                ..
            } => (seat, Self::Handover),
            Action::ChangeSeat { seat, .. } => (seat, Self::Change),
            Action::RecoverSeat { seat, .. }
            | Action::SettleRecovery {
                seat,
                wallet: Some(_),
            } => (seat, Self::Recovery),
            _ => return None,
        };
        (*seat == own.seat).then_some(effect)
    }

    const fn as_str(self, status: Status) -> &'static str {
        let is_undecided = matches!(status, Status::Open | Status::Resolving { .. });
        match (self, is_undecided) {
            (Self::Change, true) => "seat-change",
            (Self::Change, false) => "seat-change-passed",
            (Self::Recovery, true) => "seat-recovery",
            (Self::Recovery, false) => "seat-recovery-passed",
            (Self::Handover, true) => "seat-handover",
            (Self::Handover, false) => "seat-handover-passed",
            (Self::Removal, true) => "seat-removal",
            (Self::Removal, false) => "seat-removal-passed",
        }
    }
}

impl Topic<'_> {
    /// Returns the kind as it appears in JSON, and in catalog keys after `need-`.
    pub const fn as_str(&self) -> &'static str {
        match self {
            Self::Matter(matter) => matter.as_str(),
            Self::SeatProposal(one, effect) => effect.as_str(one.view.status),
            Self::WalletRemoval(_) => "wallet",
            Self::Offer(_) => "offer",
            Self::PayOut(_) => "pay-out",
            Self::RecoveryPlan => "recovery-plan",
            Self::Recovery(one) => one.as_str(),
            Self::Approval(_) => "recovery-approval",
        }
    }
}

impl Model {
    /// Returns everything that needs a wallet's attention in all groups, nearest deadline first.
    pub fn inbox(&self, wallet: &str) -> Vec<InboxItem<'_>> {
        let (mut all, now) = (Vec::new(), self.now.at);
        for (group, own) in self
            .seats_of(wallet)
            .filter(|(_, seat)| seat.left_at.is_none())
        {
            let topics = matters(group, own, now)
                .map(|(matter, until)| (Topic::Matter(matter), until))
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
            all.extend(recoveries::tasks(group, wallet, now));
        }
        all.sort_by_key(|item| item.until);
        all
    }
}

fn matters<'a>(
    group: &'a Group,
    own: &'a SeatView,
    now: u64,
) -> impl Iterator<Item = (Matter<'a>, u64)> {
    let seat = own.seat;
    let proposals = group
        .proposals()
        .filter_map(move |one| match one.view.status {
            _ if one.waits_for(seat) => Some((Matter::Vote(one), one.view.deadline)),
            Status::Resolving { until } if one.view.origin == (Origin::Own { seat }) => {
                Some((Matter::Amend(one), until))
            }
            Status::Resolving { until } if one.has_objection_of(seat) => {
                Some((Matter::Objection(one), until))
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
        open.map(|one| (Matter::Nomination(&role.role.name), one.until))
    });
    let of_the_core = notices
        .map(|one| (Matter::Notice(one), one.view.ends.at))
        .chain(nominations);
    proposals.chain(of_the_core.filter(|_| own.standing.is_core()))
}

/// Unfinished proposals that affect a seat, each with its most serious effect. A proposal that can be executed is due now.
fn seat_proposals<'a>(group: &'a Group, own: &SeatView, now: u64) -> Vec<(Topic<'a>, u64)> {
    group
        .proposals()
        .filter(|one| !one.view.status.is_final() && one.mirrors().is_none())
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
