//! Applies the host's suspensions, which commands and other processes may change.

use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_database::internal::ChangeDetector;
use folkmoot_services::hosting::suspend_subgroups;

use crate::site::Site;

/// How long this process may miss a change that another process has made.
const REFRESH_INTERVAL: Duration = Duration::from_secs(2);

pub(super) async fn watch(site: Arc<Site>) {
    let mut database = ChangeDetector::new(site.db.source().clone());
    site.record_suspensions().await;
    loop {
        SystemClock.next_poll(REFRESH_INTERVAL).await;
        if database.may_have_changed() {
            site.refresh_restrictions().await;
            site.check_storage().await;
        }
    }
}

impl Site {
    /// While the database is unavailable, the last known suspensions apply.
    pub async fn refresh_restrictions(&self) {
        let chain = Arc::clone(&self.model.borrow());
        drop(suspend_subgroups(&self.db, &self.registers.restrictions, &chain).await);
        self.record_suspensions().await;
    }

    /// On a chain that isn't the site's own, a suspended group's members can still act, so nothing is recorded.
    async fn record_suspensions(&self) {
        let Some(host) = &self.host else {
            return;
        };
        let restrictions = &self.registers.restrictions;
        if let Err(error) = restrictions.record_periods(&self.db, self.now()).await {
            tracing::warn!(%error, "can't record when a suspension began or ended");
        }
        host.set_suspensions(restrictions.periods());
    }
}
