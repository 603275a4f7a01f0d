//! Limits what one link stores. Each kind of item has its own limit, so that files never keep a proposal from arriving.

use std::collections::HashMap;

use folkmoot_journal::Group;
use sqlx::AnyConnection;

use super::items::Item;
use super::scope::Scope;
use crate::base::file_store::quota;
use crate::base::register::TextKind;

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

    /// In bytes of JSON. `files` is the quota of the link's groups, in bytes. The limit leaves room for all of that in
    /// base64, so sites with equal quotas refuse an upload at its source.
    const fn limit(self, files: i64) -> i64 {
        match self {
            Self::Records => 200_000_000,
            Self::Posts => 100_000_000 + files * 3 / 2,
            Self::Receipts => files * 3 / 2,
        }
    }
}

pub(super) struct Usage {
    /// The bytes that a link has stored, by the name of each quota.
    stored: HashMap<String, i64>,
    /// The largest quota for files among the link's own group and its copies, in bytes.
    files: i64,
}

impl Usage {
    pub(super) async fn load(db: &mut AnyConnection, scope: &Scope<'_>) -> sqlx::Result<Self> {
        let proxy = scope.proxy.address();
        let query = sqlx::query_as(
            "SELECT quota, CAST(sum(bytes) AS BIGINT) FROM received_items WHERE proxy = $1 GROUP BY quota",
        );
        let rows: Vec<(String, i64)> = query.bind(proxy).fetch_all(&mut *db).await?;
        let groups = quota::Usage::by_group(db).await?;
        let own = groups.get(scope.local.address()).copied();
        let mut files = own.unwrap_or_default().quota_bytes;
        for (address, usage) in &groups {
            let remote = scope.chain.group(address).and_then(Group::remote);
            if scope.shares(address) || remote.is_some_and(|remote| remote.proxy == proxy) {
                files = files.max(usage.quota_bytes);
            }
        }
        Ok(Self {
            stored: rows.into_iter().collect(),
            files: files.cast_signed(),
        })
    }

    pub(super) fn left(&self, quota: Quota) -> i64 {
        quota.limit(self.files) - self.stored.get(quota.as_str()).copied().unwrap_or_default()
    }

    pub(super) fn add(&mut self, quota: &str, bytes: i64) {
        *self.stored.entry(quota.to_owned()).or_default() += bytes;
    }
}
