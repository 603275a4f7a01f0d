//! Turns an edited charter or edited bylaws into an action that names only the differences.

use std::collections::BTreeSet;

use folkmoot_api::action::Action;
use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::changes::{
    Bylaw, BylawChange, ProcedureSetting, RuleChange, apply_rules, quorum_of, with_quorum,
};
use folkmoot_api::charter::{CharterSpec, Procedure, Round, UPSTREAM};
use folkmoot_api::limits::MAX_CHANGES;
use folkmoot_api::msg::{CharterView, GroupView};

use crate::reader::Feature;

fn accepts(group: &GroupView, changes: usize) -> bool {
    Feature::NamedChanges.is_in(&group.contract) && (1..=MAX_CHANGES).contains(&changes)
}

/// Returns the action that turns the current charter into `next`. It is a whole replacement if the group's contract is
/// older, or if named changes can't express the difference.
#[must_use]
pub fn charter_action(group: &GroupView, current: &CharterView, next: CharterSpec) -> Action {
    let version = current.version;
    let changes = rule_changes(&current.charter, &next);
    let is_exact = apply_rules(&current.charter, &changes).is_ok_and(|changed| changed == next);
    if is_exact && accepts(group, changes.len()) {
        Action::ChangeRules { version, changes }
    } else {
        Action::AmendCharter {
            version,
            charter: Box::new(next),
        }
    }
}

/// Returns the action that gives the group the bylaws `next`. It is a whole replacement for a group's first bylaws, and
/// if its contract is older.
#[must_use]
pub fn bylaws_action(group: &GroupView, current: Option<&Bylaws>, next: Bylaws) -> Action {
    let changes = current.map_or_else(Vec::new, |current| bylaw_changes(current, &next));
    if accepts(group, changes.len()) {
        Action::ChangeBylaws(changes)
    } else {
        Action::AdoptBylaws(Box::new(next))
    }
}

fn bylaw_changes(old: &Bylaws, new: &Bylaws) -> Vec<BylawChange> {
    let Bylaws {
        ballot_box,
        notice,
        notice_for,
        counting,
        secret_for,
        secret_elections,
        secret_upstream,
        secret_on_demand,
        min_support,
        max_proxies,
        recusal,
    } = new.clone();
    let mut values = vec![
        Bylaw::BallotBox(ballot_box),
        Bylaw::Notice(notice),
        Bylaw::Counting(counting),
        Bylaw::SecretElections(secret_elections),
        Bylaw::SecretUpstream(secret_upstream),
        Bylaw::SecretOnDemand(secret_on_demand),
        Bylaw::MinSupport(min_support),
        Bylaw::MaxProxies(max_proxies),
        Bylaw::Recusal(recusal),
    ];
    let lists = [&old.notice_for, &old.secret_for, &notice_for, &secret_for];
    for kind in lists.into_iter().flatten().collect::<BTreeSet<_>>() {
        values.push(Bylaw::NoticeFor(*kind, notice_for.contains(kind)));
        values.push(Bylaw::SecretFor(*kind, secret_for.contains(kind)));
    }
    let changes = values.into_iter().map(|value| BylawChange::new(old, value));
    changes.filter(|change| change.from != change.to).collect()
}

/// Lists every rule of a charter that a change can name, with its current value.
#[must_use]
pub fn named_rules(charter: &CharterSpec) -> Vec<RuleChange> {
    let procedures = charter.procedures.iter().filter_map(procedure_rules);
    procedures.flatten().chain(general_rules(charter)).collect()
}

fn rule_changes(old: &CharterSpec, new: &CharterSpec) -> Vec<RuleChange> {
    let mut changes = procedure_changes(&old.procedures, &new.procedures)
        .unwrap_or_else(|| vec![RuleChange::Procedures(new.procedures.clone())]);
    let removed = old
        .roles
        .iter()
        .filter(|role| new.role(&role.name).is_none());
    changes.extend(removed.map(|role| RuleChange::RemoveRole(role.name.clone())));
    changes.extend(differing(&general_rules(old), general_rules(new)));
    changes
}

/// Returns `None` if a procedure is removed or moved, or has no vote.
fn procedure_changes(old: &[Procedure], new: &[Procedure]) -> Option<Vec<RuleChange>> {
    let mut changes = Vec::new();
    let mut remaining = old.iter().peekable();
    for procedure in new {
        match remaining.next_if(|earlier| earlier.name == procedure.name) {
            Some(earlier) => changes.extend(differing(
                &procedure_rules(earlier)?,
                procedure_rules(procedure)?,
            )),
            None => changes.push(RuleChange::AddProcedure {
                procedure: procedure.clone(),
                before: remaining.peek()?.name.clone(),
            }),
        }
    }
    remaining.next().is_none().then_some(changes)
}

fn differing(old: &[RuleChange], mut new: Vec<RuleChange>) -> Vec<RuleChange> {
    new.retain(|rule| !old.contains(rule));
    new
}

/// Lists every rule outside the procedures, with its value.
fn general_rules(charter: &CharterSpec) -> Vec<RuleChange> {
    let CharterSpec {
        procedures: _,
        weighting,
        upstream,
        relay_buffer,
        execution_window,
        group_accounts,
        key_notice,
        weight_notice,
        trusted_code,
        sunset,
        heir,
        admission,
        contribution_denom,
        concerns_to_extend,
        roles,
        core_limit,
        delegation,
    } = charter.clone();
    let mut rules = within(UPSTREAM, round_settings(&upstream.round));
    rules.extend(roles.into_iter().map(RuleChange::Role));
    rules.extend([
        RuleChange::Weighting(weighting),
        RuleChange::Translation(upstream.translation),
        RuleChange::RelayBuffer(relay_buffer),
        RuleChange::ExecutionWindow(execution_window),
        RuleChange::GroupAccounts(group_accounts),
        RuleChange::KeyNotice(key_notice),
        RuleChange::WeightNotice(weight_notice),
        RuleChange::TrustedCode(trusted_code),
        RuleChange::Sunset(sunset),
        RuleChange::Heir(heir),
        RuleChange::Admission(admission),
        RuleChange::ContributionDenom(contribution_denom),
        RuleChange::ConcernsToExtend(concerns_to_extend),
        RuleChange::CoreLimit(core_limit),
        RuleChange::Delegation(delegation),
    ]);
    rules
}

fn procedure_rules(procedure: &Procedure) -> Option<Vec<RuleChange>> {
    let mut settings = round_settings(procedure.round()?);
    settings.extend([
        ProcedureSetting::Covers(procedure.covers.clone()),
        ProcedureSetting::Electorate(procedure.electorate.clone()),
        ProcedureSetting::Proposers(procedure.proposers.clone()),
        ProcedureSetting::LaterStages(procedure.stages.get(1..)?.to_vec()),
    ]);
    Some(within(&procedure.name, settings))
}

fn round_settings(round: &Round) -> Vec<ProcedureSetting> {
    vec![
        ProcedureSetting::Rule(with_quorum(round.rule, None)),
        ProcedureSetting::Quorum(quorum_of(&round.rule)),
        ProcedureSetting::Period(round.period),
        ProcedureSetting::EarlyFinish(round.early_finish),
        ProcedureSetting::Revoting(round.revoting),
        ProcedureSetting::Resolving(round.resolving),
    ]
}

fn within(procedure: &str, settings: Vec<ProcedureSetting>) -> Vec<RuleChange> {
    let change = |set| RuleChange::Procedure {
        name: procedure.to_owned(),
        set,
    };
    settings.into_iter().map(change).collect()
}
