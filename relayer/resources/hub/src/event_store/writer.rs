//! The single writer of the event log, with group commit.
//!
//! Queued jobs are decided in order and committed in one transaction. Readers see their effects only after the commit. Under
//! load, the next batch is decided while the previous one is being stored.

use std::collections::{HashMap, HashSet};
use std::sync::{Arc, RwLock, RwLockReadGuard, RwLockWriteGuard};

use folkmoot_commons::{Archive, Event, Rule};
use folkmoot_detail::detail;
use tokio::runtime::Handle;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::task::spawn_blocking;
use uuid::Uuid;

use super::commit::{PreparedAppend, WarmConnection};
use super::draft::{Changes, Item, Outcome, decide_all};
use super::entry::{Entry, Tip};
use super::limits::estimate_cost;
use super::log::Log;
use super::memory::Memory;
use crate::blocking::{DedicatedThreads, lock};
use crate::database::DatabaseError;

/// The most jobs in one transaction.
const MAX_BATCH_JOBS: usize = 256;
/// The cost from which a batch is decided while the previous one is stored. Smaller batches wait and share a commit.
const PIPELINE_COST: usize = 256;
/// A batch takes no more jobs once it costs as much as this many commands, so that readers get the lock in between.
const MAX_BATCH_COST: usize = 2_000;
/// The cost from which a batch is decided off the runtime's workers.
const OFFLOAD_COST: usize = 64;
/// How many times a batch is attempted while other processes keep appending first.
const MAX_ATTEMPTS: usize = 20;

/// Items that are written atomically.
struct Job {
    items: Vec<Item>,
    /// In units of one simple command.
    cost: usize,
    reply: oneshot::Sender<Outcome>,
}

/// A handle to the writer task and the state that it maintains.
pub(super) struct Writer {
    memory: Arc<RwLock<Memory>>,
    jobs: mpsc::Sender<Job>,
    pub tip: watch::Receiver<Tip>,
    is_busy: watch::Receiver<bool>,
}

impl Writer {
    /// Loads the state from the snapshots and starts the writer task, which ends when the handle is dropped.
    pub async fn open(log: Log, archive: Arc<dyn Archive>) -> Result<Self, DatabaseError> {
        let task = WriterTask {
            log,
            thread: DedicatedThreads::new("commons-writer", 1),
            memory: Arc::new(RwLock::new(Memory::new(archive))),
            tip: watch::Sender::default(),
            is_busy: watch::Sender::default(),
        };
        task.catch_up().await?;
        let (jobs, queue) = mpsc::channel(MAX_BATCH_JOBS);
        let handle = Self {
            memory: Arc::clone(&task.memory),
            jobs,
            tip: task.tip.subscribe(),
            is_busy: task.is_busy.subscribe(),
        };
        task.start(queue);
        Ok(handle)
    }

    pub fn memory(&self) -> RwLockReadGuard<'_, Memory> {
        lock(|| self.memory.try_read(), || self.memory.read())
    }

    /// Takes effect with the next batch.
    pub fn set_cache_size(&self, size: usize) {
        lock_for_writing(&self.memory).cache_size = size;
    }

    /// Allows the next batch to evict aggregates, given as ids and versions.
    pub fn retire(&self, closed: &[(Uuid, u32)]) {
        let mut memory = lock_for_writing(&self.memory);
        for &(id, version) in closed {
            memory.state.retire(id, version);
        }
    }

    /// Frees the days of these proposed exchanges. It takes the write lock only if that changes anything.
    pub fn release(&self, exchanges: HashSet<Uuid>) {
        let is_changed = *self.memory().state.released() != exchanges;
        if is_changed {
            lock_for_writing(&self.memory).state.release(exchanges);
        }
    }

    pub async fn write(&self, items: Vec<Item>) -> Outcome {
        let cost = estimate_cost(&items.iter().map(Item::fact).collect::<Vec<_>>())?;
        let (reply, response) = oneshot::channel();
        drop(self.jobs.send(Job { items, cost, reply }).await);
        response
            .await
            .unwrap_or_else(|_| Err(Rule::Unavailable.because(detail!("writer-stopped"))))
    }

    /// Waits until no command is queued or being written.
    pub async fn idle(&self) {
        drop(self.is_busy.clone().wait_for(|is_busy| !is_busy).await);
    }

    pub async fn stopped(&self) {
        self.jobs.closed().await;
    }
}

struct WriterTask {
    log: Log,
    thread: DedicatedThreads,
    memory: Arc<RwLock<Memory>>,
    tip: watch::Sender<Tip>,
    is_busy: watch::Sender<bool>,
}

/// The result of deciding a batch. It is valid only if the log still ends where it did then.
struct Plan {
    outcomes: Vec<Outcome>,
    new: Changes,
    /// `None` if there are no new events, or once the commit has started.
    statements: Option<PreparedAppend>,
    /// The tip after the commit.
    tip: Tip,
    is_slow: bool,
}

/// Jobs taken from the queue, with their plan if they were decided ahead.
#[derive(Default)]
struct Batch {
    jobs: Vec<Job>,
    plan: Option<Plan>,
    /// The connection that committed the previous batch.
    warm: Option<WarmConnection>,
}

impl WriterTask {
    /// Spawns the task. Doing this in an `async fn` would make every crate that opens a hub compile the writer again.
    fn start(self, queue: mpsc::Receiver<Job>) {
        tokio::spawn(self.run(queue));
    }

    async fn run(self, mut queue: mpsc::Receiver<Job>) {
        let mut next = Batch::default();
        loop {
            let Batch {
                mut jobs,
                plan,
                warm,
            } = std::mem::take(&mut next);
            if jobs.is_empty() {
                self.is_busy.send_replace(!queue.is_empty());
                if !receive(&mut queue, &mut jobs).await {
                    return;
                }
                self.is_busy.send_replace(true);
            }
            let mut outcomes = self.write(&jobs, plan, warm, &mut queue, &mut next).await;
            for _ in 1..MAX_ATTEMPTS {
                if outcomes.as_ref().is_err_and(DatabaseError::is_conflict) {
                    outcomes = match self.catch_up().await {
                        Ok(_) => self.write(&jobs, None, None, &mut queue, &mut next).await,
                        Err(error) => Err(error),
                    };
                }
            }
            let outcomes = outcomes.unwrap_or_else(|error| vec![Err(error.into()); jobs.len()]);
            for (job, outcome) in jobs.into_iter().zip(outcomes) {
                drop(job.reply.send(outcome));
            }
        }
    }

    /// Stores a batch while collecting and planning the next. The next plan is kept only if this batch commits.
    async fn write(
        &self,
        jobs: &[Job],
        plan: Option<Plan>,
        warm: Option<WarmConnection>,
        queue: &mut mpsc::Receiver<Job>,
        next: &mut Batch,
    ) -> Result<Vec<Outcome>, DatabaseError> {
        let mut plan = match plan {
            Some(plan) => plan,
            None => self.plan(jobs, None).await?,
        };
        // A commit detects that another process has appended. With nothing to commit, we have to check.
        if plan.statements.is_none() && self.catch_up().await? {
            plan = self.plan(jobs, None).await?;
        }
        let Some(statements) = plan.statements.take() else {
            return Ok(plan.outcomes);
        };
        let mut storing = self.store(statements, warm, plan.new.len());
        let mut ahead = None;
        let stored = tokio::select! {
            biased;
            () = gather(queue, &mut next.jobs) => {
                // If planning ahead fails, the batch is planned again when its turn comes.
                ahead = self.plan(&next.jobs, Some(&plan)).await.ok();
                storing.await
            }
            stored = &mut storing => stored,
        };
        next.warm = stored.map_err(|_| sqlx::Error::WorkerCrashed)??;
        next.plan = ahead;
        let ids = plan.new.iter().map(|(_, one)| one.event.event_id);
        let first = self.tip.borrow().position + 1;
        self.log.index().extend(ids.zip(first..));
        let changed = plan
            .new
            .into_iter()
            .map(|(place, one)| (place, one.aggregate));
        self.thread.run_if(plan.is_slow, || {
            lock_for_writing(&self.memory).load(changed)
        });
        self.tip.send_replace(plan.tip);
        Ok(plan.outcomes)
    }

    /// Starts a commit. A large one gets its own thread, because the runtime's workers are busy deciding the next
    /// batch. For a small one, waking a thread costs more than it saves.
    fn store(
        &self,
        statements: PreparedAppend,
        warm: Option<WarmConnection>,
        events: usize,
    ) -> oneshot::Receiver<Result<Option<WarmConnection>, DatabaseError>> {
        let (database, runtime) = (self.log.database().clone(), Handle::current());
        let (mut reply, stored) = oneshot::channel();
        let commit = async move {
            tokio::select! {
                biased;
                // The runtime is shutting down and is waiting for this thread.
                () = reply.closed() => {}
                done = statements.commit(&database, warm) => drop(reply.send(done)),
            }
        };
        if events < PIPELINE_COST {
            runtime.spawn(commit);
        } else {
            spawn_blocking(move || runtime.block_on(commit));
        }
        stored
    }

    /// Decides jobs against the current state, plus the previous plan if that is still being stored.
    async fn plan(&self, jobs: &[Job], previous: Option<&Plan>) -> Result<Plan, DatabaseError> {
        let known = self.known(jobs, previous).await?;
        let is_slow = cost(jobs) >= OFFLOAD_COST || previous.is_some_and(|plan| plan.is_slow);
        self.thread
            .run_if(is_slow, || self.decide(jobs, known, previous))
    }

    fn decide(
        &self,
        jobs: &[Job],
        known: HashMap<Uuid, Event>,
        previous: Option<&Plan>,
    ) -> Result<Plan, DatabaseError> {
        let (outcomes, new) = {
            let mut memory = lock_for_writing(&self.memory);
            memory.evict();
            let earlier = previous.map_or(&[][..], |plan| &plan.new);
            let items = jobs.iter().map(|job| job.items.as_slice());
            decide_all(&mut memory.state, items, known, earlier)
                .ok_or_else(DatabaseError::archive_unavailable)?
        };
        let tip = previous.map_or_else(|| self.tip.borrow().clone(), |plan| plan.tip.clone());
        let (statements, tip) = self.log.prepare_append(tip, &new)?;
        Ok(Plan {
            statements: (!new.is_empty()).then_some(statements),
            outcomes,
            new,
            tip,
            is_slow: cost(jobs) >= OFFLOAD_COST,
        })
    }

    /// Returns the jobs' events that already exist, in the log or in the previous plan.
    async fn known(
        &self,
        jobs: &[Job],
        previous: Option<&Plan>,
    ) -> Result<HashMap<Uuid, Event>, DatabaseError> {
        let ids: Vec<Uuid> = jobs
            .iter()
            .flat_map(|job| &job.items)
            .map(Item::id)
            .collect();
        let found = self.log.find(&ids).await?;
        let wanted: HashSet<&Uuid> = previous.iter().flat_map(|_| &ids).collect();
        let planned = previous
            .iter()
            .flat_map(|plan| &plan.new)
            .map(|(_, one)| &one.event)
            .filter(|event| wanted.contains(&event.event_id))
            .cloned();
        let all = found.iter().map(Entry::event).chain(planned.map(Ok));
        all.map(|event| event.map(|event| (event.event_id, event)))
            .collect()
    }

    /// Loads events that this writer hasn't seen, and returns whether there were any. They come from another process,
    /// or from a commit whose response was lost.
    async fn catch_up(&self) -> Result<bool, DatabaseError> {
        let last = self.tip.borrow().clone();
        if self.log.tip_at(u64::MAX).await? == last {
            return Ok(false);
        }
        if self.log.tip_at(last.position).await? != last {
            return Err(DatabaseError::Shortened(last.position));
        }
        let load = |batch: Vec<_>| {
            self.thread.run_if(batch.len() >= OFFLOAD_COST, || {
                let mut memory = lock_for_writing(&self.memory);
                memory.load(batch);
                // Later on, the index can't find these aggregates yet. At startup nobody looks for them.
                if last.position == 0 && self.tip.receiver_count() == 0 {
                    memory.evict();
                }
            });
        };
        let end = self.log.snapshots(last.position, load).await?;
        self.log.index().catch_up(self.log.database(), end).await?;
        self.tip.send_replace(self.log.tip_at(end).await?);
        Ok(true)
    }
}

fn lock_for_writing(memory: &RwLock<Memory>) -> RwLockWriteGuard<'_, Memory> {
    lock(|| memory.try_write(), || memory.write())
}

/// Takes jobs from the queue until the batch is worth deciding ahead. This is cancel safe.
async fn gather(queue: &mut mpsc::Receiver<Job>, jobs: &mut Vec<Job>) {
    while jobs.len() < MAX_BATCH_JOBS && cost(jobs) < PIPELINE_COST {
        if !receive(queue, jobs).await {
            std::future::pending().await
        }
    }
}

/// Waits for a job, and then takes the waiting ones until the batch is full. Returns false if the queue is closed.
async fn receive(queue: &mut mpsc::Receiver<Job>, jobs: &mut Vec<Job>) -> bool {
    let Some(first) = queue.recv().await else {
        return false;
    };
    jobs.push(first);
    let mut total = cost(jobs);
    while jobs.len() < MAX_BATCH_JOBS
        && total < MAX_BATCH_COST
        && let Ok(job) = queue.try_recv()
    {
        total += job.cost;
        jobs.push(job);
    }
    true
}

fn cost(jobs: &[Job]) -> usize {
    jobs.iter().map(|job| job.cost).sum()
}
