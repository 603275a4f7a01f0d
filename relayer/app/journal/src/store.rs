//! The storage interface, and the hash chain logic that its implementations share.

pub(crate) mod location;
pub(crate) mod rows;
mod seats_row;
pub(crate) mod sql;

use std::collections::HashSet;

use async_trait::async_trait;

use crate::error::JournalError;
use crate::event::{Entry, Event, Hash};

/// The number of entries to read in one query.
pub(crate) const PAGE_SIZE: u32 = 2_000;

/// One stored part of a group's read model.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Row {
    /// The name of the part, such as `seats` or `proposals/7`.
    pub part: String,
    /// The part's data, as JSON.
    pub body: String,
}

/// A journal's storage. Several processes may use the same store concurrently.
#[async_trait]
pub trait Store: Send + Sync {
    /// Appends the events whose keys are new, and saves the cursor if one is given, in one durable transaction. Returns
    /// the number of new events.
    async fn append(&self, events: &[Event], cursor: Option<&str>) -> Result<usize, JournalError>;

    /// Like [`Store::append`], for events that the chain can supply again. A power cut may undo the whole
    /// transaction, unless a durable one has followed it.
    async fn append_unsynced(&self, events: &[Event], cursor: &str) -> Result<usize, JournalError> {
        self.append(events, Some(cursor)).await
    }

    /// Returns up to `limit` entries after a position, in order.
    async fn entries(&self, after: u64, limit: u32) -> Result<Vec<Entry>, JournalError>;

    /// Returns the most recently saved cursor.
    async fn cursor(&self) -> Result<Option<String>, JournalError>;

    /// Saves rows that were read at `position`, without overwriting any that were read later. If `whole` is true, the
    /// stream's other rows up to that position are deleted.
    async fn save(
        &self,
        stream: &str,
        position: u64,
        rows: &[Row],
        whole: bool,
    ) -> Result<(), JournalError>;

    /// Returns all rows of a stream.
    async fn rows(&self, stream: &str) -> Result<Vec<Row>, JournalError>;
}

/// Recomputes the whole hash chain, and returns the last position and hash. Record them elsewhere to detect later
/// whether the log was truncated or rewritten.
///
/// # Errors
/// An event was changed or removed.
pub async fn verify(store: &dyn Store) -> Result<(u64, Hash), JournalError> {
    let mut last = (0, Hash::default());
    loop {
        let entries = store.entries(last.0, PAGE_SIZE).await?;
        if entries.is_empty() {
            return Ok(last);
        }
        for entry in entries {
            let expected = Entry::behind(last, entry.body);
            last = (entry.position, entry.hash);
            if last != (expected.position, expected.hash) {
                return Err(JournalError::Altered {
                    position: expected.position,
                });
            }
        }
    }
}

/// Chains the events whose keys are not `known` onto the `last` entry. Returns each new entry with its key.
pub(crate) fn chain_new_events(
    events: &[Event],
    known: &[String],
    mut last: (u64, Hash),
) -> Result<Vec<(String, Entry)>, JournalError> {
    let mut known: HashSet<&str> = known.iter().map(String::as_str).collect();
    let mut new = Vec::new();
    for event in events {
        if known.insert(&event.key) {
            let entry = Entry::behind(last, serde_json::to_string(event)?);
            last = (entry.position, entry.hash);
            new.push((event.key.clone(), entry));
        }
    }
    Ok(new)
}

pub(crate) fn hash_at(position: u64, bytes: Vec<u8>) -> Result<Hash, JournalError> {
    bytes
        .try_into()
        .map_err(|_| JournalError::Altered { position })
}
