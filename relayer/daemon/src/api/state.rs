//! The state that all handlers share.

use std::num::NonZero;
use std::sync::Arc;

use folkmoot_engine::{Context, Handle};
use tokio::sync::Semaphore;

use super::ballots::{BatchWriter, BatchWriterTask, ReadAhead};
use super::middleware::Limiter;
use super::query_cache::QueryCache;
use crate::config::Config;
use crate::relay::Hosting;

#[derive(Clone)]
pub(crate) struct AppState {
    pub context: Context,
    pub engine: Handle,
    pub limiter: Limiter,
    pub batch_writer: BatchWriter,
    pub queries: QueryCache,
    pub read_ahead: ReadAhead,
    /// Set once the commons are open.
    pub hub: Option<Arc<folkmoot_hub::Hub>>,
    pub hosting: Option<Hosting>,
    /// Limits concurrent signature checks to the number of processors.
    pub verifiers: Arc<Semaphore>,
}

impl AppState {
    /// Also returns the task that stores ballots, for the caller to start.
    pub(crate) fn new(
        config: &Config,
        engine: Handle,
        hosting: Option<Hosting>,
    ) -> (Self, BatchWriterTask) {
        let context = engine.context().clone();
        let limiter = Limiter::new(config.limits.clone(), context.metrics.clone());
        let (batch_writer, task) =
            BatchWriter::new(context.clone(), limiter.clone(), engine.clone());
        let processors = std::thread::available_parallelism().map_or(1, NonZero::get);
        let state = Self {
            context,
            engine,
            limiter,
            batch_writer,
            queries: QueryCache::new(config.requests_per_second),
            read_ahead: ReadAhead::default(),
            hub: None,
            hosting,
            verifiers: Arc::new(Semaphore::new(processors)),
        };
        (state, task)
    }
}
