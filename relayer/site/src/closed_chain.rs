//! Notices that a command has closed the chain of a running site to strangers.

use std::convert::Infallible;
use std::time::Duration;

use crate::Settings;
use crate::setup::SiteHost;

/// How often a running site looks whether a command has closed its chain.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Closes the chain once `site.toml` says so. Opening it takes a restart.
pub(crate) async fn follow(host: &SiteHost) -> Infallible {
    while !host.settings().is_chain_closed() {
        tokio::time::sleep(POLL_INTERVAL).await;
        if Settings::read(&host.home).is_ok_and(|saved| saved.is_chain_closed()) {
            host.settings().closed_chain = Some(true);
            host.changed.notify_one();
        }
    }
    std::future::pending().await
}
