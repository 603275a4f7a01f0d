//! `folkmoot charter show`.

use clap::Args;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::msg::CharterView;
use folkmoot_api::special_rules::SpecialRules;
use folkmoot_chain::Client;
use folkmoot_words::Words;
use serde::Serialize;

use crate::args::ChainArgs;
use crate::chain::reader::Reader;
use crate::commands::group::PresetArgs;
use crate::names::NameCache;
use crate::output::{Report, bold};
use crate::{CliError, Output, display, parse};

/// Show the current rules, an older version or a preset. Use --json to get a file for `propose --amend-charter`
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot charter show wasm1… --json | jq .charter > charter.json\n  folkmoot charter show --preset cell --json | jq .charter > charter.json"
)]
pub struct ShowArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address, required_unless_present = "preset", conflicts_with = "PresetArgs")]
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

#[derive(Serialize)]
struct CharterReport {
    group: String,
    #[serde(flatten)]
    view: CharterView,
    #[serde(skip_serializing_if = "SpecialRules::is_empty")]
    special_rules: SpecialRules,
    #[serde(skip)]
    is_version_named: bool,
    #[serde(skip)]
    named: Words,
}

#[derive(Serialize)]
struct PresetReport {
    preset: String,
    for_whom: String,
    charter: CharterSpec,
    #[serde(skip)]
    named: Words,
}

pub async fn run(args: ShowArgs, output: &mut Output) -> Result<(), CliError> {
    let Some(group) = args.group else {
        let (preset, charter) = (args.preset.preset(), args.preset.charter(&[])?);
        return output.print(&PresetReport {
            preset: preset.name(),
            for_whom: super::presets::describe(preset),
            named: NameCache::groups_at(&args.chain.node, &charter).await,
            charter,
        });
    };
    let client = Client::connect(&args.chain.node).await?;
    let reader = Reader::new(&client, &group);
    let view = reader.charter_version(args.number).await?;
    let special_rules = reader.special_rules().await?;
    let named = NameCache::groups_in(&reader, &(&view, &special_rules)).await;
    output.print(&CharterReport {
        group,
        view,
        special_rules,
        is_version_named: args.number.is_some(),
        named,
    })
}

impl Report for CharterReport {
    fn words(&self) -> String {
        let CharterView {
            version,
            since_height,
            charter,
        } = &self.view;
        let head = bold(&format!("Rules, version {version}"));
        let mut parts = vec![
            format!("{head}, since block {since_height}"),
            display::rules(&self.named, charter, &self.special_rules),
        ];
        if self.is_version_named && !self.special_rules.is_empty() {
            parts.push(display::section(&super::unversioned_rules()));
        }
        parts.join("\n")
    }
}

impl Report for PresetReport {
    fn words(&self) -> String {
        let head = bold(&format!("Preset {}", self.preset));
        format!(
            "{head}. {}\n{}",
            self.for_whom,
            display::charter(&self.named, &self.charter)
        )
    }
}
