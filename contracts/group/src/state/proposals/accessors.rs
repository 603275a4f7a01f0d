//! The methods through which other modules read and update a proposal.

use folkmoot_api::bylaws::Formalities;
use folkmoot_rules::{Electorate, Ended, Height, HouseWord, Moment, Moved, ReviewFacts};

use crate::charter::ElectorateKind;
use crate::msg::{SeatId, Verdict};
use crate::state::proposals::content_hash::ContentHash;
use crate::state::proposals::proposal::{Proposal, RollUp, StoredOrigin};

impl Proposal {
    /// Returns the block of the latest step, which for an executed proposal is its execution.
    pub(crate) fn height_of_latest_step(&self) -> Height {
        self.progress.height.unwrap_or(self.opened_height)
    }

    #[must_use]
    pub fn title(&self) -> &str {
        &self.title
    }

    /// Returns the version, starting at 1.
    #[must_use]
    pub const fn version(&self) -> u32 {
        self.version
    }

    #[must_use]
    pub const fn content_hash(&self) -> ContentHash {
        self.content_hash
    }

    #[must_use]
    pub const fn origin(&self) -> &StoredOrigin {
        &self.origin
    }

    /// Returns the charter version that the proposal opened under.
    #[must_use]
    pub const fn charter_version(&self) -> u32 {
        self.charter
    }

    /// Returns when the current version opened, in Unix seconds.
    #[must_use]
    pub const fn opened_at(&self) -> u64 {
        self.opened_at
    }

    /// Returns the block in which the first version opened.
    #[must_use]
    pub const fn opened_height(&self) -> Height {
        self.opened_height
    }

    /// Returns which seats decide.
    #[must_use]
    pub const fn electorate_kind(&self) -> &ElectorateKind {
        &self.kind
    }

    /// Returns the total weight and number of the seats that decide.
    #[must_use]
    pub const fn electorate(&self) -> &Electorate {
        &self.electorate
    }

    /// Returns the group seats that decide between them. Empty if the procedure's electorate decides.
    #[must_use]
    pub fn parties(&self) -> &[SeatId] {
        &self.parties
    }

    /// Whether the proposal has any actions.
    #[must_use]
    pub const fn has_actions(&self) -> bool {
        self.acts
    }

    /// Returns what the bylaws require of the proposal, if the group had any when it opened.
    #[must_use]
    pub fn formalities(&self) -> Option<&Formalities> {
        self.formalities.as_deref()
    }

    /// Whether the ballot box holds the ballots.
    #[must_use]
    pub fn uses_ballot_box(&self) -> bool {
        self.formalities().is_some_and(Formalities::uses_box)
    }

    /// Whether the notice period is still running at `now`, in Unix seconds.
    #[must_use]
    pub fn is_in_notice(&self, now: u64) -> bool {
        self.formalities()
            .is_some_and(|formalities| now < formalities.opens_at)
    }

    /// Whether voters may change their ballots.
    #[must_use]
    pub const fn allows_revoting(&self) -> bool {
        self.revoting
    }

    /// Whether this mirror's vote has been rolled up.
    #[must_use]
    pub const fn is_rolled_up(&self) -> bool {
        self.progress.roll_up.is_some()
    }

    /// Returns the progress of each review, in stage order. Trailing reviews with no progress are omitted.
    #[must_use]
    pub fn reviews(&self) -> &[ReviewFacts] {
        &self.progress.reviews
    }

    /// Returns a review's progress for updating, and creates the entry if needed.
    pub(crate) fn review_mut(&mut self, index: usize) -> Option<&mut ReviewFacts> {
        let reviews = &mut self.progress.reviews;
        if reviews.len() <= index {
            reviews.resize(index.saturating_add(1), ReviewFacts::default());
        }
        reviews.get_mut(index)
    }

    /// Records an overseer's final answer in a review.
    pub(crate) fn record_review_result(&mut self, index: usize, result: HouseWord, height: Height) {
        if let Some(facts) = self.review_mut(index) {
            facts.word = Some(result);
        }
        self.progress.height = Some(height);
    }

    /// Fixes the outcome.
    pub(crate) const fn record_outcome(
        &mut self,
        moved: Moved,
        height: Height,
        by_group_account: bool,
    ) {
        self.progress.moved = Some(moved);
        self.progress.height = Some(height);
        self.progress.by_group_account = by_group_account;
    }

    /// Records that the last block was lifted.
    pub(crate) const fn record_last_block_lifted(&mut self, now: Moment) {
        self.contested.resolved_at = Some(now.at);
        self.progress.height = Some(now.height);
    }

    /// Ends the proposal permanently.
    pub(crate) const fn end(&mut self, how: Ended, height: Height) {
        self.progress.ended = Some(how);
        self.progress.height = Some(height);
    }

    /// Records the vote that this mirror is about to cast in the other group.
    pub(crate) const fn record_upstream_vote(&mut self, roll_up: RollUp) {
        self.progress.roll_up = Some(roll_up);
    }

    /// Records the other group's verdict on this mirror's vote.
    pub(crate) const fn set_upstream_verdict(&mut self, verdict: Verdict) {
        if let Some(roll_up) = &mut self.progress.roll_up {
            roll_up.verdict = verdict;
        }
    }

    /// Whether any seat has made a choice in the deciding round.
    pub(crate) const fn has_votes(&self) -> bool {
        self.tally.seats.answered() > self.tally.seats.not_cast
    }
}
