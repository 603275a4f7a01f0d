//! The ballots that wait to be carried, as planning looks at them.

use folkmoot_plan::{Book, Key, Kind, MAX_CARRIED, Progress, WaitingBallot};
use folkmoot_rules::{Moment, ProposalId, SeatId};
use futures::future::{BoxFuture, Shared};
use futures::{FutureExt, StreamExt, TryStreamExt};
use tracing::warn;

use super::{Known, Refreshed, SLICE, Views};
use crate::duty::{Context, DutyError};
use crate::relay::unread::Look;
use crate::relay::{Contract, look};

/// Waiting ballots of one proposal that planning looks at: more than go into one batch, so that it is known whether
/// some are left behind.
const MAX_WAITING: u32 = 650;
const _: () = assert!(MAX_WAITING as usize > MAX_CARRIED);
/// Questions about waiting ballots that are asked at once.
const AT_ONCE: usize = 16;
/// Proposals with waiting ballots that are read of the book at once.
const MAX_PROPOSALS: u32 = 500;

/// Ends when all other groups have waited long enough for questions about ballots.
type Slice<'a> = Shared<BoxFuture<'a, ()>>;

impl Views {
    /// Notes that ballots for a proposal came or went.
    pub(in crate::relay) fn touch_ballots(&mut self, group: &str, proposal: ProposalId) {
        self.ballots.insert((group.to_owned(), proposal));
    }

    /// What seats weigh in a proposal, from whoever has asked already.
    pub(in crate::relay) fn learn_weights(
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

    /// Reads which proposals ballots wait for.
    pub(in crate::relay) async fn find_ballots(
        &mut self,
        context: &Context,
    ) -> Result<(), DutyError> {
        let mut store = context.store.read().await?;
        let mut mark = 0;
        loop {
            let waiting = store.ballots().waiting(mark, MAX_PROPOSALS).await?;
            let Some(last) = waiting.last() else {
                break;
            };
            mark = last.mark;
            for one in &waiting {
                self.touch_ballots(&one.group, ProposalId(one.proposal));
            }
        }
        store.cancel().await?;
        Ok(())
    }

    /// Looks at the ballots of those proposals again where some came or went.
    pub(super) async fn refresh_all_ballots(
        &mut self,
        context: &Context,
        book: &Book,
        since: Moment,
        refreshed: &mut Refreshed,
    ) {
        let now = context.clock.now();
        let slice = context.clock.sleep(SLICE).shared();
        for (group, proposal) in std::mem::take(&mut self.ballots) {
            let look: Look = (group.clone(), Some(proposal));
            if is_carrying(context, book, &group, proposal) || self.unread.waits(&look, now) {
                self.ballots.insert((group, proposal));
                continue;
            }
            match self
                .refresh_ballots(context, &group, proposal, since, &slice)
                .await
            {
                Ok(()) => {
                    refreshed.any_read = true;
                    self.unread.forget(&look);
                }
                Err(error) => {
                    self.ballots.insert((group, proposal));
                    self.put_off(look, error, now, refreshed);
                }
            }
        }
    }

    /// Ballots were found before their group was read.
    pub(super) fn take_up_early_ballots(&mut self, address: &str) {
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
    ) -> Result<(), DutyError> {
        if !self.groups.contains_key(address) {
            // once the group is read, as a neighbour too, they are looked at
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
        let is_known = |known: &Known| {
            let mut proposals = known.group.proposals.iter();
            proposals.any(|one| one.proposal == proposal)
        };
        let known = self.groups.get(address).is_some_and(is_known);
        // what ballots wait for is looked at also when it is over; once none waits it can go
        if any != known {
            tokio::select! {
                biased;
                () = slice.clone() => {
                    let again = self.again.entry(address.to_owned()).or_default();
                    again.touched.proposals.insert(proposal);
                }
                read = self.refresh_proposal(context, address, proposal, since) => read?,
            }
        }
        Ok(())
    }

    /// The ballots that wait for a proposal, weighed as far as there is time for it.
    async fn waiting(
        &mut self,
        context: &Context,
        address: &str,
        proposal: ProposalId,
        slice: &Slice<'_>,
    ) -> Result<Vec<WaitingBallot>, DutyError> {
        let mut store = context.store.read().await?;
        let kept = store
            .ballots()
            .waiting_for(address, proposal.0, MAX_WAITING)
            .await?;
        store.cancel().await?;
        let key = |one: &WaitingBallot| (address.to_owned(), proposal, one.ballot.seat);
        let mut waiting = Vec::with_capacity(kept.len());
        for ballot in &kept {
            match look::waiting_ballot(ballot) {
                Some(found) => waiting.push(found),
                None => warn!(receipt = %ballot.receipt, "a kept ballot can't be read"),
            }
        }
        let contract = Contract::new(&context.client, address);
        let mut looks = Vec::with_capacity(waiting.len());
        for (one, revision) in &mut waiting {
            one.ballot.weight = self.weights.get(&key(one)).copied().unwrap_or(0);
            looks.push(look::weigh(contract, one, *revision));
        }
        let looks = futures::stream::iter(looks).buffer_unordered(AT_ONCE);
        looks.take_until(slice.clone()).try_collect::<()>().await?;
        self.weights
            .extend(waiting.iter().map(|(one, _)| (key(one), one.ballot.weight)));
        Ok(waiting.into_iter().map(|(one, _)| one).collect())
    }
}

fn is_carrying(context: &Context, book: &Book, group: &str, proposal: ProposalId) -> bool {
    let key = Key {
        chain: context.client.chain_id().to_owned(),
        group: group.to_owned(),
        subject: proposal.0,
        kind: Kind::CarryBallots,
    };
    book.progress(&key) == Some(Progress::Running)
}
