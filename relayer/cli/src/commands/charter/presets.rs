//! `folkmoot charter presets`.

use clap::Args;
use folkmoot_presets::Preset;
use folkmoot_words::say;
use serde::Serialize;

use crate::output::{Report, bold};
use crate::{CliError, Output, display};

/// List the ready-made sets of rules (presets) and who each one suits
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot charter presets\n  folkmoot charter explain --preset worker-cooperative"
)]
pub struct PresetsArgs {}

#[derive(Debug, Serialize)]
struct Presets {
    presets: Vec<Listed>,
}

#[derive(Debug, Serialize)]
struct Listed {
    name: String,
    for_whom: String,
}

/// Says who a preset suits.
pub(super) fn describe(preset: Preset) -> String {
    let (words, name) = (display::locale(), preset.name());
    match preset {
        Preset::Made(_) => words.term("cli-preset", &name),
        Preset::Plain(_) => say!(words, "cli-preset-plain", rule = name.replace('-', " ")),
    }
}

pub fn run(PresetsArgs {}: &PresetsArgs, output: &mut Output) -> Result<(), CliError> {
    let presets = Preset::all().map(|preset| Listed {
        name: preset.name(),
        for_whom: describe(preset),
    });
    output.print(&Presets {
        presets: presets.collect(),
    })
}

impl Report for Presets {
    fn words(&self) -> String {
        let lines = self
            .presets
            .iter()
            .map(|one| format!("{}\n  {}", bold(&one.name), one.for_whom));
        lines.collect::<Vec<_>>().join("\n")
    }
}
