//! The state that all handlers share.

use std::sync::{Arc, OnceLock};

use folkmoot_engine::intake::{BatchWriterTask, Intake, IntakeSettings};
use folkmoot_engine::links::Transport;
use folkmoot_engine::{Context, Handle};
use folkmoot_pages::{FormSealer, ReadCheck};
use folkmoot_services::health::Checks;

use super::followed_site::FollowedSite;
use super::middleware::Limiter;
use crate::config::Config;
use crate::relay::{Hosting, JournalProgress};

#[derive(Clone)]
pub(crate) struct AppState {
    pub context: Context,
    pub engine: Handle,
    pub intake: Intake,
    pub links: Transport,
    pub limiter: Limiter,
    /// Set once the commons are open.
    pub hub: Option<Arc<folkmoot_hub::Hub>>,
    pub hosting: Option<Hosting>,
    /// Set once the web app is open, for every clone.
    pub sealer: Arc<OnceLock<FormSealer>>,
    /// Set on a site with its own chain, once the web app is open.
    pub read_check: Arc<OnceLock<ReadCheck>>,
    /// Set if the node is another server's site, which shows this relayer more than it shows strangers.
    pub followed_site: Option<Arc<FollowedSite>>,
    /// The web app's list, once that is open.
    pub checks: Checks,
    /// Set once the web app is open.
    pub journal: Option<Arc<JournalProgress>>,
}

impl AppState {
    /// Also returns the task that stores ballots, for the caller to start.
    pub(crate) fn new(
        config: &Config,
        engine: Handle,
        links: Transport,
        hosting: Option<Hosting>,
    ) -> (Self, BatchWriterTask) {
        let context = engine.context().clone();
        let settings = IntakeSettings {
            max_acts_per_day: config.limits.max_acts_per_day,
            requests_per_second: config.requests_per_second,
            signs_receipts: hosting.is_some(),
        };
        let (intake, task) = Intake::new(engine.clone(), settings);
        let state = Self {
            limiter: Limiter::new(config.limits.clone(), context.metrics.clone()),
            context,
            engine,
            intake,
            links,
            hub: None,
            sealer: Arc::default(),
            hosting,
            followed_site: FollowedSite::among(&config.nodes),
            read_check: Arc::default(),
            checks: Checks::default(),
            journal: None,
        };
        (state, task)
    }
}
