//! All seats of a group, with indexes.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

use folkmoot_api::limits::MAX_PAGE;
use folkmoot_api::msg::{SeatId, SeatView};
use folkmoot_chain::ChainError;

use super::changes::SeatChanges;
use super::map::SeatMap;
use crate::reader::GroupReader;

/// The index by wallet has this many parts, so that a change copies little of it.
const SHARDS: u64 = 128;
/// This many seats are read one by one even if reading all seats would take fewer queries.
const FEW_SEATS: usize = 8;

/// A group's seats, including ended ones. Clones share their memory, as those of a [`SeatMap`] do.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SeatTable {
    seats: SeatMap<SeatView>,
    /// The hashes of the holders' keys, by shard.
    by_key: BTreeMap<u64, Arc<BTreeSet<(u64, SeatId)>>>,
    /// The seats that have ended, by the time at which they did.
    ended: Arc<BTreeSet<(u64, SeatId)>>,
    /// The seats that a group holds or has held.
    of_groups: Arc<BTreeSet<SeatId>>,
    /// The seats that have announced the removal of a wallet.
    dropping: Arc<BTreeSet<SeatId>>,
}

fn hash_of(key: &str) -> u64 {
    let mut hasher = DefaultHasher::new();
    key.to_ascii_lowercase().hash(&mut hasher);
    hasher.finish()
}

/// Adds or removes an entry. The set stays shared if it is already right.
fn set_entry<T: Ord + Clone>(set: &mut Arc<BTreeSet<T>>, entry: T, is_wanted: bool) {
    match (set.contains(&entry), is_wanted) {
        (false, true) => drop(Arc::make_mut(set).insert(entry)),
        (true, false) => drop(Arc::make_mut(set).remove(&entry)),
        _ => {}
    }
}

impl FromIterator<SeatView> for SeatTable {
    fn from_iter<I: IntoIterator<Item = SeatView>>(seats: I) -> Self {
        let mut table = Self::default();
        for seat in seats {
            table.put(seat);
        }
        table
    }
}

impl SeatTable {
    /// Returns the seats by number.
    pub fn map(&self) -> &SeatMap<SeatView> {
        &self.seats
    }

    /// Returns the highest seat number.
    pub fn last(&self) -> Option<SeatId> {
        self.seats.iter().next_back().map(|seat| seat.seat)
    }

    /// Counts the seats that haven't ended.
    pub fn held_count(&self) -> usize {
        self.seats.len() - self.ended.len()
    }

    /// Returns the seats that have or had a wallet or contract, ignoring case, in order of their numbers.
    pub fn with_key(&self, key: &str) -> Vec<&SeatView> {
        let hash = hash_of(key);
        let Some(shard) = self.by_key.get(&(hash % SHARDS)) else {
            return Vec::new();
        };
        let has_key = |seat: &&SeatView| {
            let keys = seat.holder.keys();
            keys.iter().any(|own| own.eq_ignore_ascii_case(key))
        };
        shard
            .range((hash, SeatId(0))..=(hash, SeatId(u32::MAX)))
            .filter_map(|(_, seat)| self.seats.get(*seat))
            .filter(has_key)
            .collect()
    }

    /// Returns the seats that ended at this Unix time or later, earliest first.
    pub fn ended_since(&self, at: u64) -> impl DoubleEndedIterator<Item = &SeatView> + Clone {
        let ended = self.ended.range((at, SeatId(0))..);
        ended.filter_map(|(_, seat)| self.seats.get(*seat))
    }

    /// Returns the seats that a group holds, has held or has been offered.
    pub fn of_groups(&self) -> impl DoubleEndedIterator<Item = &SeatView> + Clone {
        let numbers = self.of_groups.iter();
        numbers.filter_map(|seat| self.seats.get(*seat))
    }

    /// Returns the seats that have announced the removal of a wallet.
    pub fn dropping(&self) -> impl Iterator<Item = &SeatView> {
        let numbers = self.dropping.iter();
        numbers.filter_map(|seat| self.seats.get(*seat))
    }

    /// Adds or replaces a seat.
    pub fn put(&mut self, seat: SeatView) {
        match self.seats.get(seat.seat) {
            Some(known) if *known == seat => return,
            Some(known) => self.set_index_entries(&known.clone(), false),
            None => {}
        }
        self.set_index_entries(&seat, true);
        self.seats.insert(seat);
    }

    fn set_index_entries(&mut self, seat: &SeatView, is_wanted: bool) {
        let id = seat.seat;
        for hash in seat.holder.keys().into_iter().map(hash_of) {
            let shard = self.by_key.entry(hash % SHARDS).or_default();
            set_entry(shard, (hash, id), is_wanted);
            if shard.is_empty() {
                self.by_key.remove(&(hash % SHARDS));
            }
        }
        if let Some(left_at) = seat.left_at {
            set_entry(&mut self.ended, (left_at, id), is_wanted);
        }
        if seat.holder.is_group() {
            set_entry(&mut self.of_groups, id, is_wanted);
        }
        if !seat.dropping.is_empty() {
            set_entry(&mut self.dropping, id, is_wanted);
        }
    }

    /// Returns a copy in which `name` has renamed the seats of these chunks. The other chunks are those of `rest`, which
    /// must have the same seats in them, except for their names.
    #[must_use]
    pub fn renamed(
        &self,
        chunks: &[u32],
        rest: &Self,
        mut name: impl FnMut(&SeatView) -> Option<String>,
    ) -> Self {
        let seats = self.seats.edited(chunks, &rest.seats, |seat| {
            if let Some(name) = name(seat) {
                seat.name = name;
            }
        });
        Self {
            seats,
            by_key: self.by_key.clone(),
            ended: Arc::clone(&self.ended),
            of_groups: Arc::clone(&self.of_groups),
            dropping: Arc::clone(&self.dropping),
        }
    }

    /// Reads the new seats, and those that may have changed. Returns the numbers of the latter, or `None` if it read all
    /// seats.
    ///
    /// # Errors
    /// A query failed. Some seats may have been updated.
    pub async fn update(
        &mut self,
        contract: GroupReader<'_>,
        changes: &SeatChanges,
    ) -> Result<Option<BTreeSet<SeatId>>, ChainError> {
        let mut wanted = changes.named.clone();
        wanted.retain(|seat| self.seats.get(*seat).is_some());
        // The events about a link don't name its seat, and a wallet's removal takes effect without an event.
        let partners = self.of_groups().filter(|seat| seat.left_at.is_none());
        wanted.extend(partners.chain(self.dropping()).map(|seat| seat.seat));
        let full_pages = self.seats.len() / MAX_PAGE as usize;
        if changes.all || full_pages == 0 || wanted.len() > full_pages.max(FEW_SEATS) {
            *self = contract.seats().await?.into_iter().collect();
            return Ok(None);
        }
        for seat in &wanted {
            self.put(contract.seat(*seat).await?);
        }
        for seat in contract.seats_after(self.last(), usize::MAX).await? {
            self.put(seat);
        }
        Ok(Some(wanted))
    }
}
