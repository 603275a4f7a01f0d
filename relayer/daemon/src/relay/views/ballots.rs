//! The ballots that wait to be carried, as planning looks at them.

use folkmoot_plan::{Book, Key, Kind, MAX_CARRIED, Progress, WaitingBallot};
use folkmoot_rules::{Moment, ProposalId, SeatId};
use futures::StreamExt;
use tracing::warn;

use super::{Known, Refreshed, Views};
use crate::duty::{Context, DutyError};
use crate::relay::look;
use crate::relay::unread::Look;

/// Waiting ballots of one proposal that planning looks at: more than go into one batch, so that it is known whether
/// some are left behind.
const MAX_WAITING: u32 = 650;
const _: () = assert!(MAX_WAITING as usize > MAX_CARRIED);
/// Questions about waiting ballots that are asked at once.
const AT_ONCE: usize = 16;
/// Proposals with waiting ballots that are read of the book at once.
const MAX_PROPOSALS: u32 = 500;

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
        for (group, proposal) in std::mem::take(&mut self.ballots) {
            let look: Look = (group.clone(), Some(proposal));
            if is_carrying(context, book, &group, proposal) || self.unread.waits(&look, now) {
                self.ballots.insert((group, proposal));
                continue;
            }
            match self.refresh_ballots(context, &group, proposal, since).await {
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
    ) -> Result<(), DutyError> {
        if !self.groups.contains_key(address) {
            // once the group is read, as a neighbour too, they are looked at
            self.early.insert((address.to_owned(), proposal));
            return Ok(());
        }
        let waiting = self.waiting(context, address, proposal).await?;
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
            self.refresh_proposal(context, address, proposal, since)
                .await?;
        }
        Ok(())
    }

    /// The ballots that wait for a proposal.
    async fn waiting(
        &mut self,
        context: &Context,
        address: &str,
        proposal: ProposalId,
    ) -> Result<Vec<WaitingBallot>, DutyError> {
        let mut store = context.store.read().await?;
        let kept = store
            .ballots()
            .waiting_for(address, proposal.0, MAX_WAITING)
            .await?;
        store.cancel().await?;
        let weights = &self.weights;
        let looks = kept.iter().map(|ballot| {
            let seat = look::seat_of(ballot);
            let weight =
                seat.and_then(|seat| weights.get(&(address.to_owned(), proposal, seat)).copied());
            look::waiting_ballot(&context.client, ballot, weight)
        });
        let looks = futures::stream::iter(looks.collect::<Vec<_>>());
        let found: Vec<_> = looks.buffered(AT_ONCE).collect().await;
        let mut waiting: Vec<WaitingBallot> = Vec::with_capacity(kept.len());
        for (ballot, found) in kept.iter().zip(found) {
            match found? {
                Some(found) => {
                    let key = (address.to_owned(), proposal, found.ballot.seat);
                    self.weights.insert(key, found.ballot.weight);
                    waiting.push(found);
                }
                None => warn!(receipt = %ballot.receipt, "a kept ballot can't be read"),
            }
        }
        Ok(waiting)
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
