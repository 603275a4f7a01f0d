//! The ballots or orders of one request.

use folkmoot_protocol::intake::{Accepted, Problem, Taken};
use folkmoot_store::ReceiptId;

/// A receipt or a problem for each entry of a request.
pub(super) type Results = Vec<Result<ReceiptId, Problem>>;

/// A parsed request. Its entries are parsed separately, so a bad one doesn't fail the others.
pub struct Batch<'a, T> {
    /// The request as it arrived, for forwarding to peers.
    pub(super) body: &'a [u8],
    pub(super) entries: Vec<Result<T, Problem>>,
    /// Whether the body is a single entry instead of a list.
    pub(super) is_single: bool,
}

impl<'a, T> Batch<'a, T> {
    pub(super) fn single(body: &'a [u8], entry: Result<T, Problem>) -> Self {
        Self {
            body,
            entries: vec![entry],
            is_single: true,
        }
    }

    pub(super) fn list(body: &'a [u8], entries: impl Iterator<Item = Result<T, Problem>>) -> Self {
        Self {
            body,
            entries: entries.collect(),
            is_single: false,
        }
    }

    /// Returns the number of entries, which is at least one.
    pub fn count(&self) -> usize {
        self.entries.len()
    }
}

/// Returns the result of a request with one entry.
pub(super) fn single_result(mut results: Results) -> Result<ReceiptId, Problem> {
    let result = results.pop();
    result.ok_or_else(|| Problem::malformed("nothing was submitted"))?
}

/// Builds the response. A single entry's problem fails the request, but a list gets a result for each entry.
pub(super) fn accepted(results: Results, is_single: bool) -> Result<Accepted, Problem> {
    if is_single {
        return Ok(Accepted::Receipt(single_result(results)?.into()));
    }
    let results = results.into_iter().map(|result| match result {
        Ok(receipt) => Taken::Receipt(receipt.into()),
        Err(problem) => Taken::Problem(problem),
    });
    Ok(Accepted::Results(results.collect()))
}
