//! Ready-made charters, each in its own file with a sentence that says who it suits. A preset is only a starting point:
//! a group can adjust it at founding and amend it later.
//!
//! [`Preset::all`] lists the presets, a [`Preset`] can be parsed from its name, and [`Preset::charter`] builds the
//! charter for a group's [`Setting`].

mod association;
mod blueprint;
mod bylaws;
mod cell;
mod consensus_community;
mod consumer_cooperative;
mod equal_partnership;
mod federation;
mod federation_with_dues;
mod housing_cooperative;
mod joint_venture_double_majority;
pub mod officers;
mod proportional_joint_venture;
pub mod room_elections;
mod setting;
mod sociocratic_circle;
mod stakeholder_group;
mod worker_cooperative;

use std::fmt;
use std::str::FromStr;

use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::charter::CharterSpec;
use folkmoot_rules as rules;
use thiserror::Error;

pub use blueprint::Blueprint;
pub use bylaws::default_bylaws;
pub use setting::{Adjustment, BUDGET, House, Setting, decide_by, deciding, round};

/// All templates, in the order in which they are offered.
static BLUEPRINTS: [&Blueprint; 12] = [
    &equal_partnership::BLUEPRINT,
    &proportional_joint_venture::BLUEPRINT,
    &joint_venture_double_majority::BLUEPRINT,
    &worker_cooperative::BLUEPRINT,
    &consumer_cooperative::BLUEPRINT,
    &housing_cooperative::BLUEPRINT,
    &association::BLUEPRINT,
    &consensus_community::BLUEPRINT,
    &sociocratic_circle::BLUEPRINT,
    &cell::BLUEPRINT,
    &stakeholder_group::BLUEPRINT,
    &federation::BLUEPRINT,
];

/// The templates for groups that elect officers, with one vote for each member.
static WITH_BYLAWS: [&Blueprint; 4] = [
    &worker_cooperative::BLUEPRINT,
    &consumer_cooperative::BLUEPRINT,
    &housing_cooperative::BLUEPRINT,
    &association::BLUEPRINT,
];

/// A federation with its own officers and books. It works only with a founding `SetUp`, so [`Preset::all`] doesn't
/// list it.
pub const DUES_FEDERATION: Preset = Preset::Made(&federation_with_dues::BLUEPRINT);

/// A named, ready-made charter.
#[derive(Debug, Clone, Copy)]
pub enum Preset {
    /// A charter designed for one kind of group.
    Made(&'static Blueprint),
    /// A minimal charter in which this rule decides everything.
    Plain(rules::Preset),
}

/// The error for a name that matches no preset.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("preset {word:?} is not one of {}", names(Preset::all()))]
pub struct UnknownPreset {
    /// The name as given.
    pub word: String,
}

impl Preset {
    /// Returns every preset, in the order in which they are offered.
    pub fn all() -> impl Iterator<Item = Self> {
        let made = BLUEPRINTS.into_iter().map(Self::Made);
        made.chain(rules::Preset::ALL.into_iter().map(Self::Plain))
    }

    /// Returns the name that users type, with hyphens between words.
    #[must_use]
    pub fn name(self) -> String {
        match self {
            Self::Made(blueprint) => blueprint.name.to_owned(),
            Self::Plain(rule) => rule.as_str().replace('_', "-"),
        }
    }

    /// Whether the preset comes with bylaws, and so needs a ballot box.
    #[must_use]
    pub fn has_bylaws(self) -> bool {
        WITH_BYLAWS.iter().any(|one| one.name == self.name())
    }

    /// Builds the bylaws that go with [`Self::charter`], if the preset has any.
    #[must_use]
    pub fn bylaws(self, setting: &Setting, ballot_box: &str) -> Option<Bylaws> {
        self.has_bylaws()
            .then(|| default_bylaws(&self.charter(setting), ballot_box))
    }

    /// Builds the charter for a group in this setting.
    #[must_use]
    pub fn charter(self, setting: &Setting) -> CharterSpec {
        match self {
            Self::Made(blueprint) => (blueprint.charter)(setting),
            Self::Plain(rule) => setting.plain(rule.rule()),
        }
    }
}

impl fmt::Display for Preset {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.name())
    }
}

impl FromStr for Preset {
    type Err = UnknownPreset;

    /// Accepts underscores in place of hyphens.
    fn from_str(word: &str) -> Result<Self, Self::Err> {
        let name = word.replace('_', "-");
        Self::all()
            .chain([DUES_FEDERATION])
            .find(|preset| preset.name() == name)
            .ok_or_else(|| UnknownPreset {
                word: word.to_owned(),
            })
    }
}

fn names(presets: impl Iterator<Item = Preset>) -> String {
    presets.map(Preset::name).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests;
