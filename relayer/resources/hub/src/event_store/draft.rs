//! Decides a batch's commands and replicas against the state, without changing it permanently.

use std::collections::HashMap;
use std::sync::Arc;

use chrono::{DateTime, Utc};
use folkmoot_commons::{
    Command, Decided, Event, Fact, Refusal, State, Undo, decide, ensure, replay,
};
use uuid::Uuid;

use super::eligibility::Eligibility;

/// The source of one event.
pub(super) enum Item {
    /// A command, with the time and the eligibility checks under which to decide it.
    Command(Command, DateTime<Utc>, Arc<Eligibility>),
    /// An event that another server has written.
    Replica(Event),
}

impl Item {
    pub fn fact(&self) -> &Fact {
        match self {
            Self::Command(command, ..) => &command.fact,
            Self::Replica(event) => &event.fact,
        }
    }

    fn aggregate_id(&self) -> Uuid {
        match self {
            Self::Command(command, ..) => command.aggregate_id,
            Self::Replica(event) => event.aggregate_id,
        }
    }

    pub fn id(&self) -> Uuid {
        match self {
            Self::Command(command, ..) => command.event_id,
            Self::Replica(event) => event.event_id,
        }
    }
}

/// New events, each with its aggregate's place.
pub(super) type Changes = Vec<(usize, Decided)>;

pub(super) type Outcome = Result<Vec<Event>, Refusal>;

/// Decides each job atomically, as if the `earlier` events had been committed. `known` has the jobs' events that already
/// exist.
///
/// Returns each job's outcome, and the new events. Returns `None` if an evicted aggregate can't be read.
pub(super) fn decide_all<'a>(
    state: &mut State,
    jobs: impl Iterator<Item = &'a [Item]> + Clone,
    known: HashMap<Uuid, Event>,
    earlier: &[(usize, Decided)],
) -> Option<(Vec<Outcome>, Changes)> {
    // An aggregate has the id of its first event, so it exists only if that event does.
    let (first, later): (Vec<&Item>, Vec<&Item>) = (jobs.clone().flatten())
        .filter(|item| !known.contains_key(&item.id()))
        .partition(|item| item.id() == item.aggregate_id());
    state.assume_absent(first.iter().map(|item| item.id()));
    let failures = state.archive_failures();
    let changed = earlier.iter().filter(|(_, one)| one.event.version > 1);
    state.prefetch(
        (changed.map(|(_, one)| one.event.aggregate_id))
            .chain(later.iter().map(|item| item.aggregate_id()))
            .chain(first.iter().flat_map(|item| item.fact().references())),
    );
    if state.archive_failures() > failures {
        return None;
    }
    let earlier = earlier
        .iter()
        .map(|(_, one)| state.put(one.aggregate.clone()))
        .collect();
    let mut draft = Draft {
        state,
        known,
        new: Vec::new(),
        added: HashMap::new(),
        undo_log: Vec::new(),
    };
    let outcomes = jobs.map(|items| draft.add_atomically(items)).collect();
    draft.state.undo(draft.undo_log);
    draft.state.undo(earlier);
    (draft.state.archive_failures() == failures).then_some((outcomes, draft.new))
}

/// The state with a batch's changes applied, and the records needed to undo them.
struct Draft<'s> {
    state: &'s mut State,
    known: HashMap<Uuid, Event>,
    new: Changes,
    /// Maps an event's id to its index in `new`.
    added: HashMap<Uuid, usize>,
    undo_log: Vec<Undo>,
}

impl Draft<'_> {
    fn add_atomically(&mut self, items: &[Item]) -> Outcome {
        let before = self.new.len();
        let outcome: Outcome = items.iter().map(|item| self.add(item)).collect();
        if outcome.is_err() {
            self.state.undo(self.undo_log.split_off(before));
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
            let is_same = match item {
                Item::Command(command, ..) => command.statement() == known.command().statement(),
                Item::Replica(event) => event == known,
            };
            ensure!(
                is_same,
                KeyReused,
                "idempotency-key-reused",
                event = known.event_id
            );
            return Ok(known.clone());
        }
        let decided = match item {
            Item::Command(command, now, eligibility) => {
                let decided = decide(self.state, command, *now)?;
                eligibility.check(self.state, &decided.aggregate)?;
                decided
            }
            Item::Replica(event) => replay(self.state, event)?,
        };
        let event = decided.event.clone();
        let place = self
            .state
            .place(event.aggregate_id)
            .unwrap_or(self.state.len());
        self.undo_log
            .push(self.state.put(decided.aggregate.clone()));
        self.added.insert(event.event_id, self.new.len());
        self.new.push((place, decided));
        Ok(event)
    }
}
