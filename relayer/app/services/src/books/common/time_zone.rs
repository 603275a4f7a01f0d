//! The time zone in which the days of a group's books begin, so that no figure depends on where its reader is.

use folkmoot_journal::Group;
use folkmoot_words::{TimeZone, Words};
use jiff::tz::Offset;
use sqlx::AnyConnection;

use super::custody::{NOW, holders};
use super::store::Setting;
use crate::base::context::Context;
use crate::base::error::Error;

/// Gives a new group its founder's zone. A caller who names no zone has UTC, which says nothing about the group.
pub(crate) async fn store(
    db: &mut AnyConnection,
    group: &str,
    zone: &TimeZone,
) -> sqlx::Result<()> {
    match zone.iana_name().filter(|name| *name != "UTC") {
        Some(name) => Setting::TimeZone.save_in(db, group, name.into()).await,
        None => Ok(()),
    }
}

/// Returns the caller's words with the group's zone. A joint group or a committee has its account holder's.
pub(crate) async fn words(cx: Context<'_>, group: &Group) -> Result<Words, Error> {
    let mut words = cx.words.clone();
    words.zone = TimeZone::UTC;
    let groups: Vec<_> = holders(cx.chain, group, NOW).collect();
    for holder in groups {
        if let Some(zone) = own_zone(cx, holder.address()).await? {
            words.zone = zone;
            break;
        }
    }
    Ok(words)
}

/// Without a zone of its own, a group has the offset by which its dues are charged.
async fn own_zone(cx: Context<'_>, group: &str) -> sqlx::Result<Option<TimeZone>> {
    let name: Option<String> = Setting::TimeZone.load(cx.db, group).await?;
    if let Some(zone) = name.and_then(|name| TimeZone::get(&name).ok()) {
        return Ok(Some(zone));
    }
    let select = sqlx::query_scalar(
        "SELECT utc_offset FROM account_lines WHERE grp = $1 AND utc_offset IS NOT NULL ORDER BY id LIMIT 1",
    );
    let seconds: Option<i64> = select.bind(group).fetch_optional(cx.db.readers()).await?;
    let offset = seconds.and_then(|seconds| Offset::from_seconds(seconds.try_into().ok()?).ok());
    Ok(offset.map(TimeZone::fixed))
}
