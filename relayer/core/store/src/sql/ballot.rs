//! [`BallotRepository`] in SQL.

use std::collections::BTreeSet;

use async_trait::async_trait;
use folkmoot_database::Dialect;
use sqlx::any::AnyRow;
use sqlx::{AnyConnection, AssertSqlSafe, Row};

use super::columns::{
    get_u64, get_u64_option, scalar_u64, signed_tx, to_i64, to_i64_option, unknown_state,
};
use super::listing::Listing;
use crate::{
    Ballot, BallotFilter, BallotRepository, BallotState, MAX_PAGE, NewBallot, Page, PageRequest,
    ReceiptId, Received, SignedTx, StoreError, VoterKey, Waiting,
};

/// The concatenation keeps the database from scanning the index of states instead of looking up each receipt.
const IS_PENDING: &str = "state || '' = 'received'";

pub(super) struct Ballots<'a> {
    pub(super) db: &'a mut AnyConnection,
    pub(super) dialect: Dialect,
}

fn ballot(row: &AnyRow) -> Result<Ballot, StoreError> {
    let state: String = row.try_get("state")?;
    let receipt: String = row.try_get("receipt")?;
    let payload: String = row.try_get("payload")?;
    Ok(Ballot {
        payload: serde_json::from_slice(payload.as_bytes()).map_err(|_| StoreError::Value {
            what: "payload of ballot",
            value: receipt.clone(),
            expected: "JSON",
        })?,
        receipt: ReceiptId::try_from(receipt)?,
        group: row.try_get("group_address")?,
        proposal: get_u64(row, "proposal")?,
        seat: get_u64_option(row, "seat")?,
        wallet: row.try_get("wallet")?,
        state: BallotState::of_name(&state).ok_or_else(|| unknown_state(&state))?,
        result: row.try_get("result")?,
        tx: signed_tx(row)?,
        received_at: get_u64(row, "received_at")?,
        updated_at: get_u64(row, "updated_at")?,
    })
}

impl Ballots<'_> {
    /// Inserts the ballots whose receipts are new, and returns their number.
    async fn insert(&mut self, ballots: &[NewBallot], now: u64) -> Result<u64, StoreError> {
        let mut rows = Vec::with_capacity(ballots.len());
        for ballot in ballots {
            rows.push(serde_json::json!([
                ballot.receipt.as_str(),
                ballot.group,
                to_i64("proposal", ballot.proposal)?,
                to_i64_option("seat", ballot.seat)?,
                ballot.wallet,
                ballot.payload.to_string(),
            ]));
        }
        let done = sqlx::query(AssertSqlSafe(format!(
            "INSERT INTO ballots (receipt, group_address, proposal, seat, wallet, payload, state, received_at, updated_at) \
             SELECT value ->> 0, value ->> 1, CAST(value ->> 2 AS BIGINT), CAST(value ->> 3 AS BIGINT), value ->> 4, \
             value ->> 5, 'received', $2, $2 FROM {} WHERE true ON CONFLICT DO NOTHING",
            self.dialect.json_rows(1)
        )))
        .bind(serde_json::Value::from(rows).to_string())
        .bind(to_i64("now", now)?)
        .execute(&mut *self.db)
        .await?;
        Ok(done.rows_affected())
    }

    async fn require(&mut self, receipt: &ReceiptId) -> Result<Ballot, StoreError> {
        self.lookup(receipt)
            .await?
            .ok_or_else(|| StoreError::Unknown {
                what: "ballot",
                id: receipt.to_string(),
            })
    }

    async fn check_received(&mut self, receipt: &ReceiptId) -> Result<(), StoreError> {
        match self.require(receipt).await?.state {
            BallotState::Received => Ok(()),
            found => Err(StoreError::Conflict {
                what: "ballot",
                id: receipt.to_string(),
                expected: BallotState::Received.name().to_owned(),
                found: found.name().to_owned(),
            }),
        }
    }

    async fn settle(
        &mut self,
        receipt: &ReceiptId,
        to: BallotState,
        result: &str,
        now: u64,
    ) -> Result<(), StoreError> {
        let done = sqlx::query(
            "UPDATE ballots SET state = $1, result = $2, updated_at = $3 WHERE receipt = $4 AND state = 'received'",
        )
        .bind(to.name())
        .bind(result)
        .bind(to_i64("now", now)?)
        .bind(receipt.as_str())
        .execute(&mut *self.db)
        .await?;
        match done.rows_affected() {
            0 => self.check_received(receipt).await,
            _ => Ok(()),
        }
    }
}

#[async_trait]
impl BallotRepository for Ballots<'_> {
    async fn receive(&mut self, ballot: NewBallot, now: u64) -> Result<Received, StoreError> {
        if self.insert(std::slice::from_ref(&ballot), now).await? == 1 {
            return Ok(Received::New);
        }
        let known = self.require(&ballot.receipt).await?;
        Ok(Received::Known(Box::new(known)))
    }

    async fn receive_all(&mut self, ballots: Vec<NewBallot>, now: u64) -> Result<(), StoreError> {
        if !ballots.is_empty() {
            self.insert(&ballots, now).await?;
        }
        Ok(())
    }

    async fn lookup(&mut self, receipt: &ReceiptId) -> Result<Option<Ballot>, StoreError> {
        let row = sqlx::query("SELECT * FROM ballots WHERE receipt = $1")
            .bind(receipt.as_str())
            .fetch_optional(&mut *self.db)
            .await?;
        row.as_ref().map(ballot).transpose()
    }

    async fn waiting(&mut self, after: i64, limit: u32) -> Result<Vec<Waiting>, StoreError> {
        let rows = sqlx::query(
            "SELECT group_address, proposal, COUNT(*) AS ballots, MIN(received_at) AS since, MIN(id) AS mark \
             FROM ballots WHERE state = 'received' GROUP BY group_address, proposal HAVING MIN(id) > $1 \
             ORDER BY MIN(id) LIMIT CAST($2 AS BIGINT)",
        )
        .bind(after)
        .bind(i64::from(limit.min(MAX_PAGE)))
        .fetch_all(&mut *self.db)
        .await?;
        rows.iter()
            .map(|row| {
                Ok(Waiting {
                    group: row.try_get("group_address")?,
                    proposal: get_u64(row, "proposal")?,
                    ballots: get_u64(row, "ballots")?,
                    since: get_u64(row, "since")?,
                    mark: row.try_get("mark")?,
                })
            })
            .collect()
    }

    async fn waiting_for(
        &mut self,
        group: &str,
        proposal: u64,
        limit: u32,
    ) -> Result<Vec<Ballot>, StoreError> {
        let rows = sqlx::query(
            "SELECT * FROM ballots WHERE state = 'received' AND group_address = $1 AND proposal = $2 ORDER BY id LIMIT CAST($3 AS BIGINT)",
        )
        .bind(group)
        .bind(to_i64("proposal", proposal)?)
        .bind(i64::from(limit))
        .fetch_all(&mut *self.db)
        .await?;
        rows.iter().map(ballot).collect()
    }

    async fn waiting_of_seat(
        &mut self,
        group: &str,
        proposal: u64,
        seat: u64,
    ) -> Result<Vec<Ballot>, StoreError> {
        let rows = sqlx::query(
            "SELECT * FROM ballots WHERE group_address = $1 AND proposal = $2 AND seat = $3 AND state = 'received' \
             ORDER BY id LIMIT CAST($4 AS BIGINT)",
        )
        .bind(group)
        .bind(to_i64("proposal", proposal)?)
        .bind(to_i64("seat", seat)?)
        .bind(i64::from(MAX_PAGE))
        .fetch_all(&mut *self.db)
        .await?;
        rows.iter().map(ballot).collect()
    }

    async fn without_ballots(
        &mut self,
        voters: &[VoterKey],
    ) -> Result<BTreeSet<VoterKey>, StoreError> {
        let rows = voters.iter().enumerate();
        let rows = rows.map(|(index, voter)| (index, &voter.group, voter.proposal, voter.seat));
        let known: Vec<i64> = sqlx::query_scalar(AssertSqlSafe(format!(
            "SELECT CAST(value ->> 0 AS BIGINT) FROM {} WHERE EXISTS (SELECT 1 FROM ballots {} \
             WHERE group_address = value ->> 1 AND proposal = CAST(value ->> 2 AS BIGINT) \
             AND seat = CAST(value ->> 3 AS BIGINT) LIMIT 1 OFFSET 0)",
            self.dialect.json_rows(1),
            self.dialect.pick("INDEXED BY ballots_of_seat", "")
        )))
        .bind(serde_json::json!(rows.collect::<Vec<_>>()).to_string())
        .fetch_all(&mut *self.db)
        .await?;
        let mut new: BTreeSet<VoterKey> = voters.iter().cloned().collect();
        for voter in known.iter().filter_map(|index| voters.get(*index as usize)) {
            new.remove(voter);
        }
        Ok(new)
    }

    async fn signed(
        &mut self,
        receipts: &[ReceiptId],
        tx: &SignedTx,
        now: u64,
    ) -> Result<(), StoreError> {
        let ids: Vec<&str> = receipts.iter().map(ReceiptId::as_str).collect();
        let done = sqlx::query(AssertSqlSafe(format!(
            "UPDATE ballots SET tx_hash = $1, tx_from = $2, tx_timeout = $3, tx_place = $4, updated_at = $5 \
             WHERE receipt IN (SELECT value FROM {}) AND {IS_PENDING}",
            self.dialect.json_strings(6)
        )))
        .bind(&tx.hash)
        .bind(to_i64("from height", tx.from_height)?)
        .bind(to_i64("timeout height", tx.timeout_height)?)
        .bind(to_i64("place", tx.place)?)
        .bind(to_i64("now", now)?)
        .bind(serde_json::Value::from(ids).to_string())
        .execute(&mut *self.db)
        .await?;
        if done.rows_affected() < receipts.len() as u64 {
            for receipt in receipts {
                self.check_received(receipt).await?;
            }
        }
        Ok(())
    }

    async fn carried(
        &mut self,
        receipt: &ReceiptId,
        result: &str,
        now: u64,
    ) -> Result<(), StoreError> {
        self.settle(receipt, BallotState::Carried, result, now)
            .await
    }

    async fn carried_all(
        &mut self,
        results: &[(ReceiptId, String)],
        now: u64,
    ) -> Result<u64, StoreError> {
        let done = sqlx::query(AssertSqlSafe(format!(
            "UPDATE ballots SET state = 'carried', result = value ->> 1, updated_at = $1 \
             FROM {} WHERE receipt = value ->> 0 AND {IS_PENDING}",
            self.dialect.json_rows(2)
        )))
        .bind(to_i64("now", now)?)
        .bind(serde_json::json!(results).to_string())
        .execute(&mut *self.db)
        .await?;
        Ok(done.rows_affected())
    }

    async fn refused(
        &mut self,
        receipt: &ReceiptId,
        result: &str,
        now: u64,
    ) -> Result<(), StoreError> {
        self.settle(receipt, BallotState::Refused, result, now)
            .await
    }

    async fn reopen(&mut self, receipt: &ReceiptId, now: u64) -> Result<(), StoreError> {
        let done = sqlx::query(
            "UPDATE ballots SET state = 'received', result = NULL, updated_at = $1 \
             WHERE receipt = $2 AND state = 'refused' AND tx_hash IS NULL",
        )
        .bind(to_i64("now", now)?)
        .bind(receipt.as_str())
        .execute(&mut *self.db)
        .await?;
        if done.rows_affected() == 1 {
            return Ok(());
        }
        let found = self.require(receipt).await?;
        let was_sent = if found.tx.is_some() {
            ", and was sent"
        } else {
            ""
        };
        Err(StoreError::Conflict {
            what: "ballot",
            id: receipt.to_string(),
            expected: "refused before it was sent".to_owned(),
            found: format!("{}{was_sent}", found.state.name()),
        })
    }

    async fn set_back(&mut self, height: u64, time: u64) -> Result<u64, StoreError> {
        let done = sqlx::query(AssertSqlSafe(format!(
            "UPDATE ballots SET state = 'received' WHERE state = 'carried' AND (tx_timeout > $1 OR {} > $2)",
            (self.dialect).pick("payload ->> 'expires'", "(payload::json ->> 'expires')::numeric")
        )))
        .bind(to_i64("height", height)?)
        .bind(to_i64("time", time)?)
        .execute(&mut *self.db)
        .await?;
        Ok(done.rows_affected())
    }

    async fn list(
        &mut self,
        filter: &BallotFilter,
        page: PageRequest,
    ) -> Result<Page<Ballot>, StoreError> {
        Listing::of("ballots")
            .and("state =", filter.state.map(BallotState::name))?
            .and("group_address =", filter.group.as_deref())?
            .and("proposal =", to_i64_option("proposal", filter.proposal)?)?
            .page(self.db, page, ballot)
            .await
    }

    async fn count(&mut self, state: BallotState) -> Result<u64, StoreError> {
        let count: i64 = sqlx::query_scalar("SELECT COUNT(*) FROM ballots WHERE state = $1")
            .bind(state.name())
            .fetch_one(&mut *self.db)
            .await?;
        scalar_u64(count)
    }

    async fn forget(&mut self, before: u64, limit: u32) -> Result<u64, StoreError> {
        let done = sqlx::query(
            "DELETE FROM ballots WHERE id IN (SELECT id FROM ballots \
             WHERE state IN ('carried', 'refused') AND updated_at < $1 LIMIT $2)",
        )
        .bind(to_i64("before", before)?)
        .bind(i64::from(limit))
        .execute(&mut *self.db)
        .await?;
        Ok(done.rows_affected())
    }
}
