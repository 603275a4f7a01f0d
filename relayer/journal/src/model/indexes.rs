//! Finds a group's open or recent proposals without going through its whole history.

use std::borrow::Cow;
use std::ops::RangeInclusive;

use folkmoot_api::action::Action;
use folkmoot_rules::{Outcome, ProposalId};

use super::Group;
use super::index_cache::Index;
use super::state::Proposal;

/// The sort key of an index.
#[derive(Clone, Copy)]
enum Key {
    /// A proposal's own number, if its status isn't final.
    Unfinished,
    /// The time of the latest thing that happened to it, or [`UNFINISHED`].
    ChangedAt,
    /// The number of the proposal that it mirrors, vetoes or is a runoff of.
    Subject,
    /// Its own number, if it gives a seat to a new holder.
    Handover,
}

/// Sorts after every time.
const UNFINISHED: u64 = u64::MAX;

impl Key {
    fn of(self, group: &Group, proposal: &Proposal) -> Option<u64> {
        let (view, formalities) = (&proposal.view, proposal.formalities());
        match self {
            Self::Unfinished => (!view.status.is_final()).then_some(view.proposal.0),
            Self::ChangedAt if !view.status.is_final() => Some(UNFINISHED),
            Self::ChangedAt => {
                let steps = group
                    .timeline(view.proposal)
                    .into_iter()
                    .flat_map(|one| &one.steps);
                let decided = proposal.receipt.as_ref().map(|receipt| receipt.decided_at);
                steps
                    .map(|step| step.at)
                    .chain(decided)
                    .chain([view.opened_at])
                    .max()
            }
            Self::Subject => {
                let foreign = proposal.mirrors().or_else(|| proposal.content.veto());
                let subject = foreign.map(|(_, id)| id).or_else(|| formalities?.runoff_of);
                subject.map(|id| id.0)
            }
            Self::Handover => {
                let hands_over = |action| {
                    matches!(
                        action,
                        &Action::ChangeSeat {
                            holder: Some(_),
                            ..
                        }
                    )
                };
                proposal
                    .content
                    .actions
                    .iter()
                    .any(hands_over)
                    .then_some(view.proposal.0)
            }
        }
    }
}

/// Each method returns proposals oldest first.
impl Group {
    /// Returns the proposals whose status isn't final.
    pub fn unfinished(&self) -> impl DoubleEndedIterator<Item = &Proposal> {
        self.lookup(Key::Unfinished, 0..=u64::MAX)
    }

    /// Returns the proposals that have passed and can still be executed.
    pub fn approved(&self) -> impl Iterator<Item = &Proposal> {
        self.unfinished()
            .filter(|one| one.view.outcome == Outcome::Passed)
    }

    /// Returns the unfinished proposals, and those to which anything happened at this Unix time or later.
    pub fn changed_since(&self, at: u64) -> impl DoubleEndedIterator<Item = &Proposal> {
        self.lookup(Key::ChangedAt, at..=UNFINISHED)
    }

    /// Returns the latest runoff of an election.
    pub fn runoff_of(&self, election: ProposalId) -> Option<&Proposal> {
        self.referring_to(election)
            .rfind(|one| one.formalities().and_then(|found| found.runoff_of) == Some(election))
    }

    /// Returns the mirrors, vetoes and runoffs of the proposal with this number, in whichever group.
    pub(crate) fn referring_to(
        &self,
        id: ProposalId,
    ) -> impl DoubleEndedIterator<Item = &Proposal> {
        self.lookup(Key::Subject, id.0..=id.0)
    }

    /// Returns the proposals to give a seat to a new holder.
    pub(crate) fn handovers(&self) -> impl Iterator<Item = &Proposal> {
        self.lookup(Key::Handover, 0..=u64::MAX)
    }

    fn lookup(
        &self,
        key: Key,
        range: RangeInclusive<u64>,
    ) -> impl DoubleEndedIterator<Item = &Proposal> {
        let index = match &self.history.indexes.0 {
            Some(cache) => Cow::Borrowed(cache[key as usize].get_or_init(|| self.build_index(key))),
            None => Cow::Owned(self.build_index(key)),
        };
        let first = index.partition_point(|(value, _)| value < range.start());
        let found = index[first..]
            .iter()
            .take_while(|(value, _)| range.contains(value));
        let mut ids: Vec<_> = found.map(|(_, id)| *id).collect();
        ids.sort();
        ids.into_iter().filter_map(|id| self.proposal(id))
    }

    fn build_index(&self, key: Key) -> Index {
        let proposals = self.state.proposals.iter();
        let mut index: Index = proposals
            .filter_map(|(id, one)| Some((key.of(self, one)?, *id)))
            .collect();
        index.sort();
        index
    }
}
