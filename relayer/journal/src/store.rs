//! Where the journal is kept.

use std::collections::HashSet;

use async_trait::async_trait;

use crate::error::JournalError;
use crate::event::{Entry, Event, Hash};

/// Entries that are read at once.
pub(crate) const PAGE: u32 = 2_000;

/// A part of a group's read model.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Row {
    /// Its name, such as `seats` or `proposals/7`.
    pub part: String,
    /// Its JSON.
    pub body: String,
}

/// A journal's storage. Several processes may use one at a time.
#[async_trait]
pub trait Store: Send + Sync {
    /// Appends those of the events whose keys are new, and keeps the cursor if there is one: all of it durably, or nothing.
    /// Says how many were new.
    async fn append(&self, events: &[Event], cursor: Option<&str>) -> Result<usize, JournalError>;

    /// Entries behind a position, in order.
    async fn entries(&self, after: u64, limit: u32) -> Result<Vec<Entry>, JournalError>;

    /// The cursor that was kept last.
    async fn cursor(&self) -> Result<Option<String>, JournalError>;

    /// Keeps rows that were read behind a position, but none over one that was read later. If they are `whole`, the stream has
    /// no other older ones afterwards.
    async fn save(
        &self,
        stream: &str,
        position: u64,
        rows: &[Row],
        whole: bool,
    ) -> Result<(), JournalError>;

    /// A stream's rows.
    async fn rows(&self, stream: &str) -> Result<Vec<Row>, JournalError>;
}

/// Computes the whole chain of hashes again. Gives the last position and hash: whoever notes them elsewhere can tell later
/// that nothing was cut off or written anew.
///
/// # Errors
/// An event was changed, or taken out.
pub async fn verify(store: &dyn Store) -> Result<(u64, Hash), JournalError> {
    let mut last = (0, Hash::default());
    loop {
        let entries = store.entries(last.0, PAGE).await?;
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

/// The entries, with their keys, that events not yet known make behind the last one.
pub(crate) fn chained(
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
