//! The one writer. All that waits is decided in turn and made durable together; nobody sees any of it before.

use std::collections::HashMap;
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard};

use chrono::{DateTime, Utc};
use folkmoot_commons::{
    Command, Decided, Event, Refusal, Rule, State, Undo, decide, ensure, replay,
};
use tokio::sync::{mpsc, oneshot, watch};
use uuid::Uuid;

use crate::database::{Database, DatabaseError};
use crate::log::Tip;

/// Jobs in one transaction.
const BATCH: usize = 256;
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
}

impl Book {
    /// Its writer ends when it is dropped.
    pub async fn open(database: Database) -> Result<Self, DatabaseError> {
        let writer = Writer {
            database,
            state: Arc::default(),
            tip: watch::Sender::default(),
        };
        writer.catch_up().await?;
        let (jobs, queue) = mpsc::channel(BATCH);
        let book = Self {
            state: Arc::clone(&writer.state),
            jobs,
            tip: writer.tip.subscribe(),
        };
        tokio::spawn(writer.run(queue));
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

    pub async fn stopped(&self) {
        self.jobs.closed().await;
    }
}

struct Writer {
    database: Database,
    state: Arc<RwLock<State>>,
    tip: watch::Sender<Tip>,
}

impl Writer {
    async fn run(self, mut queue: mpsc::Receiver<Job>) {
        let mut jobs = Vec::new();
        while queue.recv_many(&mut jobs, BATCH).await > 0 {
            let mut outcomes = self.write(&jobs).await;
            for _ in 1..TRIES {
                if outcomes.as_ref().is_err_and(DatabaseError::is_conflict) {
                    outcomes = self.write(&jobs).await;
                }
            }
            let outcomes = outcomes.unwrap_or_else(|error| vec![Err(error.into()); jobs.len()]);
            for (job, outcome) in jobs.drain(..).zip(outcomes) {
                drop(job.answer.send(outcome));
            }
        }
    }

    async fn write(&self, jobs: &[Job]) -> Result<Vec<Outcome>, DatabaseError> {
        let known = self.known(jobs).await?;
        let (outcomes, new) = self.change(|state| {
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
            (outcomes, draft.new)
        });
        if !new.is_empty() {
            let tip = self.tip.borrow().clone();
            let tip = self.database.append(tip, &new).await?;
            self.publish(new.into_iter().map(|(_, one)| one.aggregate), tip);
        }
        Ok(outcomes)
    }

    /// Which of the events are there already. The log may be ahead: by another process, or by a commit whose answer was lost.
    async fn known(&self, jobs: &[Job]) -> Result<HashMap<Uuid, Event>, DatabaseError> {
        let ids: Vec<Uuid> = jobs
            .iter()
            .flat_map(|job| &job.items)
            .map(Item::id)
            .collect();
        loop {
            let tip = self.tip.borrow().clone();
            let found = self.database.known(&ids, tip.position).await?;
            if tip.position > 0 && found.iter().all(|entry| entry.tip() != tip) {
                return Err(DatabaseError::Shortened(tip.position));
            }
            if found.iter().all(|entry| entry.position <= tip.position) || !self.catch_up().await? {
                return found
                    .iter()
                    .map(|entry| entry.event().map(|event| (event.event_id, event)))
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
