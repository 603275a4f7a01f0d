//! Limits what one link stores. Each kind of item has its own limit, so that files never keep a proposal from arriving.

use std::collections::HashMap;

use sqlx::AnyConnection;

use super::items::Item;
use crate::register::TextKind;

/// The part of [`Quota::Posts`] that files can't use, in bytes.
pub(super) const KEPT_FOR_COMMENTS: i64 = 20_000_000;

#[derive(Clone, Copy)]
pub(super) enum Quota {
    /// Summaries, titles and everything else that decisions and books need.
    Records,
    Posts,
    Receipts,
}

impl Quota {
    pub(super) fn of(item: &Item) -> Self {
        match item {
            Item::Text(text) if text.kind == TextKind::File.as_str() => Self::Receipts,
            Item::Post(_) => Self::Posts,
            _ => Self::Records,
        }
    }

    pub(super) const fn as_str(self) -> &'static str {
        match self {
            Self::Records => "records",
            Self::Posts => "posts",
            Self::Receipts => "receipts",
        }
    }

    /// In bytes of JSON. A group's own limits on files and receipts are lower, so an upload is refused at its source.
    const fn limit(self) -> i64 {
        match self {
            Self::Records => 200_000_000,
            Self::Posts => 100_000_000,
            Self::Receipts => 550_000_000,
        }
    }
}

/// The bytes that a link has stored, by the name of each quota.
pub(super) struct Usage(HashMap<String, i64>);

impl Usage {
    pub(super) async fn load(db: &mut AnyConnection, proxy: &str) -> sqlx::Result<Self> {
        let query = sqlx::query_as(
            "SELECT quota, CAST(sum(bytes) AS BIGINT) FROM received_items WHERE proxy = $1 GROUP BY quota",
        );
        let rows: Vec<(String, i64)> = query.bind(proxy).fetch_all(db).await?;
        Ok(Self(rows.into_iter().collect()))
    }

    pub(super) fn left(&self, quota: Quota) -> i64 {
        quota.limit() - self.0.get(quota.as_str()).copied().unwrap_or_default()
    }

    pub(super) fn add(&mut self, quota: &str, bytes: i64) {
        *self.0.entry(quota.to_owned()).or_default() += bytes;
    }
}
