//! Connects the web app's private data to the relayer's links with other sites.

use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_journal::Model;
use folkmoot_protocol::links::Attachments;

use crate::site::Pages;

/// How long a new comment or result may wait before its link is woken.
const INTERVAL: Duration = Duration::from_millis(500);

impl Pages {
    /// Returns the source and the store of the texts, summaries and comments that travel on links.
    pub fn attachments(&self) -> Arc<dyn Attachments> {
        self.with_checks(self.0.exchange.clone())
    }

    /// Wakes each link that has something new to share, until the future is dropped.
    pub async fn watch_attachments(&self) {
        let mut model = self.0.model.clone();
        loop {
            // This fails only once the model can't change any more.
            drop(model.wait_for(|model| has_links(model)).await);
            SystemClock.next_poll(INTERVAL).await;
            if let Some(links) = self.0.intake.links()
                && let Err(error) = self.0.exchange.wake_changed(links).await
            {
                tracing::debug!(%error, "the changes for other sites can't be read");
            }
        }
    }
}

fn has_links(model: &Model) -> bool {
    let mut groups = model.groups.values();
    groups.any(|group| !group.proxies().is_empty())
}
