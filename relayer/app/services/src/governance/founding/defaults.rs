//! The offices and rules that the wizard gives a new group, in addition to its preset's.
//!
//! The REST routes take a whole charter, and don't use these defaults.

use folkmoot_api::charter::{CharterSpec, Filling};
use folkmoot_api::special_rules::SpecialRules;
use folkmoot_presets::officers::{self, CHAIR, Offices, SECRETARY, TREASURER};

use super::types::Setup;
use crate::base::register::Privacy;
use crate::governance::rules::Rulebook;

pub const DEFAULT_PRIVACY: Privacy = Privacy::Members;

/// By default, a group of people elects its officers in open elections.
#[derive(Clone, Copy, Default)]
pub struct FounderChoices {
    pub is_federation: bool,
    /// Whether members take turns as chair, secretary and treasurer.
    pub rotation: bool,
    pub secret_elections: bool,
}

impl FounderChoices {
    /// Adds a chair, a secretary and a treasurer to a preset's charter. A federation's preset has them, and a preset whose
    /// offices already rotate keeps the lengths of their turns.
    pub fn add_offices(self, charter: &mut CharterSpec) {
        let rotates = |name| {
            charter
                .role(name)
                .is_some_and(|role| role.filling == Filling::Rotation)
        };
        let keeps_turns = self.rotation && [CHAIR, SECRETARY, TREASURER].into_iter().all(rotates);
        if self.is_federation || keeps_turns {
            return;
        }
        let offices = Offices {
            board: None,
            rotation: self.rotation,
        };
        officers::add_offices(charter, offices);
    }

    /// Lets the first meeting decide and elect. The ballot box can't count groups, so a federation has no elections.
    pub fn rules(self, charter: &CharterSpec) -> Rulebook {
        let usual = officers::set_up(charter);
        let has_people = !self.is_federation;
        let mut bylaws = officers::bylaws(charter, "");
        bylaws.secret_elections = self.secret_elections;
        Rulebook {
            charter: charter.clone(),
            special: usual.special_rules.unwrap_or_default(),
            meetings: usual.meetings.filter(|_| has_people),
            bylaws: has_people.then_some(bylaws),
        }
    }
}

impl Setup {
    /// Takes the rules that are in neither the charter nor the bylaws.
    pub fn with_rules(rules: &Rulebook) -> Self {
        let has_special_rules = rules.special != SpecialRules::default();
        Self {
            special_rules: has_special_rules.then(|| rules.special.clone()),
            meetings: rules.meetings,
            ..Self::default()
        }
    }
}
