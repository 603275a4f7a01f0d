//! Combined decisions: one vote on actions that fall under different procedures, which must satisfy all of them.

use folkmoot_rules::{Fallback, Resolving, Rule};

use super::review::gather;
use super::{CharterSpec, Procedure, Round, Stage};
use crate::action::{Action, ActionError, ActionKind, Bill};
use crate::changes::RuleChange;
use crate::reserved::is_about_sharing;

impl CharterSpec {
    /// Returns the procedure that decides a combined decision, or `None` if one of the charter's procedures covers all the
    /// actions. Only a proposal that links with another group can combine procedures freely. Closing a venture,
    /// accepting a stake and cancelling a payment always add the procedure for payments.
    #[must_use]
    pub fn combined_procedure(&self, actions: &[Action]) -> Option<Result<Procedure, ActionError>> {
        let bill = Bill::of(actions).ok()?;
        let (usual, _) = self.procedure_for(actions.first().and_then(Action::kind), &bill)?;
        match self.procedure_indexes(actions, &bill) {
            Ok((first, others)) if others.is_empty() && first as usize == usual => None,
            Ok((first, others)) => {
                let first = self.procedures.get(first as usize)?;
                Some(self.combine(first, &others))
            }
            Err(error) => Some(Err(error)),
        }
    }

    /// Internal to the contract, and not part of the supported API. Returns the index of the first action's procedure, and
    /// those of the other procedures that apply.
    #[doc(hidden)]
    pub fn procedure_indexes(
        &self,
        actions: &[Action],
        bill: &Bill,
    ) -> Result<(u32, Vec<u32>), ActionError> {
        let actions = match actions {
            [_, payment @ ..] if Action::funds_new_subgroup(actions) => payment,
            _ => actions,
        };
        let covering = |kind: Option<ActionKind>| {
            let (index, procedure) = self.procedure_for(kind, bill)?;
            Some((u32::try_from(index).ok()?, procedure))
        };
        let mut others = Vec::new();
        let Some((first_index, first)) = covering(actions.first().and_then(Action::kind)) else {
            return Ok((0, others));
        };
        for (index, procedure) in actions.iter().filter_map(|action| covering(action.kind())) {
            if index == first_index || others.contains(&index) {
                continue;
            }
            if !only_links(actions) {
                return Err(mixed(first, procedure));
            }
            others.push(index);
        }
        // The members need no officer's approval. `guarded_path` still adds the reviews of that officer's payments.
        if actions.iter().any(Action::releases_money)
            && let Some((index, payments)) = covering(Some(ActionKind::Spend))
            && index != first_index
            && !payments.electorate.is_office()
        {
            // If no single vote can stand for both procedures, the one for payments decides.
            if actions.iter().all(Action::releases_money) && both_stages(first, payments).is_none()
            {
                return Ok((index, others));
            }
            others.push(index);
        }
        Ok((first_index, others))
    }

    /// Internal to the contract, and not part of the supported API. Merges a procedure with those at the given indexes.
    #[doc(hidden)]
    pub fn combine(&self, first: &Procedure, others: &[u32]) -> Result<Procedure, ActionError> {
        let mut combined = first.clone();
        for other in others
            .iter()
            .filter_map(|index| self.procedures.get(*index as usize))
        {
            combined.stages =
                both_stages(&combined, other).ok_or_else(|| mixed(&combined, other))?;
            combined.name = [&combined.name, " + ", &other.name].concat();
        }
        Ok(combined)
    }
}

/// Whether the actions make one link, or start sharing resources. They may first trust the other group's code, as
/// a link to another site needs.
fn only_links(actions: &[Action]) -> bool {
    let rest = match actions {
        [trust, Action::BecomeHouse { .. }] if trust.only_trusts_code() => return true,
        [trust, Action::AdmitSeat { seat }] if trust.only_trusts_code() => {
            return seat.holder.is_group();
        }
        [trust, rest @ ..] if trust.only_trusts_code() => rest,
        _ => actions,
    };
    actions.iter().all(shares) || only_joins(rest) || only_starts_oversight(rest)
}

fn shares(action: &Action) -> bool {
    matches!(action, Action::AdoptDocument(document) if is_about_sharing(&document.kind))
}

/// Whether the actions join one group, and otherwise only pay into it, name representatives, say who casts this group's vote
/// there, and share resources. Unrelated matters keep their own votes.
fn only_joins(actions: &[Action]) -> bool {
    let Some(joined) = actions.iter().find_map(|action| match action {
        Action::Join { group, .. } => Some(group),
        _ => None,
    }) else {
        return false;
    };
    let office = actions
        .iter()
        .find_map(|action| office_that_votes(action, joined));
    actions.iter().all(|action| match action {
        Action::Join { group, .. }
        | Action::PayShare { group, .. }
        | Action::Contribute { group, .. } => group == joined,
        Action::Appoint { role, .. } => role.is_none() || role.as_ref() == office,
        Action::ChangeRules { changes, .. } => {
            office_that_votes(action, joined).is_some()
                && changes.iter().all(|change| match change {
                    RuleChange::Role(role) => Some(&role.name) == office,
                    _ => change.special_rules().is_some(),
                })
        }
        _ => shares(action),
    })
}

/// Returns the office that an action's special rules give this group's vote in `parent`.
fn office_that_votes<'a>(action: &'a Action, parent: &str) -> Option<&'a String> {
    let Action::ChangeRules { changes, .. } = action else {
        return None;
    };
    changes.iter().find_map(|change| match change {
        RuleChange::SpecialRules { to, .. } => to.joint_vote(parent)?.office.as_ref(),
        _ => None,
    })
}

/// Whether the actions appoint an oversight group, and otherwise only change the charter and admit members without a vote.
fn only_starts_oversight(actions: &[Action]) -> bool {
    let [Action::AppointHouse { .. }, others @ ..] = actions else {
        return false;
    };
    others.iter().all(|action| match action {
        Action::AdmitSeat { seat } => !seat.standing.is_core(),
        _ => action.changes_charter(),
    })
}

fn mixed(first: &Procedure, second: &Procedure) -> ActionError {
    ActionError::MixedProcedures {
        first: first.name.clone(),
        second: second.name.clone(),
    }
}

/// Returns the stricter vote, each oversight group's strictest review, and the longer delay. One vote can't stand for two
/// different sets of voters.
fn both_stages(first: &Procedure, second: &Procedure) -> Option<Vec<Stage>> {
    if first.electorate != second.electorate {
        return None;
    }
    let mut stages = vec![Stage::Decide(both_rounds(first.round()?, second.round()?)?)];
    let mut reviews = Vec::new();
    for procedure in [first, second] {
        gather(&mut reviews, procedure.refers());
    }
    for review in reviews {
        stages.push(Stage::Refer(review));
    }
    let duration = first.delay().max(second.delay());
    if !duration.is_zero() {
        stages.push(Stage::Delay { duration });
    }
    Some(stages)
}

pub(crate) fn both_rounds(first: &Round, second: &Round) -> Option<Round> {
    let resolving_period = |round: &Round| round.resolving.map(|resolving| resolving.period);
    let longest = resolving_period(first).max(resolving_period(second));
    let fallback = match (after_blocks(first), after_blocks(second)) {
        (
            Fallback::Rule { rule, period },
            Fallback::Rule {
                rule: other_rule,
                period: other_period,
            },
        ) => Fallback::Rule {
            rule: rule.stricter(other_rule)?,
            period: period.max(other_period),
        },
        _ => Fallback::Drop,
    };
    Some(Round {
        rule: first.rule.stricter(second.rule)?,
        period: first.period.max(second.period),
        early_finish: first.early_finish && second.early_finish,
        revoting: first.revoting || second.revoting,
        resolving: longest.map(|period| Resolving { period, fallback }),
    })
}

/// Returns how a round lets a proposal pass although members object.
fn after_blocks(round: &Round) -> Fallback {
    match round.rule {
        Rule::Threshold(_) => Fallback::Rule {
            rule: round.rule,
            period: round.period,
        },
        Rule::Consent(_) => round
            .resolving
            .map_or(Fallback::Drop, |resolving| resolving.fallback),
    }
}
