//! Saves the group cache in the database, so that a restart reads only what has changed.
//!
//! The cache is saved in the same transaction as the cursor, so a saved group is at least as recent as the cursor. A
//! group that an event touched is deleted from the database until it has been read again.

use std::collections::BTreeSet;

use folkmoot_store::{Group, PageRequest, Repository, StoreError};
use serde::{Deserialize, Serialize};
use tracing::{info, warn};

use super::{Known, Views};
use crate::duty::{Context, DutyError};
use crate::relay::Roll;

/// Another version may cache different facts. Raise the suffix when they change within a version.
const PROGRAM: &str = concat!(env!("CARGO_PKG_VERSION"), "+2");
const PAGE: u32 = 500;

/// Which cached groups the database has.
#[derive(Debug, Default)]
pub(super) struct Kept {
    /// Groups that are saved.
    groups: BTreeSet<String>,
    /// Groups that were read but aren't saved yet.
    fresh: BTreeSet<String>,
    /// Whether `groups` reflects the database. Until it does, the database's rows are invalid.
    is_sorted: bool,
}

impl Kept {
    pub(super) fn learn(&mut self, group: &str) {
        self.fresh.insert(group.to_owned());
    }
}

/// Changes to write to the database together with the cursor.
#[derive(Debug, Default)]
pub(in crate::relay) struct Learnt {
    forgets_all: bool,
    forgotten: Vec<String>,
    groups: Vec<Group>,
}

impl Learnt {
    pub(in crate::relay) fn is_empty(&self) -> bool {
        !self.forgets_all && self.forgotten.is_empty() && self.groups.is_empty()
    }

    pub(in crate::relay) async fn write(
        &self,
        store: &mut dyn Repository,
    ) -> Result<(), StoreError> {
        let mut book = store.groups();
        if self.forgets_all {
            book.forget_all().await?;
        }
        for group in &self.forgotten {
            book.forget(group).await?;
        }
        for group in &self.groups {
            book.keep(group).await?;
        }
        Ok(())
    }
}

/// A group's saved form, for writing.
#[derive(Serialize)]
struct Written<'a> {
    program: &'a str,
    known: &'a Known,
    roll: &'a Roll,
}

/// A group's saved form, for reading.
#[derive(Deserialize)]
struct Record {
    program: String,
    known: Known,
    roll: Roll,
}

impl Views {
    /// Returns the changes since the last save.
    pub(in crate::relay) fn unsaved(&self, context: &Context) -> Learnt {
        let is_old = |group: &&String| {
            self.again.contains_key(*group)
                || self.readings.holds(group)
                || !self.followed.contains(*group)
        };
        let fresh = self.kept.fresh.iter().filter(|group| !is_old(group));
        Learnt {
            forgets_all: !self.kept.is_sorted,
            forgotten: self.kept.groups.iter().filter(&is_old).cloned().collect(),
            groups: fresh
                .filter_map(|group| self.written(context, group))
                .collect(),
        }
    }

    fn written(&self, context: &Context, group: &str) -> Option<Group> {
        let roll = context.rolls.of(group)?;
        let written = Written {
            program: PROGRAM,
            known: self.groups.get(group)?,
            roll: &roll,
        };
        match serde_json::to_string(&written) {
            Ok(knowledge) => Some(Group {
                address: group.to_owned(),
                knowledge,
            }),
            Err(error) => {
                warn!(group, %error, "what was learnt can't be written down: it is read anew at the next start");
                None
            }
        }
    }

    /// Records that the changes were saved.
    pub(in crate::relay) fn saved(&mut self, learnt: Learnt) {
        let kept = &mut self.kept;
        if learnt.forgets_all {
            kept.groups.clear();
        }
        kept.is_sorted = true;
        for group in &learnt.forgotten {
            kept.groups.remove(group);
        }
        for group in learnt.groups {
            kept.fresh.remove(&group.address);
            kept.groups.insert(group.address);
        }
    }

    /// Restores the saved state of the groups that this relayer signs for, and of their neighbours. Call this only if
    /// every block since the save will be read.
    pub(in crate::relay) async fn recall(&mut self, context: &Context) -> Result<(), DutyError> {
        let mut kept = read(context).await?;
        self.kept.groups = kept.iter().map(|group| group.address.clone()).collect();
        self.kept.is_sorted = true;
        let mut next = context.accounts.operated();
        while let Some(address) = next.pop() {
            let place = kept.binary_search_by(|group| group.address.cmp(&address));
            let found = place.ok().and_then(|place| record(&kept.remove(place)));
            let Some(Record { known, roll, .. }) = found else {
                self.follow(&address);
                continue;
            };
            if context.accounts.own(&address).is_some() {
                next.extend(known.neighbours.iter().cloned());
            }
            context.rolls.learn(&address, roll.sorted());
            self.followed.insert(address.clone());
            self.groups.insert(address, known);
        }
        info!(groups = self.groups.len(), "known from before");
        Ok(())
    }
}

/// Returns all saved groups, sorted by address.
async fn read(context: &Context) -> Result<Vec<Group>, StoreError> {
    let mut store = context.store.read().await?;
    let mut groups = Vec::new();
    let mut page = PageRequest::first(PAGE);
    loop {
        let part = store.groups().list(page).await?;
        groups.extend(part.items);
        match part.next {
            Some(mark) => page = page.after(mark),
            None => break,
        }
    }
    store.cancel().await?;
    groups.sort_by(|one, other| one.address.cmp(&other.address));
    Ok(groups)
}

/// Parses a group that this version saved. One with unreadable proposals is read again, because this build may know
/// them.
fn record(group: &Group) -> Option<Record> {
    let record: Record = serde_json::from_str(&group.knowledge).ok()?;
    (record.program == PROGRAM && record.known.newer.is_empty()).then_some(record)
}
