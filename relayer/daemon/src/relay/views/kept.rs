//! What was learnt about groups, as the database keeps it: so that a start reads only what has changed since.
//!
//! It goes into the database in the same transaction as the cursor: whatever is kept of a group is as of the blocks that
//! were read by then, or of later ones. What an event has touched is forgotten until it was read again.

use std::collections::BTreeSet;

use folkmoot_store::{Group, PageRequest, Repository, StoreError};
use serde::{Deserialize, Serialize};
use tracing::{info, warn};

use super::{Known, Views};
use crate::duty::{Context, DutyError};
use crate::relay::Roll;

/// Another version may have another idea of what there is to know. Raise the suffix when that changes within a version.
const PROGRAM: &str = concat!(env!("CARGO_PKG_VERSION"), "+2");
/// Groups read of the database at once.
const PAGE: u32 = 500;

/// How far the database knows what was learnt.
#[derive(Debug, Default)]
pub(super) struct Kept {
    /// Groups of which it does.
    groups: BTreeSet<String>,
    /// Groups that were read and are not written down yet.
    fresh: BTreeSet<String>,
    /// Whether it was asked what it knows; what else there is in it holds no more.
    is_sorted: bool,
}

impl Kept {
    /// A group was read.
    pub(super) fn learn(&mut self, group: &str) {
        self.fresh.insert(group.to_owned());
    }
}

/// What the database is to be told, together with the cursor.
#[derive(Debug, Default)]
pub(in crate::relay) struct Learnt {
    forgets_all: bool,
    forgotten: Vec<String>,
    groups: Vec<Group>,
}

impl Learnt {
    /// Whether there is nothing to tell.
    pub(in crate::relay) fn is_empty(&self) -> bool {
        !self.forgets_all && self.forgotten.is_empty() && self.groups.is_empty()
    }

    /// Tells it.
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

/// A group as it is written down.
#[derive(Serialize)]
struct Written<'a> {
    program: &'a str,
    known: &'a Known,
    roll: &'a Roll,
}

/// The same as it is read.
#[derive(Deserialize)]
struct Record {
    program: String,
    known: Known,
    roll: Roll,
}

impl Views {
    /// What was learnt and lost since the database was told the last time.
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

    /// The database was told.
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

    /// Takes up what was learnt before a restart, of the groups that are signed for and those that they are linked with. To
    /// be called only if it still holds: the blocks since then are read.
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

/// All that is kept, by address.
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

/// A group as this version of the program has written it. One with unreadable proposals is read again: this build may
/// know them.
fn record(group: &Group) -> Option<Record> {
    let record: Record = serde_json::from_str(&group.knowledge).ok()?;
    (record.program == PROGRAM && record.known.newer.is_empty()).then_some(record)
}
