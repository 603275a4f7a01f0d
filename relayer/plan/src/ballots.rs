//! Which ballots to carry together, and whether the roll-up goes with them.

use std::collections::BTreeMap;

use folkmoot_rules::{Counted, SeatId, Status, Tally, TallyError};

use crate::planner::Scene;
use crate::{Assessment, Ballot, Duty, Group, Proposal, Refused, WaitingBallot, assess_with};

/// Ballots carried at once: as many as take about a tenth of a usual block's gas.
pub const MAX_CARRIED: usize = 600;

/// The ballots that wait for one proposal, sorted by what can become of them.
#[derive(Default)]
pub(crate) struct Waiting<'a> {
    /// Can be carried, in the order of arrival.
    pub good: Vec<&'a WaitingBallot>,
    /// Can't be carried any more.
    pub refused: Vec<(String, Refused)>,
}

impl<'a> Waiting<'a> {
    pub(crate) fn of(group: &'a Group, proposal: &Proposal, at: &Assessment, now: u64) -> Self {
        let mut waiting = Self::default();
        // while resolving, who objects may say so no longer
        let open = matches!(at.status, Status::Open | Status::Resolving { .. })
            && proposal.facts.moved.is_none();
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
                waiting.good.push(ballot);
                continue;
            };
            waiting.refused.push((ballot.receipt.clone(), refused));
        }
        waiting
    }
}

/// The duties that waiting ballots make.
pub(crate) fn plan(
    scene: &Scene,
    group: &Group,
    proposal: &Proposal,
    at: &Assessment,
    waiting: &Waiting,
) -> Vec<Duty> {
    let mut duties = Vec::new();
    if scene.is_carrying(group, proposal) {
        // what becomes of these ballots is about to be known
        return duties;
    }
    if !waiting.refused.is_empty() {
        duties.push(Duty::RefuseBallots {
            group: group.address.clone(),
            proposal: proposal.proposal,
            refused: waiting.refused.clone(),
        });
    }
    if waiting.good.is_empty() || !scene.can_pay(group) {
        return duties;
    }
    let take = waiting.good.len().min(MAX_CARRIED);
    let (batch, left) = waiting.good.split_at(take);
    let then_roll_up = left.is_empty()
        && group.own_account
        && proposal
            .mirror
            .as_ref()
            .is_some_and(|mirror| !mirror.rolled_up)
        && ripens(proposal, at, batch, scene.now.chain);
    duties.push(Duty::CarryBallots {
        group: group.address.clone(),
        proposal: proposal.proposal,
        receipts: batch.iter().map(|one| one.receipt.clone()).collect(),
        then_roll_up,
    });
    duties
}

/// Whether the roll-up would be ripe once these are counted. Not foreseen where one may take the place of a delegate's word,
/// which the group knows.
fn ripens(proposal: &Proposal, at: &Assessment, batch: &[&WaitingBallot], now: u64) -> bool {
    let ballots: Vec<&Ballot> = batch.iter().map(|waiting| &waiting.ballot).collect();
    at.tally.carried.is_nothing()
        && assess_with(proposal, &ballots, now).is_ok_and(|then| then.ripe)
}

/// A tally of a proposal once these ballots are counted, in this order. A delegate's counts for the seats that it carries,
/// but for one that has spoken for itself.
pub(crate) fn count(
    proposal: &Proposal,
    mut tally: Tally,
    ballots: &[&Ballot],
) -> Result<Tally, TallyError> {
    let mut latest: BTreeMap<SeatId, Counted> = BTreeMap::new();
    let mut cast = |seat, on_chain: Option<Counted>, now: Counted| {
        let before = latest.get(&seat).copied().or(on_chain);
        if now.carried && before.is_some_and(|before| !before.carried) {
            return Ok(());
        }
        latest.insert(seat, now);
        tally.cast(proposal.voter(seat), before, now)
    };
    for ballot in ballots {
        let own = Counted::own(ballot.choice, ballot.weight);
        cast(ballot.seat, ballot.before, own)?;
        for one in &ballot.carries {
            let carried = Counted::carried(ballot.choice, one.weight);
            cast(one.seat, one.before, carried)?;
        }
    }
    Ok(tally)
}
