//! The follower's working state for one group.

use std::collections::BTreeSet;
use std::sync::Arc;

use folkmoot_rules::ProposalId;

use crate::event::{Event, names};
use crate::model::Group;
use crate::model::ballot_archive::Patterns;
use crate::model::history::History;
use crate::model::index_cache::Indexes;
use crate::model::state::State;
use crate::reader::stale::Stale;
use crate::store::Row;
use crate::store::rows::{self, Stamp, Stored};

#[derive(Default)]
pub(super) struct FollowedGroup {
    /// Whether the group's earlier blocks have been read into the journal.
    pub is_backfilled: bool,
    /// Whether the movements have matched the bank's balances since the group was last read in full.
    pub is_balanced: bool,
    /// Whether nothing has changed since [`FollowedGroup::archive`] last ran.
    pub is_archived: bool,
    pub history: History,
    pub state: Option<State>,
    pub stamp: Stamp,
    /// The proposals in `state` that the clock alone can change after `stamp`. Each block checks only these.
    pub unsettled: Vec<ProposalId>,
    pub stale: Stale,
    /// The copy of `history` and `state` that models share. It is cleared when either changes.
    pub cached: Option<Arc<Group>>,
    /// The groups and proxies that it has linked with, or has proposed to link with.
    pub linked: BTreeSet<String>,
    /// Whether `linked` reflects `state`.
    pub is_searched: bool,
    /// The number of proposals that have been searched for `linked`.
    pub searched_proposals: u64,
    patterns: Patterns,
}

impl FollowedGroup {
    /// Starts from the state that the store has, if it has one.
    pub(super) fn load(rows: Vec<Row>, archives: bool) -> Self {
        let (mut history, mut patterns) = (History::default(), Patterns::default());
        let stored = rows::state(rows, |proposal| {
            if archives {
                history.ballots.take_from(proposal, &mut patterns);
            }
        });
        let Some(Stored { state, stamp }) = stored else {
            return Self::default();
        };
        let has_turn = state.about.roles.iter().any(|role| role.next.is_some());
        let founders = state.seats.batches.first();
        let awaits_members = founders.is_some_and(|batch| batch.waits_until(stamp.at).is_some());
        let stale = Stale {
            // Calls without an event are not in the journal.
            notices: true,
            // An earlier release didn't store when a turn or the wait for founding members ends.
            about: state.governance.is_none() && (has_turn || awaits_members),
            // This program may be newer than the one that could not read them.
            proposals: state.unreadable.iter().copied().collect(),
            ..Stale::default()
        };
        Self {
            history,
            unsettled: state.unsettled_at(stamp.at),
            state: Some(state),
            stamp,
            stale,
            patterns,
            ..Self::default()
        }
    }

    pub(super) fn apply(&mut self, position: u64, event: &Event) {
        (self.cached, self.is_archived) = (None, false);
        self.history.apply(event);
        if event.name == names::CHAIN_SET_BACK {
            self.searched_proposals = 0;
        }
        self.is_backfilled |= event.name == names::GROUP_FOLLOWED;
        if position > self.stamp.position {
            self.stale.mark_for_event(event);
            // The state may have been read from a block that is now lost.
            self.state.take_if(|_| event.name == names::CHAIN_SET_BACK);
        }
    }

    /// Returns `None` until the group's state has been read.
    pub(super) fn shared(&mut self) -> Option<Arc<Group>> {
        let state = self.state.as_ref()?;
        let group = || {
            let (state, mut history) = (state.clone(), self.history.clone());
            // Only `Follower::resume` archives. A program that uses `Follower::open` may edit its copy of a group.
            if self.is_archived {
                history.indexes = Indexes::cached();
            }
            Arc::new(Group { state, history })
        };
        Some(Arc::clone(self.cached.get_or_insert_with(group)))
    }

    /// Moves the ballots of decided proposals, and their transactions, into the archive.
    pub(super) fn archive(&mut self) {
        let Some(state) = self.state.as_mut().filter(|_| !self.is_archived) else {
            return;
        };
        let History {
            timelines,
            transactions,
            ballots,
            ..
        } = &mut self.history;
        let proposals = state.proposals.iter_mut();
        for (id, proposal) in proposals.filter(|(_, proposal)| !proposal.is_undecided()) {
            ballots.take_from(proposal, &mut self.patterns);
            if let Some(timeline) = timelines.get_mut(id).filter(|one| !one.ballots.is_empty()) {
                let cast = std::mem::take(&mut Arc::make_mut(timeline).ballots);
                transactions.entry(*id).or_default().extend(cast);
            }
        }
        self.is_archived = true;
    }
}
