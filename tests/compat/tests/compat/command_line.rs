//! Compares the last release's help pages and completions with today's definition of the command line.

use std::collections::BTreeMap;

use clap::{Arg, Command, CommandFactory};
use regex::Regex;

use crate::release::Release;

#[test]
fn released_commands_and_flags_are_accepted() {
    let mut today = folkmoot::Cli::command();
    today.build();
    let release = Release::latest();
    release.assert_kept("commands", breaks(&release, &today));
}

#[test]
fn a_removed_or_changed_flag_is_noticed() {
    let help = "Usage: folkmoot vote [OPTIONS] <GROUP>\n\nArguments:\n  <GROUP>  A group\n  [NOTE]  A note\n\nOptions:\n  \
                -j, --json  JSON\n      --node <URL>  A node [env: NODE]\n      --as <FORM>  How [possible values: a, b]\n";
    let mut today = Command::new("vote").args([
        Arg::new("group").required(true),
        Arg::new("json").long("json"),
        Arg::new("node").long("node").required(true),
        Arg::new("as").long("form").alias("as").value_parser(["a"]),
    ]);
    today.build();
    let expected = [
        "takes 1 arguments instead of 2",
        "requires more arguments",
        "--json takes a value now",
        "--node no longer reads NODE",
        "--as no longer accepts b",
        "-j is gone",
    ];
    assert_eq!(compare(help, &["-j", "--as"], &today), expected);
}

fn breaks(release: &Release, today: &Command) -> Vec<String> {
    let (help, completions) = (release.text("help.txt"), release.text("completions.txt"));
    let flags = flags_by_command(&completions);
    let mut breaks = Vec::new();
    for page in help.split("=== ").skip(1) {
        let (path, page) = page.split_once('\n').unwrap();
        let mut words = path.split_whitespace();
        let found = match words.try_fold(today, |command, word| command.find_subcommand(word)) {
            Some(command) => compare(page, &flags[&path.replace('-', " ")], command),
            None => vec!["is gone".to_owned()],
        };
        breaks.extend(
            found
                .iter()
                .map(|found| format!("folkmoot {path}: {found}")),
        );
    }
    breaks
}

/// Reads bash completions, which include hidden flags. They write a hyphen in a command's name like a space.
fn flags_by_command(completions: &str) -> BTreeMap<String, Vec<&str>> {
    let case = Regex::new(r#"folkmoot(\w*)\)\s+opts="([^"]*)""#).unwrap();
    let cases = case.captures_iter(completions).map(|case| {
        let (_, [path, words]) = case.extract();
        let path = path.replace("__subcmd__", " ").replace("__", " ");
        let flags = words.split(' ').filter(|word| word.starts_with('-'));
        (path.trim().to_owned(), flags.collect())
    });
    cases.collect()
}

fn compare(help: &str, flags: &[&str], today: &Command) -> Vec<String> {
    let mut breaks = Vec::new();
    let arguments = help
        .lines()
        .take_while(|line| *line != "Options:")
        .filter(|line| line.starts_with("  <") || line.starts_with("  ["));
    let (before, now) = (arguments.count(), today.get_positionals().count());
    if now < before {
        breaks.push(format!("takes {now} arguments instead of {before}"));
    }
    if required(&today.clone().render_usage().to_string()) > required(help) {
        breaks.push("requires more arguments".to_owned());
    }
    for line in help
        .lines()
        .filter(|line| line.starts_with("  -") || line.starts_with("      --"))
    {
        let mut words = line.split(' ').skip_while(|word| !word.starts_with("--"));
        let flag = words.next().unwrap();
        let takes_value = words.next().is_some_and(|word| !word.is_empty());
        if let Some(argument) = find(today, flag) {
            let changes = changes(line, takes_value, argument);
            breaks.extend(changes.iter().map(|change| format!("{flag} {change}")));
        }
    }
    let gone = flags.iter().filter(|flag| find(today, flag).is_none());
    breaks.extend(gone.map(|flag| format!("{flag} is gone")));
    breaks
}

/// Counts the required values in the usage line. A group of alternatives counts once.
fn required(help: &str) -> usize {
    let usage = help
        .lines()
        .find(|line| line.starts_with("Usage:"))
        .unwrap();
    let mut depth = 0;
    let opens = usage.chars().filter(|character| {
        depth += i32::from("<[".contains(*character)) - i32::from(">]".contains(*character));
        *character == '<' && depth == 1
    });
    opens.count()
}

fn find<'a>(command: &'a Command, flag: &str) -> Option<&'a Arg> {
    command
        .get_arguments()
        .find(|argument| match flag.strip_prefix("--") {
            Some(long) => {
                let aliases = argument.get_all_aliases().unwrap_or_default();
                argument.get_long() == Some(long) || aliases.contains(&long)
            }
            None => argument.get_short() == flag.chars().nth(1),
        })
}

fn changes(line: &str, took_value: bool, today: &Arg) -> Vec<String> {
    let note = |label: &str| Some(line.split_once(label)?.1.split_once(']')?.0);
    let mut changes = Vec::new();
    let values = today.get_num_args().unwrap();
    if took_value && !values.takes_values() {
        changes.push("no longer takes a value".to_owned());
    } else if !took_value && values.min_values() > 0 {
        changes.push("takes a value now".to_owned());
    }
    if let Some(variable) = note("[env: ").and_then(|note| note.split('=').next())
        && today.get_env().is_none_or(|name| name != variable)
    {
        changes.push(format!("no longer reads {variable}"));
    }
    let accepted = today.get_possible_values();
    for value in note("[possible values: ")
        .into_iter()
        .flat_map(|note| note.split(", "))
    {
        if !accepted.is_empty() && !accepted.iter().any(|one| one.matches(value, false)) {
            changes.push(format!("no longer accepts {value}"));
        }
    }
    changes
}
