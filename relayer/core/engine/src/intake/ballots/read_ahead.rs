//! Reads voters' weights a page at a time while many members vote on one proposal.
//!
//! A page can be a few seconds old. It is therefore only used to accept a seat's first ballot, never to refuse one. If
//! the seat has voted by another route in the meantime, the contract refuses the ballot and its receipt says so.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex, PoisonError};

use folkmoot_api::limits::MAX_PAGE;
use folkmoot_api::msg::SeatVoteView;
use folkmoot_chain::ChainError;
use folkmoot_rules::SeatId;
use tokio::sync::OnceCell;

/// How long a page is kept at most, in seconds of chain time. That is about one block of a public chain.
const WINDOW: u64 = 5;
/// Up to this many voters in a window are cheaper to look up one by one.
const FEW_VOTERS: usize = 8;

/// The weights of those seats of a page that have a vote and have not used it.
type Page = Arc<OnceCell<BTreeMap<SeatId, u64>>>;

/// The pages of the current window. Clones share them.
#[derive(Clone, Default)]
pub(in crate::intake) struct ReadAhead(Arc<Mutex<Window>>);

#[derive(Default)]
struct Window {
    number: u64,
    rounds: BTreeMap<String, Round>,
}

/// One round of voting on one proposal.
#[derive(Default)]
struct Round {
    voters: BTreeSet<SeatId>,
    pages: BTreeMap<SeatId, Page>,
}

impl ReadAhead {
    /// Returns the weight of a seat that has not voted in `round`, or `None` if the caller has to ask the contract.
    ///
    /// `query` reads the seats in a range. Contracts before version 0.4.0 refuse it.
    pub(super) async fn unused_weight<F>(
        &self,
        time: u64,
        round: String,
        seat: SeatId,
        query: impl FnOnce(RangeInclusive<SeatId>) -> F,
    ) -> Result<Option<u64>, ChainError>
    where
        F: Future<Output = Result<Vec<(SeatId, SeatVoteView)>, ChainError>>,
    {
        let Some(page) = self.page(time, round, seat) else {
            return Ok(None);
        };
        let read = async || match query(page_around(seat)).await {
            Ok(votes) => Ok(votes
                .into_iter()
                .filter(|(_, vote)| vote.weight > 0 && vote.ballot.is_none())
                .map(|(seat, vote)| (seat, vote.weight))
                .collect()),
            Err(ChainError::Refused { .. }) => Ok(BTreeMap::new()),
            Err(error) => Err(error),
        };
        Ok(page.get_or_try_init(read).await?.get(&seat).copied())
    }

    /// Returns `None` while there are few voters, and for a seat that has been here before, as its vote may count by now.
    fn page(&self, time: u64, round: String, seat: SeatId) -> Option<Page> {
        let mut window = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if window.number != time / WINDOW {
            window.number = time / WINDOW;
            window.rounds.clear();
        }
        let round = window.rounds.entry(round).or_default();
        let is_worth_it = round.voters.insert(seat) && round.voters.len() > FEW_VOTERS;
        let first = *page_around(seat).start();
        is_worth_it.then(|| Arc::clone(round.pages.entry(first).or_default()))
    }
}

/// Returns the seat numbers that are read together with this one.
pub(super) fn page_around(seat: SeatId) -> RangeInclusive<SeatId> {
    let first = seat.0 - seat.0 % MAX_PAGE;
    SeatId(first)..=SeatId(first.saturating_add(MAX_PAGE - 1))
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;

    use folkmoot_chain::Refusal;

    use super::*;

    /// A group in which each seat weighs its number.
    #[derive(Default)]
    struct Group {
        cache: ReadAhead,
        pages_read: RefCell<Vec<u32>>,
        is_old: bool,
    }

    impl Group {
        async fn ask(&self, time: u64, seat: u32) -> Option<u64> {
            let query = async |seats: RangeInclusive<SeatId>| {
                self.pages_read.borrow_mut().push(seats.start().0);
                if self.is_old {
                    let refusal = Refusal {
                        code: 9,
                        codespace: "wasm".to_owned(),
                        log: "unknown variant `seat_votes`".to_owned(),
                    };
                    let path = "smart".to_owned();
                    return Err(ChainError::Refused { path, refusal });
                }
                let vote = |seat: u32| {
                    let (weight, ballot) = (seat.into(), None);
                    (SeatId(seat), SeatVoteView { weight, ballot })
                };
                Ok((seats.start().0..=seats.end().0).map(vote).collect())
            };
            let round = "group/1".to_owned();
            let weight = self.cache.unused_weight(time, round, SeatId(seat), query);
            weight.await.unwrap()
        }

        async fn after_few_voters(self) -> Self {
            for seat in 1..=8 {
                assert_eq!(self.ask(0, seat).await, None);
            }
            assert!(self.pages_read.borrow().is_empty());
            self
        }
    }

    #[tokio::test]
    async fn many_voters_share_pages_until_the_window_ends() {
        let group = Group::default().after_few_voters().await;
        for seat in [99, 100, 10, 199] {
            assert_eq!(group.ask(WINDOW - 1, seat).await, Some(seat.into()));
        }
        assert_eq!(group.ask(WINDOW, 11).await, None);
        assert_eq!(group.pages_read.take(), [0, 100]);
    }

    #[tokio::test]
    async fn a_page_answers_neither_a_second_ballot_nor_a_seat_without_a_vote() {
        let group = Group::default().after_few_voters().await;
        assert_eq!(group.ask(0, 9).await, Some(9));
        for seat in [9, 1, 0] {
            assert_eq!(group.ask(0, seat).await, None, "seat {seat}");
        }
    }

    #[tokio::test]
    async fn a_page_that_the_contract_refuses_is_not_requested_again() {
        let old = Group {
            is_old: true,
            ..Group::default()
        };
        let group = old.after_few_voters().await;
        assert_eq!([group.ask(0, 9).await, group.ask(0, 10).await], [None; 2]);
        assert_eq!(group.pages_read.take(), [0]);
    }
}
