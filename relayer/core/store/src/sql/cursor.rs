//! [`CursorRepository`] in SQL.

use async_trait::async_trait;
use sqlx::AnyConnection;

use super::columns::{scalar_u64, to_i64};
use crate::{CursorRepository, StoreError};

pub(super) struct Cursors<'a> {
    pub(super) db: &'a mut AnyConnection,
}

#[async_trait]
impl CursorRepository for Cursors<'_> {
    async fn next_height(&mut self, chain_id: &str) -> Result<Option<u64>, StoreError> {
        let height: Option<i64> =
            sqlx::query_scalar("SELECT next_height FROM cursors WHERE chain_id = $1")
                .bind(chain_id)
                .fetch_optional(&mut *self.db)
                .await?;
        height.map(scalar_u64).transpose()
    }

    async fn start(&mut self, chain_id: &str, height: u64) -> Result<bool, StoreError> {
        let done = sqlx::query(
            "INSERT INTO cursors (chain_id, next_height) VALUES ($1, $2) ON CONFLICT DO NOTHING",
        )
        .bind(chain_id)
        .bind(to_i64("height", height)?)
        .execute(&mut *self.db)
        .await?;
        Ok(done.rows_affected() == 1)
    }

    async fn advance(
        &mut self,
        chain_id: &str,
        expected: u64,
        next: u64,
    ) -> Result<(), StoreError> {
        let done = sqlx::query(
            "UPDATE cursors SET next_height = $1, last_hash = NULL WHERE chain_id = $2 AND next_height = $3",
        )
        .bind(to_i64("height", next)?)
        .bind(chain_id)
        .bind(to_i64("height", expected)?)
        .execute(&mut *self.db)
        .await?;
        if done.rows_affected() == 1 {
            return Ok(());
        }
        match self.next_height(chain_id).await? {
            Some(found) => Err(StoreError::Conflict {
                what: "cursor of chain",
                id: chain_id.to_owned(),
                expected: format!("at height {expected}"),
                found: format!("at height {found}"),
            }),
            None => Err(StoreError::Unknown {
                what: "cursor of chain",
                id: chain_id.to_owned(),
            }),
        }
    }

    async fn last_hash(&mut self, chain_id: &str) -> Result<Option<String>, StoreError> {
        let hash: Option<Option<String>> =
            sqlx::query_scalar("SELECT last_hash FROM cursors WHERE chain_id = $1")
                .bind(chain_id)
                .fetch_optional(&mut *self.db)
                .await?;
        Ok(hash.flatten())
    }

    async fn keep_hash(&mut self, chain_id: &str, hash: &str) -> Result<(), StoreError> {
        sqlx::query("UPDATE cursors SET last_hash = $1 WHERE chain_id = $2")
            .bind(hash)
            .bind(chain_id)
            .execute(&mut *self.db)
            .await?;
        Ok(())
    }
}
