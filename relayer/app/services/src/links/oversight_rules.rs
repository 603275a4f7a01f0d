//! Adds and removes the reviews in a team's rules. The voting rules stay as they are.

use cosmwasm_std::Coin;
use folkmoot_api::action::ActionKind;
use folkmoot_api::charter::{
    Allowance, CharterSpec, Covers, Filling, Procedure, Refer, Role, Stage,
};
use folkmoot_journal::Group;
use folkmoot_presets::deciding;
use folkmoot_rules::{Fallback, ReviewMode, Seconds};

const MIN_RESPONSE_TIME: Seconds = Seconds::days(7);
/// The role whose allowance pays for a team's small payments, which aren't reviewed.
pub const SMALL_PAYMENTS: &str = "small payments";
pub(crate) const SMALL_PAYMENTS_PERIOD: Seconds = Seconds::days(30);

/// Whether any procedure sends decisions to the group with this address.
pub fn names_overseer(charter: &CharterSpec, overseer: &str) -> bool {
    let mut reviews = charter.procedures.iter().flat_map(Procedure::refers);
    reviews.any(|review| review.house == overseer)
}

/// Returns a time in which a group can decide a veto or a ratification: whole days, and at least a week.
pub fn response_time(overseer: &Group) -> Seconds {
    let charter = &overseer.state.about.charter.charter;
    let veto = charter
        .veto_procedure()
        .map_or(Seconds::ZERO, Procedure::whole_time);
    let needed = veto.max(charter.lead_time()).max(MIN_RESPONSE_TIME);
    Seconds(needed.0.next_multiple_of(Seconds::days(1).0))
}

/// Returns the kinds of action that a procedure names. The catch-all procedure names none.
pub fn action_kinds(procedure: &Procedure) -> &[ActionKind] {
    match &procedure.covers {
        Covers::Kinds(kinds) => kinds,
        Covers::SpendsAbove(_) => &[ActionKind::Spend],
        Covers::Everything {} => &[],
    }
}

/// Adds a review to every action of one kind. If the catch-all procedure decides any of them, they get a copy of it
/// that is called `name`.
pub fn add_review(charter: &mut CharterSpec, kind: ActionKind, name: &str, stage: &Stage) {
    let covers_all = |procedure: &Procedure| matches!(&procedure.covers, Covers::Kinds(kinds) if kinds.contains(&kind));
    let procedures = &mut charter.procedures;
    if !procedures.iter().any(covers_all)
        && let Some(last) = procedures.last()
    {
        let numbered = (2..=procedures.len() + 1).map(|number| format!("{name} {number}"));
        let mut names = [name.to_owned()].into_iter().chain(numbered);
        let free = names.find(|name| procedures.iter().all(|other| other.name != *name));
        let copy = Procedure {
            name: free.unwrap_or_default(),
            covers: Covers::Kinds(vec![kind]),
            ..last.clone()
        };
        procedures.insert(procedures.len() - 1, copy);
    }
    for procedure in procedures {
        if action_kinds(procedure).contains(&kind) {
            add_stage(procedure, stage);
        }
    }
}

/// Adds a role whose holder can pay up to `total` a month without a vote, and so without a review. The treasurer can't
/// have that allowance, because she stays in office after her term.
pub(crate) fn allow_small_payments(charter: &mut CharterSpec, total: &Coin) {
    let allowance = Some(Allowance {
        amount: total.clone(),
        period: SMALL_PAYMENTS_PERIOD,
    });
    let mut roles = charter.roles.iter_mut();
    match roles.find(|role| role.name == SMALL_PAYMENTS) {
        Some(role) => role.allowance = allowance,
        None => charter.roles.push(Role {
            name: SMALL_PAYMENTS.to_owned(),
            duties: String::new(),
            commitment: String::new(),
            term: None,
            places: 1,
            filling: Filling::Decision,
            apprentice: false,
            allowance,
        }),
    }
}

/// An oversight group has only one stage in a procedure, so an existing stage is strengthened instead.
pub fn add_stage(procedure: &mut Procedure, stage: &Stage) {
    for old in &mut procedure.stages {
        if let (Stage::Refer(old), Stage::Refer(new)) = (old, stage)
            && old.house == new.house
        {
            let escalated = old.mode == ReviewMode::Escalate;
            old.strengthen(new);
            if escalated {
                stop_escalating(procedure);
            }
            return;
        }
    }
    procedure.stages.push(stage.clone());
}

/// Returns a team's rules without the reviews of groups that have stopped overseeing it. The contract skips those reviews,
/// but refuses new rules that still have them.
pub fn rules_to_amend(team: &Group) -> CharterSpec {
    let about = &team.state.about;
    let has_ended = |review: &Refer| about.houses.iter().all(|link| link.group != review.house);
    let mut charter = about.charter.charter.clone();
    for procedure in &mut charter.procedures {
        let escalated = procedure
            .refers()
            .any(|review| review.mode == ReviewMode::Escalate && has_ended(review));
        if escalated {
            stop_escalating(procedure);
        }
        procedure
            .stages
            .retain(|stage| !matches!(stage, Stage::Refer(review) if has_ended(review)));
    }
    charter
}

/// The contract rejects a charter that escalates but has no escalation stage.
fn stop_escalating(procedure: &mut Procedure) {
    if let Some(resolving) = deciding(procedure).and_then(|round| round.resolving.as_mut()) {
        resolving.fallback = Fallback::Drop;
    }
}
