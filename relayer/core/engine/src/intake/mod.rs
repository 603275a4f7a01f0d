//! Accepts members' signed ballots and orders, and issues their receipts.
//!
//! The intake decides nothing: it validates with the contract's own rules, and the contract validates again. Front ends use
//! it as a [`Service`](folkmoot_protocol::intake::Service). The REST API also takes batches and requests from peers, for
//! which [`Intake`] has further methods.

mod admission;
mod ballots;
mod batch;
mod formalities;
mod json;
mod listing;
mod lookup;
mod member_transactions;
mod orders;
pub mod problems;
mod proof;
mod query_cache;
mod quota;
mod receipts;
mod service;
mod signable;
mod signatures;
mod sponsored;

use std::num::{NonZero, NonZeroU32};
use std::sync::Arc;

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::ChainError;
use folkmoot_protocol::intake::Problem;
use tokio::sync::Semaphore;

pub use self::ballots::{Ballots, BatchWriterTask, parse_ballots};
use self::ballots::{BatchWriter, ReadAhead};
pub use self::batch::Batch;
pub use self::json::parse_json;
pub use self::listing::ListedProposal;
use self::member_transactions::TransactionLimits;
pub use self::orders::{Orders, parse_orders};
pub use self::proof::SignedReceipt;
use self::query_cache::QueryCache;
use self::quota::SeatQuota;
pub use self::receipts::Found;
use crate::site::SiteHooks;
use crate::{Context, Handle};

/// The limits and options of an [`Intake`].
#[derive(Debug, Clone, Copy)]
pub struct IntakeSettings {
    /// The maximum ballots and orders per day from one seat.
    pub max_acts_per_day: NonZeroU32,
    /// The node's request limit, if it has one.
    pub requests_per_second: Option<NonZeroU32>,
    /// Whether receipts carry a signed block hash. A site that runs its own chain signs them.
    pub signs_receipts: bool,
}

/// The way into an engine for signed messages. Clones share their state.
#[derive(Clone)]
pub struct Intake {
    context: Context,
    engine: Handle,
    quota: SeatQuota,
    batch_writer: BatchWriter,
    queries: QueryCache,
    read_ahead: ReadAhead,
    signs_receipts: bool,
    site: Option<Arc<dyn SiteHooks>>,
    gate: Arc<orders::Gate>,
    transaction_limits: Arc<TransactionLimits>,
    /// Limits concurrent signature checks to the number of processors.
    verifiers: Arc<Semaphore>,
}

impl Intake {
    pub(crate) fn new(engine: Handle, settings: IntakeSettings) -> (Self, BatchWriterTask) {
        let context = engine.context().clone();
        let quota = SeatQuota::new(settings.max_acts_per_day, context.metrics.clone());
        let (batch_writer, task) = BatchWriter::new(engine.clone(), quota.clone());
        let processors = std::thread::available_parallelism().map_or(1, NonZero::get);
        let intake = Self {
            context,
            engine,
            quota,
            batch_writer,
            queries: QueryCache::new(settings.requests_per_second),
            read_ahead: ReadAhead::default(),
            signs_receipts: settings.signs_receipts,
            site: None,
            gate: Arc::default(),
            transaction_limits: Arc::new(TransactionLimits::new()),
            verifiers: Arc::new(Semaphore::new(processors)),
        };
        (intake, task)
    }

    pub(crate) fn for_site(self, site: Option<Arc<dyn SiteHooks>>) -> Self {
        Self { site, ..self }
    }

    fn check_not_suspended(&self, group: &str) -> Result<(), Problem> {
        match &self.site {
            Some(site) if site.is_suspended(group) => Err(problems::suspended(group)),
            _ => Ok(()),
        }
    }

    async fn check_texts(&self, group: &str, act: ExecuteMsg) -> Result<(), Problem> {
        match &self.site {
            Some(site) => site.check_texts(group, act).await,
            None => Ok(()),
        }
    }

    /// Runs a signature check on a blocking thread, once a processor is free.
    async fn verify_blocking<T: Send + 'static>(
        &self,
        check: impl FnOnce() -> Result<T, Problem> + Send + 'static,
    ) -> Result<T, Problem> {
        let permit = Arc::clone(&self.verifiers).acquire_owned().await;
        let checking = tokio::task::spawn_blocking(move || {
            let _permit = permit;
            check()
        });
        checking.await.map_err(|_| problems::starting())?
    }

    /// Runs a query at most once per block, however many clients need its result.
    async fn cached<T: Clone + Send + Sync + 'static>(
        &self,
        key: String,
        query: impl Future<Output = Result<T, ChainError>>,
    ) -> Result<T, Problem> {
        let height = self.context.pulse.moment().next_height;
        let result = self.queries.fetch(height, key, query).await;
        result.map_err(problems::node_error)
    }
}
