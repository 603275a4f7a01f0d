//! Storage with an undo log.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use cosmwasm_std::{Order, Record, Storage};

use super::layer::{Changes, overlaid};
use super::table::Table;
use crate::chain::persistence::database::Database;

/// The state of the chain: the writes of the open block on top of the state after the last one.
///
/// The [`Journal`] keeps the values that the writes replaced, so that undoing a transaction costs
/// what it touched and never a copy of the state.
#[derive(Debug)]
pub struct Store {
    table: Table,
    changes: Changes,
    journal: Rc<Journal>,
}

/// A key and its previous value.
type Replaced = (Vec<u8>, Option<Vec<u8>>);

/// The undo log: the values that writes have replaced, oldest first.
#[derive(Debug, Default)]
pub struct Journal {
    replaced: RefCell<Vec<Replaced>>,
    paused: Cell<bool>,
    hides_changes: Cell<bool>,
}

impl Journal {
    /// Returns a savepoint for [`Self::undo`].
    pub fn mark(&self) -> usize {
        self.replaced.borrow().len()
    }

    /// Undoes every write since `mark` was taken.
    pub fn undo(&self, storage: &mut dyn Storage, mark: usize) {
        let undone = {
            let mut replaced = self.replaced.borrow_mut();
            let keep = mark.min(replaced.len());
            replaced.split_off(keep)
        };
        self.paused.set(true);
        for (key, value) in undone.into_iter().rev() {
            match value {
                Some(value) => storage.set(&key, &value),
                None => storage.remove(&key),
            }
        }
        self.paused.set(false);
    }

    /// Runs `read` on the state after the last block. It must write nothing.
    pub fn without_open_block<T>(&self, read: impl FnOnce() -> T) -> T {
        self.hides_changes.set(true);
        let result = read();
        self.hides_changes.set(false);
        result
    }

    /// Clears the log, which makes every write final.
    fn settle(&self) {
        self.replaced.borrow_mut().clear();
    }

    fn record(&self, key: &[u8], value: Option<Vec<u8>>) {
        if !self.paused.get() {
            self.replaced.borrow_mut().push((key.to_vec(), value));
        }
    }
}

impl Store {
    pub fn new(database: Rc<Database>) -> Self {
        Self {
            table: Table::new(database),
            changes: Changes::default(),
            journal: Rc::default(),
        }
    }

    pub fn journal(&self) -> Rc<Journal> {
        Rc::clone(&self.journal)
    }

    /// The whole state, ordered by key.
    pub fn records(&self) -> impl Iterator<Item = Record> + '_ {
        self.range(None, None, Order::Ascending)
    }

    /// The size of the open block's writes, in bytes.
    pub(crate) fn changed_bytes(&self) -> usize {
        let changes = self.changes.borrow();
        let sizes = changes.iter();
        let sizes = sizes.map(|(key, value)| key.len() + value.as_ref().map_or(0, Vec::len));
        sizes.sum()
    }

    /// Flushes the open block's writes to the database. They can no longer be undone.
    pub fn apply(&mut self) {
        for (key, value) in self.changes.take() {
            self.table.put(key, value);
        }
        self.journal.settle();
    }

    /// Drops the open block's writes.
    pub fn discard(&mut self) {
        self.changes.take();
        self.journal.settle();
    }

    /// Drops everything that is held in memory, after the database has rolled back.
    pub fn reload(&mut self) {
        self.discard();
        self.table.clear_cache();
    }

    /// Replaces the whole state.
    pub fn replace(&mut self, state: impl IntoIterator<Item = Record>) {
        self.discard();
        self.table.clear();
        for (key, value) in state {
            self.table.put(key, Some(value));
        }
    }

    fn change(&mut self, key: &[u8], value: Option<Vec<u8>>) {
        let before = self.changes.get_mut().insert(key.to_vec(), value);
        let before = before.unwrap_or_else(|| self.table.get(key));
        self.journal.record(key, before);
    }
}

impl Storage for Store {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        if self.journal.hides_changes.get() {
            return self.table.get(key);
        }
        let changed = self.changes.borrow().get(key).cloned();
        changed.unwrap_or_else(|| self.table.get(key))
    }

    fn range<'a>(
        &'a self,
        start: Option<&[u8]>,
        end: Option<&[u8]>,
        order: Order,
    ) -> Box<dyn Iterator<Item = Record> + 'a> {
        let below = Box::new(self.table.range(start, end, order));
        if self.journal.hides_changes.get() {
            return below;
        }
        overlaid(&self.changes, below, (start, end), order)
    }

    fn set(&mut self, key: &[u8], value: &[u8]) {
        self.change(key, Some(value.to_vec()));
    }

    fn remove(&mut self, key: &[u8]) {
        self.change(key, None);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn store() -> Store {
        Store::new(Rc::new(Database::in_memory().unwrap()))
    }

    #[test]
    fn undo_restores_to_the_mark_and_no_further() {
        let mut store = store();
        let journal = store.journal();
        store.set(b"a", b"1");
        let mark = journal.mark();
        store.set(b"a", b"2");
        store.set(b"b", b"3");
        store.remove(b"a");
        journal.undo(&mut store, mark);
        let records: Vec<Record> = store.records().collect();
        assert_eq!(records, [(b"a".to_vec(), b"1".to_vec())]);
        journal.undo(&mut store, 0);
        assert_eq!(store.records().count(), 0);
    }

    #[test]
    fn empty_and_reversed_ranges_yield_nothing() {
        let mut store = store();
        store.set(b"k", b"v");
        store.apply();
        assert_eq!(
            store
                .range(Some(b"z"), Some(b"a"), Order::Ascending)
                .count(),
            0
        );
        assert_eq!(
            store
                .range(Some(b"k"), Some(b"k"), Order::Ascending)
                .count(),
            0
        );
        assert_eq!(store.range(None, None, Order::Descending).count(), 1);
    }
}
