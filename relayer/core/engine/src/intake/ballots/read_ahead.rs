//! Reads voters' weights a page at a time, so that a batch of ballots needs few queries however slow the node is.
//!
//! A page can be a minute old. It is therefore only used to accept a seat's first ballot, never to refuse one. If
//! the seat has voted by another route in the meantime, the contract refuses the ballot and its receipt says so.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex, PoisonError};

use folkmoot_api::limits::MAX_PAGE;
use folkmoot_api::msg::SeatVoteView;
use folkmoot_chain::ChainError;
use folkmoot_rules::SeatId;
use tokio::sync::OnceCell;

/// How long a page is kept at most, in seconds of chain time.
const LIFETIME: u64 = 60;

/// The weights of those seats of a page that have a vote and have not used it.
type Page = Arc<OnceCell<BTreeMap<SeatId, u64>>>;

/// The recent pages, by round of voting. Clones share them.
#[derive(Clone, Default)]
pub(in crate::intake) struct ReadAhead(Arc<Mutex<BTreeMap<String, Pages>>>);

/// The current state of one round of voting on one proposal.
pub(super) struct Round {
    pub name: String,
    /// The chain's time, in Unix seconds.
    pub time: u64,
    /// The number of seats that the tally has counted.
    pub turnout: u128,
}

struct Pages {
    /// The round's time and turnout when the first page was read.
    since: (u64, u128),
    voters: BTreeSet<SeatId>,
    pages: BTreeMap<SeatId, Page>,
}

impl ReadAhead {
    /// Returns the weight of a seat that has not voted in `round`, or `None` if the caller has to ask the contract.
    ///
    /// `query` reads the seats in a range. Contracts before version 0.4.0 refuse it.
    pub(super) async fn unused_weight<F>(
        &self,
        round: Round,
        seat: SeatId,
        query: impl FnOnce(RangeInclusive<SeatId>) -> F,
    ) -> Result<Option<u64>, ChainError>
    where
        F: Future<Output = Result<Vec<(SeatId, SeatVoteView)>, ChainError>>,
    {
        let Some(page) = self.page(round, seat) else {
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

    /// Returns `None` for a seat that has been here before, as its vote may count by now.
    fn page(&self, round: Round, seat: SeatId) -> Option<Page> {
        let mut rounds = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        rounds.retain(|_, pages| round.time.abs_diff(pages.since.0) < LIFETIME);
        let since = (round.time, round.turnout);
        let known = rounds.entry(round.name).or_insert_with(|| Pages {
            since,
            voters: BTreeSet::new(),
            pages: BTreeMap::new(),
        });
        // Somebody has voted by another route.
        if round.turnout > known.since.1 + known.voters.len() as u128 {
            known.since.1 = round.turnout;
            known.pages.clear();
        }
        let first = *page_around(seat).start();
        let is_new = known.voters.insert(seat);
        is_new.then(|| Arc::clone(known.pages.entry(first).or_default()))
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
        turnout: u128,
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
            let round = Round {
                name: "group/1".to_owned(),
                time,
                turnout: self.turnout,
            };
            let weight = self.cache.unused_weight(round, SeatId(seat), query);
            weight.await.unwrap()
        }
    }

    #[tokio::test]
    async fn voters_share_pages_however_slowly_they_arrive() {
        let group = Group::default();
        for (time, seat) in [(50, 99), (60, 100), (80, 10), (109, 199)] {
            assert_eq!(group.ask(time, seat).await, Some(seat.into()));
        }
        assert_eq!(group.pages_read.take(), [0, 100]);
        assert_eq!(group.ask(50 + LIFETIME, 11).await, Some(11));
        assert_eq!(group.pages_read.take(), [0]);
    }

    #[tokio::test]
    async fn a_page_answers_neither_a_second_ballot_nor_a_seat_without_a_vote() {
        let group = Group::default();
        assert_eq!(group.ask(0, 9).await, Some(9));
        for seat in [9, 0] {
            assert_eq!(group.ask(0, seat).await, None, "seat {seat}");
        }
    }

    #[tokio::test]
    async fn a_vote_by_another_route_discards_the_pages() {
        let mut group = Group::default();
        for (seat, turnout, pages_read) in [(1, 0, 1), (2, 1, 1), (3, 3, 2)] {
            group.turnout = turnout;
            group.ask(0, seat).await;
            assert_eq!(group.pages_read.borrow().len(), pages_read);
        }
    }

    #[tokio::test]
    async fn a_page_that_the_contract_refuses_is_not_requested_again() {
        let group = Group {
            is_old: true,
            ..Group::default()
        };
        assert_eq!([group.ask(0, 9).await, group.ask(0, 10).await], [None; 2]);
        assert_eq!(group.pages_read.take(), [0]);
    }
}
