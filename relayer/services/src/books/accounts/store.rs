//! Files the accounts' lines in the table of transfers.

use serde_json::Value;
use sqlx::AnyConnection;

use super::ledger::Ledger;
use super::line::{Event, Line};
use super::types::DuesRate;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::books::common::store::Setting;
use crate::books::obligations::transfers::{self, Transfer, TransferKind};

/// Returns the rows' payer. It is no group's address, so no partner and no other member is sent them.
pub(super) fn payer(group: &str) -> String {
    format!("{group}/members")
}

/// Whether release 0.1.1 has stored dues.
pub(super) async fn has_released_plan(db: &Database, group: &str) -> Result<bool, Error> {
    let plan: Option<Value> = Setting::Dues.load(db, group).await?;
    Ok(plan.is_some())
}

/// Returns false if the ledger from which the lines were computed is out of date.
pub(super) async fn append(
    db: &Database,
    group: &str,
    ledger: &Ledger,
    lines: &[Line],
) -> sqlx::Result<bool> {
    let payer = payer(group);
    let mut rows = Vec::new();
    for (number, line) in (ledger.next_number()..=u32::MAX).zip(lines) {
        rows.push(line.to_row(&payer, number));
    }
    transfers::append_at(db, Some(ledger.revision), &rows).await
}

pub(crate) async fn export_rows(db: &Database, group: &str) -> sqlx::Result<Vec<Transfer>> {
    let mut all = transfers::changed(db.readers(), &payer(group), 0, i64::MAX).await?;
    all.retain(|row| row.kind != TransferKind::Void);
    Ok(all)
}

/// Returns the usual rate that was set last, without building the ledger.
pub(crate) async fn stored_rate(db: &Database, group: &str) -> sqlx::Result<Option<DuesRate>> {
    let rows = export_rows(db, group).await?;
    let lines = rows.iter().filter_map(Line::from_row);
    let rates = lines
        .filter(|line| line.accounts().next().is_none())
        .filter_map(|line| match line.event {
            Event::Rate { rate, .. } => Some((line.number, rate?)),
            _ => None,
        });
    Ok(rates.max().map(|(_, rate)| rate))
}

/// Replaces the accounts with those among an archive's transfers. Two sets of lines would charge everybody twice.
pub(crate) async fn import_rows(
    db: &mut AnyConnection,
    group: &str,
    rows: &[Transfer],
) -> Result<(), Error> {
    let payer = payer(group);
    transfers::void_all(db, &payer).await?;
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
