//! Finding resources.

mod index;
mod scan;
mod words;

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};
use uuid::Uuid;

pub(crate) use self::index::{Index, Listing, Taken};
pub use self::scan::{Matches, Scan};
use crate::{
    Access, Aggregate, Caller, Location, MAX_NAME, Money, Period, Refusal, Rule, State, ensure,
};

/// What is looked for. All that is given must hold.
#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct Search {
    /// Beginnings of words in name, type, description or address. Case, accents and regular plurals don't matter.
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
    /// The same by `resource_type`, for the 1,000 commonest types.
    pub types: BTreeMap<String, u64>,
    /// By owner.
    pub owners: BTreeMap<Uuid, u64>,
    /// By `access_model`.
    pub access: BTreeMap<Access, u64>,
}

impl Search {
    /// A page of what fits, and the counts of all of it.
    ///
    /// # Errors
    /// The caller may not read, or a filter is incomplete or out of bounds.
    pub fn run(&self, state: &State, caller: &Caller, departed: &[Uuid]) -> Result<Found, Refusal> {
        Ok(self.prepare(state, caller, departed)?.run()?.found(state))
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
                Location::check_degrees(latitude, longitude)?;
                let middle = Location {
                    address: String::new(),
                    latitude: latitude.into(),
                    longitude: longitude.into(),
                };
                Ok(Some((middle.direction(), Location::chord(km))))
            }
            (latitude, longitude, km) => {
                let missing = [
                    latitude.is_none().then_some("latitude"),
                    longitude.is_none().then_some("longitude"),
                    km.is_none().then_some("within_km"),
                ];
                let missing: Vec<_> = missing.into_iter().flatten().collect();
                Err(Rule::Invalid.because(format!(
                    "latitude, longitude and within_km go together; add {}",
                    missing.join(", ")
                )))
            }
        }
    }

    fn cost_limit(&self) -> Result<Option<Money>, Refusal> {
        let Some(text) = &self.max_cost else {
            return Ok(None);
        };
        let most = text
            .parse::<Money>()
            .map_err(|reason| Rule::Invalid.because(format!("max_cost can't be read: {reason}")))?;
        ensure!(
            most.cents >= 0,
            Invalid,
            "max_cost is {most}, and must be 0 or more"
        );
        Ok(Some(most))
    }

    fn words(&self) -> Result<words::Query, Refusal> {
        let asked = self.q.as_deref().unwrap_or_default();
        ensure!(
            asked.len() <= MAX_NAME,
            Invalid,
            "q has {} bytes, at most {MAX_NAME} are allowed",
            asked.len()
        );
        let query = words::Query::of(asked);
        ensure!(
            !query.is_empty() || matches!(asked.trim(), "" | "*"),
            Invalid,
            "the search {asked:?} has no letters or digits"
        );
        Ok(query)
    }
}
