//! Holds an archive's files until the whole archive has been checked. They count against the quota, and nobody can read them.
//!
//! Each file has a transaction of its own, so a large import never keeps other groups from writing.

use sqlx::AnyConnection;

use super::contents::{FileEntry, Owner};
use super::quota;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::secret::random_token;

/// How long the files of an interrupted import stay, in seconds.
const LIFETIME: u64 = 86_400;

/// One attempt to import a group.
pub(crate) struct Staging {
    db: Database,
    group: String,
    token: String,
    started_at: u64,
}

impl Staging {
    pub(crate) fn new(db: &Database, group: &str, now: u64) -> Self {
        Self {
            db: db.clone(),
            group: group.to_owned(),
            token: random_token(),
            started_at: now,
        }
    }

    /// Frees the room that other attempts for the group have taken. An attempt that is still running then fails.
    pub(crate) async fn replace_earlier(&self) -> sqlx::Result<()> {
        let query = sqlx::query_scalar(
            "SELECT id FROM file_index WHERE post IS NULL AND receipt IS NULL AND grp = $1",
        );
        let ids = query.bind(&self.group).fetch_all(self.db.readers()).await?;
        delete(&self.db, ids).await
    }

    /// Returns the file's ID.
    pub(crate) async fn add(&self, content: &[u8]) -> Result<i64, Error> {
        let entry = FileEntry {
            group: &self.group,
            owner: Owner::Import,
            uploader: &self.token,
            at: self.started_at,
        };
        let mut transaction = self.db.begin_write().await?;
        let id = entry.insert(transaction.connection(), content).await?;
        quota::check(transaction.connection(), entry).await?;
        transaction.commit().await?;
        id.ok_or_else(Error::try_later)
    }

    /// Deletes this attempt's files that have no owner.
    pub(crate) async fn discard(&self) -> sqlx::Result<()> {
        let query =
            sqlx::query_scalar("SELECT id FROM file_index WHERE grp = $1 AND uploader = $2");
        let query = query.bind(&self.group).bind(&self.token);
        let ids = query.fetch_all(self.db.readers()).await?;
        delete(&self.db, ids).await
    }
}

/// Gives a staged file its owner.
pub(crate) async fn assign(db: &mut AnyConnection, id: i64, owner: Owner<'_>) -> Result<(), Error> {
    let (post, receipt) = owner.columns();
    let update =
        sqlx::query("UPDATE file_index SET post = $2, receipt = $3, uploader = '' WHERE id = $1");
    let update = update.bind(id).bind(post).bind(receipt);
    match update.execute(db).await?.rows_affected() {
        0 => Err(Error::conflict("import-interrupted")),
        _ => Ok(()),
    }
}

/// Deletes the files of imports that a crash or a lost connection has ended.
pub async fn discard_abandoned(db: &Database, now: u64) -> sqlx::Result<()> {
    let query = sqlx::query_scalar(
        "SELECT id FROM file_index WHERE post IS NULL AND receipt IS NULL AND at < $1",
    );
    let query = query.bind(now.saturating_sub(LIFETIME).cast_signed());
    let ids = query.fetch_all(db.readers()).await?;
    delete(db, ids).await
}

async fn delete(db: &Database, ids: Vec<i64>) -> sqlx::Result<()> {
    for id in ids {
        let delete = sqlx::query(
            "DELETE FROM file_index WHERE id = $1 AND post IS NULL AND receipt IS NULL",
        );
        delete.bind(id).execute(db.writer()).await?;
    }
    Ok(())
}
