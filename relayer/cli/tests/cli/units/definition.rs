//! A command that is defined alone must be the same as in the whole program.

use clap::{Command, CommandFactory};
use folkmoot::Cli;
use folkmoot::internal::program_for;

/// Returns the short and long help of a command and of all its subcommands.
fn help_pages(command: &mut Command) -> Vec<String> {
    let mut pages = vec![
        command.render_help().to_string(),
        command.render_long_help().to_string(),
    ];
    pages.extend(command.get_subcommands_mut().flat_map(help_pages));
    pages
}

#[test]
fn every_command_can_be_defined_alone_and_keeps_its_help() {
    let mut whole = Cli::command();
    whole.build();
    for command in whole.get_subcommands_mut() {
        let name = command.get_name().to_owned();
        let mut program =
            program_for(&name).unwrap_or_else(|| panic!("definition.rs lacks {name}"));
        program.build();
        let alone = program.find_subcommand_mut(&name).unwrap();
        assert_eq!(help_pages(alone), help_pages(command));
    }
    assert!(program_for("--help").is_none());
}
