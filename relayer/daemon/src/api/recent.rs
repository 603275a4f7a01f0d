//! Caches query results until the next block, so that many clients cause one query.

use std::any::Any;
use std::collections::BTreeMap;
use std::future::Future;
use std::num::NonZeroU32;
use std::sync::{Arc, Mutex, PoisonError};

use folkmoot_chain::ChainError;
use tokio::sync::{OnceCell, Semaphore};

/// The most concurrent queries on behalf of clients: half of a node's limit.
const AT_ONCE: u32 = 8;

/// A query's result. Callers that arrive while the query is running wait for the same result.
type Answer = Arc<OnceCell<Arc<dyn Any + Send + Sync>>>;

/// The query results of one block. Clones share them.
#[derive(Clone)]
pub(crate) struct Recent {
    answers: Arc<Mutex<Answers>>,
    /// Clients queue here, so that they don't get ahead of roll-ups at the node.
    room: Arc<Semaphore>,
}

#[derive(Default)]
struct Answers {
    height: u64,
    by_question: BTreeMap<String, Answer>,
}

impl Recent {
    /// `most_a_second` is the node's request limit, if it has one.
    pub(crate) fn new(most_a_second: Option<NonZeroU32>) -> Self {
        let room = most_a_second.map_or(AT_ONCE, |most| (most.get() / 2).clamp(1, AT_ONCE));
        Self {
            answers: Arc::default(),
            room: Arc::new(Semaphore::new(usize::try_from(room).unwrap_or(1))),
        }
    }

    /// Returns the cached result for a key at a height, or runs the query. Each key must have one result type. Errors
    /// aren't cached.
    pub(super) async fn ask<T: Clone + Send + Sync + 'static>(
        &self,
        height: u64,
        question: String,
        ask: impl Future<Output = Result<T, ChainError>>,
    ) -> Result<T, ChainError> {
        let answer = self.answer(height, question);
        let mut asked = None;
        let found = answer
            .get_or_try_init(|| async {
                let fresh = self.limited(ask).await?;
                asked = Some(fresh.clone());
                Ok::<_, ChainError>(Arc::new(fresh) as Arc<dyn Any + Send + Sync>)
            })
            .await?;
        match asked.or_else(|| found.downcast_ref::<T>().cloned()) {
            Some(known) => Ok(known),
            None => Err(ChainError::Decode {
                what: "a remembered answer".to_owned(),
                reason: "it is of another type".to_owned(),
            }),
        }
    }

    /// Runs a query within the limit on concurrent queries, without caching its answer.
    pub(super) async fn limited<T>(&self, query: impl Future<Output = T>) -> T {
        let _room = self.room.acquire().await;
        query.await
    }

    fn answer(&self, height: u64, question: String) -> Answer {
        let mut answers = self.answers.lock().unwrap_or_else(PoisonError::into_inner);
        if answers.height != height {
            *answers = Answers {
                height,
                by_question: BTreeMap::new(),
            };
        }
        Arc::clone(answers.by_question.entry(question).or_default())
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicU32, Ordering};

    use futures::FutureExt;
    use futures::future::join_all;

    use super::*;

    #[tokio::test]
    async fn a_crowd_leaves_half_of_the_node_to_others() {
        let (recent, asked) = (Recent::new(NonZeroU32::new(5)), AtomicU32::new(0));
        let crowd = (0..20).map(|nth| {
            recent.ask::<()>(7, nth.to_string(), async {
                asked.fetch_add(1, Ordering::SeqCst);
                std::future::pending().await
            })
        });
        assert!(join_all(crowd).now_or_never().is_none());
        assert_eq!(asked.into_inner(), 2);
    }

    #[tokio::test]
    async fn a_question_is_asked_once_a_block_however_many_ask_it() {
        let (recent, asked) = (Recent::new(None), AtomicU32::new(0));
        let ask = async |height| {
            let answer = async {
                tokio::task::yield_now().await;
                Ok(asked.fetch_add(1, Ordering::SeqCst))
            };
            recent.ask(height, "who?".to_owned(), answer).await.unwrap()
        };
        assert_eq!(tokio::join!(ask(7), ask(7), ask(7)), (0, 0, 0));
        assert_eq!((ask(7).await, ask(8).await, ask(8).await), (0, 1, 1));
        let gone = async || -> Result<u32, ChainError> {
            Err(ChainError::NoNode {
                count: 1,
                reason: "gone".to_owned(),
            })
        };
        assert!(recent.ask(8, "where?".to_owned(), gone()).await.is_err());
        let there = async { Ok(5_u32) };
        assert_eq!(recent.ask(8, "where?".to_owned(), there).await.unwrap(), 5);
    }
}
