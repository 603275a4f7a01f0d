//! `folkmoot completions`.

use clap::Args;
use clap_complete::Shell;

use crate::{CliError, Output};

/// Print a shell completion script
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot completions bash > ~/.local/share/bash-completion/completions/folkmoot"
)]
pub struct CompletionsArgs {
    /// The shell to print the script for
    shell: Shell,
}

pub fn run(
    args: &CompletionsArgs,
    mut program: clap::Command,
    output: &mut Output,
) -> Result<(), CliError> {
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut program, "folkmoot", &mut script);
    output.line(String::from_utf8_lossy(&script).trim_end())
}
