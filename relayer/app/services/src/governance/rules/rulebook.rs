//! All of a group's rules in one value. The chain stores them in four records.

use folkmoot_api::action::ActionKind;
use folkmoot_api::books::is_booked;
use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::changes::quorum_of;
use folkmoot_api::charter::{CharterSpec, Covers, Delegating};
use folkmoot_api::meetings::MeetingRules;
use folkmoot_api::special_rules::{SpecialRule, SpecialRules, Topic};
use folkmoot_detail::Detail;
use folkmoot_journal::Group;
use folkmoot_presets::room_elections;
use folkmoot_rules::Rule;
use folkmoot_words::Words;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::base::error::Error;
use crate::links::oversight_rules::rules_to_amend;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Rulebook {
    pub charter: CharterSpec,
    pub special: SpecialRules,
    /// The conditions under which voting closes with a meeting.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub meetings: Option<MeetingRules>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bylaws: Option<Bylaws>,
}

impl Rulebook {
    /// Returns the rules in force, without the reviews of groups that have stopped overseeing this one.
    pub fn of(group: &Group) -> Self {
        Self {
            charter: rules_to_amend(group),
            special: group.special_rules().clone(),
            meetings: group.meeting_rules(),
            bylaws: group.bylaws().and_then(|state| state.bylaws.clone()),
        }
    }

    /// Like [`Self::validate`], with the error as a text for members.
    pub fn check(&self, words: &Words) -> Result<(), String> {
        self.validate().map_err(|error| {
            let (reason, _) = words.reason_for_members(error.detail);
            let text = format!(
                "{} {}",
                words.term("problem", error.code),
                words.capitalised(&reason)
            );
            text.trim_end().to_owned()
        })
    }

    /// Runs the checks that need no chain.
    pub fn validate(&self) -> Result<(), Error> {
        let invalid = || Error::invalid("rules-invalid");
        self.charter
            .check_consistency()
            .map_err(|error| invalid().because(Detail::of_contract(&error)))?;
        self.special
            .check(&self.charter)
            .map_err(|error| invalid().because(Detail::of_contract(error.refusal())))?;
        if self
            .special
            .rules
            .iter()
            .any(|rule| self.is_secret_consent(rule))
        {
            return Err(Error::invalid("rules-secret-consent"));
        }
        // One member with two proxies would be three voters.
        if self.elects_in_room() && self.charter.delegation == Delegating::Everywhere {
            return Err(Error::invalid("rules-room-delegation"));
        }
        if self.elects_in_room() && self.lets_office_spend_coins() {
            return Err(Error::invalid("rules-room-coins"));
        }
        if let Some(calling) = &self.special.calling
            && !calling.callers.is_empty()
            && calling.demand_share.is_none()
            && calling.demand_members.is_none()
        {
            return Err(Error::invalid("rules-no-demand"));
        }
        Ok(())
    }

    pub fn elects_in_room(&self) -> bool {
        room_elections::is_used(&self.special)
    }

    /// Whether a rule has the topic `handover`, or gives an office a quorum below half. Contract 0.4.3 refuses both.
    pub fn needs_current_contract(&self) -> bool {
        self.special.rules.iter().any(|rule| {
            let quorum = quorum_of(&rule.round.rule);
            let has_low_quorum = quorum.is_some_and(|share| share.exceeded_by(1, 2));
            rule.has(&Topic::Handover) || (rule.office.is_some() && has_low_quorum)
        })
    }

    fn lets_office_spend_coins(&self) -> bool {
        let limits = self
            .special
            .rules
            .iter()
            .filter_map(SpecialRule::payment_limits);
        let allowances = self
            .charter
            .roles
            .iter()
            .filter_map(|role| role.allowance.as_ref());
        let mut budgets = limits.map(|(_, total)| total).chain(allowances);
        // A procedure has no currency, so its voters can spend any coins that the group gets.
        let has_procedure = self.charter.procedures.iter().any(|procedure| {
            procedure.electorate.is_office()
                && match &procedure.covers {
                    Covers::Kinds(kinds) => kinds.contains(&ActionKind::Spend),
                    Covers::SpendsAbove(_) | Covers::Everything {} => true,
                }
        });
        has_procedure || budgets.any(|budget| !is_booked(&budget.amount))
    }

    /// A block needs a name and a reason, so consent can't decide a matter that is always secret.
    fn is_secret_consent(&self, rule: &SpecialRule) -> bool {
        let Some(bylaws) = &self.bylaws else {
            return false;
        };
        let is_secret = |topic: &Topic| match topic {
            Topic::Statement => bylaws.secret_for.contains(&ActionKind::Statement),
            Topic::Elect if bylaws.secret_elections => true,
            _ => bylaws.secret_for.contains(&ActionKind::Seats),
        };
        let is_consent = matches!(rule.round.rule, Rule::Consent(_));
        rule.office.is_none() && is_consent && rule.topics.iter().any(is_secret)
    }

    /// Whether a procedure or a special rule has this name.
    pub fn has_rule(&self, name: &str) -> bool {
        let mut procedures = self.charter.procedures.iter();
        procedures.any(|procedure| procedure.name == name) || self.special.rule(name).is_some()
    }

    /// Returns `wanted`, with a number added if a rule has that name already.
    pub fn free_name(&self, wanted: &str) -> String {
        let mut name = wanted.to_owned();
        let mut number = 1;
        while self.has_rule(&name) {
            number += 1;
            name = format!("{wanted} {number}");
        }
        name
    }
}
