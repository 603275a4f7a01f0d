//! `folkmoot site links`. It works on the relayer's database, which a running site reads again within seconds.

use std::collections::BTreeSet;

use clap::{Args, Subcommand};
use folkmoot_daemon::config::{ALL_SITES, site_name};
use serde::Serialize;

use super::local_site::{database_failed, relayer_config};
use super::moved_partner::{self, MoveArgs};
use super::new_epoch::{self, NewEpochArgs};
use crate::commands::relay::ConfigArgs;
use crate::commands::relay::storage::open_database;
use crate::output::Report;
use crate::{CliError, Output, display};

/// Switch connections with groups on other sites on or off, block a site, or give its new address
#[derive(Args, Debug)]
#[command(
    after_help = "The settings `links` and `blocked_sites` apply as well.\n\nExample:\n  folkmoot site links block spam.example.org"
)]
pub struct LinksArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Show what you have switched off or blocked
    #[command(after_help = "Example:\n  folkmoot site links show")]
    Show(ConfigArgs),
    /// Let groups work with groups on other sites again
    #[command(after_help = "Example:\n  folkmoot site links on")]
    On(ConfigArgs),
    /// Stop all messages to and from other sites. Votes wait, and may miss their deadlines
    #[command(after_help = "Example:\n  folkmoot site links off")]
    Off(ConfigArgs),
    /// Stop all messages to and from one site
    #[command(after_help = "Example:\n  folkmoot site links block spam.example.org")]
    Block(Target),
    /// Lift a block
    #[command(after_help = "Example:\n  folkmoot site links unblock spam.example.org")]
    Unblock(Target),
    /// Give another site's new address, if that site can't reach this one to announce it
    #[command(
        after_help = "Example:\n  folkmoot site links move old.example.org https://new.example.org"
    )]
    Move(MoveArgs),
    NewEpoch(Box<NewEpochArgs>),
}

#[derive(Args, Debug)]
struct Target {
    /// The other site's URL or host name
    #[arg(value_name = "SITE")]
    other_site: String,
    #[command(flatten)]
    site: ConfigArgs,
}

impl Target {
    fn name(&self) -> Result<String, CliError> {
        site_name(&self.other_site).map_err(|error| CliError::refused(error.to_string()))
    }
}

#[derive(Serialize)]
struct Switches {
    enabled: bool,
    blocked: BTreeSet<String>,
}

pub async fn run(args: LinksArgs, output: &mut Output) -> Result<(), CliError> {
    let (site, change) = match &args.command {
        Command::NewEpoch(args) => return new_epoch::run(args, output).await,
        Command::Move(args) => return moved_partner::run(args, output).await,
        Command::Show(site) => (site, None),
        Command::On(site) => (site, Some((ALL_SITES.to_owned(), false))),
        Command::Off(site) => (site, Some((ALL_SITES.to_owned(), true))),
        Command::Block(target) => (&target.site, Some((target.name()?, true))),
        Command::Unblock(target) => (&target.site, Some((target.name()?, false))),
    };
    let store = open_database(&relayer_config(site).await?).await?.links();
    if let Some((name, is_blocked)) = change {
        let changed = store.set_blocked(&name, is_blocked).await;
        changed.map_err(database_failed)?;
    }
    let stored = store.blocked_sites().await.map_err(database_failed)?;
    let mut blocked = BTreeSet::from_iter(stored);
    let enabled = !blocked.remove(ALL_SITES);
    output.print(&Switches { enabled, blocked })
}

impl Report for Switches {
    fn words(&self) -> String {
        let state = if self.enabled { "on" } else { "off" };
        let mut lines = vec![format!(
            "Connections with other sites are switched {state}."
        )];
        for site in &self.blocked {
            lines.push(format!("Blocked: {}", display::line(site)));
        }
        lines.join("\n")
    }
}
