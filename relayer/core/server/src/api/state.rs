//! The state that all handlers share.

use std::sync::Arc;

use folkmoot_engine::intake::Intake;
use folkmoot_engine::links::Transport;
use folkmoot_engine::{Connection, Context, Handle};

use super::followed_site::FollowedSite;
use super::middleware::Limiter;
use crate::config::Config;
use crate::extension::Extension;

/// The state of the relayer's handlers. Clones share it.
#[derive(Clone)]
pub struct Api {
    /// The engine's chain client, database, accounts and status.
    pub context: Context,
    /// Accepts members' signed ballots and orders.
    pub intake: Intake,
    /// Set if the node is another server's site, which shows this relayer more than it shows strangers.
    pub followed_site: Option<Arc<FollowedSite>>,
    pub(crate) links: Transport,
    pub(super) engine: Handle,
    pub(super) limiter: Limiter,
    pub(super) extension: Arc<dyn Extension>,
}

impl Api {
    pub(crate) fn new(
        config: &Config,
        engine: Handle,
        connection: Connection,
        extension: Arc<dyn Extension>,
    ) -> Self {
        let context = engine.context().clone();
        Self {
            limiter: Limiter::new(config.limits.clone(), context.metrics.clone()),
            followed_site: FollowedSite::among(&config.engine.nodes),
            intake: connection.intake,
            links: connection.links,
            context,
            engine,
            extension,
        }
    }
}
