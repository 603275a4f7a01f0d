//! Reads voters' weights and earlier ballots. Requests that arrive together share one query to the node.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};

use folkmoot_chain::ChainError;
use folkmoot_group::limits::MAX_PAGE;
use folkmoot_group::msg::SeatVoteView;
use folkmoot_rules::SeatId;

/// A cache for one proposal during one block.
#[derive(Default)]
pub(super) struct SeatVotes {
    /// The seats for the next query.
    queued: Mutex<BTreeSet<SeatId>>,
    /// Locked while a query runs.
    answers: tokio::sync::Mutex<Answers>,
}

#[derive(Default)]
struct Answers {
    by_seat: BTreeMap<SeatId, SeatVoteView>,
    is_refused: bool,
}

impl SeatVotes {
    /// Returns `None` if the contract refuses the query, as those before version 0.4.0 do.
    pub(super) async fn get<F>(
        &self,
        seat: SeatId,
        query: impl FnOnce(Vec<SeatId>) -> F,
    ) -> Result<Option<SeatVoteView>, ChainError>
    where
        F: Future<Output = Result<Vec<SeatVoteView>, ChainError>>,
    {
        self.queue().insert(seat);
        let mut answers = self.answers.lock().await;
        if !answers.is_refused && !answers.by_seat.contains_key(&seat) {
            let seats = self.next_batch(seat, &answers);
            match query(seats.clone()).await {
                Ok(votes) => answers.by_seat.extend(seats.into_iter().zip(votes)),
                Err(ChainError::Refused { .. }) => answers.is_refused = true,
                Err(error) => return Err(error),
            }
        }
        Ok(answers.by_seat.get(&seat).cloned())
    }

    fn next_batch(&self, own: SeatId, answers: &Answers) -> Vec<SeatId> {
        let mut queue = self.queue();
        let others = std::iter::from_fn(|| queue.pop_first())
            .filter(|seat| *seat != own && !answers.by_seat.contains_key(seat));
        let seats = std::iter::once(own).chain(others);
        seats.take(MAX_PAGE as usize).collect()
    }

    fn queue(&self) -> MutexGuard<'_, BTreeSet<SeatId>> {
        self.queued.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;

    use folkmoot_chain::Refusal;
    use futures::future::join_all;

    use super::*;

    #[tokio::test]
    async fn seats_that_wait_for_one_query_share_the_next() {
        let (votes, sizes) = (SeatVotes::default(), RefCell::new(Vec::new()));
        let query = async |seats: Vec<SeatId>| {
            sizes.borrow_mut().push(seats.len());
            tokio::task::yield_now().await;
            let vote = |seat: SeatId| SeatVoteView {
                weight: seat.0.into(),
                ballot: None,
            };
            Ok(seats.into_iter().map(vote).collect())
        };
        let seats = [3, 1, 4, 1, 5, 3];
        let found = join_all(seats.map(|seat| votes.get(SeatId(seat), &query))).await;
        let weights = found.into_iter().map(|vote| vote.unwrap().unwrap().weight);
        assert!(weights.eq(seats.map(u64::from)));
        assert_eq!(sizes.take(), [1, 3]);

        votes.queue().extend((10..300).map(SeatId));
        votes.get(SeatId(500), &query).await.unwrap().unwrap();
        assert_eq!(sizes.take(), [100]);
    }

    #[tokio::test]
    async fn a_contract_that_refuses_the_query_is_not_asked_again() {
        let (votes, asked) = (SeatVotes::default(), RefCell::new(0));
        let refuse = async |_| {
            *asked.borrow_mut() += 1;
            Err(ChainError::Refused {
                path: "smart".to_owned(),
                refusal: Refusal {
                    code: 9,
                    codespace: "wasm".to_owned(),
                    log: "unknown variant `seat_votes`".to_owned(),
                },
            })
        };
        for seat in [1, 2] {
            assert_eq!(votes.get(SeatId(seat), &refuse).await.unwrap(), None);
        }
        assert_eq!(asked.take(), 1);
    }
}
