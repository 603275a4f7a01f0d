//! The key `wait_for_groups`, which can turn off a new joint group's wait for its founding groups.

use folkmoot_api::founding::SetUp;
use folkmoot_founding::Founding;
use folkmoot_protocol::reader::Feature;

use crate::CliError;
use crate::chain::reader::Reader;
use crate::commands::group::describe_wait;

const NO_WAIT: &str = "Warning: It doesn't wait for its groups. The first to join can decide alone, and spend its \
    money, until the others join.";

/// Parses `wait_for_groups`, and returns whether it turns the wait off.
pub fn skips_wait(value: Option<&str>) -> Result<bool, CliError> {
    match value {
        None => Ok(false),
        Some(text) if text.trim() == "0" => Ok(true),
        Some(text) => Err(CliError::refused(format!(
            "wait_for_groups {text:?}: write 0 for no wait, or leave it out"
        ))),
    }
}

/// Returns the plan's sentences about the wait, if the group has a voter to wait for.
pub fn describe(skips_wait: bool, founding: &Founding) -> Option<String> {
    let usual = describe_wait(founding)?;
    Some(if skips_wait {
        NO_WAIT.to_owned()
    } else {
        usual
    })
}

/// Whether a group takes no proposal until more of its founding groups have joined.
pub async fn is_waiting(reader: &Reader<'_>) -> bool {
    // An earlier contract can't answer, and never waits.
    matches!(reader.founding().await, Ok(view) if view.waits_until.is_some() || view.absent.is_some())
}

/// Returns the message that turns off the wait of an unfinished group. An earlier contract needs none.
pub async fn turn_off(reader: &Reader<'_>) -> Result<Option<SetUp>, CliError> {
    let contract = reader.group().await?.contract;
    let mut set_up = SetUp::default();
    set_up.wait_until = Some(0);
    Ok(Feature::WaitingForGroups.is_in(&contract).then_some(set_up))
}
