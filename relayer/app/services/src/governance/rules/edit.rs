//! The edits that a member can make to the table of rules.

use cosmwasm_std::Coin;
use folkmoot_api::action::ActionKind;
use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::changes::{quorum_of, with_quorum};
use folkmoot_api::charter::{
    Allowance, Covers, Delegating, Procedure, Proposers, Role, Round, Stage,
};
use folkmoot_api::meetings::MeetingRules;
use folkmoot_api::special_rules::{Calling, SpecialRule, Topic};
use folkmoot_presets::deciding;
use folkmoot_rules::{Ratio, Rule, Seconds};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::matter::Matter;
use super::rulebook::Rulebook;
use crate::signing::deciding::any_two;

/// One change to a group's rules.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[schemars(rename = "RuleEdit")]
pub enum Edit {
    /// Sets the members' vote on a matter.
    Vote {
        matter: Matter,
        round: Round,
    },
    Procedure(ProcedureEdit),
    /// Its matters fall to the next procedure that covers them.
    RemoveProcedure(String),
    /// Sets how the group decides its vote in joint groups.
    JointVote(Round),
    /// Adds or replaces the rule with this name. An office's first rule also adds a rule for recalls, if there is none.
    SpecialRule(SpecialRule),
    RemoveSpecialRule(String),
    /// The number of members who are always a quorum.
    QuorumCap(Option<u32>),
    /// Adds or replaces the role with this name. A rule under which any two of its holders pay follows its places.
    Role {
        role: Role,
        /// Whether its holders stay until they are replaced.
        #[serde(default)]
        holdover: bool,
    },
    /// Also removes its powers.
    RemoveRole(String),
    Calling(Option<Calling>),
    /// When voting closes with a meeting.
    MeetingRules(Option<MeetingRules>),
    /// An empty `ballot_box` stands for the group's current one, or else the site's.
    Bylaws(Bylaws),
    Delegation(Delegating),
    /// Whether three voters can confirm an election that was held in the room, unless a voter objects within a week.
    ElectInRoom(bool),
    /// Whether the rule for elections can replace officers in the last fifth of their terms, instead of the last week.
    /// Needs contract 0.4.4.
    Handover(bool),
    /// Adds or replaces the rule with this name. With more than four places, it needs contract 0.4.4.
    AnyTwo(AnyTwo),
}

/// A rule under which any two holders of an office approve a payment from the books, even if the others vote against.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "AnyTwoRule")]
pub struct AnyTwo {
    pub name: String,
    pub office: String,
    /// The most that one decision pays.
    pub each: Coin,
    /// The most that all decisions pay in a period.
    pub total: Allowance,
    /// The seconds for which a vote stays open.
    pub period: Seconds,
}

/// Changes the procedure with this name. Omitted settings stay.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ProcedureEdit {
    pub name: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub round: Option<Round>,
    /// Makes it decide the payments above this amount.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub above: Option<Coin>,
    /// The seconds before a decision takes effect, or 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub wait: Option<Seconds>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proposers: Option<Proposers>,
}

impl Edit {
    /// Returns the amounts of money that the edit sets.
    pub fn amounts_mut(&mut self) -> Vec<&mut Coin> {
        let mut amounts = Vec::new();
        match self {
            Self::Vote {
                matter: Matter::PaymentsAbove(limit),
                ..
            } => amounts.push(limit),
            Self::Procedure(edit) => amounts.extend(&mut edit.above),
            Self::AnyTwo(rule) => amounts.extend([&mut rule.each, &mut rule.total.amount]),
            Self::Role { role, .. } => amounts.extend(
                role.allowance
                    .as_mut()
                    .map(|allowance| &mut allowance.amount),
            ),
            Self::SpecialRule(rule) => {
                for topic in &mut rule.topics {
                    if let Topic::Pay { each, total } = topic {
                        amounts.extend([each, &mut total.amount]);
                    }
                }
            }
            _ => {}
        }
        amounts
    }
}

impl Rulebook {
    /// Returns the rules after the edits, unchecked, and the names of any edited rules or roles that don't exist.
    pub fn edited(&self, edits: &[Edit]) -> (Self, Vec<String>) {
        self.edited_by(edits, Self::apply)
    }

    /// Like [`Self::edited`], for a group that is being founded. The vote after an objection to a room's election follows
    /// the members' usual quorum, unless the founder has given it another.
    pub fn edited_at_founding(&self, edits: &[Edit]) -> (Self, Vec<String>) {
        self.edited_by(edits, |rules, edit| {
            let before = rules.usual_election_quorum();
            rules.apply(edit)?;
            if let Some((old, new)) = before.zip(rules.usual_election_quorum()) {
                rules.replace_election_quorum(old, new);
            }
            Ok(())
        })
    }

    fn edited_by(
        &self,
        edits: &[Edit],
        apply: fn(&mut Self, Edit) -> Result<(), String>,
    ) -> (Self, Vec<String>) {
        let mut rules = self.clone();
        let unknown = edits
            .iter()
            .filter_map(|edit| apply(&mut rules, edit.clone()).err())
            .collect();
        // Named changes can't reorder roles, so a role that is removed and added again returns to its place.
        let old_place = |role: &Role| {
            self.charter
                .roles
                .iter()
                .position(|old| old.name == role.name)
        };
        rules
            .charter
            .roles
            .sort_by_key(|role| old_place(role).unwrap_or(usize::MAX));
        (rules, unknown)
    }

    fn apply(&mut self, edit: Edit) -> Result<(), String> {
        match edit {
            Edit::Vote { matter, round } => self.set_vote(&matter, &round),
            Edit::Procedure(edit) => self.edit_procedure(edit)?,
            Edit::RemoveProcedure(name) => {
                let place = self.place_of(&name)?;
                self.charter.procedures.remove(place);
            }
            Edit::JointVote(round) => self.charter.upstream.round = round,
            Edit::SpecialRule(rule) => self.set_special_rule(rule),
            Edit::RemoveSpecialRule(name) if self.special.rule(&name).is_none() => {
                return Err(name);
            }
            Edit::RemoveSpecialRule(name) => self.special.rules.retain(|rule| rule.name != name),
            Edit::QuorumCap(cap) => self.special.quorum_cap = cap,
            Edit::Role { role, holdover } => self.set_role(role, holdover),
            Edit::RemoveRole(name) if self.charter.role(&name).is_none() => return Err(name),
            Edit::RemoveRole(name) => self.remove_role(&name),
            Edit::Calling(calling) => self.special.calling = calling,
            Edit::MeetingRules(rules) => self.meetings = rules,
            Edit::Bylaws(mut bylaws) => {
                if let Some(old) = self.bylaws.take().filter(|_| bylaws.ballot_box.is_empty()) {
                    bylaws.ballot_box = old.ballot_box;
                }
                self.bylaws = Some(bylaws);
            }
            Edit::ElectInRoom(is_on) => self.set_room_elections(is_on),
            Edit::Handover(is_on) => self.set_handover(is_on),
            Edit::AnyTwo(rule) => self.set_any_two(rule)?,
            Edit::Delegation(delegation) => self.charter.delegation = delegation,
        }
        Ok(())
    }

    fn place_of(&self, name: &str) -> Result<usize, String> {
        let mut procedures = self.charter.procedures.iter();
        procedures
            .position(|procedure| procedure.name == name)
            .ok_or_else(|| name.to_owned())
    }

    fn edit_procedure(&mut self, edit: ProcedureEdit) -> Result<(), String> {
        let place = self.place_of(&edit.name)?;
        let procedure = &mut self.charter.procedures[place];
        if let Some((old, new)) = deciding(procedure).zip(edit.round) {
            *old = new;
        }
        if let Some(duration) = edit.wait.filter(|wait| *wait != procedure.delay()) {
            procedure
                .stages
                .retain(|stage| !matches!(stage, Stage::Delay { .. }));
            if !duration.is_zero() {
                procedure.stages.push(Stage::Delay { duration });
            }
        }
        if let Some(proposers) = edit.proposers {
            procedure.proposers = proposers;
        }
        if let Some(limit) = edit.above {
            procedure.covers = Covers::SpendsAbove(vec![limit]);
            self.sort_payment_rules();
        }
        Ok(())
    }

    fn set_special_rule(&mut self, rule: SpecialRule) {
        let needs_recall =
            rule.office.is_some() && self.special.members_rule(&Topic::Recall).is_none();
        match self
            .special
            .rules
            .iter_mut()
            .find(|old| old.name == rule.name)
        {
            Some(old) => *old = rule,
            None => self.special.rules.push(rule),
        }
        if needs_recall {
            let round = self.recall_round();
            self.set_vote(&Matter::Topic(Topic::Recall), &round);
        }
    }

    fn set_any_two(&mut self, rule: AnyTwo) -> Result<(), String> {
        let Some(role) = self.charter.role(&rule.office) else {
            return Err(rule.office);
        };
        let round = any_two::round(role.places, rule.period);
        let topics = vec![Topic::Pay {
            each: rule.each,
            total: rule.total,
        }];
        self.set_special_rule(SpecialRule::for_office(
            rule.name,
            rule.office,
            topics,
            round,
        ));
        Ok(())
    }

    /// Returns the vote on a recall, or else a simple majority with the quorum for membership, up to a half.
    pub(super) fn recall_round(&self) -> Round {
        if let Some(rule) = self.special.members_rule(&Topic::Recall) {
            return rule.round.clone();
        }
        let usual = self
            .procedure_for(ActionKind::Seats)
            .and_then(Procedure::round);
        let is_low = |quorum: &Ratio| quorum.reached_by(1, 2);
        let quorum = usual
            .and_then(|round| quorum_of(&round.rule))
            .filter(is_low);
        Round::new(with_quorum(Rule::majority(), quorum), Seconds::days(14))
    }

    fn set_role(&mut self, role: Role, holdover: bool) {
        for rule in &mut self.special.rules {
            if rule.office.as_ref() == Some(&role.name) && any_two::is_used(&self.charter, rule) {
                rule.round = any_two::round(role.places, rule.round.period);
            }
        }
        if !holdover {
            self.special.holdover.retain(|name| *name != role.name);
        } else if !self.special.holds_over(&role.name) {
            self.special.holdover.push(role.name.clone());
        }
        match self
            .charter
            .roles
            .iter_mut()
            .find(|old| old.name == role.name)
        {
            Some(old) => *old = role,
            None => self.charter.roles.push(role),
        }
    }

    fn remove_role(&mut self, name: &str) {
        self.charter.roles.retain(|role| role.name != name);
        self.special.holdover.retain(|role| role != name);
        if let Some(calling) = &mut self.special.calling {
            calling.callers.retain(|role| role != name);
        }
        self.special.rules.retain_mut(|rule| {
            for topic in &mut rule.topics {
                if let Topic::Officers(roles) = topic {
                    roles.retain(|role| role != name);
                }
            }
            rule.topics
                .retain(|topic| *topic != Topic::Officers(Vec::new()));
            let has_powers = !rule.topics.is_empty();
            rule.office
                .as_deref()
                .is_none_or(|office| office != name && has_powers)
        });
    }
}
