//! The relayer's settings, and the environment variables of all commands.

use std::collections::BTreeSet;

use folkmoot_daemon::config::{Config, Home};
use regex::Regex;

use crate::release::{Release, files_below, repository};

/// Gives the setting a value of the wrong type, and looks at which error results.
fn is_known(key: &str) -> bool {
    let folder = tempfile::tempdir().unwrap();
    let home = Home::find(Some(folder.path())).unwrap();
    let line = match key.strip_prefix("groups.") {
        Some(key) => format!("groups = [{{ {key} = [[]] }}]"),
        None => format!("{key} = [[]]"),
    };
    std::fs::write(home.config(), line).unwrap();
    let error = Config::read(None, &home).unwrap_err();
    !error.to_string().contains("unknown field")
}

/// Each setting is an environment variable too.
#[test]
fn released_settings_exist() {
    assert!(!is_known("made_up") && !is_known("groups.made_up"));
    for release in Release::all() {
        let recorded = release.text("settings.txt");
        let gone = recorded.lines().filter(|key| !is_known(key));
        release.assert_kept("settings", gone.map(|key| format!("{key} is gone")));
    }
}

/// Returns each string literal in the program's source that starts with `FOLKMOOT_`.
fn variables_in_the_source() -> BTreeSet<String> {
    let literal = Regex::new(r#""(FOLKMOOT_[A-Z_]+)""#).unwrap();
    let mut names = BTreeSet::new();
    let relayer = repository().join("relayer");
    for file in files_below(&relayer) {
        let mut folders = file.strip_prefix(&relayer).unwrap().iter();
        if folders.any(|folder| folder == "src") && file.extension() == Some("rs".as_ref()) {
            let source = std::fs::read_to_string(file).unwrap();
            names.extend(
                literal
                    .captures_iter(&source)
                    .map(|found| found[1].to_owned()),
            );
        }
    }
    names
}

/// Covers the variables that the help doesn't show. `command_line` checks the others flag by flag.
#[test]
fn released_environment_variables_are_still_in_the_source() {
    let in_source = variables_in_the_source();
    let release = Release::latest();
    let recorded = release.text("environment.txt");
    let gone = recorded
        .lines()
        .filter(|name| !in_source.contains(*name))
        // The name of a setting's variable is derived, so the source needn't have it.
        .filter(|name| !is_known(&name.trim_start_matches("FOLKMOOT_").to_lowercase()));
    release.assert_kept("environment", gone.map(|name| format!("{name} is gone")));
}
