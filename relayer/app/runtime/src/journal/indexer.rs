//! Keeps the journal in step with the blocks that the engine has read. No job ever waits for it.

use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_api::msg::LinkState;
use folkmoot_chain::clock::Backoff;
use folkmoot_chain::{Lane, Status};
use folkmoot_engine::Context;
use folkmoot_engine::status::{LAG_TOLERANCE, Rollback};
use folkmoot_journal::{Follower, JournalError, Model, Snapshot};
use folkmoot_services::migrations::GroupMigrations;
use tokio::sync::{Mutex, watch};
use tokio::task::spawn_blocking;
use tracing::{info, warn};

use super::JournalSettings;
use super::progress::JournalProgress;

/// The pause after catching up, so that a burst of blocks is indexed together.
const PAUSE: Duration = Duration::from_millis(100);
/// Seconds after which to catch up even without a new block, because another process may have appended events.
const MAX_IDLE_SECONDS: u64 = 10;
/// The first and longest delays while the node or the journal is unavailable.
const BACKOFF: (Duration, Duration) = (Duration::from_millis(500), Duration::from_secs(30));
/// Events between two snapshots, and so the most that a start replays.
const SNAPSHOT_EVERY: u64 = 50_000;

/// Writes chain events to the journal and publishes the read model.
pub struct Indexer {
    context: Context,
    settings: JournalSettings,
    /// Opened on first use, because a long journal takes time to load.
    follower: Mutex<Option<(Follower, Rollbacks)>>,
    model: watch::Sender<Arc<Model>>,
    /// Lets the members of dropped groups export and erase their data.
    model_with_dropped: watch::Sender<Arc<Model>>,
    progress: JournalProgress,
    migrations: Option<GroupMigrations>,
}

/// Decides when a node that is below the journal has been rolled back, and does not merely lag.
#[derive(Default)]
struct Rollbacks {
    /// The last rollback that the relayer noticed and the journal has followed.
    followed: Option<Rollback>,
    /// Runs while the journal is ahead of the node.
    lag: folkmoot_chain::LagTimer,
}

impl Rollbacks {
    async fn follow(
        &mut self,
        follower: &mut Follower,
        context: &Context,
    ) -> Result<(), JournalError> {
        let (noticed, now) = (context.pulse.rollback(), context.clock.now());
        // The relayer may have noticed before a restart, or may never have read as far as the journal.
        if noticed != self.followed || self.lag.has_expired(LAG_TOLERANCE, now) {
            follower.accept_rollback().await?;
            (self.followed, self.lag) = (noticed, Default::default());
        }
        Ok(())
    }

    fn observe(&mut self, follower: &Follower, now: u64) {
        self.lag.observe(follower.is_ahead_of_node(), now);
    }
}

impl Indexer {
    /// No model is published until a site's `migrations` have converted the data of an earlier release.
    pub fn new(
        settings: JournalSettings,
        mut context: Context,
        migrations: Option<GroupMigrations>,
    ) -> Self {
        context.client = context.client.in_lane(Lane::Background);
        Self {
            context,
            settings,
            follower: Mutex::default(),
            model: watch::Sender::default(),
            model_with_dropped: watch::Sender::default(),
            progress: JournalProgress::default(),
            migrations,
        }
    }

    /// Subscribes to the latest read model.
    pub fn model(&self) -> watch::Receiver<Arc<Model>> {
        self.model.subscribe()
    }

    pub(crate) fn model_with_dropped(&self) -> Arc<Model> {
        Arc::clone(&self.model_with_dropped.borrow())
    }

    /// Describes the progress of the first read, until the model has every group.
    pub fn unfinished(&self) -> Option<String> {
        self.progress.unfinished(&self.context.pulse)
    }

    /// Returns false, and publishes nothing, while the groups have data from an earlier release to convert.
    async fn publish(&self, model: Model, has_caught_up: bool) -> bool {
        let mut model = Arc::new(model);
        if let Some(migrations) = &self.migrations {
            if has_caught_up && let Err(error) = Box::pin(migrations.run(&model)).await {
                warn!(%error, "can't convert the data of an earlier release yet");
            }
            if migrations.holds_back(&model).await {
                return false;
            }
        }
        self.model_with_dropped.send_replace(Arc::clone(&model));
        for group in &self.settings.dropped {
            let served = Arc::make_mut(&mut model);
            served.groups.remove(group);
            served.unread.remove(group);
        }
        self.model.send_replace(model);
        true
    }

    /// Returns the groups to index: the relayer's own, and every group in the network, whose decisions and payments the
    /// commons wait for.
    fn wanted(&self, model: &Model) -> BTreeSet<String> {
        let seats = self
            .settings
            .network
            .iter()
            .filter_map(|network| model.group(network))
            .flat_map(|network| network.state.seats.of_groups());
        let others = seats
            .filter(|seat| seat.link == Some(LinkState::Linked))
            .flat_map(|seat| seat.holder.keys());
        let own = self.context.pulse.now().followed;
        own.iter()
            .chain(&self.settings.network)
            .chain(&self.settings.dropped)
            .cloned()
            .chain(others.map(str::to_owned))
            .collect()
    }

    /// Indexes new events. Publishes the model even if only some of them could be read.
    pub async fn catch_up(&self) -> Result<(), JournalError> {
        self.index(|| None).await
    }

    /// Returns the status that the engine has just received, if that covers every block that it has read.
    fn known_head(&self) -> Option<Status> {
        let read = self.context.pulse.moment().next_height.saturating_sub(1);
        let head = self.context.client.recent_status();
        head.filter(|head| head.height >= read && !self.context.client.is_in_process())
    }

    async fn index(&self, known_head: impl FnOnce() -> Option<Status>) -> Result<(), JournalError> {
        let mut opened_follower = self.follower.lock().await;
        let (follower, rollbacks) = match &mut *opened_follower {
            Some(opened_follower) => opened_follower,
            None => {
                let store = self.settings.location.open().await?;
                let (client, snapshot) = (self.context.client.clone(), self.read_snapshot().await);
                let follower =
                    Follower::resume(store, client, self.settings.at_once, snapshot).await?;
                let mut follower = follower.counting(Arc::clone(&self.progress.groups_read));
                if self.publish(follower.model(), false).await {
                    self.progress.record(&follower, &self.context.pulse);
                }
                opened_follower.insert((follower, Rollbacks::default()))
            }
        };
        rollbacks.follow(follower, &self.context).await?;
        let wanted = self.wanted(&self.model.borrow());
        let mut caught_up = follower.catch_up_to(&wanted, known_head()).await;
        if self.settings.network.is_some()
            && let more = self.wanted(&follower.model())
            && more != wanted
        {
            caught_up = follower.catch_up(&more).await;
        }
        rollbacks.observe(follower, self.context.clock.now());
        let model = follower.model();
        self.context
            .metrics
            .journal_height
            .set(model.now.height.0.cast_signed());
        if self.publish(model, caught_up.is_ok()).await {
            self.progress.record(follower, &self.context.pulse);
        }
        if follower.events_since_snapshot() >= SNAPSHOT_EVERY {
            let snapshot = follower.snapshot();
            drop(opened_follower);
            self.write_snapshot(snapshot).await;
        }
        caught_up
    }

    async fn read_snapshot(&self) -> Option<Snapshot> {
        let file = self.settings.snapshot_file.clone();
        match spawn_blocking(move || Snapshot::read(&file)).await.ok()? {
            Ok(snapshot) => return Some(snapshot),
            Err(error) if error.kind() == ErrorKind::NotFound => {}
            Err(error) => info!(%error, "the journal's snapshot is unusable: replaying all events"),
        }
        None
    }

    async fn write_snapshot(&self, snapshot: Snapshot) {
        let file = self.settings.snapshot_file.clone();
        if let Ok(Err(error)) = spawn_blocking(move || snapshot.write(&file)).await {
            warn!(%error, "can't save the journal's snapshot: the next start will be slower");
        }
    }

    /// Catches up after each block that the engine reads, until the future is dropped.
    pub async fn run(&self) {
        let Context { clock, pulse, .. } = &self.context;
        let (mut backoff, mut seen) = (Backoff::new(BACKOFF.0, BACKOFF.1), None);
        loop {
            let updated = pulse.updated();
            let now = Some((
                pulse.moment().next_height,
                pulse.groups(),
                pulse.rollback(),
                clock.now() / MAX_IDLE_SECONDS,
            ));
            if now == seen {
                tokio::select! {
                    () = updated => {}
                    () = clock.sleep(Duration::from_secs(MAX_IDLE_SECONDS)) => {}
                }
            } else if let Err(error) = self.index(|| self.known_head()).await {
                warn!(%error, "can't update the journal, so the web app is out of date");
                clock.sleep(backoff.step()).await;
            } else {
                backoff.reset();
                seen = now;
                clock.sleep(PAUSE).await;
            }
        }
    }
}
