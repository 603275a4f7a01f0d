//! The one writer. All that waits is decided in turn and made durable together; nobody sees any of it before. Under load the
//! next batch is decided while the last is being stored.

use std::collections::{HashMap, HashSet};
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard};

use chrono::{DateTime, Utc};
use folkmoot_commons::{
    Command, Decided, Event, Refusal, Rule, State, Undo, decide, ensure, replay,
};
use tokio::sync::{mpsc, oneshot, watch};
use uuid::Uuid;

use crate::bulk::Statements;
use crate::database::{Database, DatabaseError, Service};
use crate::log::{Entry, Tip};

/// Jobs in one transaction.
const BATCH: usize = 256;
/// Items that are worth deciding ahead. Fewer had better wait for more, and share a commit with them.
const AHEAD: usize = 256;
/// How often a batch is decided again because another process has written meanwhile.
const TRIES: usize = 20;

/// Something to be written.
pub(crate) enum Item {
    /// A command, at this time.
    Own(Command, DateTime<Utc>),
    /// Another server's event.
    Copy(Event),
}

type Outcome = Result<Vec<Event>, Refusal>;

/// Items that are written together or not at all.
struct Job {
    items: Vec<Item>,
    answer: oneshot::Sender<Outcome>,
}

pub(crate) struct Book {
    state: Arc<RwLock<State>>,
    jobs: mpsc::Sender<Job>,
    pub tip: watch::Receiver<Tip>,
    is_busy: watch::Receiver<bool>,
}

impl Book {
    /// Its writer ends when it is dropped.
    pub async fn open(database: Database) -> Result<Self, DatabaseError> {
        let writer = Writer {
            database,
            state: Arc::default(),
            tip: watch::Sender::default(),
            is_busy: watch::Sender::default(),
        };
        writer.catch_up().await?;
        let (jobs, queue) = mpsc::channel(BATCH);
        let book = Self {
            state: Arc::clone(&writer.state),
            jobs,
            tip: writer.tip.subscribe(),
            is_busy: writer.is_busy.subscribe(),
        };
        writer.start(queue);
        Ok(book)
    }

    pub fn state(&self) -> RwLockReadGuard<'_, State> {
        self.state.read().unwrap_or_else(PoisonError::into_inner)
    }

    /// Without items it only takes in what other processes have written.
    pub async fn write(&self, items: Vec<Item>) -> Outcome {
        let (answer, answered) = oneshot::channel();
        drop(self.jobs.send(Job { items, answer }).await);
        answered
            .await
            .unwrap_or_else(|_| Err(Rule::Unavailable.because("the server's writer has stopped")))
    }

    /// Waits until no command waits for it.
    pub async fn idle(&self) {
        drop(self.is_busy.clone().wait_for(|is_busy| !is_busy).await);
    }

    pub async fn stopped(&self) {
        self.jobs.closed().await;
    }
}

struct Writer {
    database: Database,
    state: Arc<RwLock<State>>,
    tip: watch::Sender<Tip>,
    is_busy: watch::Sender<bool>,
}

/// What comes of some jobs, if the log ends where it did when they were decided.
struct Plan {
    outcomes: Vec<Outcome>,
    /// Each with its aggregate's place.
    new: Vec<(usize, Decided)>,
    /// None if nothing is new, or once they are being run.
    statements: Option<Statements>,
    /// Afterwards.
    tip: Tip,
}

/// Jobs that were taken from the queue, with their plan if they have one.
#[derive(Default)]
struct Batch {
    jobs: Vec<Job>,
    plan: Option<Plan>,
}

impl Writer {
    /// Not part of an `async fn`, which would have every crate that opens a hub compile the writer anew.
    fn start(self, queue: mpsc::Receiver<Job>) {
        tokio::spawn(self.run(queue));
    }

    async fn run(self, mut queue: mpsc::Receiver<Job>) {
        let mut next = Batch::default();
        loop {
            let Batch { mut jobs, plan } = std::mem::take(&mut next);
            if jobs.is_empty() {
                self.is_busy.send_replace(!queue.is_empty());
                if queue.recv_many(&mut jobs, BATCH).await == 0 {
                    return;
                }
                self.is_busy.send_replace(true);
            }
            let mut outcomes = self.write(&jobs, plan, &mut queue, &mut next).await;
            for _ in 1..TRIES {
                if outcomes.as_ref().is_err_and(DatabaseError::is_conflict) {
                    outcomes = self.write(&jobs, None, &mut queue, &mut next).await;
                }
            }
            let outcomes = outcomes.unwrap_or_else(|error| vec![Err(error.into()); jobs.len()]);
            for (job, outcome) in jobs.into_iter().zip(outcomes) {
                drop(job.answer.send(outcome));
            }
        }
    }

    /// Stores a batch, and meanwhile gathers the next. That keeps its plan only if this one is stored.
    async fn write(
        &self,
        jobs: &[Job],
        plan: Option<Plan>,
        queue: &mut mpsc::Receiver<Job>,
        next: &mut Batch,
    ) -> Result<Vec<Outcome>, DatabaseError> {
        let mut plan = match plan {
            Some(plan) => plan,
            None => self.plan(jobs, None).await?,
        };
        let Some(statements) = plan.statements.take() else {
            return Ok(plan.outcomes);
        };
        // a task of its own, which deciding does not hold up
        let database = self.database.clone();
        let mut storing =
            tokio::spawn(async move { database.commit(Service::Events, statements).await });
        let mut ahead = None;
        let stored = tokio::select! {
            biased;
            () = gather(queue, &mut next.jobs) => {
                // if that fails, it is tried again in its turn
                ahead = self.plan(&next.jobs, Some(&plan)).await.ok();
                storing.await
            }
            stored = &mut storing => stored,
        };
        stored.map_err(|_| sqlx::Error::WorkerCrashed)??;
        next.plan = ahead;
        self.publish(plan.new.into_iter().map(|(_, one)| one.aggregate), plan.tip);
        Ok(plan.outcomes)
    }

    /// Decides jobs behind the log, and behind a plan that is being stored.
    async fn plan(&self, jobs: &[Job], behind: Option<&Plan>) -> Result<Plan, DatabaseError> {
        let known = self.known(jobs, behind).await?;
        let (outcomes, new) = self.change(|state| {
            let earlier = behind.iter().flat_map(|plan| &plan.new);
            let earlier = earlier
                .map(|(_, one)| state.put(one.aggregate.clone()))
                .collect();
            let mut draft = Draft {
                state,
                known,
                new: Vec::new(),
                added: HashMap::new(),
                puts: Vec::new(),
            };
            let outcomes = jobs
                .iter()
                .map(|job| draft.all_or_none(&job.items))
                .collect();
            draft.state.undo(draft.puts);
            draft.state.undo(earlier);
            (outcomes, draft.new)
        });
        let tip = behind.map_or_else(|| self.tip.borrow().clone(), |plan| plan.tip.clone());
        let (statements, tip) = self.database.appendix(tip, &new)?;
        Ok(Plan {
            statements: (!new.is_empty()).then_some(statements),
            outcomes,
            new,
            tip,
        })
    }

    /// Which of the events are there already. The log may be ahead: by another process, or by a commit whose answer was lost.
    async fn known(
        &self,
        jobs: &[Job],
        behind: Option<&Plan>,
    ) -> Result<HashMap<Uuid, Event>, DatabaseError> {
        let ids: Vec<Uuid> = jobs
            .iter()
            .flat_map(|job| &job.items)
            .map(Item::id)
            .collect();
        // in SQLite the writing connection has the index in its cache, but is taken while a plan is being stored
        let service = behind.map_or(Service::Events, |_| Service::Feeds);
        loop {
            let tip = self.tip.borrow().clone();
            let found = self.database.known(service, &ids, tip.position).await?;
            if tip.position > 0 && found.iter().all(|entry| entry.tip() != tip) {
                return Err(DatabaseError::Shortened(tip.position));
            }
            // behind a plan the log is ahead by that plan, or else storing it fails
            let is_current =
                behind.is_some() || found.iter().all(|entry| entry.position <= tip.position);
            if is_current || !self.catch_up().await? {
                let wanted: HashSet<&Uuid> = behind.iter().flat_map(|_| &ids).collect();
                let planned = behind
                    .iter()
                    .flat_map(|plan| &plan.new)
                    .map(|(_, one)| &one.event);
                let planned = planned
                    .filter(|event| wanted.contains(&event.event_id))
                    .cloned();
                let all = found.iter().map(Entry::event).chain(planned.map(Ok));
                return all
                    .map(|event| event.map(|event| (event.event_id, event)))
                    .collect();
            }
        }
    }

    /// Says whether there was anything new.
    async fn catch_up(&self) -> Result<bool, DatabaseError> {
        let position = self.tip.borrow().position;
        let (changed, tip) = self.database.snapshots(position).await?;
        let is_new = !changed.is_empty();
        self.publish(changed, tip);
        Ok(is_new)
    }

    fn publish(&self, changed: impl IntoIterator<Item = folkmoot_commons::Aggregate>, tip: Tip) {
        self.change(|state| changed.into_iter().for_each(|one| drop(state.put(one))));
        self.tip.send_replace(tip);
    }

    fn change<T>(&self, change: impl FnOnce(&mut State) -> T) -> T {
        change(&mut self.state.write().unwrap_or_else(PoisonError::into_inner))
    }
}

/// Takes jobs from the queue until they are worth deciding ahead. It may be dropped at any time.
async fn gather(queue: &mut mpsc::Receiver<Job>, jobs: &mut Vec<Job>) {
    while jobs.len() < BATCH && jobs.iter().map(|job| job.items.len()).sum::<usize>() < AHEAD {
        if queue.recv_many(jobs, BATCH - jobs.len()).await == 0 {
            std::future::pending().await
        }
    }
}

impl Item {
    fn id(&self) -> Uuid {
        match self {
            Self::Own(command, _) => command.event_id,
            Self::Copy(event) => event.event_id,
        }
    }
}

/// The state as it would be.
struct Draft<'s> {
    state: &'s mut State,
    known: HashMap<Uuid, Event>,
    /// Each with its aggregate's place.
    new: Vec<(usize, Decided)>,
    /// Where in `new` an event is.
    added: HashMap<Uuid, usize>,
    puts: Vec<Undo>,
}

impl Draft<'_> {
    fn all_or_none(&mut self, items: &[Item]) -> Outcome {
        let before = self.new.len();
        let outcome: Outcome = items.iter().map(|item| self.add(item)).collect();
        if outcome.is_err() {
            self.state.undo(self.puts.split_off(before));
            for (_, undone) in self.new.drain(before..) {
                self.added.remove(&undone.event.event_id);
            }
        }
        outcome
    }

    fn add(&mut self, item: &Item) -> Result<Event, Refusal> {
        let added = self
            .added
            .get(&item.id())
            .map(|nth| &self.new[*nth].1.event);
        if let Some(known) = added.or_else(|| self.known.get(&item.id())) {
            let is_the_same = match item {
                Item::Own(command, _) => command.statement() == known.command().statement(),
                Item::Copy(event) => event == known,
            };
            ensure!(
                is_the_same,
                KeyReused,
                "this idempotency key made event {}, which says something else",
                known.event_id
            );
            return Ok(known.clone());
        }
        let decided = match item {
            Item::Own(command, now) => decide(self.state, command, *now)?,
            Item::Copy(event) => replay(self.state, event)?,
        };
        let event = decided.event.clone();
        let place = self
            .state
            .place(event.aggregate_id)
            .unwrap_or(self.state.all().len());
        self.puts.push(self.state.put(decided.aggregate.clone()));
        self.added.insert(event.event_id, self.new.len());
        self.new.push((place, decided));
        Ok(event)
    }
}
