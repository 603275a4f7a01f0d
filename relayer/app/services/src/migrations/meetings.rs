//! Converts the meetings that had only a time and a link, and the agendas that had only proposals.

use serde::Deserialize;
use serde_json::{Value, json};
use sqlx::AnyConnection;

use crate::base::database::Database;

/// How long such a meeting counts as lasting.
const MINUTES: u32 = 120;
/// Selects the posts that may have an old form.
const CANDIDATES: &str = r#"FROM posts WHERE kind = 'meeting' AND (details LIKE '[%' OR details LIKE '{"agenda":[[%' OR details = '{"agenda":[]}')"#;

#[derive(Deserialize)]
#[serde(untagged)]
enum Old {
    /// The start in Unix seconds, and the link.
    Meeting(u64, String),
    /// Each proposal's number, with the Unix time at which it opened.
    Agenda { agenda: Vec<(u64, u64)> },
}

impl Old {
    fn converted(self) -> Value {
        match self {
            Self::Meeting(at, link) => {
                json!({ "at": at, "first_at": at, "link": link, "minutes": MINUTES, "key": at })
            }
            Self::Agenda { agenda } => {
                let item = |proposal| json!({ "subject": { "proposal": proposal } });
                json!({ "items": agenda.into_iter().map(item).collect::<Vec<_>>() })
            }
        }
    }
}

pub(super) async fn convert_all(db: &Database) -> sqlx::Result<()> {
    let query = sqlx::query_scalar(sqlx::AssertSqlSafe(format!(
        "SELECT DISTINCT grp {CANDIDATES}"
    )));
    let groups: Vec<String> = query.fetch_all(db.readers()).await?;
    for group in groups {
        let mut transaction = db.begin_write().await?;
        convert(transaction.connection(), &group).await?;
        transaction.commit().await?;
    }
    Ok(())
}

pub(super) async fn convert(db: &mut AnyConnection, group: &str) -> sqlx::Result<()> {
    let select = format!("SELECT id, details {CANDIDATES} AND grp = $1");
    let query = sqlx::query_as(sqlx::AssertSqlSafe(select)).bind(group);
    let posts: Vec<(i64, String)> = query.fetch_all(&mut *db).await?;
    for (id, details) in posts {
        if let Ok(old) = serde_json::from_slice::<Old>(details.as_bytes()) {
            let update = sqlx::query("UPDATE posts SET details = $2 WHERE id = $1");
            let update = update.bind(id).bind(old.converted().to_string());
            update.execute(&mut *db).await?;
        }
    }
    Ok(())
}
