//! The time zone in which a resource's days are counted.

use chrono::{DateTime, TimeDelta, Utc};
use folkmoot_commons::{Recurrence, Resource};

use crate::{CliError, display};

/// Gives a resource without opening hours this computer's time zone, unless that is UTC or has no name.
pub(super) fn with_local_zone(mut resource: Resource) -> Resource {
    let zone = display::locale().zone.iana_name();
    let zone = zone.filter(|zone| !["UTC", "Etc/UTC"].contains(zone));
    if resource.availability_schedule.is_empty() {
        resource.availability_schedule = zone.map(Recurrence::always).into_iter().collect();
    }
    resource
}

/// Gives a revision without opening hours the time zone that the resource has now, wherever this computer is.
pub(super) fn with_previous_zone(mut resource: Resource, old: Option<&Resource>) -> Resource {
    if resource.availability_schedule.is_empty() {
        let zone = old.and_then(Resource::time_zone);
        resource.availability_schedule = zone.map(Recurrence::always).into_iter().collect();
    }
    resource
}

/// Returns the zone in which a series keeps its time of day: the resource's, or else this computer's.
pub(super) fn of_series(
    resource: Option<&Resource>,
    start: DateTime<Utc>,
) -> Result<String, CliError> {
    let here = display::locale();
    let is_utc_in = |month: i64| {
        let at = start + TimeDelta::days(30 * month);
        here.read_date(&at.format("%FT%T").to_string()) == u64::try_from(at.timestamp()).ok()
    };
    let named = resource.and_then(Resource::time_zone);
    let named = named.or(here.zone.iana_name());
    let zone = named.or_else(|| (0..12).all(is_utc_in).then_some("UTC"));
    zone.map(str::to_owned).ok_or_else(|| {
        CliError::refused(
            "--repeat needs a time zone with a name, and this computer's has none; set TZ to a name such as Europe/Madrid",
        )
    })
}
