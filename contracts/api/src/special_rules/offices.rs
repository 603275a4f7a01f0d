//! Checks which matters an office can decide, and how much of its limits a decision uses.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{SpecialRule, SpecialRules, Topic};
use crate::action::Action;
use crate::error::SpecialRuleError;

/// The amounts that count against an office's limits.
#[derive(
    Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, Default, PartialEq, Eq,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct Usage {
    /// The people who are admitted or given a vote, and the places in batches of invitations.
    pub admitted: u32,
    /// The people who are suspended or expelled.
    pub removed: u32,
    /// The payments, in the denomination of the rule's limit.
    pub spent: Uint256,
}

impl Usage {
    /// Adds up actions that an office's rule covers.
    #[must_use]
    pub fn of(actions: &[Action]) -> Self {
        let mut usage = Self::default();
        usage.add(actions);
        usage
    }

    /// Counts further actions.
    #[inline(never)]
    pub fn add(&mut self, actions: &[Action]) {
        for action in actions {
            let people = match action {
                Action::Invite(batch) => batch.count,
                _ => 1,
            };
            match Topic::of(action) {
                Some(Topic::Admit) => self.admitted = self.admitted.saturating_add(people),
                Some(Topic::Suspend | Topic::Expel) => {
                    self.removed = self.removed.saturating_add(people);
                }
                _ => {}
            }
            for coin in action.coins() {
                self.spent = self.spent.saturating_add(coin.amount);
            }
        }
    }

    /// Whether the decision changes the membership, so that it waits for an appeal.
    #[must_use]
    pub const fn waits(&self) -> bool {
        self.admitted > 0 || self.removed > 0
    }
}

/// The state of an office under one of its rules. Each rule has its own limits.
#[derive(
    Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, Default, PartialEq, Eq,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct OfficeView {
    /// The special rule's name.
    pub rule: String,
    /// The role's name.
    pub office: String,
    /// How many holders the role can have.
    pub places: u32,
    /// How many of its holders the members chose or confirmed.
    pub chosen: u32,
    /// Whether those holders fill more than half of the places. Otherwise only the members can decide.
    pub can_act: bool,
    /// The amounts that executed decisions have used in the current periods.
    pub used: Usage,
    /// When the counts of people start again, in Unix seconds.
    pub people_until: u64,
    /// When the sum of payments starts again, in Unix seconds.
    pub spent_until: u64,
}

impl OfficeView {
    /// Checks that the office can decide these actions now. The contract also checks whom the actions affect.
    ///
    /// # Errors
    /// The rule doesn't cover an action, the office can't act, or the actions exceed a limit.
    pub fn check(&self, rule: &SpecialRule, actions: &[Action]) -> Result<(), SpecialRuleError> {
        if !rule.has_topics_of(actions) {
            let rule = rule.name.clone();
            return Err(SpecialRuleError::NotCovered { rule });
        }
        if !self.can_act {
            return Err(SpecialRuleError::CannotAct {
                chosen: self.chosen,
                places: self.places,
            });
        }
        let wanted = Usage::of(actions);
        check_people(rule, self.used.admitted, wanted.admitted)?;
        check_people(rule, self.used.removed, wanted.removed)?;
        if let Some((each, total)) = rule.payment_limits() {
            let left = total.amount.amount.saturating_sub(self.used.spent);
            let limit = left.min(each.amount);
            if wanted.spent > limit {
                let show = |amount| Coin::new(amount, each.denom.clone()).to_string();
                return Err(SpecialRuleError::PaymentLimit {
                    limit: show(limit),
                    amount: show(wanted.spent),
                });
            }
        }
        Ok(())
    }
}

const fn check_people(rule: &SpecialRule, used: u32, found: u32) -> Result<(), SpecialRuleError> {
    let left = rule.people_per_year.saturating_sub(used);
    if found > left {
        return Err(SpecialRuleError::PeopleLimit { left, found });
    }
    Ok(())
}

impl SpecialRules {
    /// Returns the offices' rules that [cover](SpecialRule::covers) these actions.
    #[must_use]
    pub fn office_rules(&self, actions: &[Action]) -> Vec<&SpecialRule> {
        let rules = self.rules.iter();
        rules.filter(|rule| rule.covers(actions)).collect()
    }

    /// Returns the first rule under which an office casts the group's vote in a joint group.
    #[must_use]
    pub fn joint_vote(&self, group: &str) -> Option<&SpecialRule> {
        let names_group = |topic: &Topic| matches!(topic, Topic::JointVote(own) if own == group);
        let mut rules = self.rules.iter();
        rules.find(|rule| rule.topics.iter().any(names_group))
    }
}

impl SpecialRule {
    /// Whether this is an office's rule for all the actions, and they are within its limit for one decision.
    /// [`OfficeView::check`] also allows for what the office has already used.
    #[must_use]
    pub fn covers(&self, actions: &[Action]) -> bool {
        let unused = OfficeView {
            can_act: true,
            ..OfficeView::default()
        };
        self.office.is_some() && unused.check(self, actions).is_ok()
    }

    /// Whether an office has a topic for every action under this rule, whatever the amounts.
    #[must_use]
    pub fn has_topics_of(&self, actions: &[Action]) -> bool {
        match actions {
            [] => self.has(&Topic::Statement),
            _ => actions.iter().all(|action| self.has_topic_of(action)),
        }
    }

    fn has_topic_of(&self, action: &Action) -> bool {
        match action {
            Action::Spend {
                amount,
                cycle: None,
                ..
            } => matches!(
                (amount.as_slice(), self.payment_limits()),
                ([coin], Some((each, _))) if coin.denom == each.denom
            ),
            Action::Appoint {
                role: Some(role),
                apprentice: false,
                ..
            } => {
                if self.office.as_ref() == Some(role) {
                    self.has(&Topic::Vacancies)
                } else {
                    self.picks(role)
                }
            }
            Action::Release {
                role: Some(role), ..
            } => self.picks(role),
            // A weight would count as soon as the members changed the weighting.
            Action::AdmitSeat { seat } if seat.weight > Some(1) => false,
            Action::AdmitSeat { .. }
            | Action::Invite(_)
            | Action::RemoveSeat { .. }
            | Action::ChangeSeat {
                name: None,
                holder: None,
                weight: None,
                ..
            } => Topic::of(action).is_some_and(|topic| self.has(topic)),
            _ => false,
        }
    }

    fn picks(&self, role: &String) -> bool {
        let mut topics = self.topics.iter();
        topics.any(|topic| matches!(topic, Topic::Officers(roles) if roles.contains(role)))
    }
}
