//! [`SkipRepository`] in SQL.

use async_trait::async_trait;
use sqlx::AnyConnection;

use super::columns::to_i64;
use crate::{SkipRepository, StoreError};

pub(super) struct Skips<'a> {
    pub(super) db: &'a mut AnyConnection,
}

#[async_trait]
impl SkipRepository for Skips<'_> {
    async fn skip(&mut self, key: &str, now: u64) -> Result<bool, StoreError> {
        let done = sqlx::query(
            "INSERT INTO skipped_duties (unique_key, since) VALUES ($1, $2) ON CONFLICT DO NOTHING",
        )
        .bind(key)
        .bind(to_i64("now", now)?)
        .execute(&mut *self.db)
        .await?;
        Ok(done.rows_affected() == 1)
    }

    async fn take_up(&mut self, key: &str) -> Result<bool, StoreError> {
        let done = sqlx::query("DELETE FROM skipped_duties WHERE unique_key = $1")
            .bind(key)
            .execute(&mut *self.db)
            .await?;
        Ok(done.rows_affected() == 1)
    }

    async fn list(&mut self) -> Result<Vec<String>, StoreError> {
        let keys = sqlx::query_scalar("SELECT unique_key FROM skipped_duties ORDER BY unique_key")
            .fetch_all(&mut *self.db)
            .await?;
        Ok(keys)
    }
}
