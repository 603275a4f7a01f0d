//! `folkmoot site address`. It works on `site.toml`, which a running site follows.

use std::time::Duration;

use clap::Args;
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_services::hosting::{LINK_PATH, NotMoved, has_anybody_moved, new_link_for_move};
use folkmoot_site::{Running, Settings, SiteHome};
use folkmoot_words::{Words, say};
use serde::Serialize;

use super::host_link;
use super::local_site::{LocalSite, database_failed, refused};
use crate::args::HomeArgs;
use crate::commands::doctor::server;
use crate::commands::relay::ConfigArgs;
use crate::output::Report;
use crate::site_discovery::{existing, has_moved, not_running};
use crate::{CliError, Output, display};

const POLL_INTERVAL: Duration = Duration::from_millis(100);
const TIMEOUT: Duration = Duration::from_secs(60);

/// Change the site's address, or list the members who haven't moved their passkeys yet
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot site address https://vote.example.coop")]
pub struct AddressArgs {
    /// The new address, which applies once a request reaches the site there. Keep serving the former one, where members approve their new passkeys
    url: Option<String>,
    /// Correct the last change: forget the current address, instead of keeping it as a former one
    #[arg(long, requires = "url")]
    mistyped: bool,
    /// Stop accepting passkeys at the former address
    #[arg(long, conflicts_with = "url")]
    end_former: bool,
    /// End it although some members haven't moved. They will need to recover their memberships
    #[arg(long, requires = "end_former")]
    force: bool,
    #[command(flatten)]
    home: HomeArgs,
}

#[derive(Serialize)]
struct Address {
    url: Option<String>,
    /// The address that applies once a request reaches the site there.
    #[serde(skip_serializing_if = "Option::is_none")]
    pending_url: Option<String>,
    former_urls: Vec<String>,
    not_moved: Vec<NotMoved>,
    /// The host's passkey doesn't work at a new host name either.
    #[serde(skip_serializing_if = "Option::is_none")]
    host_link: Option<String>,
}

pub async fn run(args: AddressArgs, output: &mut Output) -> Result<(), CliError> {
    let home = existing(&args.home)?;
    if has_moved(&home) {
        return Err(not_running(&home));
    }
    let config = ConfigArgs {
        config: None,
        home: args.home,
    };
    let site = LocalSite::open(&config).await?;
    let mut settings = Settings::read(&home)?;
    // An address that never reached the site needs only to be replaced.
    let must_undo = args.mistyped && settings.pending_url.is_none();
    if must_undo {
        check_unused(&site, &settings).await?;
        settings.undo_address();
    }
    let needs_passkeys = match &args.url {
        Some(url) => settings.request_address(url)?,
        None => false,
    };
    let url = settings.public_url.clone().unwrap_or_default();
    let mut not_moved = Vec::new();
    if !settings.former_urls.is_empty() {
        let model = site.model().await?;
        let admin = site.admin(&model).await?;
        not_moved = admin.not_moved(&url).await.map_err(refused)?;
    }
    if args.end_former {
        check_everybody_moved(&not_moved, args.force)?;
        settings.end_former_addresses();
        settings.write(&home)?;
    } else if args.url.is_some() {
        settings.write(&home)?;
        wait_until_applied(&home, &settings).await?;
    }
    let host_link = if needs_passkeys || must_undo {
        Some(new_host_link(&site, settings.pending_url.as_ref().unwrap_or(&url)).await?)
    } else {
        None
    };
    output.print(&Address {
        url: settings.public_url,
        pending_url: settings.pending_url,
        former_urls: settings.former_urls,
        not_moved,
        host_link,
    })
}

async fn new_host_link(site: &LocalSite, url: &str) -> Result<String, CliError> {
    let expires = host_link::LIFETIME.after(SystemClock.now());
    let secret = new_link_for_move(&site.db, expires)
        .await
        .map_err(database_failed)?;
    Ok(format!("{url}{LINK_PATH}{secret}"))
}

/// Fails if a member may have a passkey that works only at the current address.
async fn check_unused(site: &LocalSite, settings: &Settings) -> Result<(), CliError> {
    let url = settings.public_url.clone().unwrap_or_default();
    // Outside a move, the record of visits may be incomplete.
    let may_be_used = settings.former_urls.is_empty()
        || has_anybody_moved(&site.db, &url)
            .await
            .map_err(database_failed)?;
    if may_be_used {
        return Err(CliError::refused(format!(
            "members may have passkeys for {url}: leave out --mistyped, so that they can move them"
        )));
    }
    Ok(())
}

fn check_everybody_moved(not_moved: &[NotMoved], is_forced: bool) -> Result<(), CliError> {
    if not_moved.is_empty() || is_forced {
        return Ok(());
    }
    Err(CliError::refused(format!(
        "the former address is still needed: wait for these members, or add --force\n{}",
        not_moved
            .iter()
            .map(describe)
            .collect::<Vec<_>>()
            .join("\n")
    )))
}

/// Whether a running site has read these settings. Its health checks name the address that it is waiting for.
async fn has_read(site: &Running, settings: &Settings) -> bool {
    if settings.pending_url.as_ref() == Some(&site.url) {
        return true;
    }
    let Ok(reports) = server::reports(&site.admin).await else {
        return false;
    };
    let words = Words::default();
    let remedy = Some(say!(words, "address-remedy-pending"));
    let reported = reports.into_iter().find(|report| report.remedy == remedy);
    let pending = settings.pending_url.as_deref();
    let expected = pending.map(|url| say!(words, "address-pending", url = url));
    reported.map(|report| report.found) == expected
        && settings
            .public_url
            .as_ref()
            .is_none_or(|url| *url == site.url)
}

async fn wait_until_applied(home: &SiteHome, settings: &Settings) -> Result<(), CliError> {
    let applied = async {
        while let Some(site) = home.running()
            && !has_read(&site, settings).await
        {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    };
    tokio::time::timeout(TIMEOUT, applied).await.map_err(|_| {
        CliError::refused(format!(
            "the address is saved, but the running site hasn't applied it within {} s: restart the site, \
             and run `folkmoot site host-link`",
            TIMEOUT.as_secs()
        ))
    })
}

fn describe(late: &NotMoved) -> String {
    let heading = say!(
        display::locale(),
        "moved-group",
        group = display::line(&late.name),
        count = late.seats.len()
    );
    let numbers: Vec<_> = late.seats.iter().map(ToString::to_string).collect();
    format!("{heading} (member numbers: {})", numbers.join(", "))
}

impl Report for Address {
    fn words(&self) -> String {
        let mut lines = vec![match &self.url {
            Some(url) => format!("The site's address is {url}."),
            None => "The site has no address yet.".to_owned(),
        }];
        if let Some(pending) = &self.pending_url {
            lines.push(format!(
                "It changes to {pending} when a request first reaches the site there. Until then, nothing changes for members.\n\
                 Have your proxy serve that name too, and open {pending} in a browser."
            ));
        }
        let url = self.url.as_deref().unwrap_or_default();
        let former = self.former_urls.join(", ");
        if former.is_empty() {
            if self.url.is_some() && self.pending_url.is_none() {
                lines.push("No former address accepts passkeys.".to_owned());
            }
        } else if self.not_moved.is_empty() {
            lines.push(format!(
                "Everybody has moved. To end {former}, run `folkmoot site address --end-former`."
            ));
        } else {
            lines.push(format!("Members move their passkeys at {url}/new-address. Keep serving {former} until they have."));
        }
        lines.extend(self.not_moved.iter().map(describe));
        if let Some(link) = &self.host_link {
            lines.push(format!(
                "Move your own passkey, then open this link within 24 hours to be the host again. Keep it to yourself.\n  {link}"
            ));
        }
        lines.join("\n")
    }
}
