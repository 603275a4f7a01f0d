//! `folkmoot site`: commands for a site's operator.

mod address;
mod clock;
mod founder;
pub(super) mod founder_link;
mod genesis;
mod group;
mod host_link;
mod install;
mod links;
mod local_site;
mod mail;
mod moved_partner;
mod new_epoch;
mod rebuild;

use std::path::PathBuf;

use clap::{Args, Subcommand};
use folkmoot_localnet::ChainFile;
use folkmoot_site::{SetupLink, SiteHome};
use serde::Serialize;

use crate::archive_file::NewArchive;
use crate::args::{HomeArgs, SignArgs};
use crate::commands::relay::ConfigArgs;
use crate::commands::treasury;
use crate::output::{Report, print_stderr};
use crate::site_discovery::{existing, not_running};
use crate::{CliError, Output, parse};

/// Manage a hosted site: invite founders, suspend groups, issue coins, export or move the chain
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot site issue wasm1… 500000ustake")]
pub struct SiteArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Create a one-time link that makes you the site's host. The previous host loses access at once
    #[command(after_help = "Example:\n  folkmoot site host-link")]
    HostLink(ConfigArgs),
    Address(address::AddressArgs),
    FounderLink(founder_link::FounderLinkArgs),
    Founder(founder::FounderArgs),
    Group(group::GroupArgs),
    Links(links::LinksArgs),
    Mail(mail::MailArgs),
    /// Issue coins to a group's treasury. Members can see that they came from the operator
    #[command(after_help = "Example:\n  folkmoot site issue wasm1… 500000ustake")]
    Issue {
        /// The group's address, or its name in your address book
        #[arg(value_parser = parse::address)]
        group: String,
        /// The amount, such as 500000ustake
        amount: String,
        #[command(flatten)]
        sign: Box<SignArgs>,
    },
    /// Create a new one-time link for setting up the site. Keep it to yourself: it can change the mail server
    #[command(after_help = "Example:\n  folkmoot site setup-link")]
    SetupLink {
        #[command(flatten)]
        home: HomeArgs,
    },
    /// Export the whole chain for `folkmoot verify`. Members can download their part of it at /chain/export
    #[command(after_help = "Example:\n  folkmoot site export chain.jsonl.gz")]
    Export {
        /// The file to create
        file: PathBuf,
        #[command(flatten)]
        home: HomeArgs,
    },
    Clock(clock::ClockArgs),
    ConfirmClock(clock::ConfirmClockArgs),
    Genesis(genesis::GenesisArgs),
    Rebuild(rebuild::RebuildArgs),
    Install(install::InstallArgs),
}

pub async fn run(args: SiteArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::HostLink(args) => host_link::run(&args, output).await,
        Command::Address(args) => address::run(args, output).await,
        Command::FounderLink(args) => founder_link::run(args, output).await,
        Command::Founder(args) => founder::run(args, output).await,
        Command::Group(args) => group::run(args, output).await,
        Command::Links(args) => links::run(args, output).await,
        Command::Mail(args) => mail::run(args, output).await,
        Command::Issue {
            group,
            amount,
            sign,
        } => {
            existing(&sign.signer.keys.home)?;
            treasury::donate(group, &amount, treasury::Source::Issued, &sign, output).await
        }
        Command::SetupLink { home } => {
            let home = existing(&home)?;
            let running = home.running().ok_or_else(|| not_running(&home))?;
            let link = SetupLink::renew(&home, &running.url)?;
            let setup_link = link.url().to_owned();
            print_stderr(
                "warning: anybody who has this link can replace the site's mail server, and so read every group's invitations. \
                 To let somebody create a group, use `folkmoot site founder-link new`. To open the host's page, use `folkmoot site host-link`.",
            );
            output.print(&NewLink { setup_link })
        }
        Command::Export { file, home } => output.print(&export(&existing(&home)?, file)?),
        Command::Install(args) => install::run(&args, output),
        Command::Rebuild(args) => rebuild::run(args, output).await,
        Command::Clock(args) => clock::compare(args, output).await,
        Command::ConfirmClock(args) => clock::confirm(args, output).await,
        Command::Genesis(args) => genesis::run(args, output).await,
    }
}

fn export(home: &SiteHome, file: PathBuf) -> Result<Exported, CliError> {
    let failed = |error| CliError::other("the chain can't be exported", error);
    let chain = ChainFile::open(&home.chain_file()).map_err(failed)?;
    let target = NewArchive::create(&file)?;
    chain.export(target.as_file()).map_err(failed)?;
    target.finish()?;
    Ok(Exported {
        chain_id: chain.chain_id().to_owned(),
        height: chain.height(),
        file,
    })
}

#[derive(Serialize)]
struct NewLink {
    setup_link: String,
}

impl Report for NewLink {
    fn words(&self) -> String {
        let link = &self.setup_link;
        format!("This link works once, within 24 hours. Earlier links no longer work.\n  {link}")
    }
}

#[derive(Serialize)]
struct Exported {
    chain_id: String,
    height: u64,
    file: PathBuf,
}

impl Report for Exported {
    fn words(&self) -> String {
        let (chain, height, file) = (&self.chain_id, self.height, self.file.display());
        format!("Exported chain {chain} up to block {height} to {file}.")
    }
}
