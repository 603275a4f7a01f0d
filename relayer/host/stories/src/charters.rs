//! Builders for the charters that the stories use.

use cosmwasm_std::coins;
use folkmoot_api::action::ActionKind;
use folkmoot_api::charter::{Basis, CharterSpec, Covers, Procedure, Round, Stage};
use folkmoot_presets::{Preset, Setting, UnknownPreset};
use folkmoot_rules::{Rule, Seconds, Translation};

use crate::error::{StoryError, StoryResult};

/// How long each club has to vote on a mirror.
pub const INTERNAL: Seconds = Seconds::days(3);
/// The time reserved for rolling up the clubs' votes.
pub const BUFFER: Seconds = Seconds::days(4);
/// How long a joint proposal of the committee is open.
pub const JOINT: Seconds = Seconds::days(7);

/// OEM uses its budget procedure for payments above this amount.
const BUDGET_THRESHOLD: u128 = 300;

/// The charters of the joint venture. Variations modify them.
#[derive(Debug, Clone)]
pub struct Terms {
    /// The charter of Outdoor Enthusiasts of Maine.
    pub oem: CharterSpec,
    /// The charter of Swim Buddies.
    pub buddies: CharterSpec,
    /// The charter of the Summer Event Committee.
    pub committee: CharterSpec,
    /// Whether the caterer is an observer in the committee, so that the web app shows a name instead of an address.
    pub names_caterer: bool,
}

impl Terms {
    /// Returns the charters of the main story.
    pub fn standard(denom: &str) -> Self {
        Self {
            oem: with_procedures(
                upstream(simple(Rule::majority(), INTERNAL), Rule::majority()),
                denom,
            ),
            buddies: upstream(simple(Rule::majority(), INTERNAL), Rule::three_quarters()),
            committee: joint(Rule::majority_of_all(), JOINT),
            names_caterer: false,
        }
    }
}

/// Returns a preset of `folkmoot group create --preset`, adjusted by `by_time_alone`.
pub fn preset(name: &str, setting: &Setting) -> StoryResult<CharterSpec> {
    let preset: Preset = name
        .parse()
        .map_err(|error: UnknownPreset| StoryError::Missing {
            what: error.to_string(),
        })?;
    Ok(by_time_alone(preset.charter(setting)))
}

/// Removes the minimum block count from review windows. A story has too few transactions to produce that many blocks.
pub(crate) fn by_time_alone(mut charter: CharterSpec) -> CharterSpec {
    let stages = charter.procedures.iter_mut().flat_map(|it| &mut it.stages);
    for stage in stages {
        if let Stage::Refer(refer) = stage {
            refer.min_height_delta = 0;
        }
    }
    charter
}

/// Returns a charter with one procedure for everything. Mirrors use the same rule and period.
pub fn simple(rule: Rule, period: Seconds) -> CharterSpec {
    CharterSpec {
        relay_buffer: BUFFER,
        ..CharterSpec::simple(rule, period)
    }
}

/// Returns a joint group's charter, with one rule and period for its own proposals and for mirrors.
pub fn joint(rule: Rule, period: Seconds) -> CharterSpec {
    simple(rule, period)
}

/// Sets the rule for all of the group's own proposals.
pub(crate) fn deciding_by(mut charter: CharterSpec, rule: Rule) -> CharterSpec {
    for procedure in &mut charter.procedures {
        for stage in &mut procedure.stages {
            if let Stage::Decide(round) = stage {
                round.rule = rule;
            }
        }
    }
    charter
}

/// Sets the rule for mirrors.
pub fn upstream(mut charter: CharterSpec, rule: Rule) -> CharterSpec {
    charter.upstream.round.rule = rule;
    charter
}

/// Sets how the outcome of a mirror becomes the group's vote.
pub fn translated(mut charter: CharterSpec, translation: Translation) -> CharterSpec {
    charter.upstream.translation = translation;
    charter
}

/// Sets how seats are weighted.
pub fn weighing(mut charter: CharterSpec, basis: Basis) -> CharterSpec {
    charter.weighting.basis = basis;
    charter
}

/// Adds separate procedures for budgets, membership and charter changes.
fn with_procedures(mut charter: CharterSpec, denom: &str) -> CharterSpec {
    let own = [
        (
            "budget",
            Covers::SpendsAbove(coins(BUDGET_THRESHOLD, denom)),
        ),
        (
            "membership",
            Covers::Kinds(vec![ActionKind::Seats, ActionKind::Links]),
        ),
        (
            "charter",
            Covers::Kinds(vec![ActionKind::AmendCharter, ActionKind::Upgrade]),
        ),
    ];
    let round = Round::new(Rule::majority(), INTERNAL);
    let own = own.map(|(name, covers)| Procedure::new(name, covers, round.clone()));
    charter.procedures.splice(0..0, own);
    charter
}
