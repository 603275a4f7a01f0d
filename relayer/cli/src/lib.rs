//! The `folkmoot` command line, which starts at [`main`].
//!
//! Each command has a file in `commands`. It reads its arguments, queries or writes to the chain through `chain`, and
//! passes a [`Report`] to the [`Output`]. Before that, `argv` replaces names with addresses and `parse` parses the
//! values. `display` formats the results as text.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

mod archive_file;
mod args;
mod argv;
mod ballot_box;
mod chain;
mod commands;
mod display;
mod error;
mod file_owners;
mod help;
mod input;
pub mod internal;
mod keystore;
mod list_file;
mod local_links;
mod names;
mod output;
mod parse;
mod private_texts;
mod relayer_api;
mod runtime;
mod signing;
mod site_discovery;

use std::error::Error;
use std::ffi::OsString;
use std::num::{IntErrorKind, ParseIntError};
use std::process::ExitCode;
use std::str::FromStr;

use clap::{CommandFactory, FromArgMatches, Parser};
use folkmoot_commons::Uuid;
use folkmoot_rules::NumberError;

use commands::Command;
use site_discovery::Discovery;

pub use commands::demo;
pub use error::CliError;
pub use output::{Output, Report};

/// Governance for cooperatives, and for groups of cooperatives
#[derive(Parser, Debug)]
#[command(
    name = "folkmoot",
    version = env!("FOLKMOOT_VERSION"),
    after_help = "Every command accepts --home FOLDER, and then connects to the site running in that folder.\nEvery command accepts --show-private, and then signs in to show your private group's names and texts.\n\nExample:\n  folkmoot demo --once\n  folkmoot serve"
)]
pub struct Cli {
    #[command(flatten)]
    global: GlobalArgs,
    #[command(subcommand)]
    command: Command,
}

#[derive(clap::Args, Debug)]
#[command(disable_help_subcommand = true)]
struct GlobalArgs {
    /// Print JSON, one object per line
    #[arg(long, global = true)]
    json: bool,
    // Commands that store no files accept this too, to find the site that runs in the folder.
    #[arg(long, global = true, hide = true, value_name = "FOLDER")]
    home: Option<std::path::PathBuf>,
    // It is read before the arguments are parsed, because an error about a name can list members.
    #[arg(long, global = true, hide = true)]
    show_private: bool,
}

/// Runs the program with the process's own arguments.
pub fn main() -> ExitCode {
    let program = || {
        let code = run(std::env::args_os());
        private_texts::finish();
        signing::site_token::finish();
        code
    };
    runtime::on_large_stack(program).unwrap_or_else(|error| {
        print_error(&error.chain(), false);
        ExitCode::FAILURE
    })
}

fn run(arguments: impl IntoIterator<Item = OsString>) -> ExitCode {
    let arguments: Vec<OsString> = arguments.into_iter().collect();
    let first = arguments.get(1).and_then(|argument| argument.to_str());
    let program = first
        .and_then(commands::definition::program_for)
        .unwrap_or_else(Cli::command);
    let arguments = argv::clean_arguments(arguments, &program);
    let program = argv::prune(program, &arguments);
    let json = arguments.iter().any(|argument| argument == "--json");
    let site = Discovery::of(program.clone(), &arguments);
    display::use_denominations(site.denominations());
    let program = site.apply(help::with_sections(program));
    let matches = match argv::lenient(program.clone()).try_get_matches_from(&arguments) {
        Ok(matches) => matches,
        Err(error) => return report_usage_error(&error, json),
    };
    let command_line = argv::CommandLine::new(&program, &matches);
    signing::site_texts::start(&command_line);
    signing::site_token::start(&command_line);
    let arguments = if command_line.may_contain_names() {
        runtime::build().and_then(|runtime| runtime.block_on(command_line.resolve_names()))
    } else {
        Ok(arguments)
    };
    let parse =
        |arguments| Cli::from_arg_matches(&program.clone().try_get_matches_from(arguments)?);
    let result = match arguments.map(parse) {
        Ok(Ok(cli)) => commands::run(
            cli.command,
            Cli::command,
            &mut Output::stdout(cli.global.json),
        ),
        Ok(Err(error)) => return report_usage_error(&error, json),
        Err(error) => Err(error),
    };
    match result.map_err(|error| site.explain(command_line.explain(error))) {
        Ok(()) | Err(CliError::Closed) => ExitCode::SUCCESS,
        Err(error) => {
            let text = if json {
                error.json().to_string()
            } else {
                display::inline_text(&error.plain_text())
            };
            print_error(&text, json);
            if let Some(hint) = site.hint(&error).filter(|_| !json) {
                output::print_stderr(&format!("hint: {hint}"));
            }
            ExitCode::FAILURE
        }
    }
}

/// Prints help and the version on stdout, and usage errors on stderr, as JSON if `json` is set.
fn report_usage_error(error: &clap::Error, json: bool) -> ExitCode {
    let advice = error
        .source()
        .and_then(|cause| Some((cause, parsing_advice(cause)?)));
    if error.use_stderr() && (json || advice.is_some()) {
        let mut text = error.to_string();
        if let Some((cause, advice)) = advice {
            text = text.replace(&cause.to_string(), advice);
        }
        let text = text.trim_start_matches("error: ").trim_end();
        let object = serde_json::json!({ "error": text, "causes": [] });
        let message = if json { &object.to_string() } else { text };
        print_error(message, json);
    } else if error.print().is_err() {
        return ExitCode::FAILURE;
    }
    ExitCode::from(u8::try_from(error.exit_code()).unwrap_or(2))
}

/// Returns a replacement for a parser's message, if that is too technical.
fn parsing_advice(cause: &(dyn Error + 'static)) -> Option<&'static str> {
    let number = cause.downcast_ref::<ParseIntError>();
    if number.is_some_and(|error| *error.kind() == IntErrorKind::InvalidDigit) {
        Some("write a whole number, such as 3")
    } else if cause.is::<NumberError>() {
        Some("write the number of an existing proposal or member, such as 3")
    } else if cause.is::<<Uuid as FromStr>::Err>() {
        Some("write the 36-character ID that the `list` and `search` commands show")
    } else {
        None
    }
}

fn print_error(text: &str, json: bool) {
    if json {
        output::print_stderr_verbatim(text);
    } else {
        output::print_stderr(&format!("{}{text}", output::bad("error: ")));
    }
}
