//! One pass over a snapshot of the index.

use std::cmp::Reverse;
use std::sync::Arc;

use chrono::{DateTime, TimeDelta, Utc};
use uuid::Uuid;

use super::chunk::{Chunk, Listing};
use super::text::Query;
use super::{Found, Search};
use crate::schedule::{ByZone, Window, days_started};
use crate::wire::page_size;
use crate::{Access, Caller, Location, Money, Period, Permission, Refusal, State, ensure};

/// The most work of one search. A step checks one rule against one date, or one booking, or reads [`STEP_BYTES`] of text.
const MAX_STEPS: usize = 20_000_000;
const STEP_BYTES: usize = 128;
/// The most types that a response counts. Members choose types freely, so every resource could have its own.
const MAX_TYPES: usize = 1_000;

/// A checked search with its own snapshot of the resources. It runs without the [`State`], so no lock is needed.
pub struct Scan {
    chunks: Vec<Arc<Chunk>>,
    filter: Filter,
    types: usize,
    after: Option<usize>,
    limit: usize,
}

/// The outcome of a [`Scan`], before the page's resources are read.
pub struct Matches {
    page: Vec<Uuid>,
    has_more: bool,
    /// The commonest types, each with its count.
    types: Vec<(usize, u64)>,
    owners: Vec<u64>,
    access: Vec<u64>,
}

struct Filter {
    words: Query,
    /// By owner: whether its shared resources are wanted, and whether its internal ones are.
    owners: Vec<[bool; 2]>,
    resource_type: Option<u32>,
    access: Option<Access>,
    circle: Option<([f64; 3], f64)>,
    max_cost: Option<Money>,
    cooperative: Option<Uuid>,
    time: Option<Period>,
    /// The period. A long one comes after its first day, which rules out most schedules cheaply.
    windows: Vec<Window>,
    days: ByZone<i64>,
    steps: usize,
    bytes: usize,
}

impl Search {
    /// Checks the search and takes a snapshot. The snapshot shares its memory with the state, so this is quick.
    ///
    /// # Errors
    /// The caller may not read, or a filter is incomplete or out of bounds.
    pub fn prepare(
        &self,
        state: &State,
        caller: &Caller,
        departed: &[Uuid],
    ) -> Result<Scan, Refusal> {
        caller.needs(Permission::Read)?;
        let (index, time) = (&state.search_index, self.time()?);
        let wanted = |owner: &Uuid| {
            let is_wanted = self.owner.is_none_or(|id| id == *owner) && !departed.contains(owner);
            [true, false].map(|is_public| is_wanted && caller.is_among(is_public, &[*owner]))
        };
        let number = |name: &String| index.types.numbers.get(&name.to_lowercase()).copied();
        let filter = Filter {
            words: self.words()?,
            owners: index.owners.values.iter().map(wanted).collect(),
            resource_type: (self.resource_type.as_ref()).map(|one| number(one).unwrap_or(u32::MAX)),
            access: self.access,
            circle: self.circle()?,
            max_cost: self.cost_limit()?,
            cooperative: caller.cooperative(),
            time,
            windows: time.map(windows).unwrap_or_default(),
            days: ByZone::default(),
            steps: 0,
            bytes: 0,
        };
        let after = self.after.map(|id| caller.find(state, id)).transpose()?;
        Ok(Scan {
            chunks: index.chunks.values().cloned().collect(),
            filter,
            types: index.types.values.len(),
            after: after.and_then(|one| state.place(one.head.id)),
            limit: page_size(self.limit),
        })
    }
}

fn windows(time: Period) -> Vec<Window> {
    let first_day = Period {
        end: time.start + TimeDelta::days(1),
        ..time
    };
    let first_day = Some(first_day).filter(|day| day.end < time.end);
    first_day
        .into_iter()
        .chain([time])
        .map(Window::new)
        .collect()
}

impl Scan {
    /// Makes a search by time find nothing if that time is over, or too far ahead to be booked.
    #[must_use]
    pub fn as_of(mut self, now: DateTime<Utc>) -> Self {
        let time = self.filter.time;
        if time.is_some_and(|time| time.end <= now || time.is_too_far_ahead(now)) {
            self.chunks.clear();
        }
        self
    }

    /// Finds the page, and counts all matches.
    ///
    /// # Errors
    /// The search needs more work than one request may take.
    pub fn run(mut self) -> Result<Matches, Refusal> {
        let mut types = vec![0_u64; self.types];
        let mut owners = vec![0; self.filter.owners.len()];
        let (mut access, mut page) = (vec![0; Access::ALL.len()], Vec::new());
        let all = (self.chunks.iter())
            .flat_map(|chunk| chunk.listings().iter().map(move |one| (chunk, one)));
        for (chunk, listing) in all {
            let is_match = self.filter.matches(chunk, listing);
            ensure!(
                self.filter.steps + self.filter.bytes / STEP_BYTES <= MAX_STEPS,
                Invalid,
                "search-too-slow",
                most = MAX_STEPS
            );
            if is_match {
                types[listing.resource_type as usize] += 1;
                owners[listing.owner as usize] += 1;
                access[listing.access as usize] += 1;
                if page.len() <= self.limit && Some(listing.place) > self.after {
                    page.push(listing.id);
                }
            }
        }
        let mut types: Vec<_> = counted(types).collect();
        if types.len() > MAX_TYPES {
            types.select_nth_unstable_by_key(MAX_TYPES, |(nth, count)| (Reverse(*count), *nth));
            types.truncate(MAX_TYPES);
        }
        let has_more = page.len() > self.limit;
        page.truncate(self.limit);
        Ok(Matches {
            page,
            has_more,
            types,
            owners,
            access,
        })
    }
}

impl Matches {
    /// Reads the page from the state that the search was prepared with, or from a later version of it.
    pub fn found(self, state: &State) -> Found {
        state.prefetch(self.page.iter().copied());
        let page = self.page.iter().filter_map(|id| state.get(*id));
        let items: Vec<_> = page.cloned().collect();
        let (types, owners) = (
            &state.search_index.types.values,
            &state.search_index.owners.values,
        );
        Found {
            next: items
                .last()
                .filter(|_| self.has_more)
                .map(|one| one.head.id),
            items,
            total: self.access.iter().sum(),
            types: named(self.types, types),
            owners: named(counted(self.owners), owners),
            access: named(counted(self.access), Access::ALL),
        }
    }
}

fn counted(counts: Vec<u64>) -> impl Iterator<Item = (usize, u64)> {
    let all = counts.into_iter().enumerate();
    all.filter(|(_, count)| *count > 0)
}

fn named<T: Clone, M: FromIterator<(T, u64)>>(
    counts: impl IntoIterator<Item = (usize, u64)>,
    names: &[T],
) -> M {
    let name = |(nth, count): (usize, u64)| Some((names.get(nth)?.clone(), count));
    counts.into_iter().filter_map(name).collect()
}

impl Filter {
    /// The cheapest checks come first.
    fn matches(&mut self, chunk: &Chunk, listing: &Listing) -> bool {
        let words = || chunk.words(listing);
        self.owners[listing.owner as usize][usize::from(listing.access == Access::Internal)]
            && self
                .resource_type
                .is_none_or(|it| it == listing.resource_type)
            && self.access.is_none_or(|access| access == listing.access)
            && self.is_near(listing)
            && self.is_affordable(listing)
            && self
                .words
                .matches(listing.word_starts, words, &mut self.bytes)
            && self.is_free(chunk, listing)
    }

    fn is_near(&self, listing: &Listing) -> bool {
        self.circle.is_none_or(|(middle, chord)| {
            (listing.direction).is_some_and(|place| Location::is_within(middle, place, chord))
        })
    }

    fn is_affordable(&mut self, listing: &Listing) -> bool {
        let Some((most, (rate, per))) = self.max_cost.zip(listing.rate) else {
            return true;
        };
        let price = self.time.map_or(rate, |time| {
            let days = || {
                *self
                    .days
                    .get(listing.zone, || days_started(listing.zone, time))
            };
            per.price(rate, time, days)
        });
        price.cents == 0 || price.currency == most.currency && price.cents <= most.cents
    }

    fn is_free(&mut self, chunk: &Chunk, listing: &Listing) -> bool {
        let Some(time) = self.time else {
            return true;
        };
        self.steps += listing.taken.len();
        let hours = chunk.hours(listing);
        let mut taken = listing.taken.iter();
        !taken.any(|taken| taken.period.overlaps(time) && taken.excludes(self.cooperative))
            && self.windows.iter_mut().all(|window| {
                self.steps += hours.cost(window.days());
                window.is_covered_by(&hours)
            })
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use uuid::Uuid;

    use super::{MAX_STEPS, STEP_BYTES};
    use crate::{Caller, Recurrence, Resource, Role, Rule, Search, State};

    /// Reaching the limit takes thousands of resources, so the scan starts with its steps spent.
    #[test]
    fn a_search_is_refused_once_it_exceeds_its_steps() {
        let van: Resource = serde_json::from_value(json!({
            "name": "Van",
            "resource_type": "vehicle",
            "access_model": "open",
            "description": "x".repeat(STEP_BYTES),
            "availability_schedule": [Recurrence::always("UTC")],
        }))
        .unwrap();
        let mut state = State::default();
        state
            .search_index
            .insert(0, (Uuid::max(), Uuid::nil()), &van, Vec::new());
        let auditor = Caller {
            wallet: String::new(),
            actor: None,
            roles: [Role::Auditor].into(),
        };
        let run = |search: &Search, spent: usize| {
            let mut scan = search.prepare(&state, &auditor, &[]).unwrap();
            scan.filter.steps = spent;
            scan.run().map(|matches| matches.page)
        };
        assert_eq!(run(&Search::default(), MAX_STEPS).unwrap(), [Uuid::max()]);
        for filters in [
            json!({ "q": "van" }),
            json!({ "free_from": "2027-03-01T09:00:00Z", "free_until": "2027-03-01T10:00:00Z" }),
        ] {
            let search: Search = serde_json::from_value(filters).unwrap();
            assert_eq!(run(&search, 0).unwrap(), [Uuid::max()]);
            let refused = run(&search, MAX_STEPS).unwrap_err();
            assert_eq!(refused.rule, Rule::Invalid);
            assert!(refused.detail.contains("20000000 steps"), "{refused}");
        }
    }
}
