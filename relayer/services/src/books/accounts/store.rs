//! Reads and writes the accounts' rows in the table of transfers.

use sqlx::{AnyConnection, AnyExecutor};

use super::line::Line;
use crate::books::transfers::{Transfer, TransferKind};
use crate::database::Database;
use crate::error::Error;

/// Returns the rows' payer. It is no group's address, so no partner and no other member is sent them.
fn payer(group: &str) -> String {
    format!("{group}/members")
}

/// Returns the revision of the rows, and whether release 0.1.1 has stored dues.
pub(super) async fn status(db: impl AnyExecutor<'_>, group: &str) -> sqlx::Result<(i64, bool)> {
    let query = sqlx::query_as(
        "SELECT (SELECT coalesce(max(revision), 0) FROM payments_made WHERE grp = $1), \
         (SELECT count(*) FROM books_settings WHERE grp = $2 AND name = 'dues')",
    );
    let (revision, plans): (i64, i64) = query.bind(payer(group)).bind(group).fetch_one(db).await?;
    Ok((revision, plans > 0))
}

/// Returns the rows that were written or changed after one revision, and up to another.
pub(super) async fn rows(
    db: impl AnyExecutor<'_>,
    group: &str,
    after: i64,
    up_to: i64,
) -> sqlx::Result<Vec<Transfer>> {
    let query = sqlx::query_as(
        "SELECT * FROM payments_made WHERE grp = $1 AND revision > $2 AND revision <= $3 ORDER BY number",
    );
    query
        .bind(payer(group))
        .bind(after)
        .bind(up_to)
        .fetch_all(db)
        .await
}

/// Stores all the lines, or none. Returns false if the rows are no longer at the revision that they were computed from.
pub(super) async fn append(
    db: &Database,
    group: &str,
    revision: i64,
    first_number: u32,
    lines: &[Line],
) -> sqlx::Result<bool> {
    let mut transaction = db.begin_write().await?;
    if status(transaction.connection(), group).await?.0 != revision {
        return Ok(false);
    }
    let payer = payer(group);
    for (number, line) in (first_number..=u32::MAX).zip(lines) {
        if !line
            .to_row(&payer, number)
            .insert(transaction.connection())
            .await?
        {
            return Ok(false);
        }
    }
    transaction.commit().await?;
    Ok(true)
}

pub(super) async fn clear_reason(
    db: &mut AnyConnection,
    group: &str,
    number: u32,
) -> sqlx::Result<()> {
    let query = sqlx::query(
        "UPDATE payments_made SET reference = '', revision = (SELECT max(revision) + 1 FROM payments_made WHERE grp = $1) \
         WHERE grp = $1 AND number = $2",
    );
    query
        .bind(payer(group))
        .bind(i64::from(number))
        .execute(db)
        .await
        .map(drop)
}

pub(crate) async fn export_rows(db: &Database, group: &str) -> sqlx::Result<Vec<Transfer>> {
    let mut all = rows(db.readers(), group, 0, i64::MAX).await?;
    all.retain(|row| row.kind != TransferKind::Void);
    Ok(all)
}

/// Replaces the accounts with those among an archive's transfers. Two sets of lines would charge everybody twice.
pub(crate) async fn import_rows(
    db: &mut AnyConnection,
    group: &str,
    rows: &[Transfer],
) -> Result<(), Error> {
    let payer = payer(group);
    let query = sqlx::query(
        "UPDATE payments_made SET kind = 'void', reference = '', \
         revision = (SELECT max(revision) + 1 FROM payments_made WHERE grp = $1) WHERE grp = $1",
    );
    query.bind(&payer).execute(&mut *db).await?;
    for row in rows {
        if row.payer != payer {
            continue;
        }
        let Some(line) = Line::from_row(row).filter(|line| line.number < u32::MAX / 2) else {
            let detail = format!("line {} of the members' accounts can't be read", row.number);
            return Err(Error::invalid("refused").because(detail));
        };
        line.to_row(&payer, row.number).insert(db).await?;
    }
    Ok(())
}
