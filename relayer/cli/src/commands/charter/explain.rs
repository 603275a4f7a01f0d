//! `folkmoot charter explain`.

use std::path::PathBuf;

use clap::Args;
use folkmoot_api::special_rules::SpecialRules;
use folkmoot_chain::Client;
use folkmoot_words::{Seated, Section};
use serde::Serialize;

use crate::args::ChainArgs;
use crate::chain::reader::Reader;
use crate::commands::group::PresetArgs;
use crate::input::read_rules;
use crate::names::NameCache;
use crate::output::{Report, bold, indent};
use crate::{CliError, Output, display, parse};

/// Explain a group's rules in plain words, and what they mean in practice
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot charter explain --group wasm1…\n  folkmoot charter explain charter.json\n  folkmoot charter explain --preset worker-cooperative --budget-above 1000ustake"
)]
pub struct ExplainArgs {
    /// A JSON file with the rules, on their own or in its `charter` field
    #[arg(
        required_unless_present_any = ["group", "preset"],
        conflicts_with_all = ["group", "PresetArgs"]
    )]
    file: Option<PathBuf>,
    /// Explain this group's rules, with figures for its membership
    #[arg(long, value_name = "GROUP", value_parser = parse::address, conflicts_with = "PresetArgs")]
    group: Option<String>,
    /// Use this version of the group's rules instead of the current one
    #[arg(
        long = "version",
        value_name = "NUMBER",
        requires = "group",
        conflicts_with = "PresetArgs"
    )]
    number: Option<u32>,
    #[command(flatten)]
    preset: PresetArgs,
    #[command(flatten, next_help_heading = None)]
    chain: ChainArgs,
}

#[derive(Debug, Serialize)]
struct Explained {
    /// Where the charter came from: a group and version, a file or a preset.
    charter: String,
    sections: Vec<Section>,
}

pub async fn run(args: ExplainArgs, output: &mut Output) -> Result<(), CliError> {
    let (name, (charter, special)) = match (&args.group, &args.file) {
        (Some(group), _) => return output.print(&of_group(&args, group).await?),
        (None, Some(path)) => (path.display().to_string(), read_rules(path)?),
        (None, None) => (
            format!("preset {}", args.preset.preset()),
            (args.preset.charter(&[])?, SpecialRules::default()),
        ),
    };
    let named = NameCache::groups_at(&args.chain.node, &(&charter, &special)).await;
    output.print(&Explained {
        charter: name,
        sections: named.explain_rules(&charter, &special, None, None),
    })
}

async fn of_group(args: &ExplainArgs, address: &str) -> Result<Explained, CliError> {
    let client = Client::connect(&args.chain.node).await?;
    let reader = Reader::new(&client, address);
    let group = reader.group().await?;
    let view = reader.charter_version(args.number).await?;
    let seated = Seated {
        all: group.electorate,
        groups: group.group_electorate,
    };
    let special = reader.special_rules().await?;
    let bylaws = reader.adopted_bylaws().await?;
    let named = NameCache::groups_in(&reader, &(&view.charter, &special)).await;
    let mut sections = named.explain_rules(&view.charter, &special, bylaws.as_ref(), Some(seated));
    if args.number.is_some() && (!special.is_empty() || bylaws.is_some()) {
        sections.insert(0, super::unversioned_rules());
    }
    Ok(Explained {
        charter: format!("{}, version {}", group.name, view.version),
        sections,
    })
}

impl Report for Explained {
    fn words(&self) -> String {
        let mut parts = vec![format!(
            "{} in plain words",
            bold(&display::line(&self.charter))
        )];
        parts.extend(self.sections.iter().map(|Section { title, lines }| {
            format!("{}\n{}", bold(title), indent(&lines.join("\n")))
        }));
        parts.join("\n\n")
    }
}
