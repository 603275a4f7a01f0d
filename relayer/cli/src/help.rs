//! The top-level help, which lists the commands under headings. clap has only one heading for them.

use std::fmt::Write;

use clap::Command;

/// Every command is under exactly one heading.
const SECTIONS: [(&str, &[&str]); 8] = [
    ("Try it", &["demo", "example", "localnet", "simulate"]),
    (
        "Host a site",
        &["serve", "site", "backup", "restore", "relay", "journal"],
    ),
    (
        "Propose and vote",
        &[
            "inbox",
            "propose",
            "vote",
            "amend",
            "withdraw",
            "objection",
            "comment",
            "meeting",
            "delegate",
            "execute",
            "concern",
        ],
    ),
    (
        "Elections and secret ballots",
        &["bylaws", "election", "demand-secrecy", "teller", "booth"],
    ),
    (
        "Run a group",
        &[
            "group",
            "deploy",
            "seat",
            "invitation",
            "register",
            "role",
            "charter",
            "treasury",
            "books",
            "document",
            "venture",
            "join",
            "leave",
        ],
    ),
    (
        "Share resources",
        &[
            "coop", "resource", "booking", "exchange", "aid", "labour", "event",
        ],
    ),
    (
        "Keys and signatures",
        &[
            "keys", "token", "recovery", "sign", "carry", "cancel", "verify",
        ],
    ),
    ("Tools", &["count", "names", "doctor", "completions"]),
];

/// Returns the program with its commands grouped in its help.
pub fn with_sections(program: Command) -> Command {
    let styles = program.get_styles();
    let (header, literal) = (styles.get_header(), styles.get_literal());
    let mut template = "{about}\n\n{usage-heading} {usage}\n".to_owned();
    // Writing to a string can't fail.
    for (heading, names) in SECTIONS {
        let _ = writeln!(template, "\n{header}{heading}:{header:#}");
        for command in names
            .iter()
            .filter_map(|name| program.find_subcommand(name))
        {
            let (name, about) = (command.get_name(), command.get_about().unwrap_or_default());
            let _ = writeln!(template, "  {literal}{name:15}{literal:#} {about}");
        }
    }
    let _ = write!(
        template,
        "\n{header}Options:{header:#}\n{{options}}{{after-help}}"
    );
    program
        .help_template(template)
        .mut_subcommands(with_own_examples)
}

/// The commands for shared resources have subcommands in common, whose examples are written for `exchange`.
fn with_own_examples(command: Command) -> Command {
    let own = format!("folkmoot {} ", command.get_name());
    command.mut_subcommands(|subcommand| {
        match subcommand.get_after_help().map(ToString::to_string) {
            Some(example) => subcommand.after_help(example.replace("folkmoot exchange ", &own)),
            None => subcommand,
        }
    })
}
