//! Generates a commented configuration file from the settings' descriptions.

use super::unchecked::{Absent, GROUP_SETTINGS, SETTINGS, Setting, UncheckedGroup};

/// The only setting that is an array of tables, which must come last in TOML.
const GROUPS: &str = "groups";

/// The values to fill in when generating a configuration file.
#[derive(Debug, Clone, Default)]
pub struct Known {
    /// Settings by key, each with its value in TOML.
    pub values: Vec<(&'static str, String)>,
    /// The groups to sign for.
    pub groups: Vec<UncheckedGroup>,
}

impl Known {
    /// Adds a string setting, quoting its value.
    pub fn text(&mut self, key: &'static str, value: &str) {
        self.values.push((key, quoted(value)));
    }
}

/// Generates a configuration file with every setting and its description. Known values are set. The others are
/// commented out, with their default or an example.
pub fn example(known: &Known) -> String {
    let about = "# The relayer's configuration. Relative paths start from Folkmoot's home folder.\n\
                 # Environment variables override this file. For example, FOLKMOOT_LISTEN overrides listen.\n";
    let mut text = about.to_owned();
    for setting in SETTINGS {
        text.push('\n');
        text.push_str(&help(setting));
        if setting.key == GROUPS {
            continue;
        }
        let mut values = known.values.iter();
        let value = values.find(|(key, _)| *key == setting.key);
        text.push_str(&line(setting, value.map(|(_, value)| value.as_str())));
    }
    if known.groups.is_empty() {
        text.push_str("# [[groups]]\n");
        for setting in GROUP_SETTINGS {
            text.push_str(&format!(
                "{}# {} = {}\n",
                help(setting),
                setting.key,
                setting.value
            ));
        }
    }
    for group in &known.groups {
        text.push_str("\n[[groups]]\n");
        let values = serde_json::to_value(group).unwrap_or_default();
        for setting in GROUP_SETTINGS {
            // Strings, numbers and lists of them look the same in TOML as in JSON.
            let value = values.get(setting.key).filter(|value| !value.is_null());
            let value = value.map(ToString::to_string);
            text.push_str(&help(setting));
            text.push_str(&line(setting, value.as_deref()));
        }
    }
    text
}

fn help(setting: &Setting) -> String {
    let lines = setting.help.iter();
    lines.map(|line| format!("# {}\n", line.trim())).collect()
}

fn line(setting: &Setting, value: Option<&str>) -> String {
    match value {
        Some(value) => format!("{} = {value}\n", setting.key),
        None if setting.absent == Absent::Refused => {
            format!("{} = {}\n", setting.key, setting.value)
        }
        None => format!("# {} = {}\n", setting.key, setting.value),
    }
}

fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}
