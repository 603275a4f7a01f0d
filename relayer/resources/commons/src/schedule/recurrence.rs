//! The definition of a recurring period.

use chrono::{NaiveDate, NaiveDateTime, NaiveTime, TimeDelta};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize};
use utoipa::ToSchema;

use super::period::{Period, YEARS};
use super::time_zone::{local, zone};
use crate::Refusal;

/// A period that recurs in local time. Nine to five stays nine to five when the clocks change.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Recurrence {
    /// The start of the first occurrence, in local time.
    #[schema(value_type = String, example = "2027-01-04T09:00:00")]
    #[serde(deserialize_with = "local_time")]
    pub start: NaiveDateTime,
    /// The end of the first occurrence, in local time.
    #[schema(value_type = String, example = "2027-01-04T17:00:00")]
    #[serde(deserialize_with = "local_time")]
    pub end: NaiveDateTime,
    /// An IANA name, such as `Europe/Madrid`.
    pub time_zone: String,
    /// An RFC 5545 rule with at most one occurrence a day, such as `FREQ=WEEKLY;BYDAY=MO,TU`. It can have `DTSTART`,
    /// `DTEND` and `EXDATE` lines.
    pub rrule: String,
}

fn local_time<'de, D: Deserializer<'de>>(deserializer: D) -> Result<NaiveDateTime, D::Error> {
    let text = String::deserialize(deserializer)?;
    let without_seconds = |_| NaiveDateTime::parse_from_str(&text, "%Y-%m-%dT%H:%M");
    text.parse().or_else(without_seconds).map_err(|_| {
        D::Error::custom(format!(
            "{text:?} is not a local time such as 2027-01-04T09:00, without an offset and before 24:00"
        ))
    })
}

impl Recurrence {
    /// Creates a series from its first period.
    ///
    /// # Errors
    /// The time zone or the period is invalid.
    pub fn of(first: Period, time_zone: &str, rrule: &str) -> Result<Self, Refusal> {
        let zone = zone(time_zone)?;
        let first = first.check_in(zone)?;
        let [start, end] = [first.start, first.end].map(|at| local(zone, at));
        Ok(Self {
            start,
            // When the clocks go back, a period can end at an earlier local time than it starts.
            end: if end > start {
                end
            } else {
                start + (first.end - first.start)
            },
            time_zone: time_zone.to_owned(),
            rrule: rrule.to_owned(),
        })
    }

    /// Returns a schedule that is open all day, every day. It serves only to set a resource's time zone.
    pub fn always(time_zone: &str) -> Self {
        let first = NaiveDate::from_yo_opt(*YEARS.start(), 1).unwrap_or_default();
        let start = first.and_time(NaiveTime::MIN);
        Self {
            start,
            end: start + TimeDelta::days(1),
            time_zone: time_zone.to_owned(),
            rrule: "FREQ=DAILY".to_owned(),
        }
    }
}
