//! Builds a charter from the table `charter` in a federation file.

use std::collections::BTreeMap;
use std::fmt;
use std::marker::PhantomData;

use clap::ValueEnum;
use folkmoot_api::charter::{AgreedFigures, CharterSpec, Procedure, Refer, Stage};
use folkmoot_api::limits::RELAY_TIME;
use folkmoot_api::msg::SeatSpec;
use folkmoot_input::document;
use folkmoot_presets::House;
use folkmoot_rules::Translation;
use serde::de::{self, Visitor};
use serde::{Deserialize, Deserializer, Serialize};

use crate::CliError;
use crate::commands::group::{
    DelegationArg, NoQuorumArg, PresetArgs, ThresholdMissedArg, WeightingArg,
};
use crate::parse::{self, ParseError};

/// The keys that a table sets, with their values.
pub type WrittenTable = BTreeMap<String, serde_json::Value>;

/// The table as it is written. Most keys have the meaning of the same option of `folkmoot group create`.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct CharterTable {
    preset: Option<String>,
    rule: Option<String>,
    quorum: Option<String>,
    period: Option<String>,
    whole_period: Option<bool>,
    delay: Option<String>,
    execution_window: Option<String>,
    budget_above: Option<String>,
    #[serde(alias = "budget_preset")]
    budget_rule: Option<String>,
    #[serde(alias = "upstream_preset")]
    upstream_rule: Option<String>,
    upstream_quorum: Option<String>,
    upstream_period: Option<String>,
    threshold_missed: Option<Choice<ThresholdMissedArg>>,
    no_quorum: Option<Choice<NoQuorumArg>>,
    split: Option<bool>,
    relay_buffer: Option<String>,
    weighting: Option<Choice<WeightingArg>>,
    by_contribution: Option<String>,
    delegation: Option<Choice<DelegationArg>>,
    group_account: Option<String>,
    pub house: Option<String>,
    review_period: Option<String>,
    review_blocks: Option<u64>,
}

/// The value of a key that takes one of the words of `T`. It keeps the spelling, which the manifest stores.
#[derive(Debug, Clone, Serialize)]
#[serde(transparent)]
struct Choice<T> {
    written: String,
    #[serde(skip)]
    choices: PhantomData<T>,
}

impl<'de, T: ValueEnum> Deserialize<'de> for Choice<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_string(ChoiceVisitor(PhantomData))
    }
}

/// Lists the words in the error for another type of value, such as `true`.
struct ChoiceVisitor<T>(PhantomData<T>);

impl<T: ValueEnum> Visitor<'_> for ChoiceVisitor<T> {
    type Value = Choice<T>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "one of {}", words_of::<T>())
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Choice<T>, E> {
        Ok(Choice {
            written: text.to_owned(),
            choices: PhantomData,
        })
    }
}

impl CharterTable {
    pub fn written(&self) -> WrittenTable {
        let value = serde_json::to_value(self).unwrap_or_default();
        let mut keys: WrittenTable = serde_json::from_value(value).unwrap_or_default();
        keys.retain(|_, value| !value.is_null());
        keys
    }

    pub fn of_written(keys: &WrittenTable) -> Result<Self, CliError> {
        let value = serde_json::to_value(keys).map_err(CliError::Json)?;
        let table = document::from_value(&value);
        table.map_err(|error| CliError::refused(format!("the manifest's `charter`: {error}")))
    }

    pub fn preset_has_bylaws(&self) -> Result<bool, CliError> {
        Ok(self.options(None)?.preset().has_bylaws())
    }

    /// Builds the rules for a group with these seats. `house` is the parsed value of that key.
    pub fn build(
        &self,
        seats: &[SeatSpec],
        house: Option<&House>,
    ) -> Result<CharterSpec, CliError> {
        self.check_combinations()?;
        let mut charter = self.options(house)?.charter(seats)?;
        let translation = &mut charter.upstream.translation;
        if self.split == Some(false) && matches!(translation, Translation::Split {}) {
            *translation = Translation::default();
        }
        let mut rounds = charter.procedures.iter().filter_map(Procedure::round);
        if self.whole_period == Some(false) && !rounds.any(|round| round.early_finish) {
            return Err(in_key(
                "whole_period",
                "this preset's votes never end early, so it can't be false",
            ));
        }
        if let Some(house) = house {
            self.set_reviews(&mut charter, house)?;
        }
        Ok(charter)
    }

    fn check_combinations(&self) -> Result<(), CliError> {
        let is_split = self.split == Some(true);
        let has_no_house = self.house.is_none();
        let faults = [
            (
                "threshold_missed",
                is_split && self.threshold_missed.is_some(),
                "it has no effect with `split`",
            ),
            (
                "no_quorum",
                is_split && self.no_quorum.is_some(),
                "it has no effect with `split`",
            ),
            (
                "weighting",
                self.by_contribution.is_some() && self.weighting.is_some(),
                "it has no effect with `by_contribution`",
            ),
            (
                "review_period",
                has_no_house && self.review_period.is_some(),
                "it needs `house`",
            ),
            (
                "review_blocks",
                has_no_house && self.review_blocks.is_some(),
                "it needs `house`",
            ),
        ];
        match faults.into_iter().find(|(_, applies, _)| *applies) {
            Some((key, _, reason)) => Err(in_key(key, reason)),
            None => Ok(()),
        }
    }

    fn options(&self, house: Option<&House>) -> Result<PresetArgs, CliError> {
        let duration = |key: &str, text: &Option<String>| parsed(key, text, parse::period);
        let preset = self.preset.as_deref().map(parse::preset).transpose();
        let account = parsed("group_account", &self.group_account, parse::address)?;
        Ok(PresetArgs {
            preset: preset.map_err(|error| in_key("preset", error))?,
            rule: parsed("rule", &self.rule, parse::rule)?,
            quorum: parsed("quorum", &self.quorum, parse::quorum)?,
            period: duration("period", &self.period)?,
            whole_period: self.whole_period == Some(true),
            delay: duration("delay", &self.delay)?,
            budget_above: self.budget_above.clone(),
            budget_rule: parsed("budget_rule", &self.budget_rule, parse::rule)?,
            upstream_rule: parsed("upstream_rule", &self.upstream_rule, parse::rule)?,
            upstream_quorum: parsed("upstream_quorum", &self.upstream_quorum, parse::quorum)?,
            threshold_missed: choice("threshold_missed", &self.threshold_missed)?,
            no_quorum: choice("no_quorum", &self.no_quorum)?,
            upstream_period: duration("upstream_period", &self.upstream_period)?,
            house: house.cloned(),
            split: self.split == Some(true),
            relay_buffer: duration("relay_buffer", &self.relay_buffer)?.unwrap_or(RELAY_TIME),
            execution_window: duration("execution_window", &self.execution_window)?,
            weighting: choice("weighting", &self.weighting)?,
            by_contribution: self.by_contribution.clone(),
            delegation: choice("delegation", &self.delegation)?,
            group_account: account.into_iter().collect(),
        })
    }

    /// Sets the reviews' length, and checks it. No founding does that, because a group is founded without its reviews.
    fn set_reviews(&self, charter: &mut CharterSpec, house: &House) -> Result<(), CliError> {
        let period = parsed("review_period", &self.review_period, parse::period)?;
        for review in reviews_mut(charter) {
            review.window = period.unwrap_or(review.window);
            review.min_height_delta = self.review_blocks.unwrap_or(review.min_height_delta);
        }
        let agreed = AgreedFigures {
            houses: vec![(house.address.clone(), house.response_time)],
            ..AgreedFigures::default()
        };
        let checked = charter
            .check_consistency()
            .and_then(|()| charter.fits(&agreed));
        checked.map_err(|error| CliError::refused(format!("charter: {error}")))
    }
}

pub fn reviews_mut(charter: &mut CharterSpec) -> impl Iterator<Item = &mut Refer> {
    let stages = charter
        .procedures
        .iter_mut()
        .flat_map(|procedure| &mut procedure.stages);
    stages.filter_map(|stage| match stage {
        Stage::Refer(review) => Some(review),
        Stage::Decide(_) | Stage::Delay { .. } => None,
    })
}

fn in_key(key: &str, reason: impl fmt::Display) -> CliError {
    CliError::refused(format!("charter: `{key}`: {reason}"))
}

fn parsed<T>(
    key: &str,
    text: &Option<String>,
    parse: fn(&str) -> Result<T, ParseError>,
) -> Result<Option<T>, CliError> {
    let value = text.as_deref().map(parse).transpose();
    value.map_err(|error| in_key(key, error))
}

fn choice<T: ValueEnum>(key: &str, value: &Option<Choice<T>>) -> Result<Option<T>, CliError> {
    let Some(Choice { written, .. }) = value else {
        return Ok(None);
    };
    T::from_str(written, true)
        .map(Some)
        .map_err(|_| in_key(key, format!("{written:?}: choose from {}", words_of::<T>())))
}

fn words_of<T: ValueEnum>() -> String {
    let choices = T::value_variants().iter().filter_map(T::to_possible_value);
    let names: Vec<String> = choices.map(|choice| choice.get_name().to_owned()).collect();
    names.join(", ")
}
