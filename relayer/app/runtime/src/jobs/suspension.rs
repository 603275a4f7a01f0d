//! Applies the host's suspensions to the web app, and keeps dropped groups' data within their members' reach.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_database::internal::ChangeDetector;
use folkmoot_journal::Model;
use folkmoot_services::hosting::suspend_subgroups;
use tokio::sync::watch;

use crate::site::{Pages, Site};

/// How long this process may miss a change that another process has made.
const REFRESH_INTERVAL: Duration = Duration::from_secs(2);

impl Pages {
    /// Names the groups that the usual model leaves out, and supplies a model that has them too.
    pub fn set_dropped(&self, groups: BTreeSet<String>, model: watch::Receiver<Arc<Model>>) {
        self.0.registers.restrictions.set_dropped(groups);
        self.0.model_with_dropped.get_or_init(|| model);
    }

    /// Returns a function that says whether a group is suspended. It only reads memory.
    pub fn suspension_check(&self) -> Box<dyn Fn(&str) -> bool + Send + Sync> {
        let registers = Arc::clone(&self.0.registers);
        Box::new(move |group| registers.restrictions.is_suspended(group))
    }

    /// Follows the changes that commands and other processes make, until the future is dropped.
    pub async fn watch_suspensions(&self) {
        let mut database = ChangeDetector::new(self.0.db.source().clone());
        self.0.record_suspensions().await;
        loop {
            SystemClock.next_poll(REFRESH_INTERVAL).await;
            if database.may_have_changed() {
                self.0.refresh_restrictions().await;
                self.0.check_storage().await;
            }
        }
    }
}

impl Site {
    /// While the database is unavailable, the last known suspensions apply.
    pub(crate) async fn refresh_restrictions(&self) {
        let chain = Arc::clone(&self.model.borrow());
        drop(suspend_subgroups(&self.db, &self.registers.restrictions, &chain).await);
        self.record_suspensions().await;
    }

    /// On a chain that isn't the site's own, a suspended group's members can still act, so nothing is recorded.
    async fn record_suspensions(&self) {
        let Some(host) = self.host.get() else {
            return;
        };
        let restrictions = &self.registers.restrictions;
        if let Err(error) = restrictions
            .record_periods(&self.db, self.intake.now())
            .await
        {
            tracing::warn!(%error, "can't record when a suspension began or ended");
        }
        host.set_suspensions(restrictions.periods());
    }

    /// Returns the latest model. It has dropped groups only for the host, and where members export or erase data.
    pub(crate) fn model_for(&self, path: &str) -> Arc<Model> {
        let segments: Vec<_> = path
            .trim_start_matches("/api/v1")
            .split('/')
            .skip(1)
            .collect();
        let has_dropped = matches!(
            segments.as_slice(),
            ["host" | "my-data", ..] | ["groups", _, "move" | "archive" | "my-data", ..]
        );
        let whole = self.model_with_dropped.get().filter(|_| has_dropped);
        let journal = Arc::clone(&whole.unwrap_or(&self.model).borrow());
        self.copies.add_to(journal)
    }
}
