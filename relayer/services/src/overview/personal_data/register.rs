//! The member register: each current and former member, with their email address.

use std::collections::BTreeMap;

use folkmoot_api::msg::{SeatView, Standing};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sqlx::AssertSqlSafe;

use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::permissions::Operation;
use crate::governance::founding::{JoiningDates, founder_email};

/// The columns of the downloaded table.
pub const COLUMNS: [&str; 6] = ["number", "name", "email", "standing", "joined", "left"];

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct RegisterEntry {
    pub number: u32,
    pub name: String,
    /// Empty unless the member founded the group or joined by invitation, and once it has been erased.
    pub email: String,
    pub standing: Standing,
    /// In Unix seconds.
    pub joined_at: u64,
    /// When the member joined the organisation, if that was recorded, such as `2019-05-01`. It gives no right to vote.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub member_since: Option<String>,
    /// In Unix seconds.
    pub left_at: Option<u64>,
}

pub async fn all(cx: Context<'_>, group: &Group) -> Result<Vec<RegisterEntry>, Error> {
    cx.require(group, Operation::DownloadRegister)?;
    let seats = Vec::from_iter(group.state.seats.iter());
    entries(cx.db, group, &seats).await
}

pub async fn page(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<RegisterEntry>, Error> {
    cx.require(group, Operation::DownloadRegister)?;
    let request = PageRequest::<u32>::new(query)?;
    let first = request.after.map_or(0, |last| last.saturating_add(1));
    let rest = group.state.seats.starting_at(SeatId(first));
    let seats = request.take(rest, |seat| seat.seat.0);
    Ok(Paged {
        items: entries(cx.db, group, &seats.items).await?,
        next: seats.next,
    })
}

/// `seats` must be consecutive.
async fn entries(
    db: &Database,
    group: &Group,
    seats: &[&SeatView],
) -> Result<Vec<RegisterEntry>, Error> {
    let (Some(first), Some(last)) = (seats.first(), seats.last()) else {
        return Ok(Vec::new());
    };
    let mut emails = emails(db, group, first.seat, last.seat).await?;
    let dates = JoiningDates::load(db, group).await?;
    let entries = seats.iter().map(|seat| RegisterEntry {
        number: seat.seat.0,
        name: seat.name.clone(),
        email: emails.remove(&seat.seat).unwrap_or_default(),
        standing: seat.standing,
        joined_at: seat.since,
        member_since: dates.of(seat.seat).map(str::to_owned),
        left_at: seat.left_at,
    });
    Ok(entries.collect())
}

/// A seat that has passed to somebody else has no address, because the stored one is the previous holder's.
async fn emails(
    db: &Database,
    group: &Group,
    first: SeatId,
    last: SeatId,
) -> sqlx::Result<BTreeMap<SeatId, String>> {
    let mut emails = BTreeMap::from_iter(founder_email(db, group.address()).await?);
    for batch in group.batches() {
        let mut claims = group.claims(batch.batch);
        claims.retain(|_, seat| (first..=last).contains(seat));
        if claims.is_empty() {
            continue;
        }
        let select = format!(
            "SELECT place, email FROM invitees WHERE grp = $1 AND list = $2 \
             AND place IN (SELECT CAST(value AS BIGINT) FROM {})",
            db.dialect().json_strings(3)
        );
        let rows: Vec<(i64, String)> = sqlx::query_as(AssertSqlSafe(select))
            .bind(group.address())
            .bind(batch.spec.list.to_hex())
            .bind(json!(Vec::from_iter(claims.keys())).to_string())
            .fetch_all(db.readers())
            .await?;
        for (place, email) in rows {
            let seat = u32::try_from(place)
                .ok()
                .and_then(|place| claims.get(&place));
            emails.extend(seat.map(|seat| (*seat, email)));
        }
    }
    let successions = group.successions();
    emails.retain(|seat, _| !successions.contains_key(seat));
    Ok(emails)
}
