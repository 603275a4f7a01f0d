//! `folkmoot site founder`.

use clap::{Args, Subcommand};
use folkmoot_services::hosting::Founder;
use serde::Serialize;

use super::local_site::{LocalSite, refused};
use crate::commands::relay::ConfigArgs;
use crate::output::Report;
use crate::{CliError, Output, display};

/// List and revoke the keys that can create groups without a founder's link
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot site founder list")]
pub struct FounderArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// List the founders, with the groups that they belong to
    #[command(after_help = "Example:\n  folkmoot site founder list")]
    List(ConfigArgs),
    /// Stop a key from creating groups. Its groups go on
    #[command(after_help = "Example:\n  folkmoot site founder revoke wasm1…")]
    Revoke(Target),
    /// Let a revoked founder create groups again
    #[command(after_help = "Example:\n  folkmoot site founder restore wasm1…")]
    Restore(Target),
}

#[derive(Args, Debug)]
struct Target {
    /// The founder's key, as the list shows it
    founder: String,
    #[command(flatten)]
    site: ConfigArgs,
}

pub async fn run(args: FounderArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::List(site) => list(&site, output).await,
        Command::Revoke(target) => output.print(&change(target, true).await?),
        Command::Restore(target) => output.print(&change(target, false).await?),
    }
}

async fn list(args: &ConfigArgs, output: &mut Output) -> Result<(), CliError> {
    let site = LocalSite::open(args).await?;
    let model = site.model().await?;
    let founders = site.admin(&model).await?.founders(&site.founders);
    output.print(&Founders { founders })
}

async fn change(target: Target, revoked: bool) -> Result<Changed, CliError> {
    let site = LocalSite::open(&target.site).await?;
    // Neither change depends on the groups.
    let model = std::sync::Arc::default();
    let admin = site.admin(&model).await?;
    let key = match folkmoot_wallets::wallet_of(&target.founder) {
        Ok(wallet) => wallet.key().to_owned(),
        Err(_) => target.founder,
    };
    let changed = if revoked {
        admin.revoke_founder(&site.founders, &key).await
    } else {
        admin.restore_founder(&key).await
    };
    changed.map_err(refused)?;
    site.notify().await;
    Ok(Changed { key, revoked })
}

#[derive(Serialize)]
struct Founders {
    founders: Vec<Founder>,
}

impl Report for Founders {
    fn words(&self) -> String {
        if self.founders.is_empty() {
            return "Nobody is listed as a founder.".to_owned();
        }
        let line = |founder: &Founder| {
            let state = if founder.revoked { "revoked" } else { "active" };
            let groups = display::line(&founder.groups.join(", "));
            format!("{}  {state}  {groups}", founder.key)
        };
        self.founders
            .iter()
            .map(line)
            .collect::<Vec<_>>()
            .join("\n")
    }
}

#[derive(Serialize)]
struct Changed {
    key: String,
    revoked: bool,
}

impl Report for Changed {
    fn words(&self) -> String {
        if self.revoked {
            format!("{} now needs a founder's link to create a group.", self.key)
        } else {
            format!("{} is no longer revoked.", self.key)
        }
    }
}
