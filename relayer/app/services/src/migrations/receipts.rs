//! Moves the receipts that releases up to 0.1.1 kept as base64 into the file store.
//!
//! Each receipt moves in one transaction, so a nearly full disk is enough.

use crate::base::database::Database;
use crate::base::file_store::receipts::decode;
use crate::base::file_store::{FileEntry, Owner};

/// Returns a row if at least a tenth of the file, and at least 1 MB, is free.
const SQLITE_HAS_SPARE_ROOM: &str = "SELECT 1 FROM pragma_freelist_count, pragma_page_count, pragma_page_size \
    WHERE freelist_count * 10 > page_count AND freelist_count * page_size > 1000000";
/// Returns a row if the table takes over twice the room that its rows need.
const POSTGRES_HAS_SPARE_ROOM: &str = "SELECT 1 FROM private_texts \
    HAVING pg_table_size('private_texts') > 1000000 + 2 * coalesce(sum(octet_length(body) + 500), 0)";

/// Moves any remaining receipts, and returns unused room to the file system. The site works without that room.
pub(super) async fn convert(db: &Database) -> sqlx::Result<()> {
    move_receipts(db).await?;
    if let Err(error) = compact(db).await {
        tracing::warn!(%error, "the web app's database wasn't compacted: free some disk space, and the next start tries again");
    }
    db.scrub().await;
    Ok(())
}

pub(super) async fn move_receipts(db: &Database) -> sqlx::Result<()> {
    let query = sqlx::query_as(
        "SELECT grp, hash FROM private_texts WHERE kind = 'file' AND octet_length(body) > 0",
    );
    let remaining: Vec<(String, String)> = query.fetch_all(db.readers()).await?;
    if !remaining.is_empty() {
        tracing::info!(
            count = remaining.len(),
            "moving receipts into the file store"
        );
    }
    for (group, hash) in remaining {
        move_receipt(db, &group, &hash).await?;
    }
    Ok(())
}

async fn move_receipt(db: &Database, group: &str, hash: &str) -> sqlx::Result<()> {
    let mut transaction = db.begin_write().await?;
    let connection = transaction.connection();
    // Another process may have moved or deleted the receipt by now.
    let query = sqlx::query_as(
        "SELECT body, at FROM private_texts WHERE grp = $1 AND hash = $2 AND octet_length(body) > 0",
    );
    let query = query.bind(group).bind(hash);
    let row: Option<(String, i64)> = query.fetch_optional(&mut *connection).await?;
    if let Some((body, at)) = row
        && let Some(content) = decode(&body)
    {
        // The text goes first, so that SQLite reuses its pages and the file doesn't grow.
        let empty = sqlx::query("UPDATE private_texts SET body = '' WHERE grp = $1 AND hash = $2");
        empty
            .bind(group)
            .bind(hash)
            .execute(&mut *connection)
            .await?;
        let entry = FileEntry {
            group,
            owner: Owner::Receipt(hash),
            uploader: "",
            at: at.cast_unsigned(),
        };
        entry.insert(connection, &content).await?;
    }
    transaction.commit().await
}

async fn compact(db: &Database) -> sqlx::Result<()> {
    let dialect = db.dialect();
    let spare_room = sqlx::query(dialect.pick(SQLITE_HAS_SPARE_ROOM, POSTGRES_HAS_SPARE_ROOM));
    if spare_room.fetch_all(db.readers()).await?.is_empty() {
        return Ok(());
    }
    tracing::info!("compacting the web app's database");
    let vacuum = sqlx::query(dialect.pick("VACUUM", "VACUUM FULL private_texts"));
    vacuum.execute(db.writer()).await.map(drop)
}
