//! Reads the model from the journal alone, for commands that must work while the chain is stopped.

use std::collections::BTreeMap;

use super::cursor::Cursor;
use super::group::FollowedGroup;
use crate::error::JournalError;
use crate::model::Model;
use crate::store::{PAGE_SIZE, Store};

impl Model {
    /// Returns the groups as the journal last stored them. It replays every event, and writes nothing.
    ///
    /// # Errors
    /// The journal can't be read.
    pub async fn stored(store: &dyn Store) -> Result<Self, JournalError> {
        let mut model = Self::default();
        if let Some(kept) = store.cursor().await? {
            model.now = serde_json::from_slice::<Cursor>(kept.as_bytes())?.now();
        }
        let mut groups = BTreeMap::<String, FollowedGroup>::new();
        loop {
            let entries = store.entries(model.position, PAGE_SIZE).await?;
            for entry in &entries {
                let event = entry.event()?;
                if !event.stream.is_empty() && !groups.contains_key(&event.stream) {
                    let rows = store.rows(&event.stream).await?;
                    groups.insert(event.stream.clone(), FollowedGroup::load(rows, false));
                }
                if event.stream.is_empty() {
                    for group in groups.values_mut() {
                        group.apply(entry.position, &event);
                    }
                } else if let Some(group) = groups.get_mut(&event.stream) {
                    group.apply(entry.position, &event);
                }
                model.position = entry.position;
            }
            if entries.len() < PAGE_SIZE as usize {
                break;
            }
        }
        let read = groups
            .into_iter()
            .filter_map(|(address, mut group)| Some((address, group.shared()?)));
        model.groups = read.collect();
        Ok(model)
    }
}
