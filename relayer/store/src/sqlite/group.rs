//! [`GroupRepository`] for SQLite.

use async_trait::async_trait;
use sqlx::query_builder::QueryBuilder;
use sqlx::sqlite::SqliteRow;
use sqlx::{Row, SqliteConnection};

use super::columns::fetch_page;
use crate::{Group, GroupRepository, Page, PageRequest, StoreError};

pub(super) struct Groups<'a> {
    pub(super) db: &'a mut SqliteConnection,
}

fn group(row: &SqliteRow) -> Result<Group, StoreError> {
    Ok(Group {
        address: row.try_get("address")?,
        knowledge: row.try_get("knowledge")?,
    })
}

#[async_trait]
impl GroupRepository for Groups<'_> {
    async fn keep(&mut self, group: &Group) -> Result<(), StoreError> {
        sqlx::query(
            "INSERT INTO groups (address, knowledge) VALUES (?, ?) \
             ON CONFLICT DO UPDATE SET knowledge = excluded.knowledge",
        )
        .bind(&group.address)
        .bind(&group.knowledge)
        .execute(&mut *self.db)
        .await?;
        Ok(())
    }

    async fn forget(&mut self, address: &str) -> Result<(), StoreError> {
        sqlx::query("DELETE FROM groups WHERE address = ?")
            .bind(address)
            .execute(&mut *self.db)
            .await?;
        Ok(())
    }

    async fn forget_all(&mut self) -> Result<(), StoreError> {
        sqlx::query("DELETE FROM groups")
            .execute(&mut *self.db)
            .await?;
        Ok(())
    }

    async fn list(&mut self, page: PageRequest) -> Result<Page<Group>, StoreError> {
        let query = QueryBuilder::new("SELECT * FROM groups WHERE 1 = 1");
        fetch_page(self.db, query, page, group).await
    }
}
