//! Predicts whether proposals that change the rules can all take effect, with the contract's own merging code.

use folkmoot_api::action::Action;
use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::changes::{RuleChange, merge_rules, merge_special_rules};
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::msg::CharterView;
use folkmoot_api::special_rules::SpecialRules;

use crate::reader::Feature;

/// A group's charter and bylaws today.
#[derive(Debug, Clone, Copy)]
pub struct RulesInForce<'a> {
    charter: &'a CharterView,
    earlier: &'a [CharterView],
    bylaws: Option<&'a Bylaws>,
    special: Option<&'a SpecialRules>,
    merges_special_rules: bool,
}

impl<'a> RulesInForce<'a> {
    /// `earlier` needs the versions of the charter on which open proposals were written.
    #[must_use]
    pub const fn new(
        charter: &'a CharterView,
        earlier: &'a [CharterView],
        bylaws: Option<&'a Bylaws>,
    ) -> Self {
        Self {
            charter,
            earlier,
            bylaws,
            special: None,
            merges_special_rules: true,
        }
    }

    /// Adds the special rules in force. Without them, the first change is trusted to name them.
    #[must_use]
    pub const fn with_special_rules(mut self, special: &'a SpecialRules) -> Self {
        self.special = Some(special);
        self
    }

    /// Predicts for the contract that the `group` query names, instead of the current one.
    #[must_use]
    pub fn on_contract(mut self, contract: &str) -> Self {
        self.merges_special_rules = Feature::MergingSpecialRules.is_in(contract);
        self
    }

    /// Whether the actions' changes to the rules or bylaws can't be applied today.
    #[must_use]
    pub fn rules_out(&self, actions: &[Action]) -> bool {
        self.apply(actions, &[]).is_none()
    }

    /// Whether each proposal could take effect alone, but one would fail after the other.
    #[must_use]
    pub fn conflict(&self, own: &[Action], other: &[Action]) -> bool {
        let both_apply = self.apply(own, other).and(self.apply(other, own)).is_some();
        !both_apply && !self.rules_out(own) && !self.rules_out(other)
    }

    /// Returns `None` if an action would fail.
    fn apply(&self, first: &[Action], second: &[Action]) -> Option<()> {
        let mut changed_charter = None;
        let mut changed_bylaws = None;
        let mut special = self.special.cloned();
        for action in first.iter().chain(second) {
            match action {
                Action::AmendCharter { version, charter } => {
                    if changed_charter.is_some() || *version != self.charter.version {
                        return None;
                    }
                    changed_charter = Some(CharterSpec::clone(charter));
                }
                Action::ChangeRules { version, changes } => {
                    let mut versions = self.earlier.iter().chain([self.charter]);
                    let base = versions.find(|view| view.version == *version)?;
                    let current = changed_charter.unwrap_or_else(|| self.charter.charter.clone());
                    let merged = merge_rules(base.charter.clone(), current, changes);
                    changed_charter = Some(merged.ok().filter(is_consistent)?);
                    special = special.or_else(|| replaced_special_rules(changes).cloned());
                    if let Some(current) = &special {
                        if !self.merges_special_rules && !names_whole_record(current, changes) {
                            return None;
                        }
                        special = merge_special_rules(current, changes).ok()?.or(special);
                    }
                }
                Action::AdoptBylaws(_) if changed_bylaws.is_some() => return None,
                Action::AdoptBylaws(_) | Action::ChangeBylaws(_) => {
                    changed_bylaws =
                        Some(action.bylaws_after(changed_bylaws.as_ref().or(self.bylaws))?);
                }
                _ => {}
            }
            if let Some((special, charter)) = special.as_ref().zip(changed_charter.as_ref()) {
                special.check(charter).ok()?;
            }
        }
        Some(())
    }
}

fn is_consistent(charter: &CharterSpec) -> bool {
    charter.check_consistency().is_ok() && (charter.sunset.is_none() || charter.heir.is_some())
}

fn replaced_special_rules(changes: &[RuleChange]) -> Option<&SpecialRules> {
    changes.iter().find_map(|change| match change {
        RuleChange::SpecialRules { from, .. } => Some(from.as_ref()),
        _ => None,
    })
}

/// Contract 0.4.2 refuses a change unless the whole current record is its old or its new one.
fn names_whole_record(current: &SpecialRules, changes: &[RuleChange]) -> bool {
    replaced_special_rules(changes).is_none_or(|from| from == current)
        || changes.iter().find_map(RuleChange::special_rules) == Some(current)
}
