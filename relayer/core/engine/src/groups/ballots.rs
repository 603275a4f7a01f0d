//! Loads pending ballots into the group cache.

use folkmoot_plan::{JobTracker, Key, Kind, MAX_BALLOTS_PER_BATCH, Progress, WaitingBallot};
use folkmoot_rules::{Moment, ProposalId, SeatId};
use folkmoot_store::{Ballot, StoreError, Waiting};
use futures::future::{BoxFuture, Shared};
use futures::{FutureExt, StreamExt, TryStreamExt};
use tracing::warn;

use super::failed_reads::ReadKey;
use super::{CachedGroup, GroupCache, Refreshed, TIME_SLICE, convert};
use crate::context::Context;
use crate::contract::Contract;
use crate::jobs::JobError;

/// The most pending ballots that the planner sees for one proposal. It exceeds one batch, so the planner knows whether
/// any remain.
const MAX_WAITING: u32 = 650;
const _: () = assert!(MAX_WAITING as usize > MAX_BALLOTS_PER_BATCH);
/// The most concurrent queries about pending ballots.
const MAX_CONCURRENT: usize = 16;
/// The page size for proposals with pending ballots.
const MAX_PROPOSALS: u32 = 500;

/// Resolves when queries about ballots have delayed the other groups for long enough.
type Slice<'a> = Shared<BoxFuture<'a, ()>>;

/// Returns a summary for each proposal that has pending ballots.
pub(crate) async fn pending_ballots(context: &Context) -> Result<Vec<Waiting>, StoreError> {
    let (mut store, mut all) = (context.store.read_latest().await?, Vec::<Waiting>::new());
    loop {
        let mark = all.last().map_or(0, |last| last.mark);
        let page = store.ballots().waiting(mark, MAX_PROPOSALS).await?;
        if page.is_empty() {
            return store.cancel().await.map(|()| all);
        }
        all.extend(page);
    }
}

impl GroupCache {
    /// Marks a proposal's pending ballots as stale.
    pub(crate) fn touch_ballots(&mut self, group: &str, proposal: ProposalId) {
        self.ballots.insert((group.to_owned(), proposal));
    }

    /// Caches seat weights that the caller has already queried.
    pub(crate) fn learn_weights(
        &mut self,
        group: &str,
        proposal: ProposalId,
        weights: Vec<(SeatId, u64)>,
    ) {
        for (seat, weight) in weights {
            let key = (group.to_owned(), proposal, seat);
            self.weights.insert(key, weight);
        }
    }

    /// Returns a proposal's oldest pending ballots, if the last refresh has read them.
    pub(crate) fn take_ballots(
        &mut self,
        group: &str,
        proposal: ProposalId,
    ) -> Option<Vec<Ballot>> {
        self.just_read.remove(&(group.to_owned(), proposal))
    }

    /// Finds the proposals that have pending ballots in the database.
    pub(crate) async fn find_ballots(&mut self, context: &Context) -> Result<(), JobError> {
        for one in pending_ballots(context).await? {
            self.touch_ballots(&one.group, ProposalId(one.proposal));
        }
        Ok(())
    }

    /// Refreshes the pending ballots that are marked as stale.
    pub(super) async fn refresh_all_ballots(
        &mut self,
        context: &Context,
        tracker: &JobTracker,
        since: Moment,
        refreshed: &mut Refreshed,
    ) {
        let now = context.clock.now();
        let slice = context.clock.sleep(TIME_SLICE).shared();
        self.just_read.clear();
        for (group, proposal) in std::mem::take(&mut self.ballots) {
            let read_key: ReadKey = (group.clone(), Some(proposal));
            if is_carrying(context, tracker, &group, proposal) || self.unread.waits(&read_key, now)
            {
                self.ballots.insert((group, proposal));
                continue;
            }
            match self
                .refresh_ballots(context, &group, proposal, since, &slice)
                .await
            {
                Ok(()) => {
                    refreshed.any_read = true;
                    self.unread.forget(&read_key);
                }
                Err(error) => {
                    self.ballots.insert((group, proposal));
                    self.defer(read_key, error, now, refreshed);
                }
            }
        }
    }

    /// Marks as stale the ballots that were found before their group was read.
    pub(super) fn requeue_early_ballots(&mut self, address: &str) {
        let of_the_group = |(group, _): &(String, ProposalId)| group == address;
        self.ballots.extend(self.early.extract_if(.., of_the_group));
    }

    async fn refresh_ballots(
        &mut self,
        context: &Context,
        address: &str,
        proposal: ProposalId,
        since: Moment,
        slice: &Slice<'_>,
    ) -> Result<(), JobError> {
        if !self.groups.contains_key(address) {
            // The ballots are loaded once the group has been read, even if only as a neighbour.
            self.early.insert((address.to_owned(), proposal));
            return Ok(());
        }
        let waiting = self.waiting(context, address, proposal, slice).await?;
        let any = !waiting.is_empty();
        if let Some(known) = self.groups.get_mut(address) {
            let ballots = &mut known.group.ballots;
            ballots.retain(|one| one.proposal != proposal);
            ballots.extend(waiting);
        }
        let is_known = |known: &CachedGroup| {
            let mut proposals = known.group.proposals.iter();
            proposals.any(|one| one.proposal == proposal)
        };
        let known = self.groups.get(address).is_some_and(is_known);
        // A proposal stays cached while it has pending ballots, even if it is finished. After that it can be dropped.
        if any != known {
            tokio::select! {
                biased;
                () = slice.clone() => {
                    let stale = self.stale.entry(address.to_owned()).or_default();
                    stale.touched.proposals.insert(proposal);
                }
                read = self.refresh_proposal(context, address, proposal, since) => read?,
            }
        }
        Ok(())
    }

    /// Returns a proposal's pending ballots, with as many weights as there is time to query.
    async fn waiting(
        &mut self,
        context: &Context,
        address: &str,
        proposal: ProposalId,
        slice: &Slice<'_>,
    ) -> Result<Vec<WaitingBallot>, JobError> {
        let mut store = context.store.read_latest().await?;
        let stored = store
            .ballots()
            .waiting_for(address, proposal.0, MAX_WAITING)
            .await?;
        store.cancel().await?;
        let key = |one: &WaitingBallot| (address.to_owned(), proposal, one.ballot.seat);
        let mut waiting = Vec::with_capacity(stored.len());
        for ballot in &stored {
            match convert::waiting_ballot(ballot) {
                Some((mut found, revision)) => {
                    found.hold = context.accounts.holds().of(&ballot.receipt);
                    waiting.push((found, revision));
                }
                None => warn!(receipt = %ballot.receipt, "can't read a stored ballot"),
            }
        }
        let contract = Contract::new(&context.client, address);
        let mut reads = Vec::with_capacity(waiting.len());
        for (one, revision) in &mut waiting {
            one.ballot.weight = self.weights.get(&key(one)).copied().unwrap_or(0);
            reads.push(convert::weigh(contract, one, *revision));
        }
        let reads = futures::stream::iter(reads).buffer_unordered(MAX_CONCURRENT);
        reads.take_until(slice.clone()).try_collect::<()>().await?;
        self.weights
            .extend(waiting.iter().map(|(one, _)| (key(one), one.ballot.weight)));
        let key = (address.to_owned(), proposal);
        self.just_read.insert(key, stored);
        Ok(waiting.into_iter().map(|(one, _)| one).collect())
    }
}

fn is_carrying(context: &Context, tracker: &JobTracker, group: &str, proposal: ProposalId) -> bool {
    let key = Key {
        chain: context.client.chain_id().to_owned(),
        group: group.to_owned(),
        subject: proposal.0,
        kind: Kind::CarryBallots,
    };
    tracker.progress(&key) == Some(Progress::Running)
}
