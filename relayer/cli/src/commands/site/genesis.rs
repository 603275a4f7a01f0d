//! `folkmoot site genesis`: moves a site to a network of wasmd validators.

use std::path::PathBuf;

use clap::Args;
use folkmoot_services::hosting::offsite;
use folkmoot_site::genesis::{self, LeftOut, Moved};

use super::local_site::{LocalSite, refused};
use crate::args::HomeArgs;
use crate::commands::relay::ConfigArgs;
use crate::commands::serve::contracts;
use crate::display::{count, instant};
use crate::output::{Report, bold, print_stderr};
use crate::{CliError, Output, site_discovery};

/// Move a stopped site to a wasmd network with one validator for each cooperative
#[derive(Args, Debug)]
#[command(
    after_help = "The validators file has one table for each cooperative, and no private key:
  [[validators]]
  name = \"Swim Buddies\"
  account = \"wasm1…\"                  # wasmd keys show NAME --address
  key = \"…\"                           # the \"key\" of wasmd comet show-validator
  rpc = \"https://rpc.swim.example\"    # for the relayer; at least one validator needs it

Afterwards `folkmoot serve` refuses to start, and `folkmoot relay` serves the web app.

Example:
  folkmoot site genesis genesis.json --validators validators.toml --template ~/.wasmd/config/genesis.json"
)]
pub struct GenesisArgs {
    /// The genesis file to create
    file: PathBuf,
    /// A TOML file with the validators' public keys, in the format below
    #[arg(long, value_name = "FILE")]
    validators: PathBuf,
    /// The genesis file that `wasmd init` wrote, from the release that the validators will run
    #[arg(long, value_name = "FILE")]
    template: PathBuf,
    #[command(flatten)]
    home: HomeArgs,
}

pub async fn run(args: GenesisArgs, output: &mut Output) -> Result<(), CliError> {
    let home = site_discovery::existing(&args.home)?;
    let moved = genesis::export(
        &home,
        &contracts(),
        folkmoot_embedded::EARLIER_PROXIES,
        &args.validators,
        &args.template,
        &args.file,
    )
    .await;
    let moved = moved.map_err(|error| CliError::refused(error.to_string()))?;
    if let Err(error) = forget_copies(args.home).await {
        print_stderr(&format!(
            "warning: download a new copy from the host's page once the relayer runs: {}",
            error.chain()
        ));
    }
    output.print(&moved)
}

/// An off-site copy from before the move would start a second chain with the network's ID.
async fn forget_copies(home: HomeArgs) -> Result<(), CliError> {
    let site = LocalSite::open(&ConfigArgs { config: None, home }).await?;
    offsite::forget_copies(&site.db).await.map_err(refused)
}

impl Report for Moved {
    fn words(&self) -> String {
        let (chain, height) = (&self.chain_id, self.initial_height);
        let mut lines = vec![
            format!("{} {}", bold("Wrote"), self.file.display()),
            format!("  SHA-256: {}", self.sha256),
            format!(
                "  Chain {chain} continues at block {height}, with {} and {}.",
                count(self.groups as u64, "group"),
                count(self.accounts as u64, "account"),
            ),
            format!(
                "  Validators, with equal voting power: {}",
                self.validators.join(", ")
            ),
        ];
        lines.extend(self.left_out.iter().map(left_out));
        if let Some(first) = self.open_deadlines.first() {
            lines.push(format!(
                "Deadlines do not pause for the move: {} open, and the first closes on {}.",
                count(self.open_deadlines.len() as u64, "proposal"),
                instant(*first),
            ));
        }
        if let Some(former) = &self.former_relay_config {
            let former = former.display();
            lines.push(format!("The site's own relay.toml is now {former}."));
        }
        lines.push(format!(
            "The site is marked as moved, and `folkmoot serve` will not start it again. Next:\n  \
             1. Give the genesis file to every validator, and have them start wasmd.\n  \
             2. Run `folkmoot relay` on this home folder. Its settings are in {}.",
            self.relay_config.display()
        ));
        lines.join("\n")
    }
}

fn left_out(holder: &LeftOut) -> String {
    let coins: Vec<String> = holder.coins.iter().map(ToString::to_string).collect();
    let (address, coins) = (&holder.address, coins.join(", "));
    match holder.module {
        None => format!(
            "Left out: the operator's reserve of {coins} at {address}. Nobody can issue coins on the network."
        ),
        Some(module) => {
            format!("Left out: {coins} at {address}, which belongs to wasmd's {module} module.")
        }
    }
}
