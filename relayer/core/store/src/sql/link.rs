//! What the relayer remembers about its links with other sites.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

use folkmoot_database::internal::ChangeDetector;
use sqlx::any::{AnyArguments, AnyRow};
use sqlx::query::Query;
use sqlx::{Any, Row};

use super::SqlStore;
use super::columns::{get_u64, to_i64};
use crate::StoreError;

/// A link that the relayer serves. Times are in Unix seconds.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct LinkRecord {
    pub proxy: String,
    pub partner_url: String,
    pub served_since: u64,
    /// The time of the latest restore for which the link needs no new epoch.
    pub known_restore: u64,
    pub last_heard: Option<u64>,
    /// The number of the last statement that the partner is known to have.
    pub delivered: u64,
    pub partner_release: Option<String>,
    /// When the partner sent a statement that this site couldn't read.
    pub unknown_statement_at: Option<u64>,
}

/// The tables of links. Clones share their connections.
#[derive(Debug, Clone)]
pub struct LinkStore {
    pub(super) store: SqlStore,
}

impl LinkStore {
    /// Returns a detector of writes to any table of the database.
    pub fn change_detector(&self) -> ChangeDetector {
        ChangeDetector::new(self.store.database.source().clone())
    }

    /// Returns the number of changed rows. Outside a transaction, the statement would be synced only if the connection's
    /// last transaction was.
    async fn write(&self, query: Query<'_, Any, AnyArguments>) -> Result<u64, StoreError> {
        let mut transaction = self.store.begin_synced().await?;
        let done = query.execute(transaction.connection()).await?;
        transaction.commit().await?;
        Ok(done.rows_affected())
    }

    pub async fn list(&self) -> Result<Vec<LinkRecord>, StoreError> {
        let query = sqlx::query("SELECT * FROM links ORDER BY proxy");
        let rows = query.fetch_all(self.store.database.readers()).await?;
        rows.iter().map(record).collect()
    }

    /// Adds a link that hasn't been heard from. An existing record stays as it is.
    pub async fn add(&self, link: &LinkRecord) -> Result<(), StoreError> {
        let query = sqlx::query(
            "INSERT INTO links (proxy, partner_url, served_since, known_restore) VALUES ($1, $2, $3, $4) \
             ON CONFLICT DO NOTHING",
        )
        .bind(&link.proxy)
        .bind(&link.partner_url)
        .bind(to_i64("served_since", link.served_since)?)
        .bind(to_i64("known_restore", link.known_restore)?);
        self.write(query).await?;
        Ok(())
    }

    /// Records the sequence of a request. Unless it is the greatest so far, changes nothing and returns the greatest.
    pub async fn admit(&self, proxy: &str, sequence: u64) -> Result<Result<(), u64>, StoreError> {
        let query =
            sqlx::query("UPDATE links SET sequence = $2 WHERE proxy = $1 AND sequence < $2")
                .bind(proxy)
                .bind(to_i64("sequence", sequence)?);
        if self.write(query).await? == 1 {
            return Ok(Ok(()));
        }
        let query = sqlx::query("SELECT sequence FROM links WHERE proxy = $1").bind(proxy);
        let row = query.fetch_one(self.store.database.readers()).await?;
        Ok(Err(get_u64(&row, "sequence")?))
    }

    /// Records a signed message from the partner.
    pub async fn heard(
        &self,
        proxy: &str,
        release: Option<&str>,
        now: u64,
    ) -> Result<(), StoreError> {
        let query =
            sqlx::query("UPDATE links SET partner_release = $2, last_heard = $3 WHERE proxy = $1")
                .bind(proxy)
                .bind(release.map(str::to_owned))
                .bind(to_i64("now", now)?);
        self.write(query).await?;
        Ok(())
    }

    pub async fn set_partner_url(&self, proxy: &str, url: &str) -> Result<(), StoreError> {
        let query = sqlx::query("UPDATE links SET partner_url = $2 WHERE proxy = $1")
            .bind(proxy)
            .bind(url);
        self.write(query).await?;
        Ok(())
    }

    pub async fn note_unknown_statement(&self, proxy: &str, now: u64) -> Result<(), StoreError> {
        let query = sqlx::query("UPDATE links SET unknown_statement_at = $2 WHERE proxy = $1")
            .bind(proxy)
            .bind(to_i64("now", now)?);
        self.write(query).await?;
        Ok(())
    }

    pub async fn set_delivered(&self, proxy: &str, number: u64) -> Result<(), StoreError> {
        let query = sqlx::query("UPDATE links SET delivered = $2 WHERE proxy = $1")
            .bind(proxy)
            .bind(to_i64("delivered", number)?);
        self.write(query).await?;
        Ok(())
    }

    pub async fn set_known_restore(&self, proxy: &str, restored_at: u64) -> Result<(), StoreError> {
        let query = sqlx::query("UPDATE links SET known_restore = $2 WHERE proxy = $1")
            .bind(proxy)
            .bind(to_i64("known_restore", restored_at)?);
        self.write(query).await?;
        Ok(())
    }

    /// Returns the signed statement, as JSON, that was last kept under this number. A restored chain reuses numbers.
    pub async fn signed(&self, proxy: &str, number: u64) -> Result<Option<String>, StoreError> {
        let query = sqlx::query_scalar(
            "SELECT signed FROM link_signatures WHERE proxy = $1 AND number = $2",
        )
        .bind(proxy)
        .bind(to_i64("number", number)?);
        Ok(query.fetch_optional(self.store.database.readers()).await?)
    }

    pub async fn keep_signed(
        &self,
        proxy: &str,
        number: u64,
        signed: &str,
    ) -> Result<(), StoreError> {
        let query = sqlx::query(
            "INSERT INTO link_signatures (proxy, number, signed) VALUES ($1, $2, $3) \
             ON CONFLICT (proxy, number) DO UPDATE SET signed = excluded.signed",
        )
        .bind(proxy)
        .bind(to_i64("number", number)?)
        .bind(signed);
        self.write(query).await?;
        Ok(())
    }

    pub async fn blocked_sites(&self) -> Result<Vec<String>, StoreError> {
        let query = sqlx::query_scalar("SELECT site FROM blocked_sites");
        Ok(query.fetch_all(self.store.database.readers()).await?)
    }

    pub async fn set_blocked(&self, site: &str, is_blocked: bool) -> Result<(), StoreError> {
        let statement = if is_blocked {
            "INSERT INTO blocked_sites (site) VALUES ($1) ON CONFLICT DO NOTHING"
        } else {
            "DELETE FROM blocked_sites WHERE site = $1"
        };
        let query = sqlx::query(statement).bind(site);
        self.write(query).await?;
        Ok(())
    }
}

fn record(row: &AnyRow) -> Result<LinkRecord, StoreError> {
    let last_heard: Option<i64> = row.try_get("last_heard")?;
    let unknown_statement_at: Option<i64> = row.try_get("unknown_statement_at")?;
    Ok(LinkRecord {
        proxy: row.try_get("proxy")?,
        partner_url: row.try_get("partner_url")?,
        served_since: get_u64(row, "served_since")?,
        known_restore: get_u64(row, "known_restore")?,
        last_heard: last_heard.map(i64::cast_unsigned),
        delivered: get_u64(row, "delivered")?,
        partner_release: row.try_get("partner_release")?,
        unknown_statement_at: unknown_statement_at.map(i64::cast_unsigned),
    })
}
