//! The problems that several steps report.

use folkmoot_chain::ChainError;
use folkmoot_detail::{Detail, detail};
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_store::StoreError;

/// The relayer hasn't read its groups yet.
pub fn starting() -> Problem {
    Problem::new(Code::Starting, detail!("relayer-starting"))
}

/// The site's own chain takes no transactions from members now.
pub(super) fn paused(reason: &str) -> Problem {
    let problem = Problem::from_parts("/problems/paused".to_owned(), 503, reason);
    problem.titled("The site is paused")
}

/// The chain refuses a transaction, or would refuse it.
pub fn refused(detail: impl Into<Detail>) -> Problem {
    Problem::new(Code::Refused, detail)
}

/// Logs a failed request to the node. The client isn't told the cause, because it can name the node.
pub fn node_error(error: ChainError) -> Problem {
    tracing::warn!(%error, "a request could not be answered");
    Problem::new(Code::NodeGone, detail!("relayer-node-gone"))
}

/// Logs a database failure. The client isn't told the cause, because it can name a file.
pub(crate) fn store_error(error: StoreError) -> Problem {
    tracing::warn!(%error, "a request could not be answered");
    database_unavailable()
}

/// The database is unavailable, or the batch writer has stopped.
pub(super) fn database_unavailable() -> Problem {
    Problem::new(Code::DatabaseUnavailable, detail!("relayer-database-gone"))
}
