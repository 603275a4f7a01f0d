//! The queries for hidden texts. Every other query that reads `private_texts` for a member needs `hidden = 0`.

use folkmoot_database::internal::from_row;
use folkmoot_protocol::reference::Reference;
use serde_json::Value;
use sqlx::{AnyConnection, AssertSqlSafe};

use super::author::Author;
use super::corrections::MARK;
use super::store;
use crate::base::database::Database;
use crate::base::file_store::receipts::{Body, TEXT_LENGTH};

/// The approximate size of a row without its body, in bytes.
pub(super) const ROW_OVERHEAD: i64 = 200;

/// A text without its body, unless it is a record. A record can refer to further texts.
pub(super) struct Row {
    pub(super) group: String,
    pub(super) hash: String,
    pub(super) record: String,
    author: String,
    author_group: String,
    author_seat: u32,
}

from_row!(Row { group = "grp", hash, record, author, author_group, author_seat as i64 });

const SELECT_ROWS: &str = "SELECT grp, hash, CASE WHEN kind = 'record' THEN body ELSE '' END AS record, \
    author, author_group, author_seat FROM private_texts";

impl Row {
    pub(super) fn author(&self) -> Author {
        Author {
            wallet: self.author.clone(),
            group: self.author_group.clone(),
            seat: self.author_seat,
        }
    }
}

/// Returns the hidden texts with these references, in any register.
pub(super) async fn find(db: &Database, references: &[Reference]) -> sqlx::Result<Vec<Row>> {
    if references.is_empty() {
        return Ok(Vec::new());
    }
    let hashes: Value = references.iter().map(|reference| reference.hex()).collect();
    let list = db.dialect().json_strings(1);
    let sql = format!("{SELECT_ROWS} WHERE hidden = 1 AND hash IN (SELECT value FROM {list})");
    let query = sqlx::query_as(AssertSqlSafe(sql)).bind(hashes.to_string());
    query.fetch_all(db.readers()).await
}

/// Returns the groups that have expired texts.
pub(super) async fn groups_with_expired(db: &Database, now: u64) -> sqlx::Result<Vec<String>> {
    let query = sqlx::query_scalar(
        "SELECT DISTINCT grp FROM private_texts WHERE hidden = 1 AND keep_until > 0 AND keep_until < $1",
    );
    query.bind(now.cast_signed()).fetch_all(db.readers()).await
}

pub(super) async fn expired(db: &Database, group: &str, now: u64) -> sqlx::Result<Vec<Row>> {
    let sql = format!(
        "{SELECT_ROWS} WHERE hidden = 1 AND keep_until > 0 AND keep_until < $1 AND grp = $2"
    );
    let query = sqlx::query_as(AssertSqlSafe(sql)).bind(now.cast_signed());
    query.bind(group).fetch_all(db.readers()).await
}

/// Returns the visible texts that an earlier release stored, or that came in an archive.
pub(super) async fn unreviewed(db: &Database, group: &str) -> sqlx::Result<Vec<Row>> {
    let sql = format!(
        "{SELECT_ROWS} WHERE grp = $1 AND version = 0 AND hidden = 0 AND salt NOT LIKE '{MARK}%'"
    );
    let query = sqlx::query_as(AssertSqlSafe(sql)).bind(group);
    query.fetch_all(db.readers()).await
}

/// Returns the text and details of each post in a group. Minutes and drafts are posts.
pub(super) async fn posts(db: &Database, group: &str) -> sqlx::Result<Vec<String>> {
    let query = sqlx::query_scalar("SELECT text || ' ' || details FROM posts WHERE grp = $1");
    query.bind(group).fetch_all(db.readers()).await
}

#[derive(Debug, Clone, Copy)]
pub(super) enum Change {
    Publish,
    /// Sets when a hidden text is deleted, in Unix seconds.
    ExpireAt(u64),
    /// Leaves a text hidden, and never deletes it.
    Keep,
    /// Hides a visible text, which is never deleted.
    Hide,
    /// Deletes a text that expired before this Unix time. A text that has just been signed no longer has.
    DeleteExpired(u64),
}

/// Changes texts in the registers that have them.
pub(super) async fn change(db: &Database, rows: &[Row], change: Change) -> sqlx::Result<()> {
    let mut groups: Vec<_> = rows.iter().map(|row| row.group.as_str()).collect();
    groups.sort_unstable();
    groups.dedup();
    let list = db.dialect().json_strings(2);
    let chosen = format!("WHERE grp = $1 AND hash IN (SELECT value FROM {list})");
    for group in groups {
        let of_group = rows.iter().filter(|row| row.group == group);
        let hashes = of_group
            .map(|row| row.hash.as_str())
            .collect::<Value>()
            .to_string();
        let mut transaction = db.begin_write().await?;
        let connection = transaction.connection();
        for (sql, value) in statements(connection, group, &chosen, change).await? {
            let query = sqlx::query(AssertSqlSafe(sql)).bind(group).bind(&hashes);
            query.bind(value).execute(&mut *connection).await?;
        }
        transaction.commit().await?;
    }
    Ok(())
}

/// Raises the register's version if readers will see the change, and returns each statement with its third parameter.
async fn statements(
    db: &mut AnyConnection,
    group: &str,
    chosen: &str,
    change: Change,
) -> sqlx::Result<Vec<(String, i64)>> {
    let update = |columns: &str, hidden: u8| {
        format!("UPDATE private_texts SET {columns} {chosen} AND hidden = {hidden}")
    };
    Ok(match change {
        Change::Publish => {
            let columns = "hidden = 0, keep_until = 0, author = '', author_group = '', author_seat = 0, version = $3";
            vec![(update(columns, 1), store::next_addition(db, group).await?)]
        }
        Change::ExpireAt(at) => vec![(update("keep_until = $3", 1), at.cast_signed())],
        Change::Keep => vec![(update("keep_until = $3", 1), 0)],
        Change::Hide => {
            store::invalidate(db, group).await?;
            vec![(update("hidden = $3", 0), 1)]
        }
        Change::DeleteExpired(now) => {
            store::invalidate(db, group).await?;
            let expired = format!(
                "FROM private_texts {chosen} AND hidden = 1 AND keep_until > 0 AND keep_until < $3"
            );
            // The email addresses on an unsigned list of invitations go with it.
            let invitees =
                format!("DELETE FROM invitees WHERE grp = $1 AND list IN (SELECT hash {expired})");
            let texts = format!("DELETE {expired}");
            vec![(invitees, now.cast_signed()), (texts, now.cast_signed())]
        }
    })
}

pub(super) async fn finish_review(db: &Database, group: &str) -> sqlx::Result<()> {
    let query = sqlx::query(
        "UPDATE registers SET needs_review = 0, version = version + 1 WHERE grp = $1 AND needs_review = 1",
    );
    query.bind(group).execute(db.writer()).await.map(drop)
}

/// Returns the bytes that a member's hidden files take, or their other hidden texts.
pub(super) async fn size(
    db: &mut AnyConnection,
    author: &Author,
    of_files: bool,
) -> sqlx::Result<i64> {
    let comparison = if of_files { "=" } else { "!=" };
    let sql = format!(
        "SELECT CAST(coalesce(sum({TEXT_LENGTH} + {ROW_OVERHEAD}), 0) AS BIGINT) FROM private_texts \
         WHERE hidden = 1 AND author_group = $1 AND author_seat = $2 AND kind {comparison} 'file'"
    );
    let query = sqlx::query_scalar(AssertSqlSafe(sql)).bind(&author.group);
    query.bind(i64::from(author.seat)).fetch_one(db).await
}

/// Selects what seat `$2` of group `$1` has prepared since the time `$3`, in any register.
const OF_MEMBER: &str =
    "FROM private_texts WHERE hidden = 1 AND author_group = $1 AND author_seat = $2 AND at >= $3";

/// Returns the kind and the body of each.
pub(super) async fn of_member(
    db: &Database,
    group: &str,
    seat: u32,
    since: i64,
) -> sqlx::Result<Vec<(String, String)>> {
    let sql = format!("SELECT grp, hash, kind, body {OF_MEMBER} ORDER BY at, hash");
    let query = sqlx::query_as(AssertSqlSafe(sql)).bind(group);
    let query = query.bind(i64::from(seat)).bind(since);
    let rows: Vec<(String, String, String, String)> = query.fetch_all(db.readers()).await?;
    let mut texts = Vec::new();
    for (register, hash, kind, mut body) in rows {
        if body.is_empty()
            && let Some(receipt) = Body::load(db, &register, &hash).await?
        {
            body = receipt.into_text();
        }
        texts.push((kind, body));
    }
    Ok(texts)
}

/// A text that was submitted has no expiry. The record of a joint group's deleted draft has no author's key, and a
/// representative may have signed it.
const UNSUBMITTED: &str = "keep_until > 0 AND (author != '' OR grp = author_group)";

pub(super) async fn has_unsubmitted(
    db: &Database,
    group: &str,
    seat: u32,
    since: i64,
) -> sqlx::Result<bool> {
    let sql = format!("SELECT hash {OF_MEMBER} AND {UNSUBMITTED} LIMIT 1");
    let query = sqlx::query(AssertSqlSafe(sql)).bind(group);
    let query = query.bind(i64::from(seat)).bind(since);
    Ok(query.fetch_optional(db.readers()).await?.is_some())
}

#[derive(Debug, Clone, Copy)]
pub(super) enum Deletion {
    /// Deletes the texts that haven't been submitted.
    Discard,
    /// Also deletes the member's own names and reasons.
    Erase,
}

pub(super) async fn delete_of_member(
    db: &mut AnyConnection,
    group: &str,
    seat: u32,
    since: i64,
    deletion: Deletion,
) -> sqlx::Result<()> {
    let personal = match deletion {
        Deletion::Discard => "",
        Deletion::Erase => "OR kind = 'reason' OR kind = 'name' AND grp = $1 AND seat = $2",
    };
    let chosen = format!("{OF_MEMBER} AND ({UNSUBMITTED} {personal})");
    let statements = [
        format!("UPDATE registers SET version = version + 1 WHERE grp IN (SELECT grp {chosen})"),
        format!("DELETE FROM invitees WHERE grp = $1 AND list IN (SELECT hash {chosen})"),
        format!("DELETE {chosen}"),
    ];
    for sql in statements {
        let query = sqlx::query(AssertSqlSafe(sql)).bind(group);
        let query = query.bind(i64::from(seat)).bind(since);
        query.execute(&mut *db).await?;
    }
    Ok(())
}
