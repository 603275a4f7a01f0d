//! Assembles the engine and starts its tasks.

use std::sync::Arc;

use folkmoot_chain::clock::Clock;
use folkmoot_store::{AdvisoryLock, LinkStore, WebhookStore};

use crate::accounts::balances;
use crate::connector::Connector;
use crate::context::Sharing;
use crate::error::EngineError;
use crate::faults::Faults;
use crate::handle::Handle;
use crate::intake::{BatchWriterTask, Intake, IntakeSettings};
use crate::leadership::Leadership;
use crate::links::TransportSettings;
use crate::links::signals::LinkSignals;
use crate::maintenance::{orphaned_ballots, retention};
use crate::orders::OrderSubmitter;
use crate::peers::sync;
use crate::scheduler::Scheduler;
use crate::settings::{ProposalIdFn, Settings};
use crate::signers::Signers;
use crate::startup;
use crate::status::SharedStatus;
use crate::tasks::TaskGroup;

/// An engine that is connected but not yet running, so that the caller can finish its own setup before any job starts.
pub struct Engine {
    handle: Handle,
    scheduler: Scheduler,
    orders: OrderSubmitter,
    proposal_id: ProposalIdFn,
    start_height: u64,
    leader_lock: Option<AdvisoryLock>,
    link_store: LinkStore,
    link_signals: LinkSignals,
    webhook_store: WebhookStore,
}

impl Engine {
    /// Connects to the chain and opens the database, waiting for an unreachable node or a locked database.
    ///
    /// Engines on one PostgreSQL database pick a leader. Only one may use a file: the caller ensures that, by holding its
    /// [`folkmoot_store::Lock`].
    ///
    /// # Errors
    /// A failure that waiting can't fix.
    pub async fn open(
        settings: &Settings,
        keys: Signers,
        clock: Arc<dyn Clock>,
        faults: Arc<dyn Faults>,
    ) -> Result<Self, EngineError> {
        Self::open_with(settings, keys, clock, faults, Sharing::AcrossGroups).await
    }

    /// Like [`Self::open`], for a site's own chain. There, no transaction mixes the business of several groups.
    ///
    /// # Errors
    /// A failure that waiting can't fix.
    pub async fn open_on_site(
        settings: &Settings,
        keys: Signers,
        clock: Arc<dyn Clock>,
        faults: Arc<dyn Faults>,
    ) -> Result<Self, EngineError> {
        Self::open_with(settings, keys, clock, faults, Sharing::OnlyBallots).await
    }

    async fn open_with(
        settings: &Settings,
        keys: Signers,
        clock: Arc<dyn Clock>,
        faults: Arc<dyn Faults>,
        sharing: Sharing,
    ) -> Result<Self, EngineError> {
        let client = startup::connect(settings, &clock).await?;
        let store = startup::open_store(settings, &client, clock.as_ref()).await?;
        let head = startup::head(&client, clock.as_ref()).await?;
        let start_height = startup::cursor(settings, &head, &store).await?;
        let mut leader_lock = store.leader_lock();
        let link_store = store.links();
        let webhook_store = store.webhooks();
        let link_signals = LinkSignals::default();
        let leadership = Leadership::begin(leader_lock.as_mut()).await;
        let mut context = startup::context(
            settings,
            client,
            Arc::new(store),
            keys,
            clock,
            faults,
            sharing,
        )?;
        let operated = context.accounts.operated().into_iter().collect();
        context.pulse = Arc::new(SharedStatus::starting(head.time, operated));
        let reader = startup::reader(settings, &context, start_height);
        balances::restore_totals(&context).await?;
        context.count_losses().await?;
        let orders = OrderSubmitter::default();
        let dropped = settings.dropped.clone();
        let (handle, commands) =
            Handle::new(context.clone(), orders.clone(), dropped, leadership.clone());
        Ok(Self {
            handle,
            scheduler: Scheduler::new(
                context,
                reader,
                commands,
                settings,
                &orders,
                leadership,
                link_signals.clone(),
            ),
            orders,
            proposal_id: settings.proposal_id,
            start_height,
            leader_lock,
            link_store,
            link_signals,
            webhook_store,
        })
    }

    /// Returns a handle. Its requests are queued until the engine runs.
    pub fn handle(&self) -> Handle {
        self.handle.clone()
    }

    /// Also returns the task that stores ballots, for the caller to start. Call this once.
    pub fn connector(
        &self,
        intake: IntakeSettings,
        links: TransportSettings,
    ) -> (Connector, BatchWriterTask) {
        let (intake, ballot_writer) = Intake::new(self.handle(), intake);
        let connector = Connector {
            engine: self.handle(),
            intake,
            link_store: self.link_store.clone(),
            link_signals: self.link_signals.clone(),
            link_settings: links,
        };
        (connector, ballot_writer)
    }

    /// Returns the queue of webhooks, which shares the engine's database.
    pub fn webhook_store(&self) -> WebhookStore {
        self.webhook_store.clone()
    }

    /// Returns the height of the first block that the engine will read.
    pub fn start_height(&self) -> u64 {
        self.start_height
    }

    /// Starts the engine's tasks in `tasks`, which must have been created with [`Handle::stop_token`].
    pub fn spawn(self, tasks: &mut TaskGroup) {
        let context = || self.handle.context().clone();
        let stop = || self.handle.stop_token();
        let role = || self.handle.leadership().clone();
        if let Some(lock) = self.leader_lock {
            tasks.spawn("leadership", role().watch(lock, stop()));
        }
        tasks.spawn("balances", balances::watch(context(), stop()));
        tasks.spawn(
            "orphaned ballots",
            orphaned_ballots::watch(context(), role(), stop()),
        );
        tasks.spawn("peer sync", sync::watch(context(), stop()));
        tasks.spawn("retention", retention::watch(context(), stop()));
        tasks.spawn("scheduler", self.scheduler.run(stop()));
        tasks.spawn(
            "orders",
            self.orders
                .watch(context(), role(), self.proposal_id, stop()),
        );
    }
}
