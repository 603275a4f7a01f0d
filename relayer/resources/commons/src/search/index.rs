//! The search index. It is copied on write, so a search can run on a snapshot without holding the state.

use std::collections::{BTreeMap, HashMap};
use std::hash::Hash;
use std::sync::Arc;

use uuid::Uuid;

use super::chunk::{Chunk, Listing, ReservedPeriod};
use super::text::Text;
use crate::schedule::{FilterPool, Opening, OpeningHours};
use crate::{Location, Resource};

/// How many consecutive indexes of the state share a chunk. A write during a search copies one chunk.
const CHUNK: usize = 256;

/// Gives each distinct value a small number, so that a search counts in an array.
#[derive(Debug, Default)]
pub(super) struct Numbered<T> {
    pub values: Vec<T>,
    pub numbers: HashMap<T, u32>,
}

impl<T: Clone + Eq + Hash> Numbered<T> {
    fn number(&mut self, value: T) -> u32 {
        *self.numbers.entry(value).or_insert_with_key(|value| {
            self.values.push(value.clone());
            self.values.len() as u32 - 1
        })
    }
}

#[derive(Debug, Default)]
pub(crate) struct Index {
    /// No chunk is empty.
    pub(super) chunks: BTreeMap<usize, Arc<Chunk>>,
    filters: FilterPool,
    pub(super) types: Numbered<String>,
    pub(super) owners: Numbered<Uuid>,
}

impl Index {
    pub fn insert(
        &mut self,
        place: usize,
        (id, owner): (Uuid, Uuid),
        resource: &Resource,
        taken: Vec<ReservedPeriod>,
    ) {
        let address = resource
            .location
            .as_ref()
            .map_or("", |place| &place.address);
        let (name, description) = (resource.name.as_str(), resource.description.as_str());
        let text = Text::of(&[name, &resource.resource_type, description, address].join(" "));
        let mut hours = OpeningHours::of(&resource.availability_schedule);
        hours.share_filters(&mut self.filters);
        let chunk = Arc::make_mut(self.chunks.entry(place / CHUNK).or_default());
        let listing = Listing {
            place,
            id,
            words: chunk.store_words(&text.words),
            word_starts: text.starts,
            resource_type: self.types.number(resource.resource_type.to_lowercase()),
            owner: self.owners.number(owner),
            access: resource.access_model,
            direction: resource.location.as_ref().map(Location::direction),
            rate: resource.cost_model.map(|cost| (cost.rate, cost.per)),
            zone: resource.zone(),
            hours: chunk.store_hours(hours),
            taken,
        };
        chunk.insert(listing);
    }

    pub fn remove(&mut self, place: usize) {
        if let Some(chunk) = self.chunks.get_mut(&(place / CHUNK))
            && let Some(index) = chunk.position(place)
        {
            let hours = chunk.hours(&chunk.listings()[index]);
            hours.release_filters(&mut self.filters);
            if chunk.listings().len() == 1 {
                self.chunks.remove(&(place / CHUNK));
            } else {
                Arc::make_mut(chunk).remove(index);
            }
        }
    }

    pub fn get(&self, place: usize) -> Option<&Listing> {
        Some(self.find(place)?.1)
    }

    pub fn get_mut(&mut self, place: usize) -> Option<&mut Listing> {
        let chunk = self.chunks.get_mut(&(place / CHUNK))?;
        let index = chunk.position(place)?;
        Some(Arc::make_mut(chunk).listing_mut(index))
    }

    pub fn hours(&self, place: usize) -> Option<OpeningHours<&[Opening]>> {
        let (chunk, listing) = self.find(place)?;
        Some(chunk.hours(listing))
    }

    fn find(&self, place: usize) -> Option<(&Chunk, &Listing)> {
        let chunk: &Chunk = self.chunks.get(&(place / CHUNK))?;
        Some((chunk, &chunk.listings()[chunk.position(place)?]))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::{Period, Recurrence};

    const COUNT: usize = 2 * CHUNK;

    /// Has up to three rules, out of 20 different ones.
    fn van(nth: usize) -> Resource {
        let rule = |index: usize| Recurrence {
            rrule: format!("FREQ=MONTHLY;BYMONTHDAY={}", 1 + (nth / 4 + index) % 20),
            ..Recurrence::always("UTC")
        };
        let schedule: Vec<_> = (0..nth % 4).map(rule).collect();
        serde_json::from_value(json!({
            "name": format!("Фургон {nth}"),
            "resource_type": "van",
            "access_model": "open",
            "availability_schedule": schedule,
        }))
        .unwrap()
    }

    fn offer(index: &mut Index, places: impl Iterator<Item = usize>) {
        for place in places {
            index.insert(place, (Uuid::max(), Uuid::nil()), &van(place), Vec::new());
        }
    }

    fn allocated_bytes(index: &Index) -> usize {
        index.chunks.values().map(|one| one.allocated_bytes()).sum()
    }

    #[test]
    fn listings_keep_their_words_and_hours_while_others_come_and_go() {
        let mut index = Index::default();
        offer(&mut index, 0..COUNT);
        for step in [3, 5] {
            (0..COUNT)
                .step_by(step)
                .for_each(|place| index.remove(place));
            offer(&mut index, (0..COUNT).step_by(step).rev());
        }
        let march = Period {
            start: "2027-03-01T00:00:00Z".parse().unwrap(),
            end: "2027-04-01T00:00:00Z".parse().unwrap(),
        };
        for place in 0..COUNT {
            let (chunk, listing) = index.find(place).unwrap();
            assert_eq!(chunk.words(listing), format!(" {place} van фургон "));
            let expected = OpeningHours::of(&van(place).availability_schedule);
            assert_eq!(chunk.hours(listing).within(march), expected.within(march));
        }
    }

    #[test]
    fn memory_follows_the_number_of_listings() {
        let mut index = Index::default();
        offer(&mut index, 0..COUNT);
        assert!(allocated_bytes(&index) < COUNT * 320);
        assert_eq!(index.filters.count(), 20);

        (2..COUNT).for_each(|place| index.remove(place));
        assert!(allocated_bytes(&index) < 1_000);
        assert_eq!((index.chunks.len(), index.filters.count()), (1, 1));

        (0..2).for_each(|place| index.remove(place));
        assert_eq!((index.chunks.len(), index.filters.count()), (0, 0));
    }
}
