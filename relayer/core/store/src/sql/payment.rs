//! [`PaymentRepository`] in SQL.

use std::collections::BTreeMap;

use async_trait::async_trait;
use sqlx::any::AnyRow;
use sqlx::{AnyConnection, Row};

use super::columns::{get_u64, to_i64};
use crate::payment::DAY;
use crate::{Amounts, Payment, PaymentRepository, Spent, StoreError};

/// Sets of counters share the table of daily totals, under names that begin with this character.
const COUNTERS: char = '#';

pub(super) struct Payments<'a> {
    pub(super) db: &'a mut AnyConnection,
}

fn amount(row: &AnyRow) -> Result<u128, StoreError> {
    let text: String = row.try_get("amount")?;
    text.parse().map_err(|_| StoreError::Value {
        what: "amount",
        value: text,
        expected: "a whole number",
    })
}

fn by_kind(rows: &[AnyRow]) -> Result<Amounts, StoreError> {
    let mut amounts = Amounts::new();
    for row in rows {
        let sum = amounts.entry(row.try_get("kind")?).or_default();
        *sum = sum.saturating_add(amount(row)?);
    }
    Ok(amounts)
}

fn payment(row: &AnyRow) -> Result<Payment, StoreError> {
    Ok(Payment {
        hash: row.try_get("tx_hash")?,
        place: get_u64(row, "tx_place")?,
        group: row.try_get("group_address")?,
        kind: row.try_get("kind")?,
        payer: row.try_get("payer")?,
        amount: amount(row)?,
        timeout_height: get_u64(row, "tx_timeout")?,
    })
}

impl Payments<'_> {
    /// Adds to one of the day's totals.
    async fn add(
        &mut self,
        group: &str,
        kind: &str,
        more: u128,
        now: u64,
    ) -> Result<(), StoreError> {
        let day = to_i64("day", now / DAY)?;
        let before = sqlx::query(
            "SELECT amount FROM spending WHERE group_address = $1 AND kind = $2 AND day = $3",
        )
        .bind(group)
        .bind(kind)
        .bind(day)
        .fetch_optional(&mut *self.db)
        .await?;
        let before = before.as_ref().map(amount).transpose()?.unwrap_or(0);
        let sum = before.saturating_add(more);
        sqlx::query(
            "INSERT INTO spending (group_address, kind, day, amount) VALUES ($1, $2, $3, $4) \
             ON CONFLICT (group_address, kind, day) DO UPDATE SET amount = excluded.amount",
        )
        .bind(group)
        .bind(kind)
        .bind(day)
        .bind(sum.to_string())
        .execute(&mut *self.db)
        .await?;
        Ok(())
    }
}

#[async_trait]
impl PaymentRepository for Payments<'_> {
    async fn signed(&mut self, payment: &Payment, now: u64) -> Result<(), StoreError> {
        // A transaction signed more than a day ago has been included or lost.
        sqlx::query("DELETE FROM payments WHERE signed_at < $1")
            .bind(to_i64("now", now.saturating_sub(DAY))?)
            .execute(&mut *self.db)
            .await?;
        sqlx::query(
            "INSERT INTO payments (tx_hash, tx_place, group_address, kind, payer, amount, tx_timeout, signed_at) \
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8) ON CONFLICT DO NOTHING",
        )
        .bind(&payment.hash)
        .bind(to_i64("place", payment.place)?)
        .bind(&payment.group)
        .bind(&payment.kind)
        .bind(&payment.payer)
        .bind(payment.amount.to_string())
        .bind(to_i64("timeout height", payment.timeout_height)?)
        .bind(to_i64("now", now)?)
        .execute(&mut *self.db)
        .await?;
        Ok(())
    }

    async fn signed_in(&mut self, hash: &str, group: &str) -> Result<Amounts, StoreError> {
        let rows = sqlx::query(
            "SELECT kind, amount FROM payments WHERE tx_hash = $1 AND group_address = $2",
        )
        .bind(hash)
        .bind(group)
        .fetch_all(&mut *self.db)
        .await?;
        by_kind(&rows)
    }

    async fn paid(&mut self, hash: &str, now: u64) -> Result<Vec<Payment>, StoreError> {
        let found = sqlx::query("DELETE FROM payments WHERE tx_hash = $1 RETURNING *")
            .bind(hash)
            .fetch_all(&mut *self.db)
            .await?;
        let paid = found.iter().map(payment).collect::<Result<Vec<_>, _>>()?;
        for part in &paid {
            self.add(&part.group, &part.kind, part.amount, now).await?;
        }
        Ok(paid)
    }

    async fn on_day(&mut self, group: &str, time: u64) -> Result<Amounts, StoreError> {
        let rows =
            sqlx::query("SELECT kind, amount FROM spending WHERE group_address = $1 AND day = $2")
                .bind(group)
                .bind(to_i64("day", time / DAY)?)
                .fetch_all(&mut *self.db)
                .await?;
        by_kind(&rows)
    }

    async fn count(
        &mut self,
        set: &str,
        key: &str,
        amount: u128,
        now: u64,
    ) -> Result<(), StoreError> {
        let name = format!("{COUNTERS}{set}");
        sqlx::query("DELETE FROM spending WHERE group_address = $1 AND day < $2")
            .bind(&name)
            .bind(to_i64("day", now / DAY)?)
            .execute(&mut *self.db)
            .await?;
        self.add(&name, key, amount, now).await
    }

    async fn counters(&mut self, set: &str, now: u64) -> Result<Amounts, StoreError> {
        self.on_day(&format!("{COUNTERS}{set}"), now).await
    }

    async fn totals(&mut self) -> Result<Vec<Spent>, StoreError> {
        let rows = sqlx::query(
            "SELECT group_address, kind, amount FROM spending WHERE group_address NOT LIKE $1",
        )
        .bind(format!("{COUNTERS}%"))
        .fetch_all(&mut *self.db)
        .await?;
        let mut totals: BTreeMap<(String, String), u128> = BTreeMap::new();
        for row in &rows {
            let of = (row.try_get("group_address")?, row.try_get("kind")?);
            let total = totals.entry(of).or_default();
            *total = total.saturating_add(amount(row)?);
        }
        let totals = totals.into_iter();
        Ok(totals
            .map(|((group, kind), amount)| Spent {
                group,
                kind,
                amount,
            })
            .collect())
    }
}
