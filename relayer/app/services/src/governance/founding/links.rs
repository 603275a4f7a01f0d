//! Founder's links. Each allows the creation of one group, and nothing else.
//!
//! Only a hash of a link's secret is stored. Times are the server's wall clock, in Unix seconds.

use folkmoot_database::internal::from_row;
use sqlx::AnyConnection;

use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::secret::id_of;

/// The start of a link's path, which the secret follows.
pub const PATH: &str = "/start/";
/// An entry in the setting `founders` that lets every wallet create groups.
pub const ANYBODY: &str = "anybody";
/// An entry in the setting `founders` that makes each invitation to a venture a founder's link too.
pub const PARTNERS: &str = "partners";

/// How long a link works, unless the host chooses otherwise.
pub const DEFAULT_DAYS: u16 = 14;

const ID_DIGITS: usize = 10;

#[derive(Debug)]
pub struct Link {
    pub hash: String,
    pub label: String,
    pub expires_at: u64,
    /// The key that last presented the link to the REST API, or that used it.
    pub wallet: String,
    /// The group that was created with the link. Empty while the link is unused.
    pub group: String,
}

from_row!(Link { hash, label, expires_at as i64, wallet, group = "grp" });

impl Link {
    pub fn is_usable(&self, now: u64) -> bool {
        self.group.is_empty() && now < self.expires_at
    }
}

/// Shortens a link's hash to the ID that the host sees.
pub fn short_id(hash: &str) -> &str {
    hash.get(..ID_DIGITS).unwrap_or(hash)
}

/// Whether the setting `founders` lets a club that is invited to a venture create its group.
pub fn partners_may_found(founders: &[String]) -> bool {
    founders
        .iter()
        .any(|entry| entry == ANYBODY || entry == PARTNERS)
}

/// Makes a secret a founder's link, unless it is one already. The host can read `label`.
pub async fn grant(
    db: &Database,
    secret: &str,
    label: &str,
    expires: u64,
) -> Result<(), sqlx::Error> {
    sqlx::query("INSERT INTO founder_links (hash, label, expires_at) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING")
        .bind(id_of(secret)).bind(label).bind(expires.cast_signed())
        .execute(db.writer()).await.map(drop)
}

/// Deletes a link, unless it has been used. Returns whether there was such a link.
pub async fn withdraw(db: &Database, hash: &str) -> Result<bool, sqlx::Error> {
    let delete = sqlx::query("DELETE FROM founder_links WHERE hash = $1 AND grp = ''");
    Ok(delete
        .bind(hash)
        .execute(db.writer())
        .await?
        .rows_affected()
        > 0)
}

/// Returns all links, including used and expired ones, in the order of their expiry.
pub async fn list(db: &Database) -> Result<Vec<Link>, sqlx::Error> {
    let all = sqlx::query_as("SELECT * FROM founder_links ORDER BY expires_at, label, hash");
    all.fetch_all(db.readers()).await
}

pub async fn find(db: &Database, secret: &str) -> Result<Option<Link>, sqlx::Error> {
    let found = sqlx::query_as("SELECT * FROM founder_links WHERE hash = $1");
    found.bind(id_of(secret)).fetch_optional(db.readers()).await
}

pub async fn is_usable(db: &Database, secret: &str, now: u64) -> Result<bool, sqlx::Error> {
    Ok(find(db, secret)
        .await?
        .is_some_and(|link| link.is_usable(now)))
}

/// Notes that a key has an unused link, so that the key may send a long list of members.
pub async fn present(db: &Database, secret: &str, wallet: &str) -> Result<(), sqlx::Error> {
    sqlx::query("UPDATE founder_links SET wallet = $1 WHERE hash = $2 AND grp = ''")
        .bind(wallet)
        .bind(id_of(secret))
        .execute(db.writer())
        .await
        .map(drop)
}

/// Whether a key has presented a link that hasn't expired.
pub async fn has_presented(db: &Database, wallet: &str, now: u64) -> Result<bool, sqlx::Error> {
    let found =
        sqlx::query("SELECT hash FROM founder_links WHERE wallet = $1 AND expires_at > $2 LIMIT 1")
            .bind(wallet)
            .bind(now.cast_signed());
    Ok(found.fetch_optional(db.readers()).await?.is_some())
}

pub(super) const fn unusable() -> Error {
    Error::missing("founder-link")
}

/// Binds a link to a group. Of two concurrent requests for different groups, only one succeeds.
pub(super) async fn use_for(
    db: &mut AnyConnection,
    hash: &str,
    wallet: &str,
    group: &str,
) -> Result<(), Error> {
    let update = sqlx::query(
        "UPDATE founder_links SET grp = $1, wallet = $2 WHERE hash = $3 AND grp IN ('', $1)",
    )
    .bind(group)
    .bind(wallet)
    .bind(hash);
    match update.execute(db).await?.rows_affected() {
        0 => Err(unusable()),
        _ => Ok(()),
    }
}

/// Makes a link usable again. Call this only if the group is certain not to exist.
pub async fn release(db: &Database, group: &str) -> Result<(), sqlx::Error> {
    let update = sqlx::query("UPDATE founder_links SET grp = '' WHERE grp = $1");
    update.bind(group).execute(db.writer()).await.map(drop)
}
