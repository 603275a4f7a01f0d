//! Removes the invisible characters that come along with pasted arguments.

use std::ffi::OsString;

use clap::builder::ValueParser;
use clap::{ArgMatches, Command};
use folkmoot_input::clean;

use super::resolve::lenient;

/// Removes invisible characters from the arguments, except from paths: a file's name may really contain them.
pub fn clean_arguments(arguments: Vec<OsString>, program: &Command) -> Vec<OsString> {
    let clean_one = |argument: &OsString| {
        argument
            .to_str()
            .map_or_else(|| argument.clone(), |text| clean(text).into())
    };
    let cleaned: Vec<OsString> = arguments.iter().map(clean_one).collect();
    if cleaned == arguments {
        return arguments;
    }
    let program = lenient(program.clone());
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
