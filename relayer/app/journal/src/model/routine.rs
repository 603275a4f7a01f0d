//! Recognises two states of a group that differ only in everyday events: ballots, delegations, entries and new members.

use std::collections::BTreeSet;
use std::sync::Arc;

use folkmoot_rules::{SeatId, Status};

use super::books::RecordedEntry;
use super::history::Group;
use super::state::Proposal;

/// The result of [`Group::routine_changes_since`].
#[derive(Debug, Default, PartialEq, Eq)]
pub struct RoutineChanges {
    /// The seats whose ballots have changed, including those that a delegate voted for.
    pub voters: BTreeSet<SeatId>,
    /// Both sides of each delegation that has begun, changed or ended.
    pub delegations: BTreeSet<SeatId>,
    /// The new seats.
    pub newcomers: Vec<SeatId>,
    /// The entries that were recorded, confirmed or discarded.
    pub entries: Vec<RecordedEntry>,
}

impl Group {
    /// Returns `None` if anything else differs from `earlier`, such as an outcome, an objection or a role. If
    /// any entry has changed, the caller must check that the entries explain the new movements.
    pub fn routine_changes_since(&self, earlier: &Self) -> Option<RoutineChanges> {
        // Comparing whole groups makes every field count as a change unless it is copied here.
        let mut expected = earlier.clone();
        let changes = RoutineChanges {
            voters: self.copy_votes(&mut expected)?,
            delegations: self.copy_delegations(&mut expected),
            newcomers: self.copy_newcomers(&mut expected),
            entries: self.copy_entries(&mut expected)?,
        };
        (expected.state == self.state && expected.history == self.history).then_some(changes)
    }

    fn copy_votes(&self, expected: &mut Self) -> Option<BTreeSet<SeatId>> {
        let mut voters = BTreeSet::new();
        for (id, before) in &mut expected.state.proposals {
            if before.view.status != Status::Open {
                continue;
            }
            let now = self.state.proposals.get(id)?;
            if !Arc::ptr_eq(before, now) {
                voters.extend(changed_seats(before, now));
                copy_ballots(now, Arc::make_mut(before));
            }
            if let Some(timeline) = self.history.timelines.get(id) {
                let before = expected.history.timelines.entry(*id).or_default();
                if !Arc::ptr_eq(before, timeline) {
                    Arc::make_mut(before).ballots.clone_from(&timeline.ballots);
                }
            }
        }
        Some(voters)
    }

    fn copy_delegations(&self, expected: &mut Self) -> BTreeSet<SeatId> {
        let mut seats = BTreeSet::new();
        let (now, before) = (&self.history, &expected.history);
        if now.delegation_changes == before.delegation_changes {
            return seats;
        }
        for (seat, change) in now.delegation_changes.iter() {
            if before.delegation_changes.get(seat) != Some(change) {
                seats.insert(*seat);
            }
        }
        let delegations = &self.state.about.delegations;
        let about = Arc::make_mut(&mut expected.state.about);
        let both = about.delegations.iter().chain(delegations);
        let changed = both.filter(|delegation| seats.contains(&delegation.seat));
        let delegates: Vec<_> = changed.map(|delegation| delegation.to).collect();
        seats.extend(delegates);
        about.delegations.clone_from(delegations);
        expected.history.delegation_changes = Arc::clone(&now.delegation_changes);
        seats
    }

    fn copy_newcomers(&self, expected: &mut Self) -> Vec<SeatId> {
        let now = &self.state.seats;
        let last = expected.state.seats.table.last();
        let newcomers: Vec<_> = now
            .starting_at(last.map_or(SeatId(0), SeatId::next))
            .collect();
        if newcomers.is_empty() {
            return Vec::new();
        }
        let seats = Arc::make_mut(&mut expected.state.seats);
        for newcomer in &newcomers {
            seats.table.put((*newcomer).clone());
            if let Some(keys) = now.keys(newcomer.seat) {
                seats.keys.put(keys.clone());
            }
        }
        for (before, batch) in seats.batches.iter_mut().zip(&now.batches) {
            before.claimed = batch.claimed;
        }
        let totals = &mut Arc::make_mut(&mut expected.state.about).group;
        totals.electorate = self.state.about.group.electorate;
        totals.core_seats = self.state.about.group.core_seats;
        expected.history.claims = Arc::clone(&self.history.claims);
        newcomers.iter().map(|newcomer| newcomer.seat).collect()
    }

    fn copy_entries(&self, expected: &mut Self) -> Option<Vec<RecordedEntry>> {
        let (now, before) = (&self.history, &expected.history);
        if now.entries == before.entries {
            return Some(Vec::new());
        }
        if now.entries.len() < before.entries.len() || !now.movements.starts_with(&before.movements)
        {
            return None;
        }
        let mut changed = Vec::new();
        for (index, entry) in now.entries.iter().enumerate() {
            match before.entries.get(index) {
                Some(earlier) if earlier == entry => {}
                // Only a rollback replaces an entry, or makes it wait again.
                Some(earlier) if earlier.entry != entry.entry || earlier.ended.is_some() => {
                    return None;
                }
                _ => changed.push(entry.clone()),
            }
        }
        expected.history.entries = Arc::clone(&now.entries);
        expected.history.movements = Arc::clone(&now.movements);
        let treasury = Arc::make_mut(&mut expected.state.treasury);
        treasury.sums.clone_from(&self.state.treasury.sums);
        Some(changed)
    }
}

/// Includes the seats that have lost a ballot.
fn changed_seats(before: &Proposal, now: &Proposal) -> Vec<SeatId> {
    let mut seats = Vec::new();
    for proposal in [before, now] {
        seats.extend(proposal.ballots.iter().map(|ballot| ballot.seat));
        seats.extend(proposal.box_ballots().iter().map(|ballot| ballot.seat));
    }
    seats.retain(|seat| {
        before.ballot(*seat) != now.ballot(*seat)
            || before.box_ballot(*seat) != now.box_ballot(*seat)
    });
    seats
}

fn copy_ballots(from: &Proposal, to: &mut Proposal) {
    to.ballots.clone_from(&from.ballots);
    to.view.tally = from.view.tally;
    to.view.rounds.tally = from.view.rounds.tally;
    to.view.rounds.fallback = from.view.rounds.fallback;
    let vote = to.vote.as_mut();
    let in_box = vote.and_then(|vote| vote.in_box.as_mut());
    if let Some((from, to)) = from.in_box().zip(in_box) {
        to.ballots.clone_from(&from.ballots);
        to.view.turnout = from.view.turnout;
        to.view.totals.clone_from(&from.view.totals);
    }
}
