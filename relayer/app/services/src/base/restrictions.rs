//! A copy in memory of the host's key, the suspended groups and the revoked founders, which every vote is checked against.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::{Arc, Mutex, PoisonError};

use folkmoot_chain::clock::{Clock, Suspensions};
use folkmoot_protocol::outages::end_of_wait;
use serde_json::json;

use super::database::Database;

#[derive(Default)]
pub struct Restrictions {
    /// Knows the outages of a site that runs its own chain.
    clock: Option<Arc<dyn Clock>>,
    stored: Mutex<Arc<Stored>>,
    /// The setting `dropped_groups`.
    dropped: BTreeSet<String>,
    /// Held while the rows are read, so that an older result can't replace a newer one.
    refreshing: tokio::sync::Mutex<()>,
}

#[derive(Default)]
struct Stored {
    host: Option<String>,
    /// For each suspended group, the group that the host suspended.
    causes: BTreeMap<String, String>,
    revoked: BTreeSet<String>,
    periods: Arc<Suspensions>,
}

impl Restrictions {
    pub fn new(dropped: BTreeSet<String>, clock: Arc<dyn Clock>) -> Self {
        Self {
            clock: Some(clock),
            dropped,
            ..Self::default()
        }
    }

    pub async fn refresh(&self, db: &Database) -> Result<(), sqlx::Error> {
        let _turn = self.refreshing.lock().await;
        let select = sqlx::query_as(
            "SELECT CAST(0 AS BIGINT), grp, cause FROM suspended_groups \
             UNION ALL SELECT 1, wallet, wallet FROM revoked_founders \
             UNION ALL SELECT 2, wallet, wallet FROM site_host WHERE wallet != '' \
             UNION ALL SELECT 3, value, value FROM books_settings WHERE grp = '' AND name = 'suspensions'",
        );
        let rows: Vec<(i64, String, String)> = select.fetch_all(db.readers()).await?;
        let mut stored = Stored::default();
        for (table, subject, cause) in rows {
            match table {
                0 => drop(stored.causes.insert(subject, cause)),
                1 => stored.revoked.extend([subject]),
                2 => stored.host = Some(subject),
                _ => {
                    stored.periods =
                        Arc::new(serde_json::from_slice(subject.as_bytes()).unwrap_or_default())
                }
            }
        }
        *self.stored.lock().unwrap_or_else(PoisonError::into_inner) = Arc::new(stored);
        Ok(())
    }

    fn stored(&self) -> Arc<Stored> {
        Arc::clone(&self.stored.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Starts a period for each group that has been suspended since the last call, and ends those of the others. `now`
    /// is in Unix seconds. While a site is stopped, its outage covers the same time.
    pub async fn record_periods(&self, db: &Database, now: u64) -> Result<(), sqlx::Error> {
        let stored = self.stored();
        let mut periods = Suspensions::clone(&stored.periods);
        for group in stored.causes.keys().chain(&self.dropped) {
            periods.entry(group.clone()).or_default();
        }
        for (group, own) in &mut periods {
            let open = own.pop_if(|last| last.end == u64::MAX);
            if self.is_suspended(group) {
                own.push(open.unwrap_or(now..u64::MAX));
            } else {
                own.extend(open.map(|period| period.start..now));
            }
        }
        if periods == *stored.periods {
            return Ok(());
        }
        let upsert = sqlx::query(
            "INSERT INTO books_settings (grp, name, value) VALUES ('', 'suspensions', $1) \
             ON CONFLICT (grp, name) DO UPDATE SET value = $1",
        );
        upsert
            .bind(json!(periods).to_string())
            .execute(db.writer())
            .await?;
        self.refresh(db).await
    }

    pub fn periods(&self) -> Arc<Suspensions> {
        Arc::clone(&self.stored().periods)
    }

    /// Returns the Unix time at which a group's waiting period ends, once its outages and suspensions are made up for.
    pub(crate) fn end_of_wait(&self, group: &str, period: &Range<u64>) -> u64 {
        let outages = (self.clock.as_ref()).map(|clock| clock.uptime().outages_of(group));
        end_of_wait(period, &outages.unwrap_or_default())
    }

    pub fn is_dropped(&self, group: &str) -> bool {
        self.dropped.contains(group)
    }

    /// Whether a group may take no new action. A dropped group counts as suspended.
    pub fn is_suspended(&self, group: &str) -> bool {
        self.is_dropped(group) || self.stored().causes.contains_key(group)
    }

    pub fn has_suspensions(&self) -> bool {
        !self.dropped.is_empty() || !self.stored().causes.is_empty()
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
