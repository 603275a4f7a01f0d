//! `folkmoot site address`. It works on `site.toml`, which a running site follows.

use std::time::Duration;

use clap::Args;
use folkmoot_services::hosting::{NotMoved, has_anybody_moved};
use folkmoot_site::{Settings, SiteHome};
use folkmoot_words::say;
use serde::Serialize;

use super::host_link;
use super::local_site::{LocalSite, database_failed, refused};
use crate::args::HomeArgs;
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
    /// The new address. Keep serving the former one, where members approve their new passkeys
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
    let mut site = LocalSite::open(&config).await?;
    let mut settings = Settings::read(&home)?;
    let mistake = match args.mistyped {
        true => Some(unused_address(&site, &settings).await?),
        false => None,
    };
    let needs_passkeys = match &args.url {
        Some(url) => settings.change_address(url)?,
        None => false,
    };
    settings
        .former_urls
        .retain(|url| Some(url) != mistake.as_ref());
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
        wait_until_applied(&home, &url).await?;
    }
    site.origin = url;
    let host_link = match needs_passkeys {
        true => Some(host_link::create(&site).await?.link),
        false => None,
    };
    output.print(&Address {
        url: settings.public_url,
        former_urls: settings.former_urls,
        not_moved,
        host_link,
    })
}

/// Returns the current address, unless a member may have a passkey that works only there.
async fn unused_address(site: &LocalSite, settings: &Settings) -> Result<String, CliError> {
    let url = settings.public_url.clone().unwrap_or_default();
    // Outside a move, the record of visits may be incomplete.
    let may_be_used = settings.former_urls.is_empty()
        || has_anybody_moved(&site.db, &url)
            .await
            .map_err(database_failed)?;
    match may_be_used {
        true => Err(CliError::refused(format!(
            "members may have passkeys for {url}: leave out --mistyped, so that they can move them"
        ))),
        false => Ok(url),
    }
}

fn check_everybody_moved(not_moved: &[NotMoved], is_forced: bool) -> Result<(), CliError> {
    if not_moved.is_empty() || is_forced {
        return Ok(());
    }
    Err(CliError::refused(format!(
        "the former address is still needed: wait for these members, or add --force\n{}",
        Vec::from_iter(not_moved.iter().map(describe)).join("\n")
    )))
}

async fn wait_until_applied(home: &SiteHome, url: &str) -> Result<(), CliError> {
    let applied = async {
        while home.running().is_some_and(|site| site.url != url) {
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
    let numbers = Vec::from_iter(late.seats.iter().map(ToString::to_string));
    format!("{heading} (member numbers: {})", numbers.join(", "))
}

impl Report for Address {
    fn words(&self) -> String {
        let Some(url) = &self.url else {
            return "The site has no address yet.".to_owned();
        };
        let mut lines = vec![format!("The site's address is {url}.")];
        let former = self.former_urls.join(", ");
        if former.is_empty() {
            lines.push("No former address accepts passkeys.".to_owned());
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
