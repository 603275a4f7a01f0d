//! The secret links to a member's calendar and feed. They have different tokens, because members share their calendars.
//! Only their hashes are stored, so a copy of the database opens no link.

use super::coverage::{Coverage, subscriber};
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::secret::{id_of, random_token};

pub struct Tokens {
    pub calendar: String,
    pub feed: String,
}

/// The member on whose behalf a link is read.
pub struct Owner {
    pub wallet: String,
    pub groups: Coverage,
}

/// Whether the caller has created any links.
pub async fn exist(cx: Context<'_>) -> Result<bool, Error> {
    let select = sqlx::query("SELECT wallet FROM calendars WHERE wallet = $1");
    let row = select.bind(subscriber(cx)?).fetch_optional(cx.db.writer());
    Ok(row.await?.is_some())
}

/// Creates links for all of the caller's groups, and revokes the earlier ones. The tokens can't be read again.
pub async fn renew(cx: Context<'_>) -> Result<Tokens, Error> {
    let wallet = subscriber(cx)?;
    let tokens = Tokens {
        calendar: random_token(),
        feed: random_token(),
    };
    sqlx::query(
        "INSERT INTO calendars (token, wallet, groups, feed_token) VALUES ($1, $2, $3, $4) \
         ON CONFLICT (wallet) DO UPDATE SET token = $1, groups = $3, feed_token = $4",
    )
    .bind(id_of(&tokens.calendar))
    .bind(wallet)
    .bind(Coverage::of_wallet(cx.model, wallet).0)
    .bind(id_of(&tokens.feed))
    .execute(cx.db.writer())
    .await?;
    Ok(tokens)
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
        .bind(id_of(token))
        .fetch_optional(db.readers())
        .await?;
    Ok(row.map(|(wallet, groups)| Owner {
        wallet,
        groups: groups.into(),
    }))
}
