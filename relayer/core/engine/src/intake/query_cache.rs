//! Caches query results until the next block, so that many clients cause one query.

use std::any::Any;
use std::collections::BTreeMap;
use std::future::Future;
use std::num::NonZeroU32;
use std::sync::{Arc, Mutex, PoisonError};

use folkmoot_chain::ChainError;
use tokio::sync::{OnceCell, Semaphore};

/// The most concurrent queries on behalf of clients: half of a node's limit.
const MAX_CONCURRENT: u32 = 8;

/// A query's result. Callers that arrive while the query is running wait for the same result.
type Answer = Arc<OnceCell<Arc<dyn Any + Send + Sync>>>;

/// The query results of one block. Clones share them.
#[derive(Clone)]
pub(super) struct QueryCache {
    answers: Arc<Mutex<Answers>>,
    /// Clients queue here, so that they don't get ahead of roll-ups at the node.
    permits: Arc<Semaphore>,
}

#[derive(Default)]
struct Answers {
    height: u64,
    by_key: BTreeMap<String, Answer>,
}

impl QueryCache {
    /// `requests_per_second` is the node's request limit, if it has one.
    pub(super) fn new(requests_per_second: Option<NonZeroU32>) -> Self {
        let permits = requests_per_second.map_or(MAX_CONCURRENT, |most| {
            (most.get() / 2).clamp(1, MAX_CONCURRENT)
        });
        Self {
            answers: Arc::default(),
            permits: Arc::new(Semaphore::new(usize::try_from(permits).unwrap_or(1))),
        }
    }

    /// Returns the cached result for a key at a height, or runs the query. Each key must have one result type. Errors
    /// aren't cached.
    pub(super) async fn fetch<T: Clone + Send + Sync + 'static>(
        &self,
        height: u64,
        cache_key: String,
        fetch: impl Future<Output = Result<T, ChainError>>,
    ) -> Result<T, ChainError> {
        let answer = self.answer(height, cache_key);
        let mut asked = None;
        let found = answer
            .get_or_try_init(|| async {
                let fresh = self.limited(fetch).await?;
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
        let _permit = self.permits.acquire().await;
        query.await
    }

    fn answer(&self, height: u64, cache_key: String) -> Answer {
        let mut answers = self.answers.lock().unwrap_or_else(PoisonError::into_inner);
        if answers.height != height {
            *answers = Answers {
                height,
                by_key: BTreeMap::new(),
            };
        }
        Arc::clone(answers.by_key.entry(cache_key).or_default())
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicU32, Ordering};

    use futures::FutureExt;
    use futures::future::join_all;

    use super::*;

    #[tokio::test]
    async fn concurrent_queries_use_at_most_half_of_the_nodes_capacity() {
        let (queries, asked) = (QueryCache::new(NonZeroU32::new(5)), AtomicU32::new(0));
        let crowd = (0..20).map(|nth| {
            queries.fetch::<()>(7, nth.to_string(), async {
                asked.fetch_add(1, Ordering::SeqCst);
                std::future::pending().await
            })
        });
        assert!(join_all(crowd).now_or_never().is_none());
        assert_eq!(asked.into_inner(), 2);
    }

    #[tokio::test]
    async fn identical_queries_are_sent_once_per_block() {
        let (queries, asked) = (QueryCache::new(None), AtomicU32::new(0));
        let fetch = async |height| {
            let answer = async {
                tokio::task::yield_now().await;
                Ok(asked.fetch_add(1, Ordering::SeqCst))
            };
            queries
                .fetch(height, "who?".to_owned(), answer)
                .await
                .unwrap()
        };
        assert_eq!(tokio::join!(fetch(7), fetch(7), fetch(7)), (0, 0, 0));
        assert_eq!((fetch(7).await, fetch(8).await, fetch(8).await), (0, 1, 1));
        let gone = async || -> Result<u32, ChainError> {
            Err(ChainError::NoNode {
                count: 1,
                reason: "gone".to_owned(),
            })
        };
        assert!(queries.fetch(8, "where?".to_owned(), gone()).await.is_err());
        let there = async { Ok(5_u32) };
        assert_eq!(
            queries.fetch(8, "where?".to_owned(), there).await.unwrap(),
            5
        );
    }
}
