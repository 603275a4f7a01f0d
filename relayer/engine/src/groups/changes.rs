//! Tracks how the group cache differs from its copy in the database.

use std::collections::BTreeSet;

use folkmoot_store::{Group, Repository, StoreError};

/// Which cached groups the database has.
#[derive(Debug, Default)]
pub(super) struct SaveState {
    /// Groups that are saved.
    pub(super) groups: BTreeSet<String>,
    /// Groups that were read but aren't saved yet.
    pub(super) fresh: BTreeSet<String>,
    /// Whether `groups` reflects the database. Until it does, the database's rows are invalid.
    pub(super) is_synced: bool,
}

impl SaveState {
    pub(super) fn learn(&mut self, group: &str) {
        self.fresh.insert(group.to_owned());
    }
}

/// Changes to write to the database together with the cursor.
#[derive(Debug, Default)]
pub(crate) struct CacheChanges {
    pub(super) clears_all: bool,
    pub(super) deleted: Vec<String>,
    pub(super) groups: Vec<Group>,
}

impl CacheChanges {
    pub(crate) fn is_empty(&self) -> bool {
        !self.clears_all && self.deleted.is_empty() && self.groups.is_empty()
    }

    pub(crate) async fn write(&self, store: &mut dyn Repository) -> Result<(), StoreError> {
        let mut table = store.groups();
        if self.clears_all {
            table.forget_all().await?;
        }
        for group in &self.deleted {
            table.forget(group).await?;
        }
        for group in &self.groups {
            table.keep(group).await?;
        }
        Ok(())
    }
}
