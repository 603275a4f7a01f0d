//! Lets a client answer a contract's queries from answers that were fetched together.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::Client;

#[derive(Debug)]
pub(super) struct Prefetched {
    contract: String,
    /// Each answer's JSON, by its query's JSON.
    answers: BTreeMap<Vec<u8>, Vec<u8>>,
}

impl Client {
    /// Returns a handle that sends none of these queries to `contract`, and uses the given answers instead. Both are
    /// JSON. The answers never expire, so keep the handle only for one read.
    #[must_use]
    pub fn with_answers(&self, contract: &str, answers: BTreeMap<Vec<u8>, Vec<u8>>) -> Self {
        let contract = contract.to_owned();
        let mut client = self.clone();
        client.prefetched = Some(Arc::new(Prefetched { contract, answers }));
        client
    }

    pub(super) fn prefetched_answer(&self, contract: &str, query: &[u8]) -> Option<&[u8]> {
        let prefetched = self.prefetched.as_deref()?;
        let answer = prefetched.answers.get(query)?;
        (prefetched.contract == contract).then_some(answer)
    }
}
