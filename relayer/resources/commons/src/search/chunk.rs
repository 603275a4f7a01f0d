//! Stores neighbouring listings, with their words and schedules, in three shared buffers.
//!
//! A search then reads memory in order. Listings also leave no small, long-lived allocations among those of a batch, which
//! would fragment the heap.

use std::ops::Range;

use chrono_tz::Tz;
use uuid::Uuid;

use crate::schedule::{Opening, OpeningHours};
use crate::{Access, Money, Period, Unit};

/// A full buffer grows by this fraction of its length. Doubling would leave a quarter of the index unused.
const GROWTH_DIVISOR: usize = 8;

/// An offered resource.
#[derive(Clone, Debug)]
pub(crate) struct Listing {
    pub(super) place: usize,
    pub(super) id: Uuid,
    pub(super) words: Span,
    /// A Bloom filter, so that most listings are ruled out without reading their words.
    pub(super) word_starts: u128,
    pub(super) resource_type: u32,
    pub(super) owner: u32,
    pub(super) access: Access,
    pub(super) direction: Option<[f64; 3]>,
    pub(super) rate: Option<(Money, Unit)>,
    pub(super) hours: OpeningHours<Span>,
    pub zone: Tz,
    pub taken: Vec<ReservedPeriod>,
}

/// A period that a booking or an exchange reserves.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ReservedPeriod {
    /// The index of that booking or exchange in the state.
    pub place: usize,
    pub period: Period,
    pub is_exchange: bool,
    /// For an approved exchange, the cooperative that can still book the time.
    pub held_for: Option<Uuid>,
}

impl ReservedPeriod {
    pub(crate) fn excludes(&self, cooperative: Option<Uuid>) -> bool {
        self.held_for.is_none() || self.held_for != cooperative
    }
}

/// A listing's part of one of its chunk's buffers.
#[derive(Clone, Copy, Debug)]
pub(super) struct Span {
    start: u32,
    len: u32,
}

impl Span {
    fn new(start: usize, len: usize) -> Self {
        Self {
            start: start as u32,
            len: len as u32,
        }
    }

    fn range(self) -> Range<usize> {
        self.start as usize..self.start as usize + self.len as usize
    }

    /// Adjusts this span after another has been removed from the same buffer.
    fn close_gap(&mut self, removed: Self) {
        if self.start > removed.start {
            self.start -= removed.len;
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Chunk {
    /// Sorted by place.
    listings: Vec<Listing>,
    words: String,
    rules: Vec<Opening>,
}

impl Chunk {
    pub(crate) fn listings(&self) -> &[Listing] {
        &self.listings
    }

    pub(crate) fn listing_mut(&mut self, index: usize) -> &mut Listing {
        &mut self.listings[index]
    }

    pub fn position(&self, place: usize) -> Option<usize> {
        let found = self.listings.binary_search_by_key(&place, |one| one.place);
        found.ok()
    }

    pub fn words(&self, listing: &Listing) -> &str {
        &self.words[listing.words.range()]
    }

    pub fn hours(&self, listing: &Listing) -> OpeningHours<&[Opening]> {
        let rules = &self.rules[listing.hours.rules.range()];
        listing.hours.with_rules(rules)
    }

    /// Stores the words of a listing that is about to be inserted.
    pub(crate) fn store_words(&mut self, words: &str) -> Span {
        let len = self.words.len();
        let additional = growth(len, self.words.capacity(), words.len());
        self.words.reserve_exact(additional);
        self.words.push_str(words);
        Span::new(len, words.len())
    }

    /// Stores the schedule of a listing that is about to be inserted.
    pub(crate) fn store_hours(&mut self, hours: OpeningHours) -> OpeningHours<Span> {
        let stored = hours.with_rules(Span::new(self.rules.len(), hours.rules.len()));
        let additional = growth(self.rules.len(), self.rules.capacity(), hours.rules.len());
        self.rules.reserve_exact(additional);
        self.rules.extend(hours.rules);
        stored
    }

    pub fn insert(&mut self, listing: Listing) {
        let all = &mut self.listings;
        all.reserve_exact(growth(all.len(), all.capacity(), 1));
        let index = all.partition_point(|one| one.place < listing.place);
        all.insert(index, listing);
    }

    /// Removes a listing with its words and schedule, and shrinks any buffer that is then less than half full.
    pub fn remove(&mut self, index: usize) {
        let removed = self.listings.remove(index);
        self.words.drain(removed.words.range());
        self.rules.drain(removed.hours.rules.range());
        for listing in &mut self.listings {
            listing.words.close_gap(removed.words);
            listing.hours.rules.close_gap(removed.hours.rules);
        }
        if self.listings.len() * 2 < self.listings.capacity() {
            self.listings.shrink_to_fit();
        }
        if self.words.len() * 2 < self.words.capacity() {
            self.words.shrink_to_fit();
        }
        if self.rules.len() * 2 < self.rules.capacity() {
            self.rules.shrink_to_fit();
        }
    }

    #[cfg(test)]
    pub(crate) fn allocated_bytes(&self) -> usize {
        self.listings.capacity() * size_of::<Listing>()
            + self.words.capacity()
            + self.rules.capacity() * size_of::<Opening>()
    }
}

/// Returns the room to reserve in a buffer before adding to it.
fn growth(len: usize, capacity: usize, added: usize) -> usize {
    if len + added > capacity {
        added.max(len / GROWTH_DIVISOR)
    } else {
        0
    }
}
