//! Searches comments with the database's full-text index: FTS5 in SQLite, and `tsvector` in PostgreSQL.
//!
//! Both get their terms from [`terms_of`], so they find the same comments. Each search first indexes the comments that
//! are new since the last one, which also covers imported comments and those of earlier releases.

use folkmoot_database::Dialect;
use folkmoot_journal::Group;
use serde_json::json;
use sqlx::AssertSqlSafe;

use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::posts::post::Post;
use crate::base::query::{Query, terms_of};

/// How many comments are read or indexed at a time. One long statement would keep SQLite's writers waiting.
const BATCH: i64 = 1_000;

/// Returns a condition on `posts`, and its parameter `$2`. Each of the terms must start a term of the post.
fn has_prefixes(dialect: Dialect, terms: &[String]) -> (&'static str, String) {
    // Terms contain no ASCII punctuation, so they can't break out of their quotes.
    match dialect {
        Dialect::Sqlite => (
            "id IN (SELECT rowid FROM post_terms WHERE post_terms MATCH $2)",
            terms
                .iter()
                .map(|term| format!("\"{term}\"*"))
                .collect::<Vec<_>>()
                .join(" AND "),
        ),
        Dialect::Postgres => (
            "array_to_tsvector(string_to_array(terms, ' ')) @@ $2::text::tsquery",
            terms
                .iter()
                .map(|term| format!("'{term}':*"))
                .collect::<Vec<_>>()
                .join(" & "),
        ),
    }
}

/// Returns the newest `limit` of a group's comments that match a search.
pub(super) async fn search_comments(
    db: &Database,
    group: &Group,
    sought: &Query,
    limit: usize,
) -> Result<Vec<Post>, Error> {
    let terms = sought.terms();
    if terms.is_empty() {
        return Ok(Vec::new());
    }
    index_comments(db, group).await?;
    let (condition, pattern) = has_prefixes(db.dialect(), &terms);
    // Appending '' stops the planner from walking the whole group by another index.
    let sql = format!(
        "SELECT * FROM posts WHERE grp || '' = $1 AND {condition} AND thread != 'proposed' AND id < $3 \
         ORDER BY id DESC LIMIT $4"
    );
    let mut found = Vec::new();
    let mut before = i64::MAX;
    while found.len() < limit {
        let mut batch: Vec<Post> = sqlx::query_as(AssertSqlSafe(sql.as_str()))
            .bind(group.address())
            .bind(&pattern)
            .bind(before)
            .bind(BATCH)
            .fetch_all(db.readers())
            .await?;
        let Some(oldest) = batch.last() else { break };
        before = oldest.id;
        // The index ignores punctuation, and the order of characters in scripts without spaces.
        batch.retain(|post| sought.matches(&[&post.text]) && post.belongs_to(group));
        found.append(&mut batch);
    }
    found.sort_by_key(|post| std::cmp::Reverse(post.at));
    found.truncate(limit);
    Ok(found)
}

async fn index_comments(db: &Database, group: &Group) -> Result<(), sqlx::Error> {
    loop {
        let select = "SELECT id, text FROM posts WHERE grp = $1 AND terms IS NULL AND kind = 'remark' AND text != '' LIMIT $2";
        let batch: Vec<(i64, String)> = sqlx::query_as(select)
            .bind(group.address())
            .bind(BATCH)
            .fetch_all(db.readers())
            .await?;
        if batch.is_empty() {
            return Ok(());
        }
        let rows = batch
            .iter()
            .map(|(id, text)| (id, terms_of(text).join(" ")));
        let rows = json!(rows.collect::<Vec<_>>()).to_string();
        // A comment that was deleted in the meantime must not get its terms.
        let update = format!(
            "UPDATE posts SET terms = value ->> 1 FROM {} WHERE posts.id = CAST(value ->> 0 AS BIGINT) AND text != ''",
            db.dialect().json_rows(1)
        );
        let mut transaction = db.begin_write().await?;
        sqlx::query(AssertSqlSafe(update))
            .bind(rows)
            .execute(transaction.connection())
            .await?;
        transaction.commit().await?;
    }
}
