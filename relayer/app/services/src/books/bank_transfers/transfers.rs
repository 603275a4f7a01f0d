//! The table of bank transfers. A row is complete without the chain, and only a later row corrects it.

use std::collections::{HashMap, HashSet};
use std::sync::{Arc, Mutex};

use folkmoot_database::internal::from_row;
use serde::{Deserialize, Serialize};
use sqlx::any::AnyRow;
use sqlx::{AnyConnection, AnyExecutor, FromRow, Row as _};

use crate::base::caches::Caches;
use crate::base::database::Database;
use crate::books::common::unreadable;
use crate::books::history::amounts::total;
use crate::books::history::dated::{PaymentsToGroup, Times};
use crate::books::history::key::{HANDOVER, Key, PaymentPosition};

/// The most rows that one side can add to one obligation.
pub(crate) const MAX_ROWS: u32 = 500;

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum TransferKind {
    /// Money moved at the bank.
    Moved,
    /// The whole amount moved, according to a release that stored no amounts.
    Marked,
    /// The payee has cancelled the payment.
    Cancelled,
    /// Counts another obligation's transfer towards this one. The reference is that obligation's ID.
    Carried,
    /// Ends this side once a second member agrees. The reference is the reason, and the amount is what was still owed.
    Settled,
    /// Counts once a decision has paid the address in the reference.
    WrittenOff,
    /// Counts while the books have the entry in the reference.
    Entered,
    /// Belongs to a discarded entry, and to no obligation. The reference is the reason.
    Discarded,
    /// A treasurer agrees to a partner's balance. On a handover, the amount is the difference from the contract's.
    Agreed,
    /// Takes back the row whose number is the amount.
    TakenBack,
    /// Changes what members owe, or their share capital. See [`crate::books::accounts`].
    Charged,
    /// A line of members' accounts that has no amount, such as a rate.
    Noted,
    /// Has no effect. Another site has withdrawn the row, or a later release wrote it.
    #[serde(other)]
    Void,
}

impl From<String> for TransferKind {
    fn from(name: String) -> Self {
        serde_json::from_value(name.into()).unwrap_or(Self::Void)
    }
}

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Transfer {
    /// The address of the group whose books owe the money.
    pub(crate) payer: String,
    /// The obligation's [`Key`], which has the payee and the amount due.
    pub(crate) key: String,
    /// On the payee's side, the address of the group that has the bank account. Empty on the payer's side.
    pub(crate) receiver: String,
    /// Counts a side's rows from 0, so that a form that is sent twice adds one row.
    pub(crate) number: u32,
    pub(crate) kind: TransferKind,
    /// In the currency's smallest unit. Negative for money that went back to the payer.
    pub(crate) amount: i64,
    /// In Unix seconds.
    pub(crate) at: u64,
    pub(crate) reference: String,
    /// The address of the recorder's group, or of the proxy through which the row came. Empty for a mark.
    pub(crate) source: String,
    /// The recorder's number, or 0 for a row from another site.
    pub(crate) seat: i64,
}

from_row!(Transfer {
    payer = "grp", key = "payment", receiver, number as i64, kind as String, amount, at as i64, reference, source, seat
});

impl Transfer {
    /// Builds the first row of a payer's side, for a payment that was cancelled or made in full.
    pub(crate) fn mark(payer: &str, key: &str, is_cancelled: bool, at: u64) -> Self {
        Self {
            payer: payer.to_owned(),
            key: key.to_owned(),
            receiver: String::new(),
            number: 0,
            kind: if is_cancelled {
                TransferKind::Cancelled
            } else {
                TransferKind::Marked
            },
            amount: 0,
            at,
            reference: String::new(),
            source: String::new(),
            seat: 0,
        }
    }

    pub(crate) const fn is_local(&self) -> bool {
        self.seat > 0
    }

    /// Whether the row is on this group's own side. Both sides of a handover are the joint group's.
    pub(crate) fn speaks_for(&self, group: &str) -> bool {
        match Key::parse(&self.key) {
            Some(key) if !self.receiver.is_empty() && key.suffix != Some(HANDOVER) => {
                key.payee == group
            }
            _ => self.payer == group,
        }
    }

    /// Names the row for a second member's agreement.
    pub(crate) fn subject(&self) -> String {
        format!(
            "settled/{}/{}/{}/{}",
            self.payer, self.key, self.receiver, self.number
        )
    }

    /// Returns the amount that a bank statement shows for this row, or 0.
    pub(crate) fn moved(&self) -> i64 {
        match self.kind {
            TransferKind::Moved => self.amount,
            TransferKind::Marked => Key::parse(&self.key).map_or(0, |key| key.units()),
            _ => 0,
        }
    }

    /// Returns the amount that counts as paid towards this row's obligation.
    pub(crate) fn paid(&self) -> i64 {
        match self.kind {
            TransferKind::Carried => self.amount,
            _ => self.moved(),
        }
    }

    /// Stores a mark, unless the payer's side has rows, which say more.
    pub(crate) async fn insert_mark(&self, db: &mut AnyConnection) -> sqlx::Result<()> {
        let query = sqlx::query(
            "SELECT seat FROM payments_made WHERE grp = $1 AND payment = $2 AND receiver = ''",
        );
        if query
            .bind(&self.payer)
            .bind(&self.key)
            .fetch_optional(&mut *db)
            .await?
            .is_none()
        {
            self.insert(db).await?;
        }
        Ok(())
    }

    /// Returns false if the side already has a row with this number, which is kept.
    pub(crate) async fn insert(&self, db: &mut AnyConnection) -> sqlx::Result<bool> {
        let kind = serde_json::json!(self.kind);
        let result = sqlx::query(
            "INSERT INTO payments_made (grp, payment, payee, receiver, number, kind, amount, at, reference, source, seat, revision) \
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, \
             (SELECT coalesce(max(revision), 0) + 1 FROM payments_made WHERE grp = $1)) \
             ON CONFLICT (grp, payment, receiver, number) DO UPDATE \
             SET kind = $6, amount = $7, at = $8, reference = $9, source = $10, seat = $11, revision = excluded.revision \
             WHERE payments_made.kind = 'void'",
        )
        .bind(&self.payer)
        .bind(&self.key)
        .bind(Key::parse(&self.key).map_or("", |key| key.payee))
        .bind(&self.receiver)
        .bind(i64::from(self.number))
        .bind(kind.as_str().unwrap_or_default())
        .bind(self.amount)
        .bind(i64::try_from(self.at).unwrap_or_default())
        .bind(&self.reference)
        .bind(&self.source)
        .bind(self.seat)
        .execute(db)
        .await?;
        Ok(result.rows_affected() > 0)
    }
}

/// Returns those of one side's rows that haven't been taken back.
pub(crate) fn standing(rows: &[Transfer]) -> Vec<Transfer> {
    let corrections = rows
        .iter()
        .filter(|row| row.kind == TransferKind::TakenBack);
    let taken_back: HashSet<i64> = corrections.map(|row| row.amount).collect();
    let kept = rows.iter().filter(|row| {
        !matches!(row.kind, TransferKind::TakenBack | TransferKind::Void)
            && !taken_back.contains(&i64::from(row.number))
    });
    kept.cloned().collect()
}

/// Stores all the rows, or none. Returns false if somebody else has added a row meanwhile.
pub(crate) async fn append(db: &Database, rows: &[Transfer]) -> sqlx::Result<bool> {
    let mut transaction = db.begin_write().await?;
    for row in rows {
        if !row.insert(transaction.connection()).await? {
            return Ok(false);
        }
    }
    transaction.commit().await?;
    Ok(true)
}

/// Returns a number that rises with each change to a payer's rows. It is 0 if there are none.
pub(crate) async fn revision_of(db: impl AnyExecutor<'_>, payer: &str) -> sqlx::Result<i64> {
    let query =
        sqlx::query_scalar("SELECT coalesce(max(revision), 0) FROM payments_made WHERE grp = $1");
    query.bind(payer).fetch_one(db).await
}

/// Returns the rows that were written or changed after one revision and up to another, by receiver and then by number.
pub(crate) async fn changed(
    db: impl AnyExecutor<'_>,
    payer: &str,
    after: i64,
    up_to: i64,
) -> sqlx::Result<Vec<Transfer>> {
    let query = sqlx::query(
        "SELECT * FROM payments_made WHERE grp = $1 AND revision > $2 AND revision <= $3 ORDER BY receiver, number",
    );
    let query = query.bind(payer).bind(after).bind(up_to);
    Ok(query.fetch_all(db).await?.iter().map(decode).collect())
}

/// A value of the wrong type gives a void row, so that the other rows can still be read.
fn decode(stored: &AnyRow) -> Transfer {
    let text = |column: &str| stored.try_get::<String, _>(column).unwrap_or_default();
    Transfer::from_row(stored).unwrap_or_else(|_| {
        let number = stored.try_get::<i64, _>("number").unwrap_or_default();
        Transfer {
            receiver: text("receiver"),
            number: number.try_into().unwrap_or_default(),
            kind: TransferKind::Void,
            ..Transfer::mark(&text("grp"), &text("payment"), false, 0)
        }
    })
}

/// Reports the rows that count as void because of an unknown kind or a malformed value.
pub(crate) async fn report_unreadable(db: &Database, payer: &str) -> sqlx::Result<()> {
    let query = sqlx::query("SELECT * FROM payments_made WHERE grp = $1 AND kind != 'void'");
    let stored = query.bind(payer).fetch_all(db.readers()).await?;
    let rows: Vec<Transfer> = stored.iter().map(decode).collect();
    for row in rows.iter().filter(|row| row.kind == TransferKind::Void) {
        let place = format!("payments_made/{}/{}", row.key, row.number);
        unreadable::report(db, payer, &place, "").await;
    }
    Ok(())
}

/// Returns the groups that have a row for a payment to this payee.
pub(crate) async fn payers_of(db: &Database, payee: &str) -> sqlx::Result<Vec<String>> {
    let query = sqlx::query_scalar("SELECT DISTINCT grp FROM payments_made WHERE payee = $1");
    query.bind(payee).fetch_all(db.readers()).await
}

/// Whether a group's treasurer has ever asked to settle anything outside the site.
pub(crate) async fn has_settlements(db: &Database, bank: &str) -> sqlx::Result<bool> {
    let query = sqlx::query_scalar::<_, i64>(
        "SELECT seat FROM payments_made WHERE source = $1 AND kind = 'settled' LIMIT 1",
    );
    let read = Box::pin(query.bind(bank).fetch_optional(db.readers()));
    let seat = db.cached(format!("settlement/{bank}"), read).await?;
    Ok(seat.is_some())
}

/// Like [`revision_of`], for a caller that has the rows up to the revision `known`.
pub(crate) async fn latest_revision(db: &Database, payer: &str, known: i64) -> sqlx::Result<i64> {
    // With `known` in the key, a cached revision is never older than the caller's rows.
    let key = format!("revision/{payer}/{known}");
    db.cached(key, Box::pin(revision_of(db.readers(), payer)))
        .await
}

/// Both sides' rows for everything that one group pays.
#[derive(Default)]
pub(crate) struct Transfers {
    pub(crate) revision: i64,
    pub(crate) by_key: HashMap<String, Vec<Transfer>>,
    /// All payments except those that were made in one transfer of the right amount.
    pub(crate) unfinished: Vec<PaymentPosition>,
    /// The other payments, each with the times of its approval and its transfer, and its amount.
    pub(crate) finished: Vec<(PaymentPosition, Times, i64)>,
    /// By the payee's address. It is filled on first use.
    pub(crate) to_groups: Mutex<HashMap<String, Arc<PaymentsToGroup>>>,
    /// The keys that have rows, and belong to no payment in the books.
    pub(crate) unmatched: Vec<String>,
    /// Values that later folders compute from these rows.
    pub(crate) derived: Caches,
}

impl Transfers {
    /// Returns both sides' rows, sorted by receiver and then by number.
    pub(crate) fn rows(&self, key: &str) -> &[Transfer] {
        self.by_key.get(key).map(Vec::as_slice).unwrap_or_default()
    }

    pub(crate) fn side(&self, key: &str, receiver: &str) -> Vec<Transfer> {
        let rows = self.rows(key).iter();
        rows.filter(|row| row.receiver == receiver)
            .cloned()
            .collect()
    }

    /// Returns the amount that the payer's treasurer has recorded for a payment.
    pub(crate) fn paid(&self, key: &str) -> i64 {
        total(standing(&self.side(key, "")).iter().map(Transfer::paid))
    }

    /// Returns each of the payer's rows that puts an excess to a vote, after the first row of its payment. Oldest first.
    pub(crate) fn excesses(&self) -> Vec<(&Transfer, &Transfer)> {
        let mut all = Vec::new();
        for rows in self.by_key.values() {
            let approvals = rows
                .iter()
                .filter(|row| row.receiver.is_empty() && row.kind == TransferKind::WrittenOff);
            all.extend(approvals.map(|row| (&rows[0], row)));
        }
        all.sort_by_key(|&(_, row)| (row.at, &row.key, row.number));
        all
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = &str> {
        self.by_key.keys().map(String::as_str)
    }

    pub(crate) fn is_cancelled_by_payee(&self, key: &str) -> bool {
        let mut rows = self.rows(key).iter();
        rows.any(|row| row.kind == TransferKind::Cancelled && row.receiver.is_empty())
    }
}

/// Returns the rows for the payments of a group and to it, sorted for [`by_side`].
pub(crate) async fn concerning(db: &Database, group: &str) -> sqlx::Result<Vec<Transfer>> {
    let query = sqlx::query_as(
        "SELECT * FROM payments_made WHERE grp = $1 OR payee = $1 ORDER BY grp, payment, receiver, number",
    );
    query.bind(group).fetch_all(db.readers()).await
}

pub(crate) fn by_side(rows: &[Transfer]) -> impl Iterator<Item = &[Transfer]> {
    rows.chunk_by(|row, next| {
        row.payer == next.payer && row.key == next.key && row.receiver == next.receiver
    })
}
