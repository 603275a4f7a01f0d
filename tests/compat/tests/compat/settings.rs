//! The relayer's settings, and the environment variables of all commands.

use folkmoot_daemon::config::{GROUP_SETTINGS, SETTINGS};

use crate::release::{Release, files_below, repository};

/// Each setting is an environment variable too.
#[test]
fn released_settings_exist() {
    let of_groups = GROUP_SETTINGS
        .iter()
        .map(|setting| format!("groups.{}", setting.key));
    let known: Vec<String> = SETTINGS
        .iter()
        .map(|setting| setting.key.to_owned())
        .chain(of_groups)
        .collect();
    for release in Release::all() {
        let recorded = release.text("settings.txt");
        let gone = recorded
            .lines()
            .filter(|key| !known.iter().any(|known| known == key));
        release.assert_kept("settings", gone.map(|key| format!("{key} is gone")));
    }
}

/// Covers the variables that the help doesn't show. `command_line` checks the others flag by flag.
#[test]
fn released_environment_variables_are_still_in_the_source() {
    let mut source = String::new();
    for entry in std::fs::read_dir(repository().join("relayer")).unwrap() {
        let folder = entry.unwrap().path().join("src");
        for file in folder
            .is_dir()
            .then(|| files_below(&folder))
            .unwrap_or_default()
        {
            source += &std::fs::read_to_string(file).unwrap_or_default();
        }
    }
    for release in Release::all() {
        let recorded = release.text("environment.txt");
        let gone = recorded
            .lines()
            .filter(|name| !source.contains(&format!("\"{name}\"")));
        release.assert_kept("environment", gone.map(|name| format!("{name} is gone")));
    }
}
