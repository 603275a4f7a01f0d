//! Keeps the log in step with the chain: records decisions and deadlines, and disputes anything that doesn't match.

mod citations;
mod due_events;
mod held_days;
mod lost_decisions;
mod unmatched_payments;

use std::collections::HashSet;
use std::sync::Arc;

use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::Histogram;
use tokio::sync::Mutex;

use self::citations::Citations;
use crate::chain::{ChainReader, GroupAccounts};
use crate::disputes::Disputes;
use crate::event_store::EventStore;
use crate::governance::{Governance, Motions, Proofs};
use crate::identity::Members;
use crate::metrics::Metrics;

/// Each submodule implements one of the reconciler's jobs.
pub(crate) struct Reconciler {
    disputes: Disputes,
    citations: Mutex<Citations>,
    /// The fingerprints of the payments that are known to be in the log, so that checking again costs no query.
    recorded_payments: Mutex<HashSet<u64>>,
    decision_time: Histogram,
    disputes_open: Gauge,
    oldest_motion: Gauge,
    chain: Arc<ChainReader>,
    accounts: Arc<GroupAccounts>,
    store: Arc<EventStore>,
    motions: Arc<Motions>,
    proofs: Arc<Proofs>,
    members: Arc<Members>,
}

impl Reconciler {
    pub fn new(
        metrics: &Metrics,
        chain: &Arc<ChainReader>,
        accounts: &Arc<GroupAccounts>,
        store: &Arc<EventStore>,
        governance: &Governance,
        members: &Arc<Members>,
    ) -> Self {
        Self {
            disputes: Disputes::new(accounts, store),
            citations: Mutex::default(),
            recorded_payments: Mutex::default(),
            decision_time: metrics.deciding.clone(),
            disputes_open: metrics.disputes_open.clone(),
            oldest_motion: metrics.oldest_motion.clone(),
            chain: Arc::clone(chain),
            accounts: Arc::clone(accounts),
            store: Arc::clone(store),
            motions: Arc::clone(&governance.motions),
            proofs: Arc::clone(&governance.proofs),
            members: Arc::clone(members),
        }
    }
}
