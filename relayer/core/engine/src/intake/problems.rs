//! The problems that several steps report.

use std::time::Duration;

use folkmoot_chain::ChainError;
use folkmoot_detail::{Detail, detail};
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_store::StoreError;

use crate::metrics::Metrics;

/// The relayer hasn't read its groups yet.
pub fn starting() -> Problem {
    Problem::new(Code::Starting, detail!("relayer-starting"))
}

/// The site's own chain takes no transactions from members now.
pub(super) fn paused(reason: &str) -> Problem {
    let problem = Problem::from_parts("/problems/paused".to_owned(), 503, reason);
    problem.titled("The site is paused")
}

pub(super) fn suspended(group: &str) -> Problem {
    let kind = "/problems/group-suspended".to_owned();
    Problem::from_parts(kind, 403, detail!("group-suspended"))
        .titled("The group is suspended")
        .with("group", group)
}

/// A limit that all clients share has been reached. The refusal is counted in `metrics`.
pub fn busy(metrics: &Metrics) -> Problem {
    metrics.refused(Code::Busy.label());
    Problem::new(Code::Busy, detail!("relayer-busy")).after(Duration::from_secs(30))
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
