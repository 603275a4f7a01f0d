//! [`JobRepository`] in SQL.

use async_trait::async_trait;
use sqlx::any::{AnyQueryResult, AnyRow};
use sqlx::{AnyConnection, Row};

use super::columns::{
    get_u32, get_u64, get_u64_option, printable, scalar_u64, signed_tx, to_i64, to_i64_option,
    unknown_state,
};
use super::listing::Listing;
use crate::{
    FailedAttempt, Job, JobFilter, JobOutcome, JobRepository, JobState, MAX_PAGE, NewJob, Page,
    PageRequest, Planned, SignedTx, StoreError,
};

pub(super) struct Jobs<'a> {
    pub(super) db: &'a mut AnyConnection,
}

fn job(row: &AnyRow) -> Result<Job, StoreError> {
    let state: String = row.try_get("state")?;
    Ok(Job {
        key: row.try_get("unique_key")?,
        kind: row.try_get("kind")?,
        group: row.try_get("group_address")?,
        proposal: get_u64_option(row, "proposal")?,
        state: JobState::of_name(&state).ok_or_else(|| unknown_state(&state))?,
        attempts: get_u32(row, "attempts")?,
        failures: get_u32(row, "failures")?,
        foreseen: get_u64(row, "foreseen")? != 0,
        not_before: get_u64(row, "not_before")?,
        last_error: row.try_get("last_error")?,
        tx: signed_tx(row)?,
        created_at: get_u64(row, "created_at")?,
        updated_at: get_u64(row, "updated_at")?,
    })
}

fn outcome(row: &AnyRow) -> Result<JobOutcome, StoreError> {
    Ok(JobOutcome {
        key: row.try_get("unique_key")?,
        group: row.try_get("group_address")?,
        kind: row.try_get("kind")?,
        proposal: get_u64_option(row, "proposal")?,
        sentence: row.try_get("outcome")?,
        missed_at: get_u64_option(row, "missed_at")?,
    })
}

impl Jobs<'_> {
    async fn require(&mut self, key: &str) -> Result<Job, StoreError> {
        self.lookup(key).await?.ok_or_else(|| StoreError::Unknown {
            what: "job",
            id: key.to_owned(),
        })
    }

    /// Fails with the reason if an update changed no row: the job is unknown, or in another state.
    async fn check_changed(
        &mut self,
        key: &str,
        expected: &str,
        done: &AnyQueryResult,
    ) -> Result<(), StoreError> {
        if done.rows_affected() == 1 {
            return Ok(());
        }
        let found = self.require(key).await?;
        Err(StoreError::Conflict {
            what: "job",
            id: key.to_owned(),
            expected: expected.to_owned(),
            found: found.state.name().to_owned(),
        })
    }
}

#[async_trait]
impl JobRepository for Jobs<'_> {
    async fn plan(&mut self, job: NewJob, now: u64) -> Result<Planned, StoreError> {
        let now = to_i64("now", now)?;
        let done = sqlx::query(
            "INSERT INTO duties (unique_key, kind, group_address, proposal, state, not_before, created_at, updated_at) \
             VALUES ($1, $2, $3, $4, 'planned', $5, $6, $7) ON CONFLICT DO NOTHING",
        )
        .bind(&job.key)
        .bind(&job.kind)
        .bind(&job.group)
        .bind(to_i64_option("proposal", job.proposal)?)
        .bind(to_i64("not before", job.not_before)?)
        .bind(now)
        .bind(now)
        .execute(&mut *self.db)
        .await?;
        if done.rows_affected() == 1 {
            Ok(Planned::New)
        } else {
            Ok(Planned::Known(Box::new(self.require(&job.key).await?)))
        }
    }

    async fn lookup(&mut self, key: &str) -> Result<Option<Job>, StoreError> {
        let row = sqlx::query("SELECT * FROM duties WHERE unique_key = $1")
            .bind(key)
            .fetch_optional(&mut *self.db)
            .await?;
        row.as_ref().map(job).transpose()
    }

    async fn due(&mut self, now: u64, limit: u32) -> Result<Vec<Job>, StoreError> {
        let rows = sqlx::query(
            "SELECT * FROM duties WHERE state = 'planned' AND not_before <= $1 ORDER BY not_before, id LIMIT CAST($2 AS BIGINT)",
        )
        .bind(to_i64("now", now)?)
        .bind(i64::from(limit.min(MAX_PAGE)))
        .fetch_all(&mut *self.db)
        .await?;
        rows.iter().map(job).collect()
    }

    async fn next_due(&mut self) -> Result<Option<u64>, StoreError> {
        let next: Option<i64> =
            sqlx::query_scalar("SELECT MIN(not_before) FROM duties WHERE state = 'planned'")
                .fetch_one(&mut *self.db)
                .await?;
        next.map(scalar_u64).transpose()
    }

    async fn claim(&mut self, key: &str, now: u64) -> Result<Job, StoreError> {
        let done = sqlx::query(
            "UPDATE duties SET state = 'running', attempts = attempts + CASE WHEN not_before <= $1 THEN 1 ELSE 0 END, \
             updated_at = $1 WHERE unique_key = $2 AND state = 'planned'",
        )
        .bind(to_i64("now", now)?)
        .bind(key)
        .execute(&mut *self.db)
        .await?;
        self.check_changed(key, "planned", &done).await?;
        self.require(key).await
    }

    async fn signed(&mut self, key: &str, tx: &SignedTx, now: u64) -> Result<(), StoreError> {
        let done = sqlx::query(
            "UPDATE duties SET tx_hash = $1, tx_from = $2, tx_timeout = $3, tx_place = $4, updated_at = $5 \
             WHERE unique_key = $6 AND state = 'running'",
        )
        .bind(&tx.hash)
        .bind(to_i64("from height", tx.from_height)?)
        .bind(to_i64("timeout height", tx.timeout_height)?)
        .bind(to_i64("place", tx.place)?)
        .bind(to_i64("now", now)?)
        .bind(key)
        .execute(&mut *self.db)
        .await?;
        self.check_changed(key, "running", &done).await
    }

    async fn finish(&mut self, key: &str, now: u64) -> Result<(), StoreError> {
        let done = sqlx::query(
            "UPDATE duties SET state = CASE WHEN missed_at IS NULL THEN 'done' ELSE 'missed' END, \
             last_error = CASE WHEN missed_at IS NULL THEN NULL ELSE outcome END, failures = 0, updated_at = $1 \
             WHERE unique_key = $2 AND state IN ('planned', 'running')",
        )
        .bind(to_i64("now", now)?)
        .bind(key)
        .execute(&mut *self.db)
        .await?;
        self.check_changed(key, "planned or running", &done).await
    }

    async fn retry(
        &mut self,
        key: &str,
        attempt: FailedAttempt<'_>,
        now: u64,
    ) -> Result<(), StoreError> {
        let done = sqlx::query(
            "UPDATE duties SET state = CASE WHEN missed_at IS NULL THEN 'planned' ELSE 'missed' END, not_before = $1, \
             last_error = CASE WHEN missed_at IS NULL THEN $2 ELSE outcome END, failures = failures + $3, \
             foreseen = $4, updated_at = $5 WHERE unique_key = $6 AND state = 'running'",
        )
        .bind(to_i64("not before", attempt.not_before)?)
        .bind(printable(attempt.error))
        .bind(i64::from(attempt.paid))
        .bind(i64::from(attempt.foreseen))
        .bind(to_i64("now", now)?)
        .bind(key)
        .execute(&mut *self.db)
        .await?;
        self.check_changed(key, "running", &done).await
    }

    async fn fail(&mut self, key: &str, error: &str, now: u64) -> Result<(), StoreError> {
        let done = sqlx::query(
            "UPDATE duties SET state = CASE WHEN missed_at IS NULL THEN 'failed' ELSE 'missed' END, \
             last_error = CASE WHEN missed_at IS NULL THEN $1 ELSE outcome END, \
             updated_at = $2 WHERE unique_key = $3 AND state IN ('planned', 'running')",
        )
        .bind(printable(error))
        .bind(to_i64("now", now)?)
        .bind(key)
        .execute(&mut *self.db)
        .await?;
        self.check_changed(key, "planned or running", &done).await
    }

    async fn reopen(&mut self, key: &str, not_before: u64, now: u64) -> Result<(), StoreError> {
        let done = sqlx::query(
            "UPDATE duties SET state = 'planned', not_before = $1, updated_at = $2 \
             WHERE unique_key = $3 AND state IN ('planned', 'done', 'failed', 'missed')",
        )
        .bind(to_i64("not before", not_before)?)
        .bind(to_i64("now", now)?)
        .bind(key)
        .execute(&mut *self.db)
        .await?;
        self.check_changed(key, "planned, done, failed or missed", &done)
            .await
    }

    async fn list(
        &mut self,
        filter: &JobFilter,
        page: PageRequest,
    ) -> Result<Page<Job>, StoreError> {
        Listing::of("duties")
            .and("state =", filter.state.map(JobState::name))?
            .and("group_address =", filter.group.as_deref())?
            .and("kind =", filter.kind.as_deref())?
            .and("proposal =", to_i64_option("proposal", filter.proposal)?)?
            .page(self.db, page, job)
            .await
    }

    async fn count(&mut self, state: JobState) -> Result<u64, StoreError> {
        let count: i64 = sqlx::query_scalar("SELECT COUNT(*) FROM duties WHERE state = $1")
            .bind(state.name())
            .fetch_one(&mut *self.db)
            .await?;
        scalar_u64(count)
    }

    async fn forget(&mut self, before: u64, limit: u32) -> Result<u64, StoreError> {
        let done = sqlx::query(
            "DELETE FROM duties WHERE id IN (SELECT id FROM duties \
             WHERE state IN ('done', 'failed') AND updated_at < $1 LIMIT $2)",
        )
        .bind(to_i64("before", before)?)
        .bind(i64::from(limit))
        .execute(&mut *self.db)
        .await?;
        Ok(done.rows_affected())
    }

    async fn miss(&mut self, key: &str, sentence: &str, now: u64) -> Result<bool, StoreError> {
        let before = self.outcome(key).await?;
        let done = sqlx::query(
            "UPDATE duties SET state = CASE WHEN state = 'running' THEN state ELSE 'missed' END, outcome = $1, \
             last_error = $1, missed_at = COALESCE(missed_at, $2), updated_at = $2 WHERE unique_key = $3",
        )
        .bind(printable(sentence))
        .bind(to_i64("now", now)?)
        .bind(key)
        .execute(&mut *self.db)
        .await?;
        self.check_changed(key, "stored", &done).await?;
        Ok(before.is_none_or(|before| before.missed_at.is_none()))
    }

    async fn describe(&mut self, key: &str, sentence: &str) -> Result<(), StoreError> {
        sqlx::query("UPDATE duties SET outcome = $1 WHERE unique_key = $2 AND missed_at IS NULL")
            .bind(printable(sentence))
            .bind(key)
            .execute(&mut *self.db)
            .await?;
        Ok(())
    }

    async fn outcome(&mut self, key: &str) -> Result<Option<JobOutcome>, StoreError> {
        let row = sqlx::query("SELECT * FROM duties WHERE unique_key = $1 AND outcome IS NOT NULL")
            .bind(key)
            .fetch_optional(&mut *self.db)
            .await?;
        row.as_ref().map(outcome).transpose()
    }

    async fn missed_since(&mut self, since: u64) -> Result<Vec<JobOutcome>, StoreError> {
        let rows = sqlx::query(
            "SELECT * FROM duties WHERE missed_at >= $1 ORDER BY missed_at DESC, id DESC",
        )
        .bind(to_i64("since", since)?)
        .fetch_all(&mut *self.db)
        .await?;
        rows.iter().map(outcome).collect()
    }
}
