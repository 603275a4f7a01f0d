//! [`GroupRepository`] in SQL.

use async_trait::async_trait;
use sqlx::any::AnyRow;
use sqlx::{AnyConnection, Row};

use super::listing::Listing;
use crate::{Group, GroupRepository, Page, PageRequest, StoreError};

pub(super) struct Groups<'a> {
    pub(super) db: &'a mut AnyConnection,
}

fn group(row: &AnyRow) -> Result<Group, StoreError> {
    Ok(Group {
        address: row.try_get("address")?,
        knowledge: row.try_get("knowledge")?,
    })
}

#[async_trait]
impl GroupRepository for Groups<'_> {
    async fn keep(&mut self, group: &Group) -> Result<(), StoreError> {
        sqlx::query(
            "INSERT INTO groups (address, knowledge) VALUES ($1, $2) \
             ON CONFLICT (address) DO UPDATE SET knowledge = excluded.knowledge",
        )
        .bind(&group.address)
        .bind(&group.knowledge)
        .execute(&mut *self.db)
        .await?;
        Ok(())
    }

    async fn forget(&mut self, address: &str) -> Result<(), StoreError> {
        sqlx::query("DELETE FROM groups WHERE address = $1")
            .bind(address)
            .execute(&mut *self.db)
            .await?;
        Ok(())
    }

    async fn forget_all(&mut self) -> Result<(), StoreError> {
        sqlx::query("DELETE FROM groups")
            .execute(&mut *self.db)
            .await?;
        self.forget_unused_seats().await
    }

    async fn list(&mut self, page: PageRequest) -> Result<Page<Group>, StoreError> {
        Listing::of("groups").page(self.db, page, group).await
    }

    async fn keep_seats(
        &mut self,
        address: &str,
        chunk: u32,
        seats: &str,
    ) -> Result<(), StoreError> {
        sqlx::query(
            "INSERT INTO group_seats (address, chunk, seats) VALUES ($1, $2, $3) \
             ON CONFLICT (address, chunk) DO UPDATE SET seats = excluded.seats",
        )
        .bind(address)
        .bind(i64::from(chunk))
        .bind(seats)
        .execute(&mut *self.db)
        .await?;
        Ok(())
    }

    async fn seats(&mut self, address: &str) -> Result<Vec<String>, StoreError> {
        let chunks =
            sqlx::query_scalar("SELECT seats FROM group_seats WHERE address = $1 ORDER BY chunk");
        Ok(chunks.bind(address).fetch_all(&mut *self.db).await?)
    }

    async fn forget_unused_seats(&mut self) -> Result<(), StoreError> {
        sqlx::query("DELETE FROM group_seats WHERE address NOT IN (SELECT address FROM groups)")
            .execute(&mut *self.db)
            .await?;
        Ok(())
    }

    async fn forget_seats(&mut self, address: &str) -> Result<(), StoreError> {
        sqlx::query("DELETE FROM group_seats WHERE address = $1")
            .bind(address)
            .execute(&mut *self.db)
            .await?;
        Ok(())
    }
}
