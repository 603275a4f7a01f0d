//! Reads and writes the registers in the database. Every write raises the group's version.

use std::sync::Arc;

use folkmoot_database::internal::from_row;
use sqlx::AnyConnection;

use super::{Privacy, PrivateText, Reference, Register, StoredText, TextKind};
use crate::database::{Database, ROWS_PER_INSERT, insert_rows};

/// A group's settings on this site.
#[derive(Debug, Clone, Default)]
pub struct Profile {
    pub group: String,
    pub privacy: Privacy,
    /// The currency of its books. Empty if it chose none.
    pub currency: String,
    /// The purpose that its founder typed. Only a decision can adopt it.
    pub purpose: String,
    /// The token of its link for asking to join. Empty while that is turned off.
    pub request_token: String,
    pub version: i64,
}

from_row!(Profile { group = "grp", privacy as String, currency, purpose, request_token, version });

/// Stores texts, and raises the group's version even if there are none. A text that is already stored is skipped.
pub async fn add_texts(
    db: &mut AnyConnection,
    group: &str,
    texts: &[PrivateText],
    now: u64,
) -> Result<(), sqlx::Error> {
    let raise = "INSERT INTO registers (grp) VALUES ($1) ON CONFLICT (grp) DO UPDATE SET version = registers.version + 1";
    sqlx::query(raise).bind(group).execute(&mut *db).await?;
    let columns = ["grp", "hash", "kind", "salt", "body", "seat", "at"];
    for chunk in texts.chunks(ROWS_PER_INSERT) {
        let mut insert = sqlx::query(insert_rows("private_texts", &columns, chunk.len()));
        for text in chunk {
            insert = insert
                .bind(group)
                .bind(text.reference().hex())
                .bind(text.kind.as_str())
                .bind(&text.salt)
                .bind(&text.body)
                .bind(i64::from(text.seat))
                .bind(now.cast_signed());
        }
        insert.execute(&mut *db).await?;
    }
    Ok(())
}

impl Profile {
    /// Stores the settings of a new group. A group that already has settings keeps them.
    pub async fn create(&self, db: &mut AnyConnection) -> Result<(), sqlx::Error> {
        let insert = sqlx::query(
            "INSERT INTO registers (grp, privacy, currency, purpose) VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING",
        );
        let insert = insert.bind(&self.group).bind(self.privacy.as_str());
        let insert = insert.bind(&self.currency).bind(&self.purpose);
        insert.execute(db).await.map(drop)
    }

    /// Stores imported settings in place of any public ones. Returns false if the group is already private here.
    pub async fn import(&self, db: &mut AnyConnection) -> Result<bool, sqlx::Error> {
        let upsert = sqlx::query(
            "INSERT INTO registers (grp, privacy, currency, purpose) VALUES ($1, $2, $3, $4) ON CONFLICT (grp) DO UPDATE \
             SET privacy = $2, currency = $3, purpose = $4, version = registers.version + 1 WHERE registers.privacy = 'public'",
        );
        let upsert = upsert.bind(&self.group).bind(self.privacy.as_str());
        let upsert = upsert.bind(&self.currency).bind(&self.purpose);
        Ok(upsert.execute(db).await?.rows_affected() > 0)
    }
}

/// Returns a number that changes whenever any register does.
pub(super) async fn sum_of_versions(db: &Database) -> Result<i64, sqlx::Error> {
    let sum = sqlx::query_scalar("SELECT CAST(coalesce(sum(version), 0) AS BIGINT) FROM registers");
    sum.fetch_one(db.readers()).await
}

/// Whether a name on the chain is a reference whose text is gone.
pub async fn is_erased(db: &Database, group: &str, name: &str) -> Result<bool, sqlx::Error> {
    let Some(reference) = Reference::parse(name) else {
        return Ok(false);
    };
    let row = sqlx::query("SELECT hash FROM private_texts WHERE grp = $1 AND hash = $2");
    let row = row.bind(group).bind(reference.hex());
    Ok(row.fetch_optional(db.readers()).await?.is_none())
}

pub(super) async fn profiles(db: &Database) -> Result<Vec<Profile>, sqlx::Error> {
    let all = sqlx::query_as("SELECT * FROM registers");
    all.fetch_all(db.readers()).await
}

pub(super) async fn register(
    db: &Database,
    group: &str,
    version: i64,
) -> Result<Register, sqlx::Error> {
    let rows = sqlx::query_as(
        "SELECT hash, kind, body, at FROM private_texts WHERE grp = $1 AND kind != 'file'",
    );
    let rows: Vec<(String, String, String, i64)> = rows.bind(group).fetch_all(db.readers()).await?;
    let texts = rows.into_iter().filter_map(|(hash, kind, body, at)| {
        let text = StoredText {
            kind: TextKind::parse(&kind),
            body,
            at: at.cast_unsigned(),
        };
        Some((Reference::from_hex(&hash)?, text))
    });
    Ok(Register {
        version,
        texts: Arc::new(texts.collect()),
        until: None,
    })
}
