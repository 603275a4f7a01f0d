//! `folkmoot site rebuild`.

use clap::Args;
use folkmoot_backup::Layout;
use folkmoot_backup::inspection::{Item, Rebuilt, rebuild};
use folkmoot_chain::clock::{Clock, SystemClock};

use crate::args::HomeArgs;
use crate::output::{Report, good};
use crate::{CliError, Output};

/// Let a stopped site start without a file that is lost or damaged. `folkmoot doctor` says when to restore instead
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot site rebuild journal")]
pub struct RebuildArgs {
    /// What to rebuild: journal, relayer, settings, keys, pages or commons. For chain, only an older copy can be accepted
    #[arg(value_parser = item)]
    part: Item,
    #[command(flatten)]
    home: HomeArgs,
}

fn item(text: &str) -> Result<Item, String> {
    let found = Item::ALL.into_iter().find(|item| item.name() == text);
    found.ok_or_else(|| format!("choose from {}", Item::ALL.map(Item::name).join(", ")))
}

pub async fn run(args: RebuildArgs, output: &mut Output) -> Result<(), CliError> {
    let layout = Layout::read(&args.home.find()?, None)?.with_own_keystore();
    let rebuilt = Box::pin(rebuild(&layout, args.part, SystemClock.now())).await;
    output.print(&rebuilt.map_err(|error| CliError::other("nothing was rebuilt", error))?)
}

impl Report for Rebuilt {
    fn words(&self) -> String {
        let outcome = match self.item {
            _ if self.is_kept => {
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
        let mut lines = vec![good(outcome)];
        for path in &self.set_aside {
            lines.push(format!("Set aside: {}", path.display()));
        }
        if let Some(path) = &self.kept_backup {
            lines.push(format!(
                "This backup is kept until you delete it: {}",
                path.display()
            ));
        }
        lines.push("Start the site with `folkmoot serve`.".to_owned());
        lines.join("\n")
    }
}
