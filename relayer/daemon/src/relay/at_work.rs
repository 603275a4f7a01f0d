//! The duties at work.

use std::collections::BTreeMap;
use std::time::Duration;

use folkmoot_plan::{Duty, Key, Kind, Progress};
use tokio::task::{Id, JoinError, JoinSet};
use tracing::{debug, info, warn};

use super::again::Again;
use super::book::{Ending, Taken, close};
use super::run::{Finished, find_out, perform};
use super::waits;
use crate::duty::{Context, Toll};

/// Duties at work at once.
const MAX: usize = 2_000;
/// Those of one account: they go together into a transaction, and the next ones after that.
const MAX_OF_AN_ACCOUNT: usize = 50;
/// How long duties at work are waited for at the end.
const FAREWELL: Duration = Duration::from_secs(5);

/// The duties at work, each a task. Dropping it ends them at once.
pub(super) struct AtWork {
    context: Context,
    tasks: JoinSet<Finished>,
    keys: BTreeMap<Id, Key>,
    /// Tries in a row, the present one included.
    tries: BTreeMap<Key, u32>,
    /// Duties that were said to be done lately.
    again: Again,
    /// When a duty was first set going, by the relayer's clock, and the last height read then.
    since: BTreeMap<Key, (u64, i64)>,
}

/// How a task ended.
pub(super) type Ended = Result<(Id, Finished), JoinError>;

impl AtWork {
    pub(super) fn new(context: Context) -> Self {
        Self {
            context,
            tasks: JoinSet::new(),
            keys: BTreeMap::new(),
            tries: BTreeMap::new(),
            again: Again::default(),
            since: BTreeMap::new(),
        }
    }

    /// How many there are.
    pub(super) fn len(&self) -> usize {
        self.tasks.len()
    }

    /// Of these duties, those that there is room for, in their order. Each account has room of its own, so that nobody waits
    /// for another's transactions.
    pub(super) fn admit(&self, mut duties: Vec<Duty>) -> Vec<Duty> {
        let account = |group: &str| {
            let writer = self.context.any_writer(group);
            writer.map_or_else(|_| String::new(), |writer| writer.address().to_owned())
        };
        let mut of_accounts: BTreeMap<String, usize> = BTreeMap::new();
        for key in self.keys.values() {
            let count = of_accounts.entry(account(&key.group)).or_default();
            *count = count.saturating_add(1);
        }
        let mut room = MAX.saturating_sub(self.tasks.len());
        duties.retain(|duty| {
            let count = of_accounts.entry(account(duty.group())).or_default();
            let is_admitted = room > 0 && *count < MAX_OF_AN_ACCOUNT;
            if is_admitted {
                *count = count.saturating_add(1);
                room = room.saturating_sub(1);
            }
            is_admitted
        });
        duties
    }

    /// Sets a duty going.
    pub(super) fn set_going(&mut self, taken: Taken) {
        let key = taken.key.clone();
        debug!(%key, duty = ?taken.duty, "set going");
        let now = (self.context.clock.now(), self.context.metrics.height.get());
        self.since.entry(key.clone()).or_insert(now);
        let tries = self.tries.entry(key.clone()).or_default();
        *tries = tries.saturating_add(u32::from(taken.before.is_none()));
        let task = perform(self.context.clone(), taken, *tries);
        let id = self.tasks.spawn(task).id();
        self.keys.insert(id, key);
    }

    /// Finds out about a duty that was at work before a restart.
    pub(super) fn find_out(&mut self, duty: folkmoot_store::Duty, key: Key) {
        let task = find_out(self.context.clone(), duty, key.clone());
        let id = self.tasks.spawn(task).id();
        self.keys.insert(id, key);
    }

    /// The next that ends; `None` at once if there is none.
    pub(super) async fn next(&mut self) -> Option<Ended> {
        self.tasks.join_next_with_id().await
    }

    /// One that has ended already, if there is one.
    pub(super) fn next_now(&mut self) -> Option<Ended> {
        self.tasks.try_join_next_with_id()
    }

    /// What there is to say of one that has ended.
    pub(super) async fn conclude(&mut self, ended: Ended) -> Option<Finished> {
        let finished = match ended {
            Ok((id, finished)) => {
                self.keys.remove(&id);
                finished
            }
            Err(error) => {
                let key = self.keys.remove(&error.id())?;
                self.broken(key, &error).await
            }
        };
        let waits = matches!(
            finished.progress,
            Some(Progress::BackingOff { .. } | Progress::Stuck { .. })
        );
        if !waits {
            self.tries.remove(&finished.key);
            let since = self.since.remove(&finished.key);
            self.observe_lag(&finished, since);
        }
        let now = self.context.clock.now();
        Some(self.again.doubt(finished, now))
    }

    /// From the first time that a roll-up was set going until it is done.
    fn observe_lag(&self, finished: &Finished, since: Option<(u64, i64)>) {
        let Some(Progress::Done { height }) = finished.progress else {
            return;
        };
        if let (Kind::RollUp, Some((at, from))) = (finished.key.kind, since) {
            let metrics = &self.context.metrics;
            let lag = Duration::from_secs(self.context.clock.now().saturating_sub(at));
            metrics.roll_up_lag.observe(lag.as_secs_f64());
            let blocks = height.saturating_sub(u64::try_from(from).unwrap_or(0));
            let blocks = u32::try_from(blocks).unwrap_or(u32::MAX);
            metrics.roll_up_lag_blocks.observe(f64::from(blocks));
        }
    }

    /// A duty ended in a panic: as good as one that failed.
    async fn broken(&self, key: Key, error: &JoinError) -> Finished {
        warn!(%key, %error, "a duty broke off");
        let since = self.context.clock.now();
        let tries = self.tries.get(&key).copied().unwrap_or(1);
        let until = since.saturating_add(waits::after_free(tries));
        let ending = Ending::Retry {
            not_before: until,
            reason: error.to_string(),
            toll: Toll::default(),
        };
        close(&self.context, &key.to_string(), &ending).await;
        Finished {
            key,
            progress: Some(Progress::BackingOff { since, until }),
        }
    }

    /// Lets them end by themselves for a while; what does not is found out about at the next start.
    pub(super) async fn farewell(mut self) {
        let waiting = self.tasks.len();
        if waiting == 0 {
            return;
        }
        info!(waiting, "letting duties end");
        let clock = self.context.clock.clone();
        tokio::select! {
            () = async { while self.tasks.join_next().await.is_some() {} } => {}
            () = clock.sleep(FAREWELL) => {}
        }
    }
}
