//! Sends several queries in one `batch`, ahead of the code that needs their answers.

use std::collections::BTreeMap;

use folkmoot_api::json::binary;
use folkmoot_api::limits::MAX_PAGE;
use folkmoot_api::msg::QueryMsg;
use folkmoot_chain::{ChainError, Client};
use serde_json::Value;

use super::GroupReader;

/// The `limit` with which a [`GroupReader`] asks for a list's first page.
pub const FIRST_PAGE: Option<u32> = Some(MAX_PAGE);

impl GroupReader<'_> {
    /// Returns a client that already has the answers to `queries`, all from one block. It sends any other query as usual.
    ///
    /// If the batch is refused, the client has no answers, and so sends single queries. That happens if the contract is
    /// older, if the batch exceeds the node's gas limit, or if one of its queries fails.
    ///
    /// # Errors
    /// The node failed.
    pub async fn prefetch(&self, queries: Vec<QueryMsg>) -> Result<Client, ChainError> {
        if queries.len() < 2 {
            return Ok(self.client.clone());
        }
        let keys: Vec<Vec<u8>> = queries.iter().map(|query| binary(query).into()).collect();
        let answers: Vec<Value> = match self.query(QueryMsg::Batch { queries }).await {
            Err(error) if error.is_contract_error() => Vec::new(),
            answers => answers?,
        };
        if answers.len() != keys.len() {
            return Ok(self.client.clone());
        }
        let answers = answers.iter().map(|answer| answer.to_string().into_bytes());
        let by_query: BTreeMap<_, _> = keys.into_iter().zip(answers).collect();
        Ok(self.client.with_answers(self.address, by_query))
    }
}
