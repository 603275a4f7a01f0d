//! Finds a group's open or recent proposals without going through its whole history.

use std::borrow::Cow;
use std::ops::RangeInclusive;

use folkmoot_api::action::Action;
use folkmoot_api::document::DocumentKind;
use folkmoot_rules::{Outcome, ProposalId};

use super::Group;
use super::index_cache::{Index, KEYS};
use super::remote::home_number;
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
    /// The time at which its current version opened.
    OpenedAt,
    /// The time of its decision.
    DecidedAt,
    /// The height of its latest step that came from a transaction.
    LastHeight,
    /// Its own number, if it is an election.
    Election,
    /// Its own number, if its result has reached a joint group.
    RolledUp,
    /// The key of its meeting, if it is a motion.
    Meeting,
    /// Its own number, if it adopts a statement of purpose.
    Purpose,
}

const _: () = assert!(Key::Purpose as usize + 1 == KEYS);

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
            Self::OpenedAt => Some(view.opened_at),
            Self::DecidedAt => Some(proposal.receipt.as_ref()?.decided_at),
            Self::LastHeight => {
                let steps = group.timeline(view.proposal)?.steps.iter();
                steps
                    .filter(|step| step.place.is_some())
                    .map(|step| step.height)
                    .max()
            }
            Self::Election => formalities?.election.is_some().then_some(view.proposal.0),
            Self::Meeting => Some(proposal.motion()?.meeting.key),
            Self::RolledUp => view.roll_up.is_some().then_some(view.proposal.0),
            Self::Purpose => {
                let mut actions = proposal.content.actions.iter();
                actions.any(adopts_purpose).then_some(view.proposal.0)
            }
            Self::Subject => {
                let foreign = proposal.mirrors().or_else(|| proposal.content.veto());
                let subject = foreign.map(|(_, id)| id).or_else(|| formalities?.runoff_of);
                subject.map(|id| home_number(id).0)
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

fn adopts_purpose(action: &Action) -> bool {
    matches!(action, Action::AdoptDocument(one) if one.kind == DocumentKind::Purpose)
}

/// Each method returns proposals oldest first, unless it names another order.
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
        let mut found: Vec<_> = self.lookup(Key::ChangedAt, at..=UNFINISHED).collect();
        found.sort_by_key(|one| one.view.proposal);
        found.into_iter()
    }

    /// Returns all proposals, most recently opened first. An amendment opens a proposal again.
    pub fn latest_opened(&self) -> impl Iterator<Item = &Proposal> {
        self.lookup(Key::OpenedAt, 0..=u64::MAX).rev()
    }

    /// Returns the proposals that were decided at this Unix time or later, in the order of their decisions.
    pub fn decided_since(&self, at: u64) -> impl DoubleEndedIterator<Item = &Proposal> {
        self.lookup(Key::DecidedAt, at..=u64::MAX)
    }

    /// Returns the proposals that a transaction advanced at this height or later, ordered by the latest such step.
    pub fn changed_from_height(&self, height: u64) -> impl Iterator<Item = &Proposal> {
        self.lookup(Key::LastHeight, height..=u64::MAX)
    }

    /// Returns the open and past elections, including runoffs.
    pub fn elections(&self) -> impl DoubleEndedIterator<Item = &Proposal> {
        self.lookup(Key::Election, 0..=u64::MAX)
    }

    /// Returns the motions whose meeting has this key. Any proposer can name any key.
    pub fn motions_for(&self, key: u64) -> impl Iterator<Item = &Proposal> {
        self.lookup(Key::Meeting, key..=key)
    }

    /// Returns the mirrors whose results have reached their joint groups.
    pub fn rolled_up(&self) -> impl DoubleEndedIterator<Item = &Proposal> {
        self.lookup(Key::RolledUp, 0..=u64::MAX)
    }

    /// Whether a statement of purpose has ever been proposed, whatever the outcome.
    pub fn has_proposed_purpose(&self) -> bool {
        self.lookup(Key::Purpose, 0..=u64::MAX).next().is_some()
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
        let number = home_number(id).0;
        self.lookup(Key::Subject, number..=number)
    }

    /// Returns the proposals to give a seat to a new holder.
    pub(crate) fn handovers(&self) -> impl Iterator<Item = &Proposal> {
        self.lookup(Key::Handover, 0..=u64::MAX)
    }

    /// Returns proposals lazily, ordered by key and then by number.
    fn lookup(
        &self,
        key: Key,
        range: RangeInclusive<u64>,
    ) -> impl DoubleEndedIterator<Item = &Proposal> {
        let index = match &self.history.indexes.0 {
            Some(cache) => {
                Cow::Borrowed(cache.proposals[key as usize].get_or_init(|| self.build_index(key)))
            }
            None => Cow::Owned(self.build_index(key)),
        };
        let first = index.partition_point(|(value, _)| value < range.start());
        let end = index.partition_point(|(value, _)| value <= range.end());
        (first..end).filter_map(move |place| self.proposal(index[place].1))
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
