//! Wakes each link that has something new to share.

use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_journal::Model;

use crate::site::Site;

/// How long a new comment or result may wait before its link is woken.
const INTERVAL: Duration = Duration::from_millis(500);

pub(super) async fn watch(site: Arc<Site>) {
    let mut model = site.model.clone();
    loop {
        // The site holds the sender, so this can't fail.
        drop(model.wait_for(|model| has_links(model)).await);
        SystemClock.next_poll(INTERVAL).await;
        if let Err(error) = site.exchange.wake_changed(site.links()).await {
            tracing::debug!(%error, "the changes for other sites can't be read");
        }
    }
}

fn has_links(model: &Model) -> bool {
    let mut groups = model.groups.values();
    groups.any(|group| !group.proxies().is_empty())
}
