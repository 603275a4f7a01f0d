//! Reads the files and arguments that people give to commands.

use std::ffi::OsString;
use std::path::Path;

use clap::builder::ValueParser;
use clap::{ArgMatches, Command};
use folkmoot_input::document::{Document, DocumentError, Format};
use folkmoot_input::{clean, read_file};
use serde::de::DeserializeOwned;

use crate::{CliError, names, output, words};

/// Keys whose values are never cleaned: messages for other contracts, which may be signed, salts and file names.
const VERBATIM: [&str; 4] = ["msg", "salt", "members_file", "charter_file"];

/// Reads a text file and removes invisible characters. Use [`read_exact`] for anything signed.
pub fn read_text(path: &Path) -> Result<String, CliError> {
    read_exact(path).map(|text| clean(&text))
}

/// Reads a text file in any common encoding, and keeps its invisible characters.
pub fn read_exact(path: &Path) -> Result<String, CliError> {
    let file = read_file(path).map_err(CliError::file(path))?;
    if file.is_guessed {
        let mut words = file
            .text
            .split(|character: char| !character.is_alphabetic());
        let example = words
            .find(|word| !word.is_ascii())
            .map(|word| format!(", such as in “{word}”"));
        let example = example.unwrap_or_default();
        warn(
            path,
            &format!(
                "This file isn't UTF-8, so it was read as Windows-1252. Check the accents{example}."
            ),
        );
    }
    Ok(file.text)
}

/// Reads a JSON file that a person may have written. `what` names its content in errors.
pub fn read_json<T: DeserializeOwned>(path: &Path, what: &'static str) -> Result<T, CliError> {
    read_document(path, Format::Json, what, read_checked)
}

/// Like [`read_json`], for JSON in an argument.
pub fn parse_json<T: DeserializeOwned>(text: &str) -> Result<T, DocumentError> {
    read_checked(&Document::parse(Format::Json, text)?)
}

fn read_checked<T: DeserializeOwned>(document: &Document) -> Result<T, DocumentError> {
    let content = document.read()?;
    document.check_member_names()?;
    Ok(content)
}

/// Reads a TOML or JSON file that a person may have written.
pub fn read_document<T>(
    path: &Path,
    format: Format,
    what: &'static str,
    read: impl FnOnce(&Document) -> Result<T, DocumentError>,
) -> Result<T, CliError> {
    let document = Document::parse(format, &read_exact(path)?);
    document
        .and_then(|document| read(&document.cleaned(&VERBATIM)))
        .map_err(|error| CliError::Content {
            path: path.to_owned(),
            what,
            reason: error.to_string(),
        })
}

/// Prints a warning about a file on stderr.
pub fn warn(path: &Path, text: &str) {
    let text = words::line(&format!("{}: {text}", path.display()));
    output::remark(&format!("{}{text}", output::warn("warning: ")));
}

/// Removes invisible characters from the arguments, except from paths: a file's name may really contain them.
pub fn clean_arguments(
    arguments: Vec<OsString>,
    program: impl FnOnce() -> Command,
) -> Vec<OsString> {
    let clean_one = |argument: &OsString| {
        argument
            .to_str()
            .map_or_else(|| argument.clone(), |text| clean(text).into())
    };
    let cleaned: Vec<OsString> = arguments.iter().map(clean_one).collect();
    if cleaned == arguments {
        return arguments;
    }
    let program = names::lenient(program());
    let matches = program.clone().try_get_matches_from(&cleaned);
    let paths = matches
        .map(|matches| paths(&program, &matches))
        .unwrap_or_default();
    let is_path = |argument: &OsString| {
        let argument = argument.to_string_lossy();
        let option = argument
            .strip_prefix("--")
            .and_then(|option| option.split_once('='));
        let value = option.map_or(&*argument, |(_, value)| value);
        paths.iter().any(|path| path == value)
    };
    let pairs = arguments.into_iter().zip(cleaned);
    pairs
        .map(|(typed, cleaned)| if is_path(&cleaned) { typed } else { cleaned })
        .collect()
}

/// Returns the values of the arguments that take a path, in a command and its subcommands.
fn paths(command: &Command, matches: &ArgMatches) -> Vec<OsString> {
    let path_type = ValueParser::path_buf().type_id();
    let arguments = command
        .get_arguments()
        .filter(|arg| arg.get_value_parser().type_id() == path_type);
    let values = arguments.filter_map(|arg| matches.get_raw(arg.get_id().as_str()));
    let mut found: Vec<OsString> = values.flatten().map(OsString::from).collect();
    if let Some((name, matches)) = matches.subcommand()
        && let Some(command) = command.find_subcommand(name)
    {
        found.extend(paths(command, matches));
    }
    found
}
