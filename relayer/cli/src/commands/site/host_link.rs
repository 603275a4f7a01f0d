//! `folkmoot site host-link`.

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_rules::Seconds;
use folkmoot_services::hosting::{LINK_PATH, new_link};
use serde::Serialize;

use super::local_site::{LocalSite, database_failed};
use crate::commands::relay::ConfigArgs;
use crate::output::Report;
use crate::{CliError, Output};

pub(super) const LIFETIME: Seconds = Seconds::hours(24);

pub async fn run(args: &ConfigArgs, output: &mut Output) -> Result<(), CliError> {
    let site = LocalSite::open(args).await?;
    output.print(&create(&site).await?)
}

async fn create(site: &LocalSite) -> Result<HostLink, CliError> {
    let expires = LIFETIME.after(SystemClock.now());
    let secret = new_link(&site.db, expires).await.map_err(database_failed)?;
    site.notify().await;
    Ok(HostLink {
        link: format!("{}{LINK_PATH}{secret}", site.origin),
        expires,
    })
}

#[derive(Serialize)]
struct HostLink {
    link: String,
    /// In Unix seconds.
    expires: u64,
}

impl Report for HostLink {
    fn words(&self) -> String {
        format!(
            "Open this link within 24 hours to become the site's host. It works once. Keep it to yourself.\n  {}\n\
             Any earlier link, and the previous host's passkey, no longer open the host's page.",
            self.link
        )
    }
}
