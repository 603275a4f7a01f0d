//! Follows a co-op from one seat to the next, so that it keeps its account.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_api::invitation::Batch;
use folkmoot_api::reserved::is_same_member;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{SeatId, Status};

use crate::base::membership::has_joined;

/// Empty in a group that has never been a federation, and in a copy of a group on another site.
#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct Succession {
    /// The current number of each account that has moved, by each of its earlier numbers.
    moved: BTreeMap<SeatId, SeatId>,
    /// The latest invitation of each account whose next delegate hasn't joined.
    invited: BTreeMap<SeatId, Batch>,
    /// The numbers of all batches that invite a next delegate.
    batches: Vec<u32>,
}

/// Returns the account for which a proposal invites a new delegate.
pub(crate) fn account_in(proposal: &Proposal) -> Option<SeatId> {
    let mut actions = proposal.content.actions.iter();
    let account = actions.find_map(|action| match action {
        Action::AdoptDocument(document) if is_same_member(&document.kind) => {
            document.uri.parse::<SeatId>().ok()
        }
        _ => None,
    });
    account.filter(|_| proposal.mirrors().is_none())
}

fn replacement<'g>(group: &'g Group, proposal: &Proposal) -> Option<(SeatId, &'g Batch)> {
    let account = account_in(proposal).filter(|_| proposal.view.status == Status::Executed)?;
    let batch = proposal
        .content
        .actions
        .iter()
        .find_map(|action| match action {
            Action::Invite(spec) => group.batches().iter().find(|batch| batch.spec == *spec),
            _ => None,
        });
    Some((account, batch?))
}

impl Succession {
    pub(crate) fn of(group: &Group) -> Self {
        let mut succession = Self::default();
        if group.remote().is_some() {
            return succession;
        }
        let seats = &group.state.seats;
        let mut steps = group.seat_offers().to_vec();
        steps.retain(|(_, offered)| seats.get(*offered).is_some_and(has_joined));
        let mut documents = group.state.about.documents.iter();
        if documents.any(|document| is_same_member(&document.kind)) {
            for (account, batch) in group
                .proposals()
                .filter_map(|proposal| replacement(group, proposal))
            {
                succession.batches.push(batch.batch);
                if let Some(seat) = group.claimed_by(batch.batch, 0) {
                    steps.push((account, seat));
                } else {
                    succession.invited.insert(account, batch.clone());
                }
            }
        }
        steps.sort_unstable_by_key(|(_, next)| *next);
        for (earlier, next) in steps {
            let last = succession.latest(earlier);
            // An account never leaves a current member.
            if seats
                .get(last)
                .is_none_or(|seat| seat.left_at.is_some() && last < next)
            {
                succession.add(last, next);
            }
        }
        succession
    }

    fn add(&mut self, last: SeatId, next: SeatId) {
        for current in self.moved.values_mut().filter(|current| **current == last) {
            *current = next;
        }
        self.moved.insert(last, next);
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.moved.is_empty()
    }

    pub(crate) fn has_moved(&self, account: SeatId) -> bool {
        self.moved.contains_key(&account)
    }

    /// Returns the number that an account has now.
    pub(crate) fn latest(&self, account: SeatId) -> SeatId {
        self.moved.get(&account).copied().unwrap_or(account)
    }

    /// Returns the first seat of the co-op whose account has this number now.
    pub(crate) fn first(&self, account: SeatId) -> SeatId {
        let oldest = self.moved.iter().find(|(_, current)| **current == account);
        oldest.map_or(account, |(first, _)| account.min(*first))
    }

    /// Returns the unused invitation of a co-op's next delegate, which may have expired.
    pub(crate) fn invitation(&self, account: SeatId) -> Option<&Batch> {
        self.invited.get(&account)
    }

    /// Whether somebody else stands for a seat's co-op now, or has been invited to.
    pub(crate) fn is_replaced(&self, seat: SeatId) -> bool {
        self.has_moved(seat) || self.invited.contains_key(&seat)
    }

    /// Whether a batch invites the next delegate of a co-op that already has an account.
    pub(crate) fn is_replacement(&self, batch: u32) -> bool {
        self.batches.contains(&batch)
    }
}
