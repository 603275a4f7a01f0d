//! The search index. It is copied on write, so a search can run on a snapshot without holding the state.

use std::collections::{BTreeMap, HashMap};
use std::hash::Hash;
use std::sync::Arc;

use chrono_tz::Tz;
use uuid::Uuid;

use super::text::Text;
use crate::schedule::OpeningHours;
use crate::{Access, Location, Money, Period, Resource, Unit};

/// How many consecutive indexes of the state share a chunk. A write during a search copies one chunk.
const CHUNK: usize = 256;

/// An offered resource.
#[derive(Clone, Debug)]
pub(crate) struct Listing {
    pub(super) place: usize,
    pub(super) id: Uuid,
    pub(super) text: Text,
    pub(super) resource_type: u32,
    pub(super) owner: u32,
    pub(super) access: Access,
    pub(super) direction: Option<[f64; 3]>,
    pub(super) rate: Option<(Money, Unit)>,
    pub zone: Tz,
    pub hours: OpeningHours,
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
    pub fn excludes(&self, cooperative: Option<Uuid>) -> bool {
        self.held_for.is_none() || self.held_for != cooperative
    }
}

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
    /// Each chunk is sorted by place.
    pub(super) chunks: BTreeMap<usize, Arc<Vec<Listing>>>,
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
        let listing = Listing {
            place,
            id,
            text: Text::of(&[name, &resource.resource_type, description, address].join(" ")),
            resource_type: self.types.number(resource.resource_type.to_lowercase()),
            owner: self.owners.number(owner),
            access: resource.access_model,
            direction: resource.location.as_ref().map(Location::direction),
            rate: resource.cost_model.map(|cost| (cost.rate, cost.per)),
            zone: resource.zone(),
            hours: OpeningHours::of(&resource.availability_schedule),
            taken,
        };
        let chunk = Arc::make_mut(self.chunks.entry(place / CHUNK).or_default());
        chunk.insert(chunk.partition_point(|one| one.place < place), listing);
    }

    pub fn remove(&mut self, place: usize) {
        if let Some((chunk, index)) = self.find_mut(place) {
            chunk.remove(index);
        }
    }

    pub fn get(&self, place: usize) -> Option<&Listing> {
        let chunk = self.chunks.get(&(place / CHUNK))?;
        chunk.get(position(chunk, place)?)
    }

    pub fn get_mut(&mut self, place: usize) -> Option<&mut Listing> {
        let (chunk, index) = self.find_mut(place)?;
        chunk.get_mut(index)
    }

    fn find_mut(&mut self, place: usize) -> Option<(&mut Vec<Listing>, usize)> {
        let chunk = self.chunks.get_mut(&(place / CHUNK))?;
        let index = position(chunk, place)?;
        Some((Arc::make_mut(chunk), index))
    }
}

fn position(chunk: &[Listing], place: usize) -> Option<usize> {
    chunk.binary_search_by_key(&place, |one| one.place).ok()
}
