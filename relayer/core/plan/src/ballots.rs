//! Batches pending ballots, and decides whether the roll-up can share their transaction.

use folkmoot_rules::Status;

use crate::context::Context;
use crate::{
    Assessment, Ballot, Group, Hold, Job, Now, Proposal, Refused, WaitingBallot, assess_with,
};

/// The most ballots relayed in one batch. They use about a tenth of a typical block's gas.
pub const MAX_BALLOTS_PER_BATCH: usize = 600;

/// This many ballots wait for no others. The cost of their transaction is then a small part of the fee.
const FULL_BATCH: usize = 50;

/// A proposal's pending ballots, split by whether they can still be relayed.
#[derive(Default)]
pub(crate) struct PendingBallots<'a> {
    /// The ballots to relay now, in order of arrival.
    pub relayable: Vec<&'a WaitingBallot>,
    /// The receipts of the other ballots, each with the reason.
    pub refused: Vec<(String, Refused)>,
}

/// Whether the contract accepts ballots in this status. While a proposal is resolving, an objector may still
/// withdraw the objection.
pub const fn accepts_ballots(status: Status) -> bool {
    matches!(status, Status::Open | Status::Resolving { .. })
}

impl<'a> PendingBallots<'a> {
    pub(crate) fn of(group: &'a Group, proposal: &Proposal, at: &Assessment, now: Now) -> Self {
        let latest = now.chain.max(now.clock);
        let now = now.chain;
        let hold_of = |ballot: &WaitingBallot| ballot.hold.filter(|hold| hold.lasts_beyond(latest));
        let mut waiting = Self::default();
        let open = accepts_ballots(at.status) && proposal.facts.moved.is_none();
        for ballot in &group.ballots {
            if ballot.proposal != proposal.proposal {
                continue;
            }
            let refused = if !open {
                Refused::NotOpen {
                    status: at.status.as_str(),
                }
            } else if ballot.expires <= now {
                Refused::Expired {
                    expires: ballot.expires,
                    now,
                }
            } else {
                if !matches!(hold_of(ballot), Some(Hold::ForBudget(_))) {
                    waiting.relayable.push(ballot);
                }
                continue;
            };
            waiting.refused.push((ballot.receipt.clone(), refused));
        }
        let batch = &waiting.relayable;
        let may_wait = (1..FULL_BATCH).contains(&batch.len())
            && batch.iter().all(|ballot| hold_of(ballot).is_some())
            && !may_end_voting(proposal, at, batch, now);
        if may_wait {
            waiting.relayable.clear();
        }
        waiting
    }
}

fn may_end_voting(
    proposal: &Proposal,
    at: &Assessment,
    batch: &[&WaitingBallot],
    now: u64,
) -> bool {
    let ballots: Vec<&Ballot> = batch.iter().map(|waiting| &waiting.ballot).collect();
    let may_end = |state: &Assessment| state.ripe || state.may_resolve;
    let then = assess_with(proposal, &ballots, now).ok();
    may_end(at) || then.as_ref().is_none_or(may_end)
}

/// Returns the jobs that relay or reject a proposal's pending ballots.
pub(crate) fn plan(
    context: &Context,
    group: &Group,
    proposal: &Proposal,
    at: &Assessment,
    waiting: &PendingBallots,
) -> Vec<Job> {
    let mut jobs = Vec::new();
    if context.is_relaying_ballots(group, proposal) {
        // Wait for the result of the batch that is in flight.
        return jobs;
    }
    if !waiting.refused.is_empty() {
        jobs.push(Job::RefuseBallots {
            group: group.address.clone(),
            proposal: proposal.proposal,
            refused: waiting.refused.clone(),
        });
    }
    if waiting.relayable.is_empty() || !context.can_pay(group) {
        return jobs;
    }
    let take = waiting.relayable.len().min(MAX_BALLOTS_PER_BATCH);
    let (batch, left) = waiting.relayable.split_at(take);
    let then_roll_up = left.is_empty()
        && group.own_account
        && !group.yields_roll_ups
        && proposal
            .mirror
            .as_ref()
            .is_some_and(|mirror| !mirror.rolled_up)
        && makes_final(proposal, at, batch, context.now.chain);
    jobs.push(Job::CarryBallots {
        group: group.address.clone(),
        proposal: proposal.proposal,
        receipts: batch.iter().map(|one| one.receipt.clone()).collect(),
        then_roll_up,
    });
    jobs
}

/// Returns whether this batch would make the mirror's vote final. Returns false if delegated votes were counted,
/// because only the contract knows which of them a ballot overrides.
fn makes_final(proposal: &Proposal, at: &Assessment, batch: &[&WaitingBallot], now: u64) -> bool {
    let ballots: Vec<&Ballot> = batch.iter().map(|waiting| &waiting.ballot).collect();
    at.tally.carried.is_nothing()
        && assess_with(proposal, &ballots, now).is_ok_and(|then| then.ripe)
}
