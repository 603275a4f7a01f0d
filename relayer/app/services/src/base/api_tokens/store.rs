//! Reads and writes the table `api_tokens`.

use folkmoot_database::internal::from_row;
use sqlx::AnyConnection;

use super::grant::Grant;
use super::routes::TokenAccess;
use crate::base::database::{Database, Flag};

/// How many of a hash's hexadecimal digits identify a token among those of its key.
const ID_LENGTH: usize = 12;

const DELETE: &str = "DELETE FROM api_tokens WHERE hash = $1";

pub(super) struct StoredToken {
    pub(super) hash: String,
    pub(super) name: String,
    pub(super) grant: Grant,
    pub(super) created_at: u64,
    pub(super) expires_at: u64,
}

impl StoredToken {
    pub(super) fn id(&self) -> &str {
        self.hash.get(..ID_LENGTH).unwrap_or(&self.hash)
    }
}

struct Row {
    hash: String,
    wallet: String,
    group: String,
    seats: String,
    name: String,
    can_write: bool,
    height: u64,
    created_at: u64,
    expires_at: u64,
}

from_row!(Row {
    hash, wallet, group = "grp", seats, name, can_write as Flag, height as i64, created_at as i64, expires_at as i64
});

impl From<Row> for StoredToken {
    fn from(row: Row) -> Self {
        let grant = Grant {
            wallet: row.wallet,
            group: row.group,
            access: if row.can_write {
                TokenAccess::Write
            } else {
                TokenAccess::Read
            },
            // Without seats, the token counts as ended.
            seats: serde_json::from_slice(row.seats.as_bytes()).unwrap_or_default(),
            height: row.height,
        };
        Self {
            hash: row.hash,
            name: row.name,
            grant,
            created_at: row.created_at,
            expires_at: row.expires_at,
        }
    }
}

pub(super) async fn insert(db: &mut AnyConnection, token: &StoredToken) -> Result<(), sqlx::Error> {
    let grant = &token.grant;
    sqlx::query(
        "INSERT INTO api_tokens (hash, wallet, grp, seats, name, can_write, height, created_at, expires_at) \
         VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)",
    )
    .bind(&token.hash)
    .bind(&grant.wallet)
    .bind(&grant.group)
    .bind(serde_json::json!(grant.seats).to_string())
    .bind(&token.name)
    .bind(i64::from(grant.access == TokenAccess::Write))
    .bind(grant.height.cast_signed())
    .bind(token.created_at.cast_signed())
    .bind(token.expires_at.cast_signed())
    .execute(db)
    .await?;
    Ok(())
}

pub(super) async fn by_hash(db: &Database, hash: &str) -> Result<Option<StoredToken>, sqlx::Error> {
    let query = sqlx::query_as("SELECT * FROM api_tokens WHERE hash = $1").bind(hash);
    let row: Option<Row> = query.fetch_optional(db.readers()).await?;
    Ok(row.map(StoredToken::from))
}

/// Returns a key's tokens, newest first.
pub(super) async fn of_wallet(
    db: &mut AnyConnection,
    wallet: &str,
) -> Result<Vec<StoredToken>, sqlx::Error> {
    let query =
        sqlx::query_as("SELECT * FROM api_tokens WHERE wallet = $1 ORDER BY created_at DESC, hash");
    let rows: Vec<Row> = query.bind(wallet).fetch_all(db).await?;
    Ok(rows.into_iter().map(StoredToken::from).collect())
}

pub(super) async fn all(db: &Database) -> Result<Vec<StoredToken>, sqlx::Error> {
    let query = sqlx::query_as("SELECT * FROM api_tokens");
    let rows: Vec<Row> = query.fetch_all(db.readers()).await?;
    Ok(rows.into_iter().map(StoredToken::from).collect())
}

pub(super) async fn delete(db: &Database, token: &StoredToken) -> Result<(), sqlx::Error> {
    let query = sqlx::query(DELETE);
    query.bind(&token.hash).execute(db.writer()).await?;
    Ok(())
}

/// Deletes the tokens that depend on a key's seat in a group, including those for the joint groups above it.
pub(crate) async fn erase(
    db: &mut AnyConnection,
    wallet: &str,
    home: &str,
) -> Result<(), sqlx::Error> {
    for token in of_wallet(db, wallet).await? {
        if token.grant.home() == Some(home) {
            sqlx::query(DELETE)
                .bind(&token.hash)
                .execute(&mut *db)
                .await?;
        }
    }
    Ok(())
}
