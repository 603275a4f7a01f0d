//! `folkmoot site close-chain`. It works on `site.toml`, so only the host can use it.

use std::time::Duration;

use folkmoot_site::{Settings, SiteHome};
use serde::Serialize;

use crate::args::HomeArgs;
use crate::output::Report;
use crate::site_discovery::{existing, has_moved, not_running};
use crate::{CliError, Output};

const POLL_INTERVAL: Duration = Duration::from_millis(100);
const TIMEOUT: Duration = Duration::from_secs(60);

#[derive(Serialize)]
struct Closed {
    closed_chain: bool,
}

pub async fn run(home: &HomeArgs, output: &mut Output) -> Result<(), CliError> {
    let home = existing(home)?;
    if has_moved(&home) {
        return Err(not_running(&home));
    }
    let mut settings = Settings::read(&home)?;
    settings.closed_chain = Some(true);
    settings.write(&home)?;
    tokio::time::timeout(TIMEOUT, wait_until_applied(&home))
        .await
        .map_err(|_| {
            CliError::refused(format!(
                "the setting is saved, but the running site hasn't applied it within {} s: restart the site",
                TIMEOUT.as_secs()
            ))
        })?;
    output.print(&Closed { closed_chain: true })
}

/// A running site's last step is to announce its node with a password.
async fn wait_until_applied(home: &SiteHome) {
    while home.running().is_some_and(|site| !site.node.contains('@')) {
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

impl Report for Closed {
    fn words(&self) -> String {
        "The chain is closed to strangers. Only you and the members of this site's groups can read it.".to_owned()
    }
}
