//! The table `account_lines`.

use std::collections::HashSet;

use sqlx::any::AnyRow;
use sqlx::{AnyConnection, AnyExecutor, FromRow, Row as _};

use super::ledger::Ledger;
use super::line::{Event, Line};
use super::row::{PACKED, Row, VOID};
use super::types::DuesRate;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::books::bank_transfers::transfers::{Transfer, TransferKind};
use crate::books::common::unreadable;

/// Returns a number that rises with each change to a group's rows. It is 0 if there are none.
pub(crate) async fn revision(db: impl AnyExecutor<'_>, group: &str) -> sqlx::Result<i64> {
    let query =
        sqlx::query_scalar("SELECT coalesce(max(revision), 0) FROM account_lines WHERE grp = $1");
    query.bind(group).fetch_one(db).await
}

/// Like [`revision`], for a caller that has the rows up to the revision `known`.
pub(crate) async fn latest_revision(db: &Database, group: &str, known: i64) -> sqlx::Result<i64> {
    // With `known` in the key, a cached revision is never older than the caller's rows.
    let key = format!("account-lines/{group}/{known}");
    db.cached(key, Box::pin(revision(db.readers(), group)))
        .await
}

/// A value of the wrong type gives a malformed row, so that the other rows can still be read.
fn decode(stored: &AnyRow) -> Row {
    let integer = |column: &str| stored.try_get::<i64, _>(column).unwrap_or_default();
    Row::from_row(stored).unwrap_or_else(|_| Row {
        id: integer("id"),
        number: integer("number").try_into().unwrap_or_default(),
        ..Row::default()
    })
}

/// Returns the rows that were written or changed after one revision and up to another, by number.
pub(crate) async fn changed(
    db: impl AnyExecutor<'_>,
    group: &str,
    after: i64,
    up_to: i64,
) -> sqlx::Result<Vec<Row>> {
    let query = sqlx::query(
        "SELECT * FROM account_lines WHERE grp = $1 AND revision > $2 AND revision <= $3 ORDER BY number, id",
    );
    let stored = query
        .bind(group)
        .bind(after)
        .bind(up_to)
        .fetch_all(db)
        .await?;
    Ok(stored.iter().map(decode).collect())
}

/// Leaves out malformed rows. Loading the accounts reports those.
pub(crate) async fn lines(db: impl AnyExecutor<'_>, group: &str) -> sqlx::Result<Vec<Line>> {
    let rows = changed(db, group, 0, i64::MAX).await?;
    Ok(rows.iter().filter_map(Row::line).collect())
}

/// Reports the malformed rows. Returns the lines, and the number of the last malformed row.
pub(crate) async fn parse(db: &Database, group: &str, rows: &[Row]) -> (Vec<Line>, Option<u32>) {
    let mut lines = Vec::new();
    let mut last_unreadable = None;
    for row in rows {
        if let Some(line) = row.line() {
            lines.push(line);
        } else if row.kind != VOID {
            unreadable::report(db, group, &format!("account_lines/{}", row.id), "").await;
            last_unreadable = Some(row.number);
        }
    }
    (lines, last_unreadable)
}

pub(crate) async fn insert(db: &mut AnyConnection, group: &str, row: Row) -> sqlx::Result<()> {
    let query = sqlx::query(
        "INSERT INTO account_lines (grp, id, revision, number, kind, fund, accounts, amount, at, reason, seat, \
         first_day, end_day, item, rate_amount, rate_every, voters_only, groups_too, founders_too, utc_offset, \
         request, correction, concerns, packed_accounts, packed_event) \
         VALUES ($1, (SELECT coalesce(max(id), 0) + 1 FROM account_lines WHERE grp = $1), \
         (SELECT coalesce(max(revision), 0) + 1 FROM account_lines WHERE grp = $1), \
         $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19, $20, $21, $22, $23)",
    );
    query
        .bind(group)
        .bind(i64::from(row.number))
        .bind(row.kind)
        .bind(row.fund)
        .bind(row.accounts)
        .bind(row.amount)
        .bind(i64::try_from(row.at).unwrap_or_default())
        .bind(row.reason)
        .bind(row.seat)
        .bind(row.first_day)
        .bind(row.end_day)
        .bind(row.item)
        .bind(row.rate_amount)
        .bind(row.rate_every)
        .bind(row.voters_only)
        .bind(row.groups_too)
        .bind(row.founders_too)
        .bind(row.utc_offset)
        .bind(row.request)
        .bind(row.correction)
        .bind(row.concerns)
        .bind(row.packed_accounts)
        .bind(row.packed_event)
        .execute(db)
        .await
        .map(drop)
}

/// Returns false if the ledger from which the lines were computed is out of date.
pub(crate) async fn append(
    db: &Database,
    group: &str,
    ledger: &Ledger,
    lines: &[Line],
) -> sqlx::Result<bool> {
    let mut transaction = db.begin_write().await?;
    if !lines.is_empty() && revision(transaction.connection(), group).await? != ledger.revision {
        return Ok(false);
    }
    for (number, line) in (ledger.next_number()..=u32::MAX).zip(lines) {
        insert(
            transaction.connection(),
            group,
            Row {
                number,
                ..Row::of(line)
            },
        )
        .await?;
    }
    transaction.commit().await?;
    Ok(true)
}

pub(crate) async fn clear_reason(
    db: &mut AnyConnection,
    group: &str,
    number: u32,
) -> sqlx::Result<()> {
    let query = sqlx::query(
        "UPDATE account_lines SET reason = '', revision = (SELECT max(revision) + 1 FROM account_lines WHERE grp = $1) \
         WHERE grp = $1 AND number = $2",
    );
    query
        .bind(group)
        .bind(i64::from(number))
        .execute(db)
        .await
        .map(drop)
}

/// Returns the usual rate that was set last, without building the ledger.
pub(crate) async fn stored_rate(db: &Database, group: &str) -> sqlx::Result<Option<DuesRate>> {
    let newest_first = lines(db.readers(), group).await?.into_iter().rev();
    let mut usual = newest_first.filter(|line| line.accounts().next().is_none());
    Ok(usual.find_map(|line| match line.event {
        Event::Rate { rate, .. } => rate,
        _ => None,
    }))
}

/// An archive lists the lines among its transfers, under this payer.
fn archived_payer(group: &str) -> String {
    format!("{group}/members")
}

pub(crate) async fn export_rows(db: &Database, group: &str) -> sqlx::Result<Vec<Transfer>> {
    let payer = archived_payer(group);
    let rows = changed(db.readers(), group, 0, i64::MAX).await?;
    Ok(rows
        .iter()
        .filter(|row| row.kind != VOID)
        .map(|row| row.to_archived(&payer))
        .collect())
}

/// Replaces the accounts with those among an archive's transfers. Two sets of lines would charge everybody twice.
pub(crate) async fn import_rows(
    db: &mut AnyConnection,
    group: &str,
    transfers: &[Transfer],
) -> Result<(), Error> {
    // Deleting the rows would lower the revision, and so hide the change from caches.
    let withdraw = sqlx::query(
        "UPDATE account_lines SET kind = 'void', reason = '', \
         revision = (SELECT max(revision) + 1 FROM account_lines WHERE grp = $1) WHERE grp = $1",
    );
    withdraw.bind(group).execute(&mut *db).await?;
    let payer = archived_payer(group);
    let mut seen = HashSet::new();
    for archived in transfers {
        if archived.payer != payer || !seen.insert((archived.number, &archived.key)) {
            continue;
        }
        let row = Row::from_archived(archived);
        // A void line was already unreadable on the previous site.
        let is_damaged = row.kind == PACKED && archived.kind != TransferKind::Void;
        if is_damaged || row.number >= u32::MAX / 2 {
            let detail = format!("line {} of the members' accounts can't be read", row.number);
            return Err(Error::invalid("refused").because(detail));
        }
        insert(db, group, row).await?;
    }
    Ok(())
}
