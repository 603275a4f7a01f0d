//! The inbox entries of a recovery: for the member, the guardians, the other members and the new wallet.

use std::collections::BTreeSet;

use folkmoot_api::action::Action;
use folkmoot_api::charter::GUARDIAN_ROLE;
use folkmoot_api::limits::{ALL_OTHERS_NOTICE_SECONDS, MAX_GUARDIANS, MIN_RECOVERY_NOTICE_SECONDS};
use folkmoot_api::msg::{Approval, KeysView, Recovery, RecoveryState, SeatView};
use folkmoot_rules::{SeatId, Seconds};

use super::item::{InboxItem, RecoveryNeed, Topic};
use crate::model::Group;

/// Returns a wallet's tasks in the recoveries of a group. The wallet doesn't need a seat in it.
pub(crate) fn tasks<'a>(group: &'a Group, wallet: &str, now: u64) -> Vec<InboxItem<'a>> {
    let mut all = Vec::new();
    let reader = group.state.seats.of(wallet);
    for keys in group.state.seats.recovering() {
        let mut add = |task: RecoveryNeed<'a>, until: u64| {
            all.push(InboxItem {
                group,
                seat: keys.seat,
                topic: Topic::Recovery(task),
                until,
            });
        };
        let other = reader.filter(|reader| reader.seat != keys.seat);
        if let Some(recovery) = &keys.recovery {
            if recovery.is_contested() {
                let can_vote = other.is_some_and(|other| other.standing.is_core());
                if can_vote && !is_being_settled(group, keys.seat) {
                    add(RecoveryNeed::Settle(recovery), now);
                }
            } else if recovery.from <= now && recovery.wallet.key() == wallet {
                add(RecoveryNeed::Complete(recovery), now);
            }
        }
        if let Some(other) = other {
            for approval in awaiting(group, keys, other, now) {
                add(RecoveryNeed::Approve(approval), approval.until);
            }
        }
    }
    all
}

fn is_being_settled(group: &Group, recovered: SeatId) -> bool {
    group
        .unfinished()
        .flat_map(|one| &one.content.actions)
        .any(|action| matches!(action, Action::SettleRecovery { seat, .. } if *seat == recovered))
}

/// Returns one approval for each wallet that still waits for the reader's approval.
fn awaiting<'a>(
    group: &Group,
    keys: &'a KeysView,
    reader: &SeatView,
    now: u64,
) -> Vec<&'a Approval> {
    let state = keys.recovery.as_ref().map(|one| one.state);
    if keys.approvals.is_empty()
        || state == Some(RecoveryState::Upheld)
        || !group.asks_to_approve(keys.seat, reader, now)
    {
        return Vec::new();
    }
    let current = || keys.approvals.iter().filter(move |one| one.until > now);
    let own = current().filter(|one| one.seat == reader.seat);
    let mut done: BTreeSet<&str> = own.map(|one| one.wallet.key()).collect();
    let announced = keys.recovery.as_ref().filter(|one| !one.is_contested());
    done.extend(announced.map(|one| one.wallet.key()));
    current()
        .filter(|one| done.insert(one.wallet.key()))
        .collect()
}

/// The members who can start the recovery of a seat without a vote.
#[derive(Debug, Clone)]
pub struct Approvers {
    /// The seats whose approvals count.
    pub seats: Vec<SeatId>,
    /// How many of them must approve the same wallet.
    pub needed: usize,
    /// False if they are all the other core members of a small group.
    pub are_guardians: bool,
    /// The waiting period that the last approval starts.
    pub notice: Seconds,
}

impl Group {
    /// Returns the recoveries that would give a seat to this wallet.
    pub fn recoveries_for(&self, wallet: &str) -> Vec<(SeatId, &Recovery)> {
        let keys = self.state.seats.recovering();
        let all = keys.filter_map(|keys| Some((keys.seat, keys.recovery.as_ref()?)));
        all.filter(|(_, one)| one.wallet.key() == wallet).collect()
    }

    /// Whether `reader` is one of a seat's [approvers](Self::approvers).
    pub(crate) fn asks_to_approve(&self, seat: SeatId, reader: &SeatView, now: u64) -> bool {
        self.approvers(seat, now)
            .is_some_and(|all| all.seats.contains(&reader.seat))
    }

    /// Returns the waiting period of a recovery that a decision, guardians or a recovery code start.
    pub fn recovery_notice(&self) -> Seconds {
        let notice = self.state.about.charter.charter.key_notice;
        Seconds(notice.0.max(MIN_RECOVERY_NOTICE_SECONDS))
    }

    /// Returns a seat's guardians. If too few of them can approve a recovery, a small group needs all its other core
    /// members, and a large group has no approvers.
    pub fn approvers(&self, seat: SeatId, now: u64) -> Option<Approvers> {
        let plan = self.state.seats.keys(seat).map(|keys| &keys.plan);
        let mut guardians = plan.map(|plan| plan.guardians.clone()).unwrap_or_default();
        let has_own = !guardians.is_empty();
        if !has_own {
            guardians = self.holders_of(GUARDIAN_ROLE, now);
            guardians.retain(|guardian| *guardian != seat);
        }
        let needed = (guardians.len() / 2 + 1).max(2);
        if has_own && let Some(named) = self.history.plan_height(seat, now) {
            guardians.retain(|guardian| !changed_holder_since(self, *guardian, named));
        }
        let (seats, notice) = (&self.state.seats, self.recovery_notice());
        guardians.retain(|one| seats.get(*one).is_some_and(|one| one.left_at.is_none()));
        if guardians.len() >= needed {
            return Some(Approvers {
                seats: guardians,
                needed,
                are_guardians: true,
                notice,
            });
        }
        let others = seats
            .held()
            .filter(|one| one.seat != seat && one.standing.is_core());
        let others: Vec<_> = others.take(MAX_GUARDIANS + 1).map(|one| one.seat).collect();
        (1..=MAX_GUARDIANS)
            .contains(&others.len())
            .then(|| Approvers {
                needed: others.len(),
                seats: others,
                are_guardians: false,
                notice: Seconds(notice.0.max(ALL_OTHERS_NOTICE_SECONDS)),
            })
    }
}

/// Whether a decision gave the seat to another person at this height or later. No query or event says so directly.
pub(super) fn changed_holder_since(group: &Group, guardian: SeatId, height: u64) -> bool {
    let hands_over = |action: &Action| match action {
        Action::ChangeSeat { seat, holder, .. } => *seat == guardian && holder.is_some(),
        _ => false,
    };
    group
        .handovers()
        .filter(|one| one.content.actions.iter().any(hands_over))
        .filter_map(|one| group.timeline(one.view.proposal))
        .flat_map(|timeline| &timeline.steps)
        .any(|step| step.kind == "proposal_executed" && step.height >= height)
}
