//! The state after the last block: a database table behind a bounded cache.

use std::cell::RefCell;
use std::collections::HashMap;
use std::rc::Rc;

use cosmwasm_std::{Order, Record};
use rusqlite::OptionalExtension;

use crate::chain::persistence::database::Database;

/// The cache is emptied when it holds about this many bytes.
const CACHE_BYTES: usize = 16 * 1024 * 1024;
/// The memory that a cache entry takes besides its key and value.
const ENTRY_OVERHEAD: usize = 128;
/// Most scans stop after a few records, so pages start small and double up to the maximum.
const FIRST_PAGE: u16 = 4;
const MAX_PAGE: u16 = 1024;
/// Sorts after every key: keys begin with a module's name or a two-byte length.
const AFTER_ALL_KEYS: &[u8] = &[u8::MAX; 4];

#[derive(Debug)]
pub struct Table {
    database: Rc<Database>,
    cache: RefCell<Cache>,
}

#[derive(Debug, Default)]
struct Cache {
    values: HashMap<Vec<u8>, Option<Vec<u8>>>,
    bytes: usize,
}

impl Cache {
    fn insert(&mut self, key: Vec<u8>, value: Option<Vec<u8>>) {
        if self.bytes > CACHE_BYTES {
            *self = Self::default();
        }
        self.bytes += ENTRY_OVERHEAD + key.len() + value.as_ref().map_or(0, Vec::len);
        self.values.insert(key, value);
    }
}

impl Table {
    pub fn new(database: Rc<Database>) -> Self {
        Self {
            database,
            cache: RefCell::default(),
        }
    }

    pub fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        if let Some(cached) = self.cache.borrow().values.get(key) {
            return cached.clone();
        }
        let value = self.database.read(|connection| {
            let mut select = connection.prepare_cached("SELECT value FROM state WHERE key = ?")?;
            select.query_row([key], |row| row.get(0)).optional()
        });
        self.cache.borrow_mut().insert(key.to_vec(), value.clone());
        value
    }

    /// Sets a value, or removes it if there is none.
    pub fn put(&self, key: Vec<u8>, value: Option<Vec<u8>>) {
        self.database.write(|connection| {
            match &value {
                Some(value) => connection
                    .prepare_cached("INSERT OR REPLACE INTO state VALUES (?, ?)")?
                    .execute([&key, value]),
                None => connection
                    .prepare_cached("DELETE FROM state WHERE key = ?")?
                    .execute([&key]),
            }
            .map(drop)
        });
        self.cache.borrow_mut().insert(key, value);
    }

    pub fn clear(&self) {
        let delete = "DELETE FROM state";
        self.database
            .write(|connection| connection.execute_batch(delete));
        self.clear_cache();
    }

    pub(crate) fn clear_cache(&self) {
        self.cache.take();
    }

    /// The records from `start` up to but excluding `end`, read a page at a time.
    pub fn range(
        &self,
        start: Option<&[u8]>,
        end: Option<&[u8]>,
        order: Order,
    ) -> impl Iterator<Item = Record> + use<'_> {
        let mut start = start.unwrap_or_default().to_vec();
        let mut end = end.unwrap_or(AFTER_ALL_KEYS).to_vec();
        let mut size = Some(FIRST_PAGE);
        let pages = std::iter::from_fn(move || {
            let limit = size?;
            let page = self.page(&start, &end, order, limit);
            let (last, _) = page.last()?;
            match order {
                Order::Ascending => start = [last.as_slice(), &[0]].concat(),
                Order::Descending => end.clone_from(last),
            }
            size = (page.len() == usize::from(limit)).then_some(MAX_PAGE.min(limit * 2));
            Some(page)
        });
        pages.flatten()
    }

    fn page(&self, start: &[u8], end: &[u8], order: Order, limit: u16) -> Vec<Record> {
        // The limit is applied in Rust, because as a parameter it would make SQLite plan the query on every call.
        let query = match order {
            Order::Ascending => "SELECT * FROM state WHERE key >= ? AND key < ? ORDER BY key",
            Order::Descending => "SELECT * FROM state WHERE key >= ? AND key < ? ORDER BY key DESC",
        };
        self.database.read(|connection| {
            let mut select = connection.prepare_cached(query)?;
            let rows = select.query_map([start, end], |row| row.try_into())?;
            rows.take(limit.into()).collect()
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_crosses_pages_in_both_directions() {
        let table = Table::new(Rc::new(Database::in_memory().unwrap()));
        for byte in 0..100 {
            table.put(vec![byte], Some(vec![]));
        }
        table.put(vec![50], None);
        let keys = |order| -> Vec<u8> {
            let found = table.range(Some(&[3]), Some(&[90]), order);
            found.map(|(key, _)| key[0]).collect()
        };
        let mut expected: Vec<u8> = (3..90).filter(|byte| *byte != 50).collect();
        assert_eq!(keys(Order::Ascending), expected);
        expected.reverse();
        assert_eq!(keys(Order::Descending), expected);
        assert_eq!(table.range(None, None, Order::Ascending).count(), 99);
    }
}
