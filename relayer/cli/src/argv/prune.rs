//! Reduces the definition of all commands to the part that one command line can reach.

use std::ffi::OsString;

use clap::Command;

/// Empties each command that no argument names, so that the program is cheap to copy and change. The command keeps its
/// name and summary, for the top-level help and for suggestions after a typing error.
pub fn prune(program: Command, arguments: &[OsString]) -> Command {
    program.mut_subcommands(|command| {
        let name = command.get_name();
        let is_named = arguments.iter().any(|argument| argument == name);
        let has_alias = command.get_all_aliases().next().is_some();
        if is_named || has_alias {
            return command;
        }
        // clap needs a `'static` name.
        let name: &'static str = name.to_owned().leak();
        Command::new(name).about(command.get_about().cloned().unwrap_or_default())
    })
}
