//! Assembles the engine and starts its tasks.

use std::sync::Arc;

use folkmoot_chain::clock::Clock;

use crate::accounts::balances;
use crate::error::EngineError;
use crate::faults::Faults;
use crate::handle::Handle;
use crate::maintenance::{orphaned_ballots, retention};
use crate::orders::OrderSubmitter;
use crate::peers::sync;
use crate::scheduler::Scheduler;
use crate::settings::{ProposalIdFn, Settings, SigningKeys};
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
}

impl Engine {
    /// Connects to the chain and opens the database, waiting for an unreachable node or a locked database.
    ///
    /// Only one engine may use a database. The caller ensures that, by holding its [`folkmoot_store::Lock`].
    ///
    /// # Errors
    /// A failure that waiting can't fix.
    pub async fn open(
        settings: &Settings,
        keys: SigningKeys,
        clock: Arc<dyn Clock>,
        faults: Arc<dyn Faults>,
    ) -> Result<Self, EngineError> {
        let client = startup::connect(settings, &clock).await?;
        let store = startup::open_store(settings, &client, clock.as_ref()).await?;
        let head = startup::head(&client, clock.as_ref()).await?;
        let start_height = startup::cursor(settings, &head, &store).await?;
        let mut context = startup::context(settings, client, Arc::new(store), keys, clock, faults)?;
        let operated = context.accounts.operated().into_iter().collect();
        context.pulse = Arc::new(SharedStatus::starting(head.time, operated));
        let reader = startup::reader(settings, &context, start_height);
        balances::restore_totals(&context).await?;
        let orders = OrderSubmitter::default();
        let dropped = settings.dropped.clone();
        let (handle, commands) = Handle::new(context.clone(), orders.clone(), dropped);
        Ok(Self {
            handle,
            scheduler: Scheduler::new(context, reader, commands, settings.skip.clone(), &orders),
            orders,
            proposal_id: settings.proposal_id,
            start_height,
        })
    }

    /// Returns a handle. Its requests are queued until the engine runs.
    pub fn handle(&self) -> Handle {
        self.handle.clone()
    }

    /// Returns the height of the first block that the engine will read.
    pub fn start_height(&self) -> u64 {
        self.start_height
    }

    /// Starts the engine's tasks in `tasks`, which must have been created with [`Handle::stop_token`].
    pub fn spawn(self, tasks: &mut TaskGroup) {
        let context = || self.handle.context().clone();
        let stop = || self.handle.stop_token();
        tasks.spawn("balances", balances::watch(context(), stop()));
        tasks.spawn("strays", orphaned_ballots::watch(context(), stop()));
        tasks.spawn("handover", sync::watch(context(), stop()));
        tasks.spawn("upkeep", retention::watch(context(), stop()));
        tasks.spawn("worker", self.scheduler.run(stop()));
        tasks.spawn(
            "porter",
            self.orders.watch(context(), self.proposal_id, stop()),
        );
    }
}
