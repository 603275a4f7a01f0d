//! Keeps the stored values that can't be parsed, and reports them to the treasurer and the host.

use folkmoot_journal::{Group, Model};
use folkmoot_words::{Words, say};
use serde::de::DeserializeOwned;

use super::access::{acts_for, not_the_treasurer};
use crate::base::context::Context;
use crate::base::database::{Database, insert_rows};
use crate::base::error::Error;
use crate::base::health::Check;
use crate::base::secret::id_of;

const CHECK: &str = "books";
/// The most rows that the host's check names.
const MAX_LISTED: usize = 10;

/// `place` names the table and the row. `body` is the value, if later use may overwrite it.
pub(crate) async fn report(db: &Database, group: &str, place: &str, body: &str) {
    let insert = sqlx::query(insert_rows(
        "unreadable_rows",
        &["grp", "place", "digest", "body"],
        1,
    ));
    let insert = insert.bind(group).bind(place).bind(id_of(body)).bind(body);
    let result = Box::pin(insert.execute(db.writer())).await;
    let is_known = result.is_ok_and(|result| result.rows_affected() == 0);
    if !is_known {
        tracing::error!(group, place, "a stored value can't be parsed");
    }
}

/// Returns `None` for an empty text, and after reporting a malformed one.
pub(crate) async fn parse<T: DeserializeOwned>(
    db: &Database,
    group: &str,
    place: &str,
    json: &str,
) -> Option<T> {
    if let Ok(value) = serde_json::from_slice(json.as_bytes()) {
        return Some(value);
    }
    if !json.is_empty() {
        Box::pin(report(db, group, place, json)).await;
    }
    None
}

/// Warns that a group's figures may be incomplete. Call this after reading them.
pub async fn warning(cx: Context<'_>, group: &str) -> Result<Option<String>, Error> {
    let query = sqlx::query_scalar::<_, String>(
        "SELECT place FROM unreadable_rows WHERE grp = $1 AND dismissed = 0 ORDER BY place",
    );
    let read = Box::pin(query.bind(group).fetch_all(cx.db.readers()));
    let places = cx.db.cached(format!("unreadable/{group}"), read).await?;
    if places.is_empty() {
        return Ok(None);
    }
    let mut topics: Vec<_> = places.iter().map(|place| topic(cx.words, place)).collect();
    topics.dedup();
    Ok(Some(say!(
        cx.words,
        "unreadable-warning",
        count = places.len(),
        topics = cx.words.list(topics)
    )))
}

fn topic(words: &Words, place: &str) -> String {
    match place.split('/').next() {
        Some("account_lines") => say!(words, "unreadable-accounts"),
        Some("bank_statements") => say!(words, "unreadable-statement"),
        Some("payments_made") => say!(words, "unreadable-transfers"),
        _ => say!(words, "unreadable-settings"),
    }
}

/// Ends the warnings once the treasurer has checked the figures. The values stay stored.
pub async fn dismiss(cx: Context<'_>, group: &Group) -> Result<(), Error> {
    if !acts_for(cx, group) {
        return Err(not_the_treasurer(cx, group));
    }
    let update = sqlx::query("UPDATE unreadable_rows SET dismissed = 1 WHERE grp = $1");
    update.bind(group.address()).execute(cx.db.writer()).await?;
    Ok(())
}

/// Returns the host's health check.
pub async fn check(db: &Database, chain: &Model) -> sqlx::Result<Check> {
    let query = sqlx::query_as(
        "SELECT grp, place FROM unreadable_rows WHERE dismissed = 0 ORDER BY grp, place",
    );
    let mut rows: Vec<(String, String)> = query.fetch_all(db.readers()).await?;
    let count = rows.len();
    if count == 0 {
        return Ok(Check::ok(CHECK, |words| say!(words, "unreadable-none")));
    }
    rows.truncate(MAX_LISTED);
    for (owner, _) in &mut rows {
        if let Some(group) = chain.group(owner) {
            group.name().clone_into(owner);
        }
    }
    let found = move |words: &Words| {
        let listed = rows
            .iter()
            .map(|(owner, place)| format!("{place} ({})", words.foreign(owner)));
        say!(
            words,
            "unreadable-found",
            count = count,
            rows = words.list(listed)
        )
    };
    Ok(Check::warning(CHECK, found, |words| {
        say!(words, "unreadable-remedy")
    }))
}
