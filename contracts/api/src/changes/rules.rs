//! Changes to named rules of a charter.

use cosmwasm_std::HexBinary;
use folkmoot_rules::{Ratio, Resolving, Rule, Seconds, Translation};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::error::{ChangeError, check_count};
use super::value::{Value, set, value};
use crate::action::ActionKind;
use crate::charter::{
    Admission, CharterSpec, Covers, Delegating, ElectorateKind, Procedure, Proposers, Role, Round,
    Stage, UPSTREAM, Weighting,
};
use crate::special_rules::SpecialRules;

/// A new value for one rule. Most rules have the name and format of the charter's field.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum RuleChange {
    /// Changes one setting of a procedure.
    Procedure {
        /// The procedure's name, or `upstream` for the vote on joint decisions.
        name: String,
        /// The setting and its new value.
        set: ProcedureSetting,
    },
    /// Inserts a procedure.
    AddProcedure {
        /// It must have a new name.
        procedure: Procedure,
        /// The name of the procedure that follows it.
        before: String,
    },
    /// Replaces all procedures, to remove or reorder some. It conflicts with any earlier change to a procedure.
    Procedures(Vec<Procedure>),
    /// Adds a role, or replaces the role with this name.
    Role(Role),
    /// Removes the role with this name, and releases its holders.
    RemoveRole(String),
    /// How many votes each core seat has.
    Weighting(Weighting),
    /// How the members' result becomes the group's vote in a joint group.
    Translation(Translation),
    /// The seconds reserved for asking member groups.
    RelayBuffer(Seconds),
    /// The seconds for which a passed proposal can be executed.
    ExecutionWindow(Seconds),
    /// The complete list of addresses that relayers operate for the group.
    GroupAccounts(Vec<String>),
    /// The seconds before a wallet is removed or a payout address changes.
    KeyNotice(Seconds),
    /// The seconds before a member group's weight increases.
    WeightNotice(Seconds),
    /// The complete list of checksums of code that linked groups may run.
    TrustedCode(Vec<HexBinary>),
    /// The group's end date in Unix seconds, or null for none.
    Sunset(Option<u64>),
    /// The address that gets the common fund in the end, or null for the founder.
    Heir(Option<String>),
    /// The conditions for groups that want to join, or null for none.
    Admission(Option<Admission>),
    /// The denomination whose funding cycles determine weights.
    ContributionDenom(Option<String>),
    /// How many concerns extend a review.
    ConcernsToExtend(u32),
    /// The maximum number of core seats, or null for no limit.
    CoreLimit(Option<u32>),
    /// The votes in which a member can delegate.
    Delegation(Delegating),
    /// Changes the special rules, which are stored beside the charter. Needs contract 0.4.2 or later.
    SpecialRules {
        /// The current record, which is empty if the group has none. Only its differences from `to` are applied, and
        /// they fail if another decision gives one of those settings another value first.
        from: Box<SpecialRules>,
        /// The complete new record. It must fit the charter as the action's other changes leave it.
        to: Box<SpecialRules>,
    },
}

/// One setting of a procedure. `upstream` has only the settings of a vote, from `rule` to `resolving`.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum ProcedureSetting {
    /// The voting rule, apart from its quorum, which is a setting of its own and stays. If a threshold rule replaces a
    /// consent rule without a quorum, the quorum is a half.
    Rule(Rule),
    /// The minimum turnout. Only a consent rule can have none.
    Quorum(Option<Ratio>),
    /// How long ballots are accepted, in seconds.
    Period(Seconds),
    /// Whether the vote can end once its outcome is certain.
    EarlyFinish(bool),
    /// Whether members can change their ballots.
    Revoting(bool),
    /// The period for resolving objections under a consent rule.
    Resolving(Option<Resolving>),
    /// The actions that the procedure decides.
    Covers(Covers),
    /// The seats that vote.
    Electorate(ElectorateKind),
    /// Who can open a proposal.
    Proposers(Proposers),
    /// All delays and reviews after the vote, in order.
    LaterStages(Vec<Stage>),
}

/// Internal: returns a charter with the changes applied, without validating it.
///
/// # Errors
/// A change names something that the charter doesn't have.
#[doc(hidden)]
pub fn apply_rules(
    charter: &CharterSpec,
    changes: &[RuleChange],
) -> Result<CharterSpec, ChangeError> {
    let mut changed = charter.clone();
    for (number, change) in (1..).zip(changes) {
        change
            .apply(&mut changed)
            .ok_or(ChangeError::Unfit { number })?;
    }
    Ok(changed)
}

/// Internal: applies changes that were written on `base` to the current charter. The caller must validate the result.
///
/// # Errors
/// The changes don't fit `base`, or one of their rules now has neither its value in `base` nor its intended value.
#[doc(hidden)]
pub fn merge_rules(
    mut base: CharterSpec,
    mut current: CharterSpec,
    changes: &[RuleChange],
) -> Result<CharterSpec, ChangeError> {
    check_count(changes.len())?;
    let intended = apply_rules(&base, changes)?;
    for (number, change) in (1..).zip(changes) {
        let replaced = change.apply(&mut current);
        if replaced != change.apply(&mut base) && replaced != change.apply(&mut intended.clone()) {
            return Err(ChangeError::Conflict { number });
        }
    }
    Ok(current)
}

impl RuleChange {
    /// Builds the change from a group's current special rules to new ones.
    #[must_use]
    pub fn replace_special_rules(from: SpecialRules, to: SpecialRules) -> Self {
        Self::SpecialRules {
            from: Box::new(from),
            to: Box::new(to),
        }
    }

    /// Returns the new special rules, if this change replaces them. Comparing two charters doesn't reveal such a change.
    #[must_use]
    pub fn special_rules(&self) -> Option<&SpecialRules> {
        match self {
            Self::SpecialRules { to, .. } => Some(to),
            _ => None,
        }
    }

    /// Sets the rule, and returns the value that the change relied on. Returns `None` if the charter has no such rule.
    #[inline(never)]
    fn apply(&self, charter: &mut CharterSpec) -> Option<Value> {
        Some(match self {
            Self::Procedure { name, set } if name == UPSTREAM => {
                set.apply_to_round(&mut charter.upstream.round)?
            }
            Self::Procedure { name, set } => set.apply(&mut charter.procedures, name)?,
            Self::AddProcedure { procedure, before } => {
                let displaced = displaced_by(&procedure.covers, &charter.procedures);
                let place = position(&charter.procedures, before)?;
                if position(&charter.procedures, &procedure.name).is_none() {
                    charter.procedures.insert(place, procedure.clone());
                    return Some(displaced);
                }
                // The name is taken, which is harmless only if another decision has added the same procedure.
                let is_same = |listed: &Procedure| value(listed) == value(procedure);
                charter.procedures.iter().any(is_same).then(Value::new)?
            }
            Self::Procedures(new) => set(&mut charter.procedures, new),
            Self::Role(new) => match charter.roles.iter_mut().find(|role| role.name == new.name) {
                Some(role) => set(role, new),
                None => {
                    charter.roles.push(new.clone());
                    Value::new()
                }
            },
            Self::RemoveRole(name) => {
                let place = charter.roles.iter().position(|role| role.name == *name)?;
                value(&charter.roles.remove(place))
            }
            Self::Weighting(new) => set(&mut charter.weighting, new),
            Self::Translation(new) => set(&mut charter.upstream.translation, new),
            Self::RelayBuffer(new) => set(&mut charter.relay_buffer, new),
            Self::ExecutionWindow(new) => set(&mut charter.execution_window, new),
            Self::GroupAccounts(new) => set(&mut charter.group_accounts, new),
            Self::KeyNotice(new) => set(&mut charter.key_notice, new),
            Self::WeightNotice(new) => set(&mut charter.weight_notice, new),
            Self::TrustedCode(new) => set(&mut charter.trusted_code, new),
            Self::Sunset(new) => set(&mut charter.sunset, new),
            Self::Heir(new) => set(&mut charter.heir, new),
            Self::Admission(new) => set(&mut charter.admission, new),
            Self::ContributionDenom(new) => set(&mut charter.contribution_denom, new),
            Self::ConcernsToExtend(new) => set(&mut charter.concerns_to_extend, new),
            Self::CoreLimit(new) => set(&mut charter.core_limit, new),
            Self::Delegation(new) => set(&mut charter.delegation, new),
            Self::SpecialRules { .. } => Value::new(),
        })
    }
}

impl ProcedureSetting {
    fn apply(&self, procedures: &mut [Procedure], name: &str) -> Option<Value> {
        let place = position(procedures, name)?;
        if let Self::Covers(new) = self {
            let procedure = procedures.get_mut(place)?;
            let mut replaced = set(&mut procedure.covers, new);
            // The voters gave these actions to the procedure as they knew it.
            replaced.extend(value(&procedure.electorate));
            replaced.extend(value(&procedure.round()?.rule));
            replaced.extend(displaced_by(new, procedures));
            return Some(replaced);
        }
        let procedure = procedures.get_mut(place)?;
        let mut replaced = match (self, procedure.stages.split_first_mut()?) {
            (Self::Electorate(new), _) => Some(set(&mut procedure.electorate, new)),
            (Self::Proposers(new), _) => Some(set(&mut procedure.proposers, new)),
            (Self::LaterStages(new), (_, later)) => {
                let replaced = value(&&*later);
                procedure.stages.truncate(1);
                procedure.stages.extend_from_slice(new);
                Some(replaced)
            }
            (_, (Stage::Decide(round), _)) => self.apply_to_round(round),
            _ => None,
        }?;
        // The voters chose who decides with particular actions in mind.
        if matches!(
            self,
            Self::Electorate(_) | Self::Rule(_) | Self::Quorum(_) | Self::LaterStages(_)
        ) {
            replaced.extend(value(&procedure.covers));
        }
        Some(replaced)
    }

    fn apply_to_round(&self, round: &mut Round) -> Option<Value> {
        let quorum = quorum_of(&round.rule);
        Some(match self {
            Self::Rule(new) => {
                let replaced = value(&with_quorum(round.rule, None));
                round.rule = with_quorum(*new, quorum);
                replaced
            }
            Self::Quorum(None) if matches!(round.rule, Rule::Threshold(_)) => return None,
            Self::Quorum(new) => {
                round.rule = with_quorum(round.rule, *new);
                value(&quorum)
            }
            Self::Period(new) => set(&mut round.period, new),
            Self::EarlyFinish(new) => set(&mut round.early_finish, new),
            Self::Revoting(new) => set(&mut round.revoting, new),
            Self::Resolving(new) => set(&mut round.resolving, new),
            Self::Covers(_) | Self::Electorate(_) | Self::Proposers(_) | Self::LaterStages(_) => {
                return None;
            }
        })
    }
}

fn position(procedures: &[Procedure], name: &str) -> Option<usize> {
    procedures
        .iter()
        .position(|procedure| procedure.name == name)
}

/// Lists the procedures that compete for the covered actions, with their reviews. A change that moves actions to another
/// procedure relies on these, so it can't bypass a procedure or a review that was added in the meantime.
fn displaced_by(covers: &Covers, procedures: &[Procedure]) -> Value {
    let mut displaced = Value::new();
    for procedure in procedures {
        let listed = kinds(&procedure.covers);
        if listed.is_empty() || listed.iter().any(|kind| kinds(covers).contains(kind)) {
            displaced.extend(value(&procedure.name));
            for review in procedure.refers() {
                displaced.extend(value(review));
            }
        }
    }
    displaced
}

fn kinds(covers: &Covers) -> &[ActionKind] {
    match covers {
        Covers::Kinds(kinds) => kinds,
        Covers::SpendsAbove(_) => &[ActionKind::Spend],
        Covers::Everything {} => &[],
    }
}

/// Internal: returns the minimum turnout under either kind of rule.
#[doc(hidden)]
#[must_use]
pub const fn quorum_of(rule: &Rule) -> Option<Ratio> {
    match rule {
        Rule::Threshold(rule) => Some(rule.quorum),
        Rule::Consent(rule) => rule.quorum,
    }
}

/// Internal: replaces a rule's quorum. A threshold rule must have one, so `None` gives it a half.
#[doc(hidden)]
#[must_use]
pub fn with_quorum(mut rule: Rule, quorum: Option<Ratio>) -> Rule {
    match &mut rule {
        Rule::Threshold(rule) => rule.quorum = quorum.unwrap_or(Ratio::HALF),
        Rule::Consent(rule) => rule.quorum = quorum,
    }
    rule
}
