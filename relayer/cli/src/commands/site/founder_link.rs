//! `folkmoot site founder-link`. It works on the web app's database, so only the host can use it.

use clap::{Args, Subcommand};
use folkmoot_api::limits::MAX_NAME;
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_rules::Seconds;
use folkmoot_services::database::Database;
use folkmoot_services::founding::links::{self, Link, short_id};
use folkmoot_services::secret::{id_of, random_token};
use serde::Serialize;

use super::local_site::{LocalSite, database_failed};
use crate::commands::relay::ConfigArgs;
use crate::output::Report;
use crate::{CliError, Output, display, local_links};

/// Let somebody create one group, without any access to the site's settings
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot site founder-link new --for 'Swim Buddies'")]
pub struct FounderLinkArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Create a link. Earlier links keep working
    #[command(after_help = "Example:\n  folkmoot site founder-link new --for 'Swim Buddies'")]
    New {
        /// A note of whom the link is for, which appears in the list
        #[arg(long = "for", value_name = "TEXT")]
        label: Option<String>,
        /// How many days the link works for
        #[arg(long, default_value_t = links::DEFAULT_DAYS, value_parser = clap::value_parser!(u16).range(1..=365))]
        days: u16,
        #[command(flatten)]
        site: ConfigArgs,
    },
    /// List the links, and the groups that were created with them
    #[command(after_help = "Example:\n  folkmoot site founder-link list")]
    List(ConfigArgs),
    /// Stop an unused link from working
    #[command(after_help = "Example:\n  folkmoot site founder-link revoke 3f9a1c20be")]
    Revoke {
        /// The link's ID, as the list shows it
        id: String,
        #[command(flatten)]
        site: ConfigArgs,
    },
}

pub async fn run(args: FounderLinkArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::New { label, days, site } => {
            let links = FounderLinks::open(&site).await?;
            let lifetime = Seconds::days(days.into());
            output.print(&links.create(&label.unwrap_or_default(), lifetime).await?)
        }
        Command::List(site) => {
            let all = FounderLinks::open(&site).await?.list().await?;
            if all.is_empty() && !output.is_json() {
                output.line("There are no founder's links.")?;
            }
            all.into_iter()
                .try_for_each(|link| output.print(&Listed::from(link)))
        }
        Command::Revoke { id, site } => {
            FounderLinks::open(&site).await?.revoke(&id).await?;
            output.print(&Revoked { revoked: id })
        }
    }
}

/// The links of a site on this machine, whether `serve` or `relay` runs it.
pub struct FounderLinks {
    db: Database,
    /// Empty if a relayer's configuration doesn't determine it.
    origin: String,
}

impl FounderLinks {
    pub async fn open(args: &ConfigArgs) -> Result<Self, CliError> {
        let site = LocalSite::open(args).await?;
        let pages = site.config.pages.as_ref();
        if site.config.carrier.is_none() || pages.is_none_or(|pages| pages.code_id.is_none()) {
            return Err(CliError::refused(
                "this relayer creates no groups: set `pages`, `code_id` and `carrier` in its configuration",
            ));
        }
        Ok(Self {
            db: site.db,
            origin: site.origin,
        })
    }

    pub async fn create(&self, label: &str, lifetime: Seconds) -> Result<NewLink, CliError> {
        if label.len() > MAX_NAME {
            return Err(CliError::refused(format!(
                "a link's note can have {MAX_NAME} bytes, but has {}",
                label.len()
            )));
        }
        let secret = random_token();
        let expires = lifetime.after(SystemClock.now());
        links::grant(&self.db, &secret, label, expires)
            .await
            .map_err(database_failed)?;
        local_links::print_warning(&self.origin);
        Ok(NewLink {
            id: short_id(&id_of(&secret)).to_owned(),
            link: format!("{}{}{secret}", self.origin, links::PATH),
            expires,
        })
    }

    async fn list(&self) -> Result<Vec<Link>, CliError> {
        links::list(&self.db).await.map_err(database_failed)
    }

    pub async fn revoke(&self, id: &str) -> Result<(), CliError> {
        let all = self.list().await?;
        let link = all.iter().find(|link| short_id(&link.hash) == id);
        let link = link.ok_or_else(|| {
            CliError::refused(format!(
                "there is no link with the ID {id:?}: see `folkmoot site founder-link list`"
            ))
        })?;
        if !links::withdraw(&self.db, &link.hash)
            .await
            .map_err(database_failed)?
        {
            return Err(CliError::refused(format!(
                "link {id} has already been used"
            )));
        }
        Ok(())
    }
}

#[derive(Serialize)]
pub struct NewLink {
    pub id: String,
    pub link: String,
    /// In Unix seconds.
    expires: u64,
}

impl Report for NewLink {
    fn words(&self) -> String {
        let Self { id, link, expires } = self;
        let until = display::instant(*expires);
        format!(
            "Link {id} lets one person create one group, until {until}. It can't be shown again.\n  {link}"
        )
    }
}

#[derive(Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
enum State {
    Waiting,
    Expired,
    Used { group: String },
}

#[derive(Serialize)]
struct Listed {
    id: String,
    label: String,
    expires: u64,
    #[serde(flatten)]
    state: State,
}

impl From<Link> for Listed {
    fn from(link: Link) -> Self {
        let state = if link.is_usable(SystemClock.now()) {
            State::Waiting
        } else if link.group.is_empty() {
            State::Expired
        } else {
            State::Used { group: link.group }
        };
        Self {
            id: short_id(&link.hash).to_owned(),
            label: link.label,
            expires: link.expires_at,
            state,
        }
    }
}

impl Report for Listed {
    fn words(&self) -> String {
        let state = match &self.state {
            State::Waiting => format!("works until {}", display::instant(self.expires)),
            State::Expired => "expired".to_owned(),
            State::Used { group } => format!("used for {group}"),
        };
        format!("{}  {}  {state}", self.id, display::line(&self.label))
    }
}

#[derive(Serialize)]
struct Revoked {
    revoked: String,
}

impl Report for Revoked {
    fn words(&self) -> String {
        format!("Link {} no longer works.", self.revoked)
    }
}
