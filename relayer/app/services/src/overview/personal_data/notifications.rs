//! A member's email subscription, and their private calendar and feed links. Each belongs to a key, and can cover
//! several groups.

use folkmoot_database::internal::from_row;
use sqlx::{AnyConnection, AssertSqlSafe};

use super::subject::Subject;
use super::types::{OwnSubscription, rfc3339};
use crate::base::database::{Database, Flag};
use crate::forum::subscriptions::mailed::opt_out_key;

struct Subscription {
    address: String,
    new_address: Option<String>,
    language: String,
    zone: String,
    is_digest: bool,
    has_details: bool,
    groups: String,
}

from_row!(Subscription { address, new_address, language, zone, is_digest as Flag, has_details as Flag, groups });

/// `groups` has addresses with spaces between them. It is empty in a row from before groups were recorded.
fn covers(groups: &str, subject: Subject<'_>) -> bool {
    groups.is_empty() || groups.split(' ').any(|group| group == subject.address())
}

/// `wallet` is the caller's key. The seat's other keys may be those of other signers.
pub(super) async fn subscriptions(
    db: &Database,
    subject: Subject<'_>,
    wallet: &str,
) -> sqlx::Result<Vec<OwnSubscription>> {
    let mut own = Vec::new();
    for key in subject.own_keys(wallet) {
        let found: Option<Subscription> =
            sqlx::query_as("SELECT * FROM subscriptions WHERE wallet = $1")
                .bind(key)
                .fetch_optional(db.readers())
                .await?;
        let Some(subscription) = found.filter(|found| covers(&found.groups, subject)) else {
            continue;
        };
        let mailed: Vec<i64> =
            sqlx::query_scalar("SELECT at FROM mailed WHERE wallet = $1 AND at > 0 ORDER BY at")
                .bind(key)
                .fetch_all(db.readers())
                .await?;
        own.push(OwnSubscription {
            email: subscription.address,
            new_email: subscription.new_address,
            language: subscription.language,
            time_zone: subscription.zone,
            is_digest: subscription.is_digest,
            has_details: subscription.has_details,
            mailed: mailed
                .into_iter()
                .map(i64::cast_unsigned)
                .map(rfc3339)
                .collect(),
        });
    }
    Ok(own)
}

pub(super) async fn has_private_links(db: &Database, subject: Subject<'_>) -> sqlx::Result<bool> {
    let select = format!(
        "SELECT groups FROM calendars WHERE wallet IN (SELECT value FROM {})",
        db.dialect().json_strings(1)
    );
    let rows: Vec<String> = sqlx::query_scalar(AssertSqlSafe(select))
        .bind(subject.keys_json())
        .fetch_all(db.readers())
        .await?;
    Ok(rows.iter().any(|groups| covers(groups, subject)))
}

pub(super) async fn erase(db: &mut AnyConnection, subject: Subject<'_>) -> sqlx::Result<()> {
    for key in subject.keys() {
        sqlx::query("DELETE FROM mailed WHERE wallet = $1 AND what = $2")
            .bind(key)
            .bind(opt_out_key(subject.address()))
            .execute(&mut *db)
            .await?;
        sqlx::query(
            "DELETE FROM added_devices WHERE grp = $1 AND (wallet = $2 OR approved_by = $2)",
        )
        .bind(subject.address())
        .bind(key)
        .execute(&mut *db)
        .await?;
        remove_group(db, "calendars", subject, key).await?;
        if !remove_group(db, "subscriptions", subject, key).await? {
            // The records of confirmation mails limit how many a key can request.
            sqlx::query("DELETE FROM mailed WHERE wallet = $1 AND what NOT LIKE 'confirm/%' AND what NOT LIKE 'opt-out/%'")
                .bind(key)
                .execute(&mut *db)
                .await?;
        }
    }
    Ok(())
}

/// Removes the group from a key's row, and deletes the row if it covers no other. Returns whether a row is left.
async fn remove_group(
    db: &mut AnyConnection,
    table: &'static str,
    subject: Subject<'_>,
    key: &str,
) -> sqlx::Result<bool> {
    let select = format!("SELECT groups FROM {table} WHERE wallet = $1");
    let groups: Option<String> = sqlx::query_scalar(AssertSqlSafe(select))
        .bind(key)
        .fetch_optional(&mut *db)
        .await?;
    let groups = groups.unwrap_or_default();
    let mut others: Vec<_> = groups.split_whitespace().collect();
    others.retain(|group| *group != subject.address());
    if others.is_empty() {
        let delete = format!("DELETE FROM {table} WHERE wallet = $1");
        sqlx::query(AssertSqlSafe(delete))
            .bind(key)
            .execute(db)
            .await?;
        return Ok(false);
    }
    let update = format!("UPDATE {table} SET groups = $2 WHERE wallet = $1");
    sqlx::query(AssertSqlSafe(update))
        .bind(key)
        .bind(others.join(" "))
        .execute(db)
        .await?;
    Ok(true)
}
