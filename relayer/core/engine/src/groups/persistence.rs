//! Saves the group cache in the database, so that a restart reads only what has changed.
//!
//! The cache is saved in the same transaction as the cursor, so a saved group is at least as recent as the cursor. A
//! group that an event touched is deleted from the database until it has been read again. Its seats have rows of
//! their own, which stay, so that a change writes only the chunks of seats that it affects.

use folkmoot_api::msg::SeatView;
use folkmoot_protocol::seats::{SeatMap, SeatTable};
use folkmoot_rules::ProposalId;
use folkmoot_store::{Group, PageRequest, StoreError};
use serde::{Deserialize, Serialize};
use tracing::{info, warn};

use super::changes::{CacheChanges, GroupChange};
use super::{CachedGroup, GroupCache};
use crate::context::Context;
use crate::contract::Roster;
use crate::jobs::JobError;

/// Another version may cache different facts. Raise the suffix when they change within a version.
const PROGRAM: &str = concat!(env!("CARGO_PKG_VERSION"), "+6");
const PAGE: u32 = 500;

/// A group's saved form, for writing.
#[derive(Serialize)]
struct Written<'a> {
    program: &'a str,
    known: &'a CachedGroup,
    name: &'a str,
    newest: ProposalId,
    seat_count: usize,
}

/// A group's saved form, for reading.
#[derive(Deserialize)]
struct Record {
    program: String,
    known: CachedGroup,
    name: String,
    newest: ProposalId,
    seat_count: usize,
}

impl GroupCache {
    /// Returns the changes since the last save.
    pub(crate) fn unsaved(&self, context: &Context) -> CacheChanges {
        let is_old = |group: &&String| {
            self.stale.contains_key(*group)
                || self.loader.is_reading(group)
                || !self.followed.contains(*group)
        };
        let fresh = self.saved.fresh.iter().filter(|group| !is_old(group));
        CacheChanges {
            clears_all: !self.saved.is_synced,
            clears_unused_seats: self.saved.has_unused_seats,
            deleted: self.saved.groups.iter().filter(&is_old).cloned().collect(),
            groups: fresh
                .filter_map(|group| self.written(context, group))
                .collect(),
        }
    }

    fn written(&self, context: &Context, group: &str) -> Option<GroupChange> {
        let roster = context.rolls.of(group)?;
        let known = self.groups.get(group)?;
        let saved_seats = self.saved.seats.get(group).filter(|_| self.saved.is_synced);
        match change(known, &roster, group, saved_seats) {
            Ok(change) => Some(change),
            Err(error) => {
                warn!(group, %error, "can't save the group cache; the group will be reloaded at the next start");
                None
            }
        }
    }

    /// Records that the changes were saved.
    pub(crate) fn mark_saved(&mut self, changes: CacheChanges) {
        let saved = &mut self.saved;
        if changes.clears_all {
            saved.groups.clear();
            saved.seats.clear();
        }
        saved.has_unused_seats = false;
        saved.is_synced = true;
        for group in &changes.deleted {
            saved.groups.remove(group);
        }
        for group in changes.groups {
            let address = group.entry.address;
            saved.fresh.remove(&address);
            saved.seats.insert(address.clone(), group.seats);
            saved.groups.insert(address);
        }
    }

    /// Makes the next save replace everything that another process has saved.
    pub(crate) fn forget_saved(&mut self) {
        self.saved.is_synced = false;
        self.saved.fresh = self.groups.keys().cloned().collect();
    }

    /// Restores the saved state of the groups that this relayer signs for, and of their neighbours. Call this only if
    /// every block since the save will be read.
    pub(crate) async fn restore(&mut self, context: &Context) -> Result<(), JobError> {
        let mut saved = read(context).await?;
        self.saved.groups = saved.iter().map(|group| group.address.clone()).collect();
        self.saved.is_synced = true;
        self.saved.has_unused_seats = true;
        let mut next = context.accounts.operated();
        while let Some(address) = next.pop() {
            let position = saved.binary_search_by(|group| group.address.cmp(&address));
            let found = position
                .ok()
                .and_then(|position| parse_saved_group(&saved.remove(position)));
            let found = match found {
                Some(record) => with_seats(context, &address, record).await?,
                None => None,
            };
            let Some(Record {
                known,
                name,
                newest,
                ..
            }) = found
            else {
                self.follow(&address);
                continue;
            };
            if context.accounts.own(&address).is_some() {
                next.extend(known.neighbours.iter().cloned());
            }
            let is_house = !known.reviewed.is_empty();
            (context.accounts).note_links(&address, &known.neighbours, is_house);
            let roster = Roster::new(name, newest, known.seats.clone());
            context.rolls.insert(&address, roster);
            self.saved
                .seats
                .insert(address.clone(), known.seats.clone());
            self.followed.insert(address.clone());
            self.groups.insert(address, known);
        }
        info!(groups = self.groups.len(), "restored groups from the cache");
        Ok(())
    }
}

/// Serializes a group, with the seats that differ from `saved_seats`.
fn change(
    known: &CachedGroup,
    roster: &Roster,
    address: &str,
    saved_seats: Option<&SeatTable>,
) -> Result<GroupChange, serde_json::Error> {
    let seats = known.seats.map();
    let written = Written {
        program: PROGRAM,
        known,
        name: &roster.name,
        newest: roster.newest,
        seat_count: seats.len(),
    };
    let no_seats = SeatMap::default();
    let mut chunks = Vec::new();
    for number in seats.changed_chunks(saved_seats.map_or(&no_seats, SeatTable::map)) {
        chunks.push((number, serde_json::to_string(seats.chunk(number))?));
    }
    Ok(GroupChange {
        entry: Group {
            address: address.to_owned(),
            knowledge: serde_json::to_string(&written)?,
        },
        seats: known.seats.clone(),
        replaces_seats: saved_seats.is_none(),
        chunks,
    })
}

/// Adds the saved seats to a record. Returns `None` if some are missing or unreadable.
async fn with_seats(
    context: &Context,
    address: &str,
    mut record: Record,
) -> Result<Option<Record>, StoreError> {
    let mut store = context.store.read().await?;
    let chunks = store.groups().seats(address).await?;
    store.cancel().await?;
    let parsed = chunks
        .into_iter()
        .filter_map(|chunk| serde_json::from_slice::<Vec<SeatView>>(chunk.as_bytes()).ok());
    record.known.seats = parsed.flatten().collect();
    Ok((record.known.seats.map().len() == record.seat_count).then_some(record))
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
fn parse_saved_group(group: &Group) -> Option<Record> {
    let record: Record = serde_json::from_slice(group.knowledge.as_bytes()).ok()?;
    (record.program == PROGRAM && record.known.newer.is_empty()).then_some(record)
}
