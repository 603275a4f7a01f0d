//! Builds a charter from a table in a federation file, whose keys are the options of `folkmoot group create`.

use std::collections::{BTreeMap, BTreeSet};

use clap::Parser;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use folkmoot_api::charter::CharterSpec;

use super::file::OptionValue;
use super::oversight::{Oversight, parse_house};
use super::seat::Seat;
use crate::CliError;
use crate::commands::group::PresetArgs;

#[derive(Parser)]
#[command(name = "charter", no_binary_name = true, disable_help_flag = true)]
struct CharterOptions {
    #[command(flatten)]
    preset: PresetArgs,
}

/// The rules with which a group is founded.
pub struct FirstRules {
    pub charter: CharterSpec,
    pub oversight: Option<Oversight>,
    pub preset_has_bylaws: bool,
}

/// Builds the rules for a group with these seats. `names` are the names of the federation's groups.
pub fn build_charter(
    table: &BTreeMap<String, OptionValue>,
    seats: &[Seat],
    names: &BTreeSet<String>,
) -> Result<FirstRules, CliError> {
    let mut options = Vec::new();
    let mut house = None;
    for (key, value) in table {
        let option = option_of(key);
        match value {
            OptionValue::Text(text) if key == "house" => house = Some(parse_house(text, names)?),
            OptionValue::Switch(true) => options.push(option),
            OptionValue::Switch(false) => {}
            OptionValue::Number(number) => options.push(format!("{option}={number}")),
            OptionValue::Text(text) => options.push(format!("{option}={text}")),
        }
    }
    let mut parsed = CharterOptions::try_parse_from(options)
        .map_err(|error| CliError::refused(format!("charter: {}", explain(&error, table))))?;
    let seats: Vec<_> = seats.iter().map(Seat::without_address).collect();
    parsed.preset.house.clone_from(&house);
    let mut charter = parsed.preset.charter(&seats)?;
    let oversight = house.map(|house| Oversight::take_from(&mut charter, house));
    Ok(FirstRules {
        charter,
        oversight,
        preset_has_bylaws: parsed.preset.preset().has_bylaws(),
    })
}

fn option_of(key: &str) -> String {
    format!("--{}", key.replace('_', "-"))
}

/// Rewrites an error about an option as an error about the key in the file.
fn explain(error: &clap::Error, table: &BTreeMap<String, OptionValue>) -> String {
    let text = error.to_string();
    let first = text.lines().next().unwrap_or_default();
    let mut first = first.trim_start_matches("error: ").to_owned();
    for key in table.keys() {
        let option = option_of(key);
        if error.kind() == ErrorKind::UnknownArgument && first.contains(&format!("'{option}'")) {
            let similar = error.get(ContextKind::SuggestedArg).map(|similar| {
                let similar = similar.to_string();
                format!(
                    ": did you mean `{}`?",
                    similar.trim_start_matches('-').replace('-', "_")
                )
            });
            return format!("unknown key `{key}`{}", similar.unwrap_or_default());
        }
        // An option appears as `'--switch'` or `'--option <VALUE>'`.
        if let Some((before, rest)) = first.split_once(&format!("'{option}"))
            && let Some((value_name, after)) = rest.split_once('\'')
            && (value_name.is_empty() || value_name.starts_with(' '))
        {
            first = format!("{before}`{key}`{after}");
        }
    }
    match error.get(ContextKind::ValidValue) {
        Some(ContextValue::Strings(choices)) if !choices.is_empty() => {
            format!("{first}: choose from {}", choices.join(", "))
        }
        _ => first,
    }
}
