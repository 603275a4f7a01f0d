//! Paginated contract queries.

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::{ChainError, Client};

/// The initial page size, which is the most that a group contract returns.
const PAGE: u32 = 100;
/// The page limit for one list, in case a contract always reports more.
const MAX_PAGES: usize = 10_000;

/// One page of a contract's list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Page<R> {
    /// The entries, in the contract's order.
    pub entries: Vec<R>,
    /// Whether more entries may follow.
    pub more: bool,
    /// The page size that the node accepted.
    limit: u32,
}

impl Client {
    /// Fetches one page. `query` builds the request for a given page size. Nodes limit the gas of a query, so the size
    /// is halved until the query fits.
    ///
    /// # Errors
    /// See [`Client::smart`].
    pub async fn page<Q: Serialize + Sync, R: DeserializeOwned>(
        &self,
        contract: &str,
        query: impl Fn(u32) -> Q,
    ) -> Result<Page<R>, ChainError> {
        self.page_up_to(PAGE, contract, query).await
    }

    /// Fetches pages until it has at least `least` entries or the list ends. `query` builds the request from the last
    /// entry so far and the page size. Pages are as large as the node's gas limit allows.
    ///
    /// # Errors
    /// See [`Client::smart`].
    pub async fn list<Q: Serialize + Sync, R: DeserializeOwned>(
        &self,
        contract: &str,
        least: usize,
        query: impl Fn(Option<&R>, u32) -> Q,
    ) -> Result<Vec<R>, ChainError> {
        let (mut found, mut limit) = (Vec::new(), PAGE);
        for _ in 0..MAX_PAGES {
            let next = |limit| query(found.last(), limit);
            let page = self.page_up_to(limit, contract, next).await?;
            limit = page.limit;
            found.extend(page.entries);
            if !page.more || found.len() >= least {
                break;
            }
        }
        Ok(found)
    }

    async fn page_up_to<Q: Serialize + Sync, R: DeserializeOwned>(
        &self,
        mut limit: u32,
        contract: &str,
        query: impl Fn(u32) -> Q,
    ) -> Result<Page<R>, ChainError> {
        let is_too_much = |error: &ChainError| {
            let refusal = error.refusal();
            refusal.is_some_and(|refusal| refusal.log.contains("out of gas"))
        };
        loop {
            match self.smart::<Q, Vec<R>>(contract, &query(limit)).await {
                Err(error) if limit > 1 && is_too_much(&error) => limit /= 2,
                answer => {
                    let entries = answer?;
                    // Only the last page is short.
                    let is_short = u32::try_from(entries.len()).is_ok_and(|found| found < limit);
                    return Ok(Page {
                        entries,
                        more: !is_short,
                        limit,
                    });
                }
            }
        }
    }
}
