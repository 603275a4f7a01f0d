//! Finding resources: one pass over a compact list.

use std::collections::{BTreeMap, HashMap};

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;
use utoipa::{IntoParams, ToSchema};
use uuid::Uuid;

use crate::wire::page_size;
use crate::{
    Access, Aggregate, Caller, CostModel, Location, MAX_NAME, Money, Period, Permission, Refusal,
    Rule, State, Status, ensure,
};

/// What is looked for. All that is given must hold.
#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct Search {
    /// Beginnings of words in name, type, description or address. Case and accents don't matter.
    pub q: Option<String>,
    /// The `resource_type`.
    #[serde(rename = "type")]
    pub resource_type: Option<String>,
    /// The owner.
    pub owner: Option<Uuid>,
    /// The `access_model`.
    pub access: Option<Access>,
    /// Near this place; needs `longitude` and `within_km`.
    pub latitude: Option<f64>,
    /// Of that place.
    pub longitude: Option<f64>,
    /// At most so far from it.
    pub within_km: Option<u32>,
    /// Free from this time; needs `free_until`.
    pub free_from: Option<DateTime<Utc>>,
    /// And up to this one.
    pub free_until: Option<DateTime<Utc>>,
    /// Such as `50EUR`: the most for that time, or without a time the highest rate.
    pub max_cost: Option<String>,
    /// The `next` of the page before.
    pub after: Option<Uuid>,
    /// Of a page: 50 unless told, and never more than 200.
    pub limit: Option<u32>,
}

/// A page of resources, oldest first. What the caller may not see is not counted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Found {
    /// This page.
    pub items: Vec<Aggregate>,
    /// The `after` of the next page, if there is one.
    pub next: Option<Uuid>,
    /// On all pages.
    pub total: u64,
    /// The same by `resource_type`.
    pub types: BTreeMap<String, u64>,
    /// By owner.
    pub owners: BTreeMap<Uuid, u64>,
    /// By `access_model`.
    pub access: BTreeMap<Access, u64>,
}

/// What a search looks at.
#[derive(Debug)]
pub(crate) struct Listing {
    /// Each behind a space.
    words: String,
    /// A bit for how each word begins, so that most listings are passed over without a look at their words.
    beginnings: u128,
    resource_type: String,
    owner: Uuid,
    access: Access,
    direction: Option<[f64; 3]>,
    cost: Option<CostModel>,
}

impl Listing {
    pub(crate) fn of(aggregate: &Aggregate) -> Option<Self> {
        let one = aggregate
            .resource()
            .filter(|_| aggregate.head.status == Status::Active)?;
        let address = one.location.as_ref().map_or("", |place| &place.address);
        let words = words(&[&one.name, &one.resource_type, &one.description, address].join(" "));
        Some(Self {
            beginnings: beginnings(&words),
            words: words.concat(),
            resource_type: one.resource_type.to_lowercase(),
            owner: aggregate.head.home,
            access: one.access_model,
            direction: one.location.as_ref().map(Location::direction),
            cost: one.cost_model,
        })
    }
}

fn words(text: &str) -> Vec<String> {
    let plain: String = text
        .nfkd()
        .filter(|sign| !is_combining_mark(*sign))
        .flat_map(char::to_lowercase)
        .collect();
    plain
        .split(|sign: char| !sign.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .map(|word| format!(" {word}"))
        .collect()
}

fn beginnings(words: &[String]) -> u128 {
    let bit = |start: &[u8]| {
        1 << (start
            .iter()
            .fold(0, |hash, byte| hash * 31 + u32::from(*byte))
            % u128::BITS)
    };
    words
        .iter()
        .filter_map(|word| word.as_bytes().get(1..4))
        .fold(0, |all, start| all | bit(start))
}

impl Search {
    /// A page of what fits, and the counts of all of it.
    ///
    /// # Errors
    /// The caller may not read, or a filter is incomplete or out of bounds.
    pub fn run(&self, state: &State, caller: &Caller, departed: &[Uuid]) -> Result<Found, Refusal> {
        caller.needs(Permission::Read)?;
        let time = self.time()?;
        let fits = self.filter(time)?;
        let after = self
            .after
            .map(|id| caller.find(state, id))
            .transpose()?
            .and_then(|one| state.place(one.head.id));
        // most resources share a few schedules, and unrolling one is what takes time
        let mut is_open = HashMap::new();
        let (mut types, mut owners, mut access) =
            (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
        let (limit, mut items) = (page_size(self.limit), Vec::new());
        for (place, listing) in state.listings.iter().filter(|(_, one)| {
            fits(one)
                && !departed.contains(&one.owner)
                && caller.is_among(one.access != Access::Internal, &[one.owner])
        }) {
            let aggregate = &state.all()[*place];
            if let Some(time) = time
                && let Some(resource) = aggregate.resource()
                && (state
                    .booked(aggregate.head.id)
                    .any(|booked| booked.overlaps(time))
                    || !*is_open
                        .entry(&resource.availability_schedule)
                        .or_insert_with(|| resource.free(time, []) == [time]))
            {
                continue;
            }
            *types.entry(listing.resource_type.as_str()).or_default() += 1;
            *owners.entry(listing.owner).or_default() += 1;
            *access.entry(listing.access).or_default() += 1;
            if Some(*place) > after && items.len() <= limit {
                items.push(aggregate);
            }
        }
        let crate::wire::Aggregates { items, next } =
            crate::wire::Aggregates::page(items.into_iter(), self.limit);
        Ok(Found {
            items,
            next,
            total: access.values().sum(),
            types: types
                .into_iter()
                .map(|(name, count)| (name.to_owned(), count))
                .collect(),
            owners,
            access,
        })
    }

    fn time(&self) -> Result<Option<Period>, Refusal> {
        ensure!(
            self.free_from.is_some() == self.free_until.is_some(),
            Invalid,
            "free_from and free_until go together"
        );
        self.free_from
            .zip(self.free_until)
            .map(|(start, end)| Period { start, end }.check())
            .transpose()
    }

    fn circle(&self) -> Result<Option<([f64; 3], f64)>, Refusal> {
        match (self.latitude, self.longitude, self.within_km) {
            (None, None, None) => Ok(None),
            (Some(latitude), Some(longitude), Some(km)) => {
                let middle = Location {
                    address: String::new(),
                    latitude: latitude.into(),
                    longitude: longitude.into(),
                };
                middle.check()?;
                Ok(Some((middle.direction(), Location::chord(km))))
            }
            _ => Err(Rule::Invalid.because("latitude, longitude and within_km go together")),
        }
    }

    fn filter(&self, time: Option<Period>) -> Result<impl Fn(&Listing) -> bool, Refusal> {
        let asked = self.q.as_deref().unwrap_or_default();
        ensure!(
            asked.len() <= MAX_NAME,
            Invalid,
            "q has {} bytes, at most {MAX_NAME} are allowed",
            asked.len()
        );
        let (words, circle) = (words(asked), self.circle()?);
        let (wanted, resource_type) = (
            beginnings(&words),
            self.resource_type.as_deref().map(str::to_lowercase),
        );
        let most: Option<Money> = self.max_cost.as_deref().map(str::parse).transpose()?;
        let is_near = |(middle, chord): ([f64; 3], f64), place: [f64; 3]| {
            middle
                .iter()
                .zip(place)
                .map(|(a, b)| (a - b).powi(2))
                .sum::<f64>()
                <= chord.powi(2)
        };
        let is_cheap = move |(most, cost): (Money, CostModel)| {
            let price = time.map_or(cost.rate, |time| cost.price(time));
            price.cents == 0 || price.currency == most.currency && price.cents <= most.cents
        };
        Ok(move |one: &Listing| {
            one.beginnings & wanted == wanted
                && self.owner.is_none_or(|owner| owner == one.owner)
                && self.access.is_none_or(|access| access == one.access)
                && circle
                    .is_none_or(|circle| one.direction.is_some_and(|place| is_near(circle, place)))
                && most.zip(one.cost).is_none_or(is_cheap)
                && resource_type
                    .as_ref()
                    .is_none_or(|wanted| *wanted == one.resource_type)
                && words.iter().all(|word| one.words.contains(word))
        })
    }
}
