//! A group's oversight group, which the key `house` names.
//!
//! The contract accepts reviews only by a group that has been appointed. So a group is founded without its reviews, and
//! adds them in the decision that appoints the oversight group.

use std::collections::BTreeSet;

use folkmoot_api::charter::{AgreedFigures, CharterSpec, Stage};
use folkmoot_presets::House;

use crate::{CliError, parse};

/// Parses `GROUP@DURATION`. A name in `names` stands in for that group's address, which isn't known yet.
pub fn parse_house(text: &str, names: &BTreeSet<String>) -> Result<House, CliError> {
    let Some((group, time)) = text.rsplit_once('@') else {
        return Err(CliError::refused(format!(
            "house {text:?}: add the longest time that it may take for a review, such as \"{text}@7d\""
        )));
    };
    let response_time = parse::period(time)?;
    let address = match names.get(group) {
        Some(name) => name.clone(),
        None => parse::address(group).map_err(|_| {
            let known: Vec<&str> = names.iter().map(String::as_str).collect();
            CliError::refused(format!(
                "house {group:?} is neither a group in this file nor an address: choose from {}",
                known.join(", ")
            ))
        })?,
    };
    Ok(House {
        address,
        response_time,
    })
}

/// Checks that an oversight group with this charter can decide within its response time.
pub fn check_response_time(house: &House, charter: &CharterSpec) -> Result<(), CliError> {
    let promise = AgreedFigures {
        shortest_response: Some(house.response_time),
        ..AgreedFigures::default()
    };
    charter.fits(&promise).map_err(|error| {
        CliError::refused(format!(
            "its oversight group {} can't respond within {}: {error}",
            house.address, house.response_time
        ))
    })
}

pub fn without_reviews(charter: &CharterSpec) -> CharterSpec {
    let mut first = charter.clone();
    for procedure in &mut first.procedures {
        let stages = &mut procedure.stages;
        stages.retain(|stage| !matches!(stage, Stage::Refer(_)));
    }
    first
}
