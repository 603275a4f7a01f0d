//! Keeps the log in step with the chain: records decisions and deadlines, and disputes anything that doesn't match.

mod due_events;
mod lost_decisions;
mod unmatched_payments;

use std::sync::Arc;

use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::Histogram;

use crate::chain::{ChainReader, GroupAccounts};
use crate::disputes::Disputes;
use crate::event_store::EventStore;
use crate::governance::Proofs;
use crate::identity::Members;
use crate::metrics::Metrics;

/// Each submodule implements one of the reconciler's jobs.
pub(crate) struct Reconciler {
    disputes: Disputes,
    decision_time: Histogram,
    disputes_open: Gauge,
    oldest_motion: Gauge,
    chain: Arc<ChainReader>,
    accounts: Arc<GroupAccounts>,
    store: Arc<EventStore>,
    proofs: Arc<Proofs>,
    members: Arc<Members>,
}

impl Reconciler {
    pub fn new(
        metrics: &Metrics,
        chain: &Arc<ChainReader>,
        accounts: &Arc<GroupAccounts>,
        store: &Arc<EventStore>,
        proofs: &Arc<Proofs>,
        members: &Arc<Members>,
    ) -> Self {
        Self {
            disputes: Disputes::new(accounts, store),
            decision_time: metrics.deciding.clone(),
            disputes_open: metrics.disputes_open.clone(),
            oldest_motion: metrics.oldest_motion.clone(),
            chain: Arc::clone(chain),
            accounts: Arc::clone(accounts),
            store: Arc::clone(store),
            proofs: Arc::clone(proofs),
            members: Arc::clone(members),
        }
    }
}
