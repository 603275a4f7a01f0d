//! A new joint group's wait for its founding groups.

use folkmoot_api::founding::{SetUp, VOTERS_WAIT};
use folkmoot_chain::CodeInfo;
use folkmoot_founding::{Founding, GroupsWait};
use folkmoot_protocol::reader::Feature;
use folkmoot_rules::Seconds;

use super::file::OptionValue;
use crate::chain::code::{earlier_version, is_current};
use crate::chain::reader::Reader;
use crate::output::print_stderr;
use crate::{CliError, display, parse};

/// Parses `wait_for_groups`.
pub fn parse_wait(value: &OptionValue) -> Result<Seconds, CliError> {
    let text = match value {
        OptionValue::Switch(switch) => switch.to_string(),
        OptionValue::Number(number) => number.to_string(),
        OptionValue::Text(text) => text.clone(),
    };
    if text.trim() == "0" {
        return Ok(Seconds(0));
    }
    let wait = parse::period(&text).map_err(|_| {
        CliError::refused(format!(
            "wait_for_groups {text:?}: write a duration such as \"14d\", or 0 for no wait"
        ))
    })?;
    if wait > VOTERS_WAIT {
        return Err(CliError::refused(format!(
            "wait_for_groups can be at most {VOTERS_WAIT}, but is {wait}"
        )));
    }
    Ok(wait)
}

/// Returns the plan's sentences about the wait, if the group is one that could wait.
pub fn describe(wait: Option<GroupsWait>, founding: &Founding) -> Option<String> {
    const NO_WAIT: &str = "Warning: It doesn't wait for its groups. The first to join can decide alone, and spend its \
        money, until the others join.";
    match wait {
        Some(wait) => Some(describe_for_code(wait, &founding.code)),
        None => GroupsWait::of(&founding.group.seats, Seconds(0)).map(|_| NO_WAIT.to_owned()),
    }
}

fn describe_for_code(wait: GroupsWait, code: &CodeInfo) -> String {
    let words = display::locale();
    if is_current(code) {
        return wait.in_words(words);
    }
    match earlier_version(code) {
        Some(contract) if !Feature::WaitingForGroups.is_in(&contract) => {
            format!("Warning: {}", GroupsWait::warning(words))
        }
        Some(_) => wait.in_words(words),
        None => format!(
            "{} That needs version 0.4.4 of the contract, or a later one.",
            wait.in_words(words)
        ),
    }
}

/// Returns the message that starts the wait of an unfinished group, unless its contract is too old.
pub async fn set_up(wait: GroupsWait, reader: &Reader<'_>) -> Result<Option<SetUp>, CliError> {
    let group = reader.group().await?;
    if !Feature::WaitingForGroups.is_in(&group.contract) {
        let warning = GroupsWait::warning(display::locale());
        print_stderr(&format!(
            "warning: {}: {warning}",
            display::line(&group.name)
        ));
        return Ok(None);
    }
    Ok(Some(wait.set_up(reader.now().await?)))
}
