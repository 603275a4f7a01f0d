//! The choice of when a group votes Yes in a joint decision.

use folkmoot_api::action::ActionKind;
use folkmoot_api::charter::{CharterSpec, Covers};
use folkmoot_presets::Adjustment;
use folkmoot_rules::Rule;

#[derive(Clone, Copy, Default)]
pub enum JointRule {
    #[default]
    Ordinary,
    TwoThirds,
    ThreeQuarters,
}

/// Returns the rule for the group's everyday decisions.
pub fn ordinary_rule(charter: &CharterSpec) -> Option<Rule> {
    Some(charter.procedures.last()?.round()?.rule)
}

impl JointRule {
    pub const ALL: [Self; 3] = [Self::Ordinary, Self::TwoThirds, Self::ThreeQuarters];

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Ordinary => "ordinary",
            Self::TwoThirds => "two-thirds",
            Self::ThreeQuarters => "three-quarters",
        }
    }

    /// Changes a preset's charter. The vote takes no longer than before: under a consent rule, a block is a No at once.
    pub fn apply(self, charter: &mut CharterSpec) {
        let rule = match self {
            // An oversight group ratifies by this rule, and its preset has chosen it to match the rule for a veto.
            Self::Ordinary if has_veto_procedure(charter) => return,
            Self::Ordinary => {
                if let Some(rule) = ordinary_rule(charter) {
                    charter.upstream.round.rule = rule;
                }
                return;
            }
            Self::TwoThirds => Rule::two_thirds(),
            Self::ThreeQuarters => Rule::three_quarters(),
        };
        let adjustment = Adjustment {
            rule: Some(rule),
            ..Adjustment::default()
        };
        adjustment.apply(&mut charter.upstream.round);
    }
}

fn has_veto_procedure(charter: &CharterSpec) -> bool {
    let vetoes = Covers::Kinds(vec![ActionKind::Veto]);
    charter
        .procedures
        .iter()
        .any(|procedure| procedure.covers == vetoes)
}
