//! Remembers the partner's items that members can't see, and keeps those that a later release may be able to read.

use folkmoot_protocol::links::Backlog;
use sqlx::AnyConnection;

use super::scope::Scope;
use crate::base::database::Database;

/// The most JSON that one link keeps, in bytes. Further items are only counted, and come again after an upgrade.
const MAX_KEPT_BYTES: i64 = 50_000_000;
/// The most items that one link counts for each reason.
const MAX_ITEMS: i64 = 5_000;
const UNREADABLE: &str = "unreadable";
const OVER_QUOTA: &str = "over_quota";
const REFUSED: &str = "refused";

/// Why members can't see an item.
pub(super) enum Unread {
    /// Has the JSON to keep, which may be empty.
    Unreadable(String),
    OverQuota,
    Refused,
}

/// Records an item, in place of any earlier one with its key.
pub(super) async fn note(
    db: &mut AnyConnection,
    scope: &Scope<'_>,
    key: &str,
    generation: i64,
    unread: Unread,
) -> sqlx::Result<()> {
    let proxy = scope.proxy.address();
    let (reason, mut body) = match unread {
        Unread::Unreadable(json) => (UNREADABLE, json),
        Unread::OverQuota => (OVER_QUOTA, String::new()),
        Unread::Refused => (REFUSED, String::new()),
    };
    let query = sqlx::query_as(
        "SELECT count(*), CAST(coalesce(sum(bytes), 0) AS BIGINT) FROM unread_items \
         WHERE proxy = $1 AND reason = $2 AND item != $3",
    );
    let query = query.bind(proxy).bind(reason).bind(key);
    let (others, kept): (i64, i64) = query.fetch_one(&mut *db).await?;
    if others >= MAX_ITEMS {
        return forget(db, proxy, key).await.map(drop);
    }
    if kept + size(&body) > MAX_KEPT_BYTES {
        body.clear();
    }
    let upsert = sqlx::query(
        "INSERT INTO unread_items (proxy, item, generation, reason, at, bytes, body) VALUES ($1, $2, $3, $4, $5, $6, $7) \
         ON CONFLICT (proxy, item) DO UPDATE SET generation = $3, reason = $4, bytes = $6, body = $7",
    );
    let upsert = upsert.bind(proxy).bind(key).bind(generation).bind(reason);
    let upsert = upsert.bind(scope.chain.now.at.cast_signed());
    let upsert = upsert.bind(size(&body)).bind(body);
    upsert.execute(db).await.map(drop)
}

/// Makes each link that has lacked room ask for all its items again, as it does after an upgrade.
pub(crate) async fn retry_over_quota(db: &mut AnyConnection) -> sqlx::Result<()> {
    let update = sqlx::query(
        "UPDATE link_cursors SET read_by = '' WHERE proxy IN (SELECT proxy FROM unread_items WHERE reason = $1)",
    );
    update.bind(OVER_QUOTA).execute(db).await.map(drop)
}

pub(super) const fn size(json: &str) -> i64 {
    (json.len() as u64).cast_signed()
}

/// Returns whether there was such an item.
pub(super) async fn forget(db: &mut AnyConnection, proxy: &str, key: &str) -> sqlx::Result<bool> {
    let delete = sqlx::query("DELETE FROM unread_items WHERE proxy = $1 AND item = $2");
    let done = delete.bind(proxy).bind(key).execute(db).await?;
    Ok(done.rows_affected() > 0)
}

/// Forgets the items that a restored partner hasn't sent again. Returns whether there were any.
pub(super) async fn forget_lost(
    db: &mut AnyConnection,
    proxy: &str,
    generation: i64,
) -> sqlx::Result<bool> {
    let delete = sqlx::query("DELETE FROM unread_items WHERE proxy = $1 AND generation != $2");
    let done = delete.bind(proxy).bind(generation).execute(db).await?;
    Ok(done.rows_affected() > 0)
}

/// Returns the key, the generation and the JSON of each unreadable item, oldest first.
pub(super) async fn unreadable(
    db: &mut AnyConnection,
    proxy: &str,
) -> sqlx::Result<Vec<(String, i64, String)>> {
    let query = sqlx::query_as(
        "SELECT item, generation, body FROM unread_items WHERE proxy = $1 AND reason = $2 ORDER BY at, item",
    );
    query.bind(proxy).bind(UNREADABLE).fetch_all(db).await
}

pub(super) async fn backlog(db: &Database, proxy: &str) -> sqlx::Result<Backlog> {
    let query = sqlx::query_as(
        "SELECT reason, count(*), min(at) FROM unread_items WHERE proxy = $1 GROUP BY reason ORDER BY min(at)",
    );
    let rows: Vec<(String, i64, i64)> = query.bind(proxy).fetch_all(db.readers()).await?;
    let mut backlog = Backlog::default();
    for (reason, count, at) in rows {
        match reason.as_str() {
            UNREADABLE => backlog.unreadable = count.cast_unsigned(),
            OVER_QUOTA => backlog.over_quota = count.cast_unsigned(),
            _ => backlog.refused = count.cast_unsigned(),
        }
        if reason != REFUSED {
            backlog.since.get_or_insert(at.cast_unsigned());
        }
    }
    Ok(backlog)
}
