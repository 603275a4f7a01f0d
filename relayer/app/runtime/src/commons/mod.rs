//! Connects the commons to the site and its relayer.

mod costs_in_books;
mod profiles;

use std::sync::{Arc, Weak};

use async_trait::async_trait;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::Signer;
use folkmoot_chain::clock::wait_for;
use folkmoot_engine::Context;
use folkmoot_engine::intake::Intake;
use folkmoot_hub::{Hub, Location, OnDemand, OpenError, Settings};
use folkmoot_journal::Model;
use folkmoot_protocol::intake::{Problem, Service};
use folkmoot_services::Error;
use folkmoot_services::chain_access::ChainAccess;
use folkmoot_services::register::Registers;
use tokio::sync::watch;

use crate::site::Site;

impl Site {
    /// Returns the commons, once a network is configured or a group has begun to take part.
    pub fn commons(&self) -> Option<&Hub> {
        self.on_demand.get().map(Arc::as_ref)
    }

    /// Returns the commons if they belong to a configured network.
    pub fn network(&self) -> Option<&Arc<Hub>> {
        let hub = self.on_demand.get();
        hub.filter(|hub| !hub.settings.network.is_empty())
    }

    /// Opens a network's commons, or those that joint ventures have switched on. It waits for PostgreSQL.
    pub(crate) async fn open_commons(&self, settings: &Settings) -> Result<(), Box<OpenError>> {
        let is_postgres = matches!(settings.database, Location::Postgres(_));
        let is_transient = |error: &OpenError| is_postgres && error.is_retry();
        let (commons, has_network) = (&self.on_demand, !settings.network.is_empty());
        let open = || async move {
            if has_network {
                commons.open().await.map(drop)
            } else {
                commons.open_if_used().await
            }
        };
        let opened = wait_for("PostgreSQL", self.clock.as_ref(), is_transient, open).await;
        opened.map_err(Box::new)
    }

    /// Runs the commons' jobs from the moment when they are opened, until the relayer stops.
    pub(crate) async fn run_commons(self: Arc<Self>) -> Result<(), String> {
        let stop = self.engine.stop_token();
        // Commons that are open must save their refusals, even if the relayer is stopping already.
        stop.run_until_cancelled(self.on_demand.wait()).await;
        let Some(hub) = self.on_demand.get() else {
            return Ok(());
        };
        match stop.run_until_cancelled(hub.run()).await {
            Some(()) => Err("its writer has died".to_owned()),
            None => hub
                .keep_refusals()
                .await
                .map_err(|refusal| refusal.to_string()),
        }
    }
}

/// The relayer, as the commons use it.
pub(crate) struct Relayer {
    pub(crate) site: Weak<Site>,
    pub(crate) context: Context,
    pub(crate) intake: Intake,
    pub(crate) registers: Arc<Registers>,
    /// The model, if the site runs its own chain and so decides who reads it.
    pub(crate) own_chain: Option<watch::Receiver<Arc<Model>>>,
}

impl Relayer {
    pub(crate) fn on_demand(
        self,
        settings: Settings,
        model: watch::Receiver<Arc<Model>>,
    ) -> OnDemand {
        let (client, clock) = (self.context.client.clone(), Arc::clone(&self.context.clock));
        OnDemand::new(settings, client, model, Arc::new(self), clock)
    }
}

#[async_trait]
impl folkmoot_hub::Relayer for Relayer {
    fn signer(&self, group: &str) -> Option<Arc<dyn Signer>> {
        self.context.accounts.signer(group)
    }

    fn is_suspended(&self, group: &str) -> bool {
        self.registers.restrictions.is_suspended(group)
    }

    fn may_read(&self, wallet: &str, group: &str) -> bool {
        self.own_chain.as_ref().is_none_or(|model| {
            let chain = Arc::clone(&model.borrow());
            let access = ChainAccess::of_stranger(&self.registers, &chain);
            access.for_wallet(wallet).reads(group)
        })
    }

    fn service(&self) -> Box<dyn Service + '_> {
        Box::new(self.intake.clone())
    }

    async fn seal(
        &self,
        group: &str,
        wallet: &str,
        act: ExecuteMsg,
    ) -> Result<ExecuteMsg, Problem> {
        let site = self.site.upgrade().ok_or_else(Error::try_later)?;
        Box::pin(site.seal(group, wallet, act)).await
    }
}
