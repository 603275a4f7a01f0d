//! Gives the lines of members' accounts from release 0.1.2 their columns.

use crate::base::database::Database;
use crate::books::account_lines::row::{PACKED, Row};
use crate::books::account_lines::store::{changed, insert, parse};

/// A line that can't be parsed stays packed, and is reported.
pub(super) async fn unpack(db: &Database) -> sqlx::Result<()> {
    let query = sqlx::query_scalar("SELECT DISTINCT grp FROM account_lines WHERE kind = $1");
    let groups: Vec<String> = query.bind(PACKED).fetch_all(db.readers()).await?;
    for group in groups {
        let mut transaction = db.begin_write().await?;
        let rows = changed(transaction.connection(), &group, 0, i64::MAX).await?;
        for row in &rows {
            if row.kind == PACKED
                && let Some(line) = row.line()
            {
                insert(transaction.connection(), &group, Row::of(&line)).await?;
                let delete = sqlx::query("DELETE FROM account_lines WHERE grp = $1 AND id = $2");
                delete
                    .bind(&group)
                    .bind(row.id)
                    .execute(transaction.connection())
                    .await?;
            }
        }
        transaction.commit().await?;
        parse(db, &group, &rows).await;
    }
    Ok(())
}
