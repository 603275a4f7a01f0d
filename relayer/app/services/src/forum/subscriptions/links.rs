//! The secret links to a member's calendar and feed. They have different tokens, because members share their calendars.

use super::coverage::{Coverage, subscriber};
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::secret::random_token;

pub struct Tokens {
    pub calendar: String,
    /// `None` for links that were created before there were private feeds.
    pub feed: Option<String>,
}

/// The member on whose behalf a link is read.
pub struct Owner {
    pub wallet: String,
    pub groups: Coverage,
}

/// Returns the caller's tokens, if they have created any.
pub async fn current(cx: Context<'_>) -> Result<Option<Tokens>, Error> {
    let row: Option<(String, Option<String>)> =
        sqlx::query_as("SELECT token, feed_token FROM calendars WHERE wallet = $1")
            .bind(subscriber(cx)?)
            .fetch_optional(cx.db.writer())
            .await?;
    Ok(row.map(|(calendar, feed)| Tokens { calendar, feed }))
}

/// Creates links for all of the caller's groups, and revokes the earlier ones.
pub async fn renew(cx: Context<'_>) -> Result<(), Error> {
    let wallet = subscriber(cx)?;
    sqlx::query(
        "INSERT INTO calendars (token, wallet, groups, feed_token) VALUES ($1, $2, $3, $4) \
         ON CONFLICT (wallet) DO UPDATE SET token = $1, groups = $3, feed_token = $4",
    )
    .bind(random_token())
    .bind(wallet)
    .bind(Coverage::of_wallet(cx.model, wallet).0)
    .bind(random_token())
    .execute(cx.db.writer())
    .await?;
    Ok(())
}

pub async fn calendar_owner(db: &Database, token: &str) -> Result<Option<Owner>, Error> {
    owner(
        db,
        "SELECT wallet, groups FROM calendars WHERE token = $1",
        token,
    )
    .await
}

pub async fn feed_owner(db: &Database, token: &str) -> Result<Option<Owner>, Error> {
    owner(
        db,
        "SELECT wallet, groups FROM calendars WHERE feed_token = $1",
        token,
    )
    .await
}

async fn owner(db: &Database, select: &'static str, token: &str) -> Result<Option<Owner>, Error> {
    let row: Option<(String, String)> = sqlx::query_as(select)
        .bind(token)
        .fetch_optional(db.readers())
        .await?;
    Ok(row.map(|(wallet, groups)| Owner {
        wallet,
        groups: groups.into(),
    }))
}
