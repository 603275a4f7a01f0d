//! A map by seat number whose copies share their unchanged chunks.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use folkmoot_api::msg::{BallotView, KeysView, SeatId, SeatView};

/// How many consecutive seat numbers share a chunk. Stored rows depend on it.
const CHUNK_SEATS: u32 = 64;

/// Returns the number of the chunk that a seat belongs to.
pub const fn chunk_number(seat: SeatId) -> u32 {
    seat.0 / CHUNK_SEATS
}

/// A record of which each seat has at most one.
pub trait OfSeat {
    /// Returns the key of the record in a [`SeatMap`].
    fn seat(&self) -> SeatId;
}

impl OfSeat for SeatView {
    fn seat(&self) -> SeatId {
        self.seat
    }
}

impl OfSeat for KeysView {
    fn seat(&self) -> SeatId {
        self.seat
    }
}

impl OfSeat for BallotView {
    fn seat(&self) -> SeatId {
        self.seat
    }
}

/// Records in order of their seats. A clone copies one pointer for each chunk, and a change copies one chunk.
#[derive(Debug)]
pub struct SeatMap<T> {
    /// Each chunk is sorted and not empty.
    chunks: BTreeMap<u32, Arc<Vec<T>>>,
    /// The copy that [`SeatMap::as_slice`] has built, if it was called.
    contiguous: OnceLock<Vec<T>>,
}

impl<T> Default for SeatMap<T> {
    fn default() -> Self {
        Self::of_chunks(BTreeMap::new())
    }
}

impl<T> Clone for SeatMap<T> {
    fn clone(&self) -> Self {
        Self::of_chunks(self.chunks.clone())
    }
}

impl<T: Eq> PartialEq for SeatMap<T> {
    fn eq(&self, other: &Self) -> bool {
        self.chunks == other.chunks
    }
}

impl<T: Eq> Eq for SeatMap<T> {}

impl<T: OfSeat + Clone> FromIterator<T> for SeatMap<T> {
    fn from_iter<I: IntoIterator<Item = T>>(records: I) -> Self {
        let mut map = Self::default();
        for record in records {
            map.insert(record);
        }
        map
    }
}

impl<T> SeatMap<T> {
    const fn of_chunks(chunks: BTreeMap<u32, Arc<Vec<T>>>) -> Self {
        Self {
            chunks,
            contiguous: OnceLock::new(),
        }
    }

    /// Iterates in order of the seats.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + Clone {
        self.chunks.values().flat_map(|chunk| chunk.iter())
    }

    /// Whether no seat has a record.
    pub fn is_empty(&self) -> bool {
        self.chunks.is_empty()
    }

    /// Counts the records, a chunk at a time.
    pub fn len(&self) -> usize {
        self.chunks.values().map(|chunk| chunk.len()).sum()
    }

    /// Returns the records of a chunk. Two maps that share the chunk return the same address.
    pub fn chunk(&self, number: u32) -> &[T] {
        self.chunks
            .get(&number)
            .map_or(&[], |chunk| chunk.as_slice())
    }
}

impl<T: OfSeat + Clone> SeatMap<T> {
    /// Looks up a seat's record.
    pub fn get(&self, seat: SeatId) -> Option<&T> {
        let chunk = self.chunk(chunk_number(seat));
        chunk.get(chunk.binary_search_by_key(&seat, T::seat).ok()?)
    }

    /// Iterates over the records of this seat and all later ones.
    pub fn starting_at(&self, first: SeatId) -> impl Iterator<Item = &T> + Clone {
        let chunks = self.chunks.range(chunk_number(first)..);
        chunks
            .flat_map(|(_, chunk)| chunk.iter())
            .skip_while(move |record| record.seat() < first)
    }

    /// Returns all records. The first call copies them, so prefer [`SeatMap::iter`].
    pub fn as_slice(&self) -> &[T] {
        match self.chunks.first_key_value() {
            Some((_, only)) if self.chunks.len() == 1 => only,
            _ => self
                .contiguous
                .get_or_init(|| self.iter().cloned().collect()),
        }
    }

    /// Adds or replaces a seat's record, and returns the one that it had.
    pub fn insert(&mut self, record: T) -> Option<T> {
        self.contiguous.take();
        let seat = record.seat();
        let chunk = Arc::make_mut(self.chunks.entry(chunk_number(seat)).or_default());
        match chunk.binary_search_by_key(&seat, T::seat) {
            Ok(place) => Some(std::mem::replace(&mut chunk[place], record)),
            Err(place) => {
                chunk.insert(place, record);
                None
            }
        }
    }

    /// Removes a seat's record, if it has one.
    pub fn remove(&mut self, seat: SeatId) {
        if self.get(seat).is_none() {
            return;
        }
        self.contiguous.take();
        let number = chunk_number(seat);
        let chunk = Arc::make_mut(self.chunks.entry(number).or_default());
        chunk.retain(|record| record.seat() != seat);
        if chunk.is_empty() {
            self.chunks.remove(&number);
        }
    }

    /// Edits the records of these chunks, and takes all other chunks from `rest`. The edit must not change a seat's number.
    pub(super) fn edited(
        &self,
        numbers: &[u32],
        rest: &Self,
        mut edit: impl FnMut(&mut T),
    ) -> Self {
        let mut chunks = rest.chunks.clone();
        for number in numbers {
            chunks.remove(number);
            if let Some(chunk) = self.chunks.get(number) {
                let mut records = Vec::clone(chunk);
                records.iter_mut().for_each(&mut edit);
                chunks.insert(*number, Arc::new(records));
            }
        }
        Self::of_chunks(chunks)
    }
}

impl<T: Eq> SeatMap<T> {
    /// Returns the numbers of the chunks that differ between two maps. Shared chunks are not compared.
    pub fn changed_chunks(&self, earlier: &Self) -> Vec<u32> {
        let mut changed = Vec::new();
        let mut old_chunks = earlier.chunks.iter().peekable();
        for (number, chunk) in &self.chunks {
            while let Some((removed, _)) = old_chunks.next_if(|(old, _)| *old < number) {
                changed.push(*removed);
            }
            let old = old_chunks.next_if(|(old, _)| *old == number);
            if !old.is_some_and(|(_, old)| Arc::ptr_eq(old, chunk) || old == chunk) {
                changed.push(*number);
            }
        }
        changed.extend(old_chunks.map(|(removed, _)| *removed));
        changed
    }
}
