//! A group's oversight group, which the key `house` names.
//!
//! The contract accepts reviews only by a group that has been appointed. So a group is founded without its reviews, and
//! adds them in the decision that appoints the oversight group.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_api::action::Action;
use folkmoot_api::charter::{AgreedFigures, CharterSpec, Refer, Stage};
use folkmoot_presets::House;
use folkmoot_protocol::changes::charter_action;
use folkmoot_rules::Seconds;

use crate::chain::reader::Reader;
use crate::{CliError, parse};

#[derive(Debug, Clone)]
pub struct Oversight {
    /// The oversight group's name in the file, or else its address.
    pub overseer: String,
    pub response_time: Seconds,
    /// The reviews to add, each with the name of its procedure.
    reviews: Vec<(String, Refer)>,
}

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

impl Oversight {
    /// Moves the reviews out of a charter.
    pub fn take_from(charter: &mut CharterSpec, house: House) -> Self {
        let mut reviews = Vec::new();
        for procedure in &mut charter.procedures {
            for review in procedure.refers() {
                reviews.push((procedure.name.clone(), review.clone()));
            }
            let stages = &mut procedure.stages;
            stages.retain(|stage| !matches!(stage, Stage::Refer(_)));
        }
        Self {
            overseer: house.address,
            response_time: house.response_time,
            reviews,
        }
    }

    /// `addresses` maps the names in the file to addresses.
    pub fn address<'a>(&'a self, addresses: &'a BTreeMap<String, String>) -> &'a str {
        addresses.get(&self.overseer).unwrap_or(&self.overseer)
    }

    /// Checks that an oversight group with this charter can decide within the response time.
    pub fn check_overseer(&self, charter: &CharterSpec) -> Result<(), CliError> {
        let promise = AgreedFigures {
            shortest_response: Some(self.response_time),
            ..AgreedFigures::default()
        };
        charter.fits(&promise).map_err(|error| {
            CliError::refused(format!(
                "its oversight group {} can't respond within {}: {error}",
                self.overseer, self.response_time
            ))
        })
    }

    /// Returns the actions that the reviewed group has yet to take.
    pub async fn appointment(
        &self,
        reviewed: &Reader<'_>,
        overseer: &str,
    ) -> Result<Vec<Action>, CliError> {
        let mut actions = Vec::new();
        let houses = reviewed.houses().await?;
        if houses.iter().all(|link| link.group != overseer) {
            actions.push(Action::AppointHouse {
                group: overseer.to_owned(),
                response_time: self.response_time,
            });
        }
        let current = reviewed.charter().await?;
        if let Some(next) = self.with_reviews(&current.charter, overseer) {
            actions.push(charter_action(&reviewed.group().await?, &current, next));
        }
        Ok(actions)
    }

    /// Returns the actions that the oversight group has yet to take.
    pub async fn acceptance(
        &self,
        overseer: &Reader<'_>,
        reviewed: &str,
    ) -> Result<Vec<Action>, CliError> {
        let links = overseer.reviewed().await?;
        if links.iter().any(|link| link.group == reviewed) {
            return Ok(Vec::new());
        }
        Ok(vec![Action::BecomeHouse {
            group: reviewed.to_owned(),
            response_time: self.response_time,
        }])
    }

    /// Returns `None` if there is nothing to add. Rules that already name the oversight group are the members' own choice.
    fn with_reviews(&self, current: &CharterSpec, overseer: &str) -> Option<CharterSpec> {
        let mut existing = current.procedures.iter().flat_map(|one| one.refers());
        if existing.any(|review| review.house == overseer) {
            return None;
        }
        let mut next = current.clone();
        for (name, review) in &self.reviews {
            let Some(procedure) = next.procedures.iter_mut().find(|one| one.name == *name) else {
                continue;
            };
            let stages = &mut procedure.stages;
            let is_delay = |stage: &Stage| matches!(stage, Stage::Delay { .. });
            let place = stages.iter().position(is_delay).unwrap_or(stages.len());
            let review = Refer {
                house: overseer.to_owned(),
                ..review.clone()
            };
            stages.insert(place, Stage::Refer(review));
        }
        (next != *current).then_some(next)
    }
}
