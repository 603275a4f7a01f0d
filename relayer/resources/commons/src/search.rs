//! Searches resources by text, type, owner, location, availability and price.

mod chunk;
mod index;
mod scan;
mod text;

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use folkmoot_detail::detail;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};
use uuid::Uuid;

pub(crate) use self::chunk::{Listing, ReservedPeriod};
pub(crate) use self::index::Index;
pub use self::scan::{Matches, Scan};
use crate::{
    Access, Aggregate, Caller, Location, MAX_NAME, Money, Period, Refusal, Rule, State, ensure,
};

/// The filters of a search. A resource must match all that are given.
#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct Search {
    /// Word prefixes to find in the name, type, description or address. Case, accents and regular plurals don't matter.
    pub q: Option<String>,
    /// Only resources with this `resource_type`.
    #[serde(rename = "type")]
    pub resource_type: Option<String>,
    /// Only resources that this cooperative owns.
    pub owner: Option<Uuid>,
    /// Only resources with this `access_model`.
    pub access: Option<Access>,
    /// The latitude of the point to search around. Requires `longitude` and `within_km`.
    pub latitude: Option<f64>,
    /// The longitude of that point.
    pub longitude: Option<f64>,
    /// The greatest distance from that point.
    pub within_km: Option<u32>,
    /// The start of a period in which the resource must be free. Requires `free_until`.
    pub free_from: Option<DateTime<Utc>>,
    /// The end of that period.
    pub free_until: Option<DateTime<Utc>>,
    /// The highest price for that period, such as `50EUR`. Without a period, the highest rate.
    pub max_cost: Option<String>,
    /// The `next` value of the previous page.
    pub after: Option<Uuid>,
    /// The page size: 50 by default, and at most 200.
    pub limit: Option<u32>,
}

/// A page of resources, oldest first. The counts exclude resources that the caller may not see.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Found {
    /// The resources on this page.
    pub items: Vec<Aggregate>,
    /// The `after` value for the next page, if there is one.
    pub next: Option<Uuid>,
    /// The number of matches on all pages.
    pub total: u64,
    /// The number of matches by `resource_type`, for the 1,000 commonest types.
    pub types: BTreeMap<String, u64>,
    /// The number of matches by owner.
    pub owners: BTreeMap<Uuid, u64>,
    /// The number of matches by `access_model`.
    pub access: BTreeMap<Access, u64>,
}

impl Search {
    /// Returns one page of matches, and the counts of all matches. Resources of `departed` cooperatives are left out.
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
            "free-period-incomplete"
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
                Err(Rule::Invalid
                    .because(detail!("location-incomplete", missing = missing.join(", "))))
            }
        }
    }

    fn cost_limit(&self) -> Result<Option<Money>, Refusal> {
        let Some(text) = &self.max_cost else {
            return Ok(None);
        };
        let most = text.parse::<Money>().map_err(|refusal| {
            Rule::Invalid.because(detail!("max-cost-unreadable", reason = refusal.detail))
        })?;
        ensure!(most.cents >= 0, Invalid, "max-cost-negative", amount = most);
        Ok(Some(most))
    }

    fn words(&self) -> Result<text::Query, Refusal> {
        let asked = self.q.as_deref().unwrap_or_default();
        ensure!(
            asked.len() <= MAX_NAME,
            Invalid,
            "search-too-long",
            bytes = asked.len(),
            limit = MAX_NAME
        );
        let query = text::Query::of(asked);
        ensure!(
            !query.is_empty() || matches!(asked.trim(), "" | "*"),
            Invalid,
            "search-without-words",
            text = format!("{asked:?}")
        );
        Ok(query)
    }
}
