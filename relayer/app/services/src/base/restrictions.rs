//! A copy in memory of the host's key, the suspended groups and the revoked founders, which every vote is checked against.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use super::database::Database;

#[derive(Default)]
pub struct Restrictions {
    stored: Mutex<Arc<Stored>>,
    /// The setting `dropped_groups`.
    dropped: OnceLock<BTreeSet<String>>,
    /// Held while the rows are read, so that an older result can't replace a newer one.
    refreshing: tokio::sync::Mutex<()>,
}

#[derive(Default)]
struct Stored {
    host: Option<String>,
    /// For each suspended group, the group that the host suspended.
    causes: BTreeMap<String, String>,
    revoked: BTreeSet<String>,
}

impl Restrictions {
    pub async fn refresh(&self, db: &Database) -> Result<(), sqlx::Error> {
        let _turn = self.refreshing.lock().await;
        let select = sqlx::query_as(
            "SELECT CAST(0 AS BIGINT), grp, cause FROM suspended_groups \
             UNION ALL SELECT 1, wallet, wallet FROM revoked_founders \
             UNION ALL SELECT 2, wallet, wallet FROM site_host WHERE wallet != ''",
        );
        let rows: Vec<(i64, String, String)> = select.fetch_all(db.readers()).await?;
        let mut stored = Stored::default();
        for (table, subject, cause) in rows {
            match table {
                0 => drop(stored.causes.insert(subject, cause)),
                1 => stored.revoked.extend([subject]),
                _ => stored.host = Some(subject),
            }
        }
        *self.stored.lock().unwrap_or_else(PoisonError::into_inner) = Arc::new(stored);
        Ok(())
    }

    fn stored(&self) -> Arc<Stored> {
        Arc::clone(&self.stored.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Only the first call has an effect.
    pub fn set_dropped(&self, groups: BTreeSet<String>) {
        self.dropped.get_or_init(|| groups);
    }

    pub fn is_dropped(&self, group: &str) -> bool {
        self.dropped.get().is_some_and(|all| all.contains(group))
    }

    /// Whether a group may take no new action. A dropped group counts as suspended.
    pub fn is_suspended(&self, group: &str) -> bool {
        self.is_dropped(group) || self.stored().causes.contains_key(group)
    }

    pub fn has_suspensions(&self) -> bool {
        self.dropped.get().is_some_and(|all| !all.is_empty()) || !self.stored().causes.is_empty()
    }

    /// Returns each suspended group with the group that the host suspended, which is its parent if it is a subgroup.
    pub fn causes(&self) -> BTreeMap<String, String> {
        self.stored().causes.clone()
    }

    pub fn is_revoked(&self, wallet: &str) -> bool {
        self.stored().revoked.contains(wallet)
    }

    pub fn revoked(&self) -> BTreeSet<String> {
        self.stored().revoked.clone()
    }

    pub fn host(&self) -> Option<String> {
        self.stored().host.clone()
    }

    /// The answer may be seconds old, so use it only to offer a link. `Context::is_host` grants access.
    pub fn names_host(&self, wallet: &str) -> bool {
        self.stored().host.as_deref() == Some(wallet)
    }
}
