//! Searches a node's index of transactions.

use std::ops::RangeInclusive;

use tendermint_rpc::Order;
use tendermint_rpc::endpoint::tx_search;
use tendermint_rpc::query::Query;

use super::batch::Call;
use super::decode::SearchResponse;
use crate::{ChainError, Client};

impl Client {
    /// Returns, in ascending order, the heights in `range` that have a transaction with this attribute, such as
    /// `transfer.recipient`. Returns `None` if no node indexes transactions.
    ///
    /// # Errors
    /// Fails if no node responds.
    pub async fn heights_with(
        &self,
        attribute: &str,
        value: &str,
        range: &RangeInclusive<u64>,
    ) -> Result<Option<Vec<u64>>, ChainError> {
        /// Pages are small because each result is a whole transaction with all its events.
        const PAGE: u8 = 30;
        let mut heights: Vec<u64> = Vec::new();
        loop {
            let from = heights
                .last()
                .map_or(*range.start(), |last| last.saturating_add(1));
            let query = Query::eq(attribute, value)
                .and_gte("tx.height", from)
                .and_lte("tx.height", *range.end());
            let call = Call::new(tx_search::Request::new(
                query,
                false,
                1,
                PAGE,
                Order::Ascending,
            ));
            let found = match self.ask::<SearchResponse>(self.lane, &call).await {
                Err(error) if error.is_unindexed() || error.is_unknown_method() => return Ok(None),
                found => found?.txs,
            };
            let before = heights.len();
            heights.extend(
                found
                    .iter()
                    .map(|tx| tx.height.0)
                    .filter(|height| (from..=*range.end()).contains(height)),
            );
            if heights.len() - before < PAGE.into() {
                heights.dedup();
                return Ok(Some(heights));
            }
        }
    }

    /// Returns the number of transactions that [`Client::heights_with`] would have to fetch.
    ///
    /// # Errors
    /// Fails if no node responds, or none indexes transactions.
    pub async fn count_with(
        &self,
        attribute: &str,
        value: &str,
        range: &RangeInclusive<u64>,
    ) -> Result<u64, ChainError> {
        let query = Query::eq(attribute, value)
            .and_gte("tx.height", *range.start())
            .and_lte("tx.height", *range.end());
        let request = tx_search::Request::new(query, false, 1, 1, Order::Ascending);
        let found: SearchResponse = self.ask(self.lane, &Call::new(request)).await?;
        Ok(found.total_count.0)
    }
}
