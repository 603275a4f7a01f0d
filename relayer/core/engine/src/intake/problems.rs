//! The problems that several steps report.

use folkmoot_chain::ChainError;
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_store::StoreError;

/// The relayer hasn't read its groups yet.
pub fn starting() -> Problem {
    Problem::new(
        Code::Starting,
        "the relayer is still reading its groups; try again soon",
    )
}

/// The site's own chain takes no transactions from members now.
pub(super) fn paused(reason: &str) -> Problem {
    let problem = Problem::from_parts("/problems/paused".to_owned(), 503, reason.to_owned());
    problem.titled("The site is paused")
}

/// The chain refuses a transaction, or would refuse it.
pub fn refused(detail: &str) -> Problem {
    Problem::new(Code::Refused, detail)
}

/// Logs a failed request to the node. The client isn't told the cause, because it can name the node.
pub fn node_error(error: ChainError) -> Problem {
    tracing::warn!(%error, "a request could not be answered");
    Problem::new(
        Code::NodeGone,
        "the relayer's node is not responding; try again soon",
    )
}

/// Logs a database failure. The client isn't told the cause, because it can name a file.
pub(crate) fn store_error(error: StoreError) -> Problem {
    tracing::warn!(%error, "a request could not be answered");
    database_unavailable()
}

/// The database is unavailable, or the batch writer has stopped.
pub(super) fn database_unavailable() -> Problem {
    Problem::new(
        Code::DatabaseUnavailable,
        "the relayer's database is not responding; try again soon, as resending a ballot returns the same receipt",
    )
}
