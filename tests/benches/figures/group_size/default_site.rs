//! Gives a benchmark's group what a real one has: officers, dues, and members who get mail.

use std::path::Path;

use folkmoot_group::action::Action;
use folkmoot_group::msg::{CharterView, ExecuteMsg, ProposalId, QueryMsg, SeatId};
use folkmoot_rules::{Choice, Seconds};
use harness::browser::Browser;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use sqlx::Connection;

use super::bulk::{Bulk, now};
use super::mail_round::Marker;
use super::member;
use super::site::{Site, connect};
use crate::common::Failure;

/// Each office, and the seat of its holder.
const OFFICERS: [(&str, u32); 3] = [("treasurer", 1), ("secretary", 1), ("chair", 3)];
/// Checking more subscribers than this would disturb other measurements.
const MANY_SUBSCRIBERS: usize = 1_000;

pub struct Population {
    pub address: String,
    pub keys: Vec<String>,
    /// The open votes, each in its first version.
    pub proposals: Vec<ProposalId>,
}

impl Population {
    pub fn of(bulk: &Bulk, open: &[ProposalId]) -> Self {
        Self {
            address: bulk.group.clone(),
            keys: bulk.keys.clone(),
            proposals: open.to_vec(),
        }
    }
}

/// Adds officers, dues and subscribers. `open` are the group's open votes.
pub async fn complete(site: &Site, bulk: &mut Bulk, open: &[ProposalId]) -> Result<(), Failure> {
    add_officers_and_dues(site, bulk).await?;
    let club = Population::of(bulk, open);
    subscribe(&site.database(), &club, now()?).await
}

pub async fn add_officers_and_dues(site: &Site, bulk: &mut Bulk) -> Result<(), Failure> {
    let query = QueryMsg::Charter { version: None };
    let CharterView { charter, .. } = bulk.client.smart(&bulk.group, &query).await?;
    let mut appointments = Vec::new();
    // An earlier release's rules may lack an office.
    for (role, seat) in OFFICERS
        .iter()
        .filter(|(role, _)| charter.role(role).is_some())
    {
        appointments.push(Action::Appoint {
            seat: SeatId(*seat),
            role: Some((*role).to_owned()),
            apprentice: false,
        });
    }
    let proposal = bulk.propose(vec![appointments], 0).await?;
    let vote = ExecuteMsg::Vote {
        proposal,
        choice: Choice::Yes,
        reason: None,
    };
    bulk.send_public(&[vote]).await?;
    site.catch_up().await?;
    let mut treasurer = member::signed_in(site, 1).await;
    set_dues(&mut treasurer, &bulk.group).await;
    bulk.wait_until_executed(proposal).await?;
    site.catch_up().await
}

pub async fn set_dues(officer: &mut Browser, group: &str) {
    let dues = [
        ("dues-amount", "30"),
        ("dues-every", "year"),
        ("dues-from", "2025-01-01"),
    ];
    officer
        .open(&format!("/groups/{group}/dues"))
        .await
        .send("set-dues", &dues)
        .await
        .shows(200, "are up to date");
}

/// A site checks all new subscribers, and all of them after a start. This waits for that, if it takes long.
pub async fn await_first_round(site: &Site, subscribers: usize) -> Result<(), Failure> {
    if subscribers > MANY_SUBSCRIBERS {
        Marker::on_last(site).await?.wait(site).await?;
    }
    Ok(())
}

/// Subscribes all members at the block time `now`, as if they had been mailed the open votes and this year's dues.
pub async fn subscribe(database: &Path, club: &Population, now: u64) -> Result<(), Failure> {
    let mut database = connect(database).await?;
    let mut transaction = database.begin_with("BEGIN IMMEDIATE").await?;
    let keys = serde_json::to_string(&club.keys)?;
    sqlx::query(
        "INSERT INTO subscriptions (token, wallet, address, language, zone, is_digest, since, groups) \
         SELECT value, value, 'member' || key || '.' || substr($1, -8) || '@example.org', 'en', 'UTC', 0, $2, $1 \
         FROM json_each($3)",
    )
    .bind(&club.address)
    .bind(now.cast_signed())
    .bind(&keys)
    .execute(&mut *transaction)
    .await?;
    let year = TimeZone::UTC
        .to_datetime(Timestamp::from_second(now.cast_signed())?)
        .year();
    let mut notices = vec![format!(
        "todo/pay-dues/groups/{}/dues/0/{year}-01-01",
        club.address
    )];
    notices.extend(
        club.proposals
            .iter()
            .map(|proposal| opening(&club.address, *proposal)),
    );
    for notice in notices {
        sqlx::query(
            "INSERT INTO mailed (wallet, what, at) SELECT value, $1, $2 FROM json_each($3)",
        )
        .bind(notice)
        .bind(now.cast_signed())
        .bind(&keys)
        .execute(&mut *transaction)
        .await?;
    }
    transaction.commit().await?;
    Ok(database.close().await?)
}

/// Keeps a site from mailing a proposal that will open within a day to all its subscribers.
pub async fn skip_mail(site: &Site, group: &str, proposal: ProposalId) -> Result<(), Failure> {
    let tomorrow = now()? + Seconds::days(1).0;
    sqlx::query("INSERT INTO mailed (wallet, what, at) SELECT wallet, $1, $2 FROM subscriptions")
        .bind(opening(group, proposal))
        .bind(tomorrow.cast_signed())
        .execute(&mut site.connect().await?)
        .await?;
    Ok(())
}

/// Returns the key of the notice that a vote has opened.
fn opening(group: &str, proposal: ProposalId) -> String {
    format!("{group}/opened/{proposal}/1")
}
