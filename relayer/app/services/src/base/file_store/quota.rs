//! A group's quota, and each member's part of it.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use sqlx::{AnyConnection, AnyExecutor};

use super::contents::{FileEntry, Owner};
use crate::base::error::Error;

pub const MEGABYTE: u64 = 1_000_000;
/// Enough for ten receipts of 600 kB a month, for over ten years.
pub(crate) const DEFAULT_QUOTA: u64 = 1_000 * MEGABYTE;
pub const MAX_QUOTA_MEGABYTES: u64 = 1_000_000;
const WARNING_PERCENT: u64 = 80;
/// The most that one member's files take. It is above the warning, so the host hears before a treasurer is refused.
const MEMBER_PERCENT: u64 = 90;
/// The most that one member adds within [`RECENT_SECONDS`], so that a group has months to notice misuse.
const RECENT_PERCENT: u64 = 10;
const RECENT_SECONDS: u64 = 30 * 86_400;
/// Lets a member add ten of the largest files, even if the quota is small.
const MIN_RECENT_BYTES: u64 = 20 * MEGABYTE;

/// The room for a group's receipts, documents, attachments and logo.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "StorageUsage")]
pub struct Usage {
    pub used_bytes: u64,
    pub quota_bytes: u64,
}

impl Default for Usage {
    fn default() -> Self {
        Self::from_columns(0, None)
    }
}

impl Usage {
    fn from_columns(bytes: i64, quota: Option<i64>) -> Self {
        Self {
            used_bytes: bytes.unsigned_abs(),
            quota_bytes: quota.map_or(DEFAULT_QUOTA, i64::unsigned_abs),
        }
    }

    pub(crate) async fn of(db: impl AnyExecutor<'_>, group: &str) -> sqlx::Result<Self> {
        let query = sqlx::query_as("SELECT bytes, quota FROM file_usage WHERE grp = $1");
        let row: Option<(i64, Option<i64>)> = query.bind(group).fetch_optional(db).await?;
        let (bytes, quota) = row.unwrap_or_default();
        Ok(Self::from_columns(bytes, quota))
    }

    /// Leaves out the groups that have never had a file or a quota of their own.
    pub(crate) async fn by_group(db: impl AnyExecutor<'_>) -> sqlx::Result<BTreeMap<String, Self>> {
        let query = sqlx::query_as("SELECT grp, bytes, quota FROM file_usage");
        let rows: Vec<(String, i64, Option<i64>)> = query.fetch_all(db).await?;
        let usages = rows
            .into_iter()
            .map(|(group, bytes, quota)| (group, Self::from_columns(bytes, quota)));
        Ok(usages.collect())
    }

    /// Rounds down, and exceeds 100 if the host has lowered the quota.
    pub fn percent(self) -> u64 {
        self.used_bytes * 100 / self.quota_bytes.max(1)
    }

    pub fn is_nearly_full(self) -> bool {
        self.percent() >= WARNING_PERCENT
    }

    /// Returns the bytes that one member may add within 30 days.
    pub fn monthly_limit(self) -> u64 {
        let limit = (self.quota_bytes * RECENT_PERCENT / 100).max(MIN_RECENT_BYTES);
        limit.min(self.member_limit())
    }

    const fn member_limit(self) -> u64 {
        self.quota_bytes * MEMBER_PERCENT / 100
    }
}

pub(crate) async fn set(db: &mut AnyConnection, group: &str, bytes: u64) -> sqlx::Result<()> {
    let upsert = sqlx::query(
        "INSERT INTO file_usage (grp, bytes, quota) VALUES ($1, 0, $2) ON CONFLICT (grp) DO UPDATE SET quota = $2",
    );
    let upsert = upsert.bind(group).bind(bytes.cast_signed());
    upsert.execute(db).await.map(drop)
}

/// Refuses a file that the transaction has just inserted, if its group or its uploader now has too much.
pub(crate) async fn check(db: &mut AnyConnection, file: FileEntry<'_>) -> Result<(), Error> {
    let usage = Usage::of(&mut *db, file.group).await?;
    let code = match file.owner {
        Owner::Post(_) => "files-of-group",
        Owner::Receipt(_) => "receipts-of-group",
        Owner::Import => {
            return require_within("archive-over-quota", usage.used_bytes, usage.quota_bytes);
        }
    };
    require_within(code, usage.used_bytes, usage.quota_bytes)?;
    if usage.used_bytes > usage.member_limit() {
        let own = uploaded_since(db, file, 0).await?;
        require_within("files-of-seat", own, usage.member_limit())?;
    }
    let recent = uploaded_since(db, file, file.at.saturating_sub(RECENT_SECONDS)).await?;
    require_within("files-of-month", recent, usage.monthly_limit())
}

async fn uploaded_since(
    db: &mut AnyConnection,
    file: FileEntry<'_>,
    since: u64,
) -> sqlx::Result<u64> {
    let query = sqlx::query_scalar(
        "SELECT CAST(coalesce(sum(bytes), 0) AS BIGINT) FROM file_index WHERE grp = $1 AND uploader = $2 AND at >= $3",
    );
    let query = query.bind(file.group).bind(file.uploader);
    let bytes: i64 = query.bind(since.cast_signed()).fetch_one(db).await?;
    Ok(bytes.unsigned_abs())
}

fn require_within(code: &'static str, bytes: u64, limit: u64) -> Result<(), Error> {
    if bytes <= limit {
        return Ok(());
    }
    let tenth = MEGABYTE / 10;
    let describe = |tenths: u64| format!("{}.{} MB", tenths / 10, tenths % 10);
    let detail = format!(
        "{} > {}",
        describe(bytes.div_ceil(tenth)),
        describe(limit / tenth)
    );
    Err(Error::conflict(code).because(detail))
}
