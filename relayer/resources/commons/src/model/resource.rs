//! Resources: what a cooperative offers, when, where and at what price.

use chrono_tz::Tz;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::error::string_enum;
use crate::schedule::{OpeningHours, days_started, without, zone};
use crate::{Money, Period, Recurrence, Refusal, ensure};

/// The most rules in one schedule: two for each day of the week.
pub(crate) const MAX_RULES: usize = 14;
const EARTH_RADIUS_KM: f64 = 6_371.0;
const MICRO: f64 = 1e6;

string_enum! {
    /// Who may book a resource. Members of the owning cooperative always may.
    Access {
        /// Every member of the network.
        Open = "open",
        /// Every member of the network, if the owner confirms.
        OnRequest = "on_request",
        /// Other cooperatives, but only under an exchange.
        ByExchange = "by_exchange",
        /// No other cooperative can book or see it.
        Internal = "internal",
    }
}

string_enum! {
    /// The unit that a rate applies to. A started unit is charged in full.
    Unit {
        /// An hour.
        Hour = "hour",
        /// Until the same local time on the next day, in the time zone of the schedule. Without a schedule, 24 hours.
        Day = "day",
        /// A booking of any length.
        Booking = "booking",
    }
}

/// Something that a cooperative shares.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Resource {
    /// The display name.
    pub name: String,
    /// A free-form category, such as `vehicle` or `kitchen`.
    pub resource_type: String,
    /// Further details.
    #[serde(default)]
    pub description: String,
    /// Needed for searches by distance.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub location: Option<Location>,
    /// The opening hours. If empty, the resource is always available. The first rule sets the resource's time zone.
    #[serde(default)]
    pub availability_schedule: Vec<Recurrence>,
    /// Who may book it.
    pub access_model: Access,
    /// The price and terms. If absent, the resource is free.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cost_model: Option<CostModel>,
    /// Conditions that a booker must declare they meet, such as having a driving licence.
    #[serde(default)]
    pub requirements: Vec<String>,
    /// The SHA-256 hash of each photo, in hex.
    #[serde(default)]
    pub photos: Vec<String>,
}

/// An angle, rounded to a millionth of a degree so that all servers read the same value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(from = "f64", into = "f64")]
#[schema(value_type = f64)]
pub struct Degrees(i32);

impl From<f64> for Degrees {
    fn from(degrees: f64) -> Self {
        Self(if degrees.is_nan() {
            i32::MAX
        } else {
            (degrees * MICRO).round() as i32
        })
    }
}

impl From<Degrees> for f64 {
    fn from(Degrees(micro): Degrees) -> Self {
        Self::from(micro) / MICRO
    }
}

/// A geographic position.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Location {
    /// A free-form address.
    #[serde(default)]
    pub address: String,
    /// Degrees north of the equator.
    pub latitude: Degrees,
    /// Degrees east of Greenwich.
    pub longitude: Degrees,
}

impl Location {
    pub(crate) fn check(&self) -> Result<(), Refusal> {
        Self::check_degrees(self.latitude.into(), self.longitude.into())
    }

    /// Takes plain numbers, because [`Degrees`] can't hold a huge value or NaN for the refusal to quote.
    pub(crate) fn check_degrees(latitude: f64, longitude: f64) -> Result<(), Refusal> {
        for (what, degrees, most) in [
            ("latitude", latitude, 90.0),
            ("longitude", longitude, 180.0),
        ] {
            ensure!(
                degrees.abs() <= most,
                Invalid,
                "degrees-out-of-range",
                what,
                degrees,
                most
            );
        }
        Ok(())
    }

    /// Returns the unit vector from the centre of the earth, so that comparing distances needs no trigonometry.
    pub(crate) fn direction(&self) -> [f64; 3] {
        let [north, east] =
            [self.latitude, self.longitude].map(|degrees| f64::from(degrees).to_radians());
        [
            north.cos() * east.cos(),
            north.cos() * east.sin(),
            north.sin(),
        ]
    }

    /// Whether the straight line between two directions is at most `chord` long.
    pub(crate) fn is_within(one: [f64; 3], other: [f64; 3], chord: f64) -> bool {
        let squares = one.iter().zip(other).map(|(a, b)| (a - b).powi(2));
        squares.sum::<f64>() <= chord.powi(2)
    }

    /// Converts a distance on the ground to the straight-line distance between two directions.
    pub(crate) fn chord(km: u32) -> f64 {
        2.0 * ((f64::from(km) / EARTH_RADIUS_KM).min(std::f64::consts::PI) / 2.0).sin()
    }
}

/// The price and terms of a booking.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CostModel {
    /// The price of one unit.
    pub rate: Money,
    /// The unit that the rate applies to.
    pub per: Unit,
    /// The most that the booking cooperative can be charged for damage. It is paid only if both sides report damage.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub deposit: Option<Money>,
    /// If absent, cancelling is always free.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cancellation: Option<Cancellation>,
}

/// The fee for cancelling late.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Cancellation {
    /// Cancelling is free until this many hours before the start.
    pub notice_hours: u16,
    /// The percentage of the price that is charged after that, rounded down.
    pub fee_percent: u8,
}

impl Unit {
    /// `days` is only called for a price per day.
    pub(crate) fn price(self, rate: Money, period: Period, days: impl FnOnce() -> i64) -> Money {
        let units = match self {
            Self::Hour => {
                let seconds = (period.end - period.start).num_seconds().unsigned_abs();
                seconds.div_ceil(3_600).cast_signed()
            }
            Self::Day => days(),
            Self::Booking => 1,
        };
        rate.currency.cents(rate.cents.saturating_mul(units))
    }
}

impl CostModel {
    /// Returns the price of a period, assuming 24-hour days. [`Resource::price`] uses local days.
    pub fn price(&self, period: Period) -> Money {
        let seconds = (period.end - period.start).num_seconds().unsigned_abs();
        let days = || seconds.div_ceil(86_400).cast_signed();
        self.per.price(self.rate, period, days)
    }

    pub(crate) fn price_in(&self, zone: Tz, period: Period) -> Money {
        self.per
            .price(self.rate, period, || days_started(zone, period))
    }
}

impl Resource {
    /// Returns the parts of `time` that are within the opening hours and not booked, in order.
    pub fn free(&self, time: Period, booked: impl IntoIterator<Item = Period>) -> Vec<Period> {
        let open = OpeningHours::of(&self.availability_schedule).within(time);
        without(open, booked.into_iter().collect())
    }

    /// Returns the IANA time zone of the first schedule rule, in which the resource's days are counted. `None` means
    /// UTC.
    pub fn time_zone(&self) -> Option<&'static str> {
        let first = self.availability_schedule.first()?;
        Some(zone(&first.time_zone).ok()?.name())
    }

    /// Returns the price of booking a period, or `None` if the resource is free of charge.
    pub fn price(&self, period: Period) -> Option<Money> {
        Some(self.cost_model?.price_in(self.zone(), period))
    }

    pub(crate) fn zone(&self) -> Tz {
        let first = self.availability_schedule.first();
        (first.and_then(|rule| zone(&rule.time_zone).ok())).unwrap_or(Tz::UTC)
    }
}
