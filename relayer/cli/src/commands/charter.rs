//! `folkmoot charter`.

mod change;
mod explain;
mod presets;
mod show;

use clap::{Args, Subcommand};

use crate::{CliError, Output};

/// Show, explain or change a group's rules
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot charter explain --group wasm1…")]
pub struct CharterArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Show the current rules, an older version or a preset. Use --json to get a file for `propose --amend-charter`
    Show(Box<show::ShowArgs>),
    /// Explain a group's rules in plain words, and what they mean in practice
    Explain(Box<explain::ExplainArgs>),
    /// List the ready-made sets of rules (presets) and who each one suits
    Presets(presets::PresetsArgs),
    Change(Box<change::ChangeArgs>),
}

pub async fn run(args: CharterArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::Show(args) => show::run(*args, output).await,
        Command::Explain(args) => explain::run(*args, output).await,
        Command::Change(args) => change::run(*args, output).await,
        Command::Presets(args) => presets::run(&args, output),
    }
}

/// Warns a reader who has asked for a version of the rules.
fn unversioned_rules() -> folkmoot_words::Section {
    let note = "The chain keeps no earlier versions of special rules, such as a board's powers, or of election rules. \
                Any that are shown here are today's.";
    folkmoot_words::Section {
        title: "About this version".to_owned(),
        lines: vec![note.to_owned()],
    }
}
