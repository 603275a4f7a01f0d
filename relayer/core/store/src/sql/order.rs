//! [`OrderRepository`] in SQL.

use async_trait::async_trait;
use sqlx::any::{AnyQueryResult, AnyRow};
use sqlx::{AnyConnection, Row};

use super::columns::{get_u64, signed_tx, to_i64, unknown_state};
use crate::{
    Backlog, BallotState, MAX_PAGE, NewOrder, OrderRepository, ReceiptId, SignedOrder as Order,
    SignedTx, StoreError,
};

pub(super) struct Orders<'a> {
    pub(super) db: &'a mut AnyConnection,
}

fn order(row: &AnyRow) -> Result<Order, StoreError> {
    let state: String = row.try_get("state")?;
    let receipt: String = row.try_get("receipt")?;
    let payload: String = row.try_get("payload")?;
    Ok(Order {
        mark: row.try_get("id")?,
        payload: serde_json::from_slice(payload.as_bytes()).map_err(|_| StoreError::Value {
            what: "payload of order",
            value: receipt.clone(),
            expected: "JSON",
        })?,
        receipt: ReceiptId::try_from(receipt)?,
        group: row.try_get("group_address")?,
        seat: get_u64(row, "seat")?,
        wallet: row.try_get("wallet")?,
        expires: get_u64(row, "expires")?,
        state: BallotState::of_name(&state).ok_or_else(|| unknown_state(&state))?,
        result: row.try_get("result")?,
        tx: signed_tx(row)?,
        received_at: get_u64(row, "received_at")?,
        updated_at: get_u64(row, "updated_at")?,
    })
}

impl Orders<'_> {
    /// Fails with the reason if an update changed no row: the order is unknown, or no longer pending.
    async fn check_changed(
        &mut self,
        receipt: &ReceiptId,
        done: &AnyQueryResult,
    ) -> Result<(), StoreError> {
        if done.rows_affected() == 1 {
            return Ok(());
        }
        let id = receipt.to_string();
        match self.lookup(receipt).await? {
            Some(found) => Err(StoreError::Conflict {
                what: "order",
                id,
                expected: BallotState::Received.name().to_owned(),
                found: found.state.name().to_owned(),
            }),
            None => Err(StoreError::Unknown { what: "order", id }),
        }
    }
}

#[async_trait]
impl OrderRepository for Orders<'_> {
    async fn receive(&mut self, order: NewOrder, now: u64) -> Result<(), StoreError> {
        let now = to_i64("now", now)?;
        sqlx::query(
            "INSERT INTO orders (receipt, group_address, seat, wallet, payload, expires, state, received_at, updated_at) \
             VALUES ($1, $2, $3, $4, $5, $6, 'received', $7, $8) ON CONFLICT DO NOTHING",
        )
        .bind(order.receipt.as_str())
        .bind(&order.group)
        .bind(to_i64("seat", order.seat)?)
        .bind(&order.wallet)
        .bind(order.payload.to_string())
        .bind(to_i64("expires", order.expires)?)
        .bind(now)
        .bind(now)
        .execute(&mut *self.db)
        .await?;
        Ok(())
    }

    async fn lookup(&mut self, receipt: &ReceiptId) -> Result<Option<Order>, StoreError> {
        let row = sqlx::query("SELECT * FROM orders WHERE receipt = $1")
            .bind(receipt.as_str())
            .fetch_optional(&mut *self.db)
            .await?;
        row.as_ref().map(order).transpose()
    }

    async fn waiting(&mut self, after: i64, limit: u32) -> Result<Vec<Order>, StoreError> {
        let rows = sqlx::query(
            "SELECT * FROM orders WHERE state = 'received' AND id > $1 ORDER BY id LIMIT CAST($2 AS BIGINT)",
        )
        .bind(after)
        .bind(i64::from(limit.min(MAX_PAGE)))
        .fetch_all(&mut *self.db)
        .await?;
        rows.iter().map(order).collect()
    }

    async fn backlog(&mut self) -> Result<Vec<Backlog>, StoreError> {
        // A member's text can't match the pattern, because its quotation marks are escaped.
        let rows = sqlx::query(
            "SELECT group_address, COUNT(*) AS orders, CAST(SUM(LENGTH(payload)) AS BIGINT) AS total, \
             CAST(SUM(CASE WHEN payload LIKE '%\"secret_vote\":%' THEN LENGTH(payload) ELSE 0 END) AS BIGINT) AS secret \
             FROM orders WHERE state = 'received' GROUP BY group_address",
        )
        .fetch_all(&mut *self.db)
        .await?;
        let backlog = |row: &AnyRow| {
            Ok(Backlog {
                group: row.try_get("group_address")?,
                orders: get_u64(row, "orders")?,
                length: get_u64(row, "total")?,
                secret_length: get_u64(row, "secret")?,
            })
        };
        rows.iter().map(backlog).collect()
    }

    async fn refused_with(&mut self, group: &str, text: &str) -> Result<Vec<Order>, StoreError> {
        let rows = sqlx::query(
            "SELECT * FROM orders WHERE state = 'refused' AND group_address = $1 AND result LIKE $2",
        )
        .bind(group)
        .bind(format!("%{text}%"))
        .fetch_all(&mut *self.db)
        .await?;
        rows.iter().map(order).collect()
    }

    async fn signed(
        &mut self,
        receipts: &[ReceiptId],
        tx: &SignedTx,
        now: u64,
    ) -> Result<(), StoreError> {
        for (place, receipt) in (0..).zip(receipts) {
            let done = sqlx::query(
                "UPDATE orders SET tx_hash = $1, tx_from = $2, tx_timeout = $3, tx_place = $4, updated_at = $5 \
                 WHERE receipt = $6 AND state = 'received'",
            )
            .bind(&tx.hash)
            .bind(to_i64("from height", tx.from_height)?)
            .bind(to_i64("timeout height", tx.timeout_height)?)
            .bind(to_i64("place", place)?)
            .bind(to_i64("now", now)?)
            .bind(receipt.as_str())
            .execute(&mut *self.db)
            .await?;
            self.check_changed(receipt, &done).await?;
        }
        Ok(())
    }

    async fn settle(
        &mut self,
        receipt: &ReceiptId,
        to: BallotState,
        result: &str,
        now: u64,
    ) -> Result<(), StoreError> {
        let done = sqlx::query(
            "UPDATE orders SET state = $1, result = $2, updated_at = $3 WHERE receipt = $4 AND state = 'received'",
        )
        .bind(to.name())
        .bind(result)
        .bind(to_i64("now", now)?)
        .bind(receipt.as_str())
        .execute(&mut *self.db)
        .await?;
        self.check_changed(receipt, &done).await
    }

    async fn set_back(&mut self, height: u64, time: u64) -> Result<u64, StoreError> {
        let done = sqlx::query(
            "UPDATE orders SET state = 'received' WHERE state = 'carried' AND (tx_timeout > $1 OR expires > $2)",
        )
        .bind(to_i64("height", height)?)
        .bind(to_i64("time", time)?)
        .execute(&mut *self.db)
        .await?;
        Ok(done.rows_affected())
    }

    async fn forget(&mut self, before: u64, limit: u32) -> Result<u64, StoreError> {
        let done = sqlx::query(
            "DELETE FROM orders WHERE id IN (SELECT id FROM orders \
             WHERE state IN ('carried', 'refused') AND updated_at < $1 LIMIT $2)",
        )
        .bind(to_i64("before", before)?)
        .bind(i64::from(limit))
        .execute(&mut *self.db)
        .await?;
        Ok(done.rows_affected())
    }
}
