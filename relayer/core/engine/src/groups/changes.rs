//! Tracks how the group cache differs from its copy in the database.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_protocol::seats::SeatTable;
use folkmoot_store::{Group, Repository, StoreError};

/// Which cached groups the database has.
#[derive(Debug, Default)]
pub(super) struct SaveState {
    /// Groups that are saved.
    pub(super) groups: BTreeSet<String>,
    /// Groups that were read but aren't saved yet.
    pub(super) fresh: BTreeSet<String>,
    /// The saved seats. They outlast a group's entry in `groups`.
    pub(super) seats: BTreeMap<String, SeatTable>,
    /// Whether an earlier process may have left the seats of groups that have no entry.
    pub(super) has_unused_seats: bool,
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
    pub(super) clears_unused_seats: bool,
    pub(super) deleted: Vec<String>,
    pub(super) groups: Vec<GroupChange>,
}

/// A group's entry, and the seats that differ from the saved ones.
#[derive(Debug)]
pub(super) struct GroupChange {
    pub(super) entry: Group,
    /// All seats, as the database has them afterwards.
    pub(super) seats: SeatTable,
    /// Whether `chunks` has all seats, and replaces any that are saved.
    pub(super) replaces_seats: bool,
    /// The changed chunks as JSON, by number.
    pub(super) chunks: Vec<(u32, String)>,
}

impl CacheChanges {
    pub(crate) fn is_empty(&self) -> bool {
        !self.clears_all
            && !self.clears_unused_seats
            && self.deleted.is_empty()
            && self.groups.is_empty()
    }

    pub(crate) async fn write(&self, store: &mut dyn Repository) -> Result<(), StoreError> {
        let mut table = store.groups();
        if self.clears_all {
            table.forget_all().await?;
        }
        if self.clears_unused_seats {
            table.forget_unused_seats().await?;
        }
        for group in &self.deleted {
            table.forget(group).await?;
        }
        for group in &self.groups {
            let address = &group.entry.address;
            table.keep(&group.entry).await?;
            if group.replaces_seats {
                table.forget_seats(address).await?;
            }
            for (number, seats) in &group.chunks {
                table.keep_seats(address, *number, seats).await?;
            }
        }
        Ok(())
    }
}
