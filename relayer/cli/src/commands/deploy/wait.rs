//! The key `wait_for_groups`, which can turn off a new joint group's wait for its founding groups.

use folkmoot_api::founding::SetUp;
use folkmoot_founding::Founding;
use folkmoot_protocol::reader::Feature;
use folkmoot_rules::Seconds;

use super::file::OptionValue;
use super::group::Group;
use crate::chain::reader::Reader;
use crate::commands::group::describe_wait;
use crate::output::print_stderr;
use crate::{CliError, display, parse};

const NO_WAIT: &str = "Warning: It doesn't wait for its groups. The first to join can decide alone, and spend its \
    money, until the others join.";
const NO_TIME_LIMIT: &str =
    "wait_for_groups no longer ends the wait after a time. Remove it, or set it to 0 for no wait.";

/// What a deployment file says about a group's wait.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Wait {
    Usual,
    /// The file names a time limit, which has no effect.
    WithTimeLimit,
    Off,
}

/// Parses `wait_for_groups`.
pub fn parse_wait(value: &OptionValue) -> Result<Wait, CliError> {
    let text = match value {
        OptionValue::Switch(switch) => switch.to_string(),
        OptionValue::Number(number) => number.to_string(),
        OptionValue::Text(text) => text.clone(),
    };
    if text.trim() == "0" {
        return Ok(Wait::Off);
    }
    match parse::period(&text) {
        Ok(Seconds::ZERO) => Ok(Wait::Off),
        Ok(_) => Ok(Wait::WithTimeLimit),
        Err(_) => Err(CliError::refused(format!(
            "wait_for_groups {text:?}: write 0 for no wait, or leave it out"
        ))),
    }
}

/// Returns the plan's sentences about the wait, if the group has a voter to wait for.
pub fn describe(wait: Wait, founding: &Founding) -> Option<String> {
    let usual = describe_wait(founding)?;
    Some(match wait {
        Wait::Usual => usual,
        Wait::WithTimeLimit => format!("{usual} {NO_TIME_LIMIT}"),
        Wait::Off => NO_WAIT.to_owned(),
    })
}

/// Says on stderr which time limits have no effect, for a run that prints no plan.
pub fn warn_of_time_limits(groups: &[&Group]) {
    for group in groups {
        if group.wait == Wait::WithTimeLimit {
            let name = display::line(&group.name);
            print_stderr(&format!("warning: {name}: {NO_TIME_LIMIT}"));
        }
    }
}

/// Returns the message that turns off the wait of an unfinished group. An earlier contract needs none.
pub async fn turn_off(reader: &Reader<'_>) -> Result<Option<SetUp>, CliError> {
    let contract = reader.group().await?.contract;
    let mut set_up = SetUp::default();
    set_up.wait_until = Some(0);
    Ok(Feature::WaitingForGroups.is_in(&contract).then_some(set_up))
}
