//! Reads and writes plans.

use serde_json::json;
use sqlx::AnyConnection;

use super::plan::Plan;
use crate::base::database::Database;
use crate::base::error::Error;

const BY_ID: &str = "SELECT body FROM venture_plans WHERE id = $1";

fn decode(body: &str) -> Result<Plan, sqlx::Error> {
    serde_json::from_slice(body.as_bytes()).map_err(|error| sqlx::Error::Decode(error.into()))
}

pub(crate) async fn by_id(db: &Database, id: &str) -> Result<Option<Plan>, sqlx::Error> {
    let query = sqlx::query_scalar(BY_ID).bind(id);
    let body: Option<String> = query.fetch_optional(db.readers()).await?;
    body.as_deref().map(decode).transpose()
}

/// Returns the plan of a link, given the hash of its secret, and the invited partner's number.
pub(crate) async fn by_link(
    db: &Database,
    link_hash: &str,
) -> Result<Option<(Plan, usize)>, sqlx::Error> {
    if link_hash.is_empty() {
        return Ok(None);
    }
    let query = sqlx::query_as(
        "SELECT body, number FROM venture_plans JOIN venture_partners ON plan = id WHERE link = $1",
    );
    let row: Option<(String, i64)> = query.bind(link_hash).fetch_optional(db.readers()).await?;
    let Some((body, number)) = row else {
        return Ok(None);
    };
    Ok(Some(decode(&body)?).zip(usize::try_from(number).ok()))
}

/// Returns a group's plans whose deadline is at this Unix time or later.
pub(crate) async fn of_group(
    db: &Database,
    group: &str,
    since: u64,
) -> Result<Vec<Plan>, sqlx::Error> {
    let query = sqlx::query_scalar::<_, String>(
        "SELECT body FROM venture_plans JOIN venture_partners ON plan = id WHERE grp = $1 AND deadline >= $2",
    );
    let query = query.bind(group).bind(since.cast_signed());
    let read = Box::pin(query.fetch_all(db.readers()));
    let bodies = db.cached(format!("plans/{group}/{since}"), read).await?;
    bodies.iter().map(|body| decode(body)).collect()
}

/// Stores a plan, unless another request has changed it since it was read as `before`. So only one of two simultaneous
/// answers to a link counts.
pub(crate) async fn save(db: &Database, before: Option<&Plan>, plan: &Plan) -> Result<(), Error> {
    let mut transaction = db.begin_write().await?;
    save_in(transaction.connection(), before, plan).await?;
    Ok(transaction.commit().await?)
}

pub(crate) async fn save_in(
    db: &mut AnyConnection,
    before: Option<&Plan>,
    plan: &Plan,
) -> Result<(), Error> {
    let query = sqlx::query_scalar(BY_ID).bind(&plan.id);
    let stored: Option<String> = query.fetch_optional(&mut *db).await?;
    if stored.as_deref().map(decode).transpose()?.as_ref() != before {
        return Err(Error::conflict("plan-changed"));
    }
    Ok(write(db, plan).await?)
}

async fn write(db: &mut AnyConnection, plan: &Plan) -> Result<(), sqlx::Error> {
    sqlx::query("INSERT INTO venture_plans (id, body, deadline) VALUES ($1, $2, $3) ON CONFLICT (id) DO UPDATE SET body = $2, deadline = $3")
        .bind(&plan.id)
        .bind(json!(plan).to_string())
        .bind(plan.deadline.cast_signed())
        .execute(&mut *db)
        .await?;
    for (number, partner) in (0_i64..).zip(&plan.partners) {
        sqlx::query(
            "INSERT INTO venture_partners (plan, number, grp, link) VALUES ($1, $2, $3, $4) \
             ON CONFLICT (plan, number) DO UPDATE SET grp = $3, link = $4",
        )
        .bind(&plan.id)
        .bind(number)
        .bind(partner.group.as_deref().unwrap_or_default())
        .bind(&partner.link_hash)
        .execute(&mut *db)
        .await?;
    }
    Ok(())
}
