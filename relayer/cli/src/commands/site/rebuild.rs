//! `folkmoot site rebuild`.

use std::path::PathBuf;

use clap::Args;
use folkmoot_backup::Layout;
use folkmoot_backup::inspection::{Item, Rebuilt, rebuild};
use folkmoot_chain::LocalSigner;
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::keystore::{KeySource, KeystoreError};
use folkmoot_site::{ServeOptions, SiteHome};
use serde::Serialize;

use crate::args::HomeArgs;
use crate::commands::keys::secret;
use crate::output::{Report, good};
use crate::{CliError, Output};

/// Let a stopped site start without a file that is lost or damaged. `folkmoot doctor` says when to restore instead
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot site rebuild journal")]
pub struct RebuildArgs {
    /// What to rebuild: journal, relayer, settings, keys, pages or commons. For chain, only an older copy can be accepted
    #[arg(value_parser = item)]
    part: Item,
    /// With `keys`: ask for a spare key's recovery phrase, and make that key the relayer's
    #[arg(long)]
    spare: bool,
    /// Read the recovery phrase from the first line of this file, instead of prompting
    #[arg(long, value_name = "FILE", requires = "spare")]
    from_file: Option<PathBuf>,
    #[command(flatten)]
    home: HomeArgs,
}

fn item(text: &str) -> Result<Item, String> {
    let found = Item::ALL.into_iter().find(|item| item.name() == text);
    found.ok_or_else(|| format!("choose from {}", Item::ALL.map(Item::name).join(", ")))
}

#[derive(Serialize)]
struct Outcome {
    #[serde(flatten)]
    rebuilt: Rebuilt,
    /// The spare key's address.
    #[serde(skip_serializing_if = "Option::is_none")]
    relayer_account: Option<String>,
}

pub async fn run(args: RebuildArgs, output: &mut Output) -> Result<(), CliError> {
    let home = args.home.find()?;
    let layout = Layout::read(&home, None)?.with_own_keystore();
    let spare = read_spare(&args)?;
    let rebuilt = Box::pin(rebuild(&layout, args.part, SystemClock.now())).await;
    let rebuilt = rebuilt.map_err(|error| CliError::other("nothing was rebuilt", error))?;
    let mut relayer_account = None;
    if let Some(spare) = spare {
        let site = SiteHome::new(home);
        let config = ServeOptions::default().relayer_config(&site)?;
        relayer_account = Some(site.make_keys_with_spare(&config, spare)?);
    }
    output.print(&Outcome {
        rebuilt,
        relayer_account,
    })
}

/// Checks the phrase too, so that a mistyped word leaves the old keys in place.
fn read_spare(args: &RebuildArgs) -> Result<Option<KeySource>, CliError> {
    if !args.spare {
        return Ok(None);
    }
    if args.part != Item::Keys {
        let part = args.part.name();
        return Err(CliError::refused(format!(
            "--spare applies only to keys, not to {part}"
        )));
    }
    let phrase = secret(args.from_file.clone())?;
    LocalSigner::from_mnemonic(&phrase).map_err(KeystoreError::from)?;
    Ok(Some(KeySource::Mnemonic(phrase)))
}

impl Report for Outcome {
    fn words(&self) -> String {
        let rebuilt = &self.rebuilt;
        let with_spare = self.relayer_account.as_ref().map(|account| {
            format!("The site will sign with the spare key, {account}. Groups that don't list that key have to vote to add it.")
        });
        let outcome = match rebuilt.item {
            _ if rebuilt.is_kept => {
                "The site will continue with the copy that it has. Anything newer is lost."
            }
            Item::Chain | Item::Journal => {
                "The site will rebuild its journal from the chain. Nothing is lost."
            }
            Item::Relayer => {
                "The site will start with no receipts. Members whose votes were still waiting must vote again."
            }
            Item::Settings => {
                "site.toml is new. Start with --public-url, and set up mail and founders again."
            }
            Item::Keys => {
                "The site will make new keys. Each group then has to vote to name the new relayer account."
            }
            Item::Commons => "The site will start without its shared resources.",
            Item::Pages => {
                "The site will start without names, private texts, receipts and comments. Private groups stay members-only, \
                 and each can import its archive. Run `folkmoot site host-link`, and suspend groups and revoke founders again."
            }
        };
        let mut lines = vec![good(with_spare.as_deref().unwrap_or(outcome))];
        for path in &rebuilt.set_aside {
            lines.push(format!("Set aside: {}", path.display()));
        }
        if let Some(path) = &rebuilt.kept_backup {
            lines.push(format!(
                "This backup is kept until you delete it: {}",
                path.display()
            ));
        }
        lines.push("Start the site with `folkmoot serve`.".to_owned());
        lines.join("\n")
    }
}
