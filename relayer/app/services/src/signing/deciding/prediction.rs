//! Predicts the voters and the rule that the contract will give a new proposal.

use folkmoot_api::action::{Action, ActionKind, Bill};
use folkmoot_api::charter::{ElectorateKind, Filling, Procedure, Proposers, Round, Stage};
use folkmoot_api::founding::PROBATION;
use folkmoot_api::special_rules::{AppliedRule, SpecialRule, SpecialRules, Usage, rounds};
use folkmoot_journal::{Group, Proposal};
use folkmoot_protocol::procedure::effective_procedure;
use folkmoot_rules::{ProposalId, Status};

use super::appeals;
use crate::base::permissions::Office;
use crate::signing::handover::appointments_if_handover;

pub struct Vote {
    /// The charter's procedure, with the voters and the round that will really apply.
    pub procedure: Procedure,
    pub applied: AppliedRule,
    pub recalls_founding_officer: bool,
}

/// `rule` is the special rule that the proposer names. Returns `None` if the vote depends on an earlier members' vote.
pub fn predict(group: &Group, actions: &[Action], rule: Option<&str>, now: u64) -> Option<Vote> {
    if let [Action::Rescind { proposal }] = actions {
        return overturning(group, *proposal);
    }
    let about = &group.state.about;
    let charter = &about.charter.charter;
    let bill = Bill::of(actions).ok()?;
    let (_, usual) = charter.procedure_for(actions.first().and_then(Action::kind), &bill)?;
    let procedure = effective_procedure(charter, usual, actions, &about.houses);
    let round = procedure.round()?;
    let rules = group.special_rules();
    let chosen = rule.and_then(|name| rules.rule(name));
    let recalls_founding_officer = chosen.is_none()
        && !actions.is_empty()
        && actions
            .iter()
            .all(|action| is_on_probation(group, action, now));
    let applied = match chosen {
        Some(rule) if rule.office.is_some() => of_office(group, rule, actions, now),
        _ if procedure.electorate.is_office() => {
            SpecialRules::default().for_members(round, actions, &[], chosen)
        }
        _ => {
            let holders = Office::Any.holders(group, now);
            let decided = appointments_if_handover(group, actions, now).unwrap_or(actions);
            let mut applied = rules.for_members(round, decided, &holders, chosen);
            if recalls_founding_officer {
                applied = AppliedRule::new(rounds::probation(&applied.round));
            }
            fit_to_voters(group, &procedure, &mut applied.round);
            applied
        }
    };
    Some(Vote {
        procedure: with_rule(procedure, &applied),
        applied,
        recalls_founding_officer,
    })
}

/// Replaces a procedure's voters and deciding round with those of the special rules.
pub fn with_rule(mut procedure: Procedure, applied: &AppliedRule) -> Procedure {
    if let Some(Stage::Decide(round)) = procedure.stages.first_mut() {
        round.clone_from(&applied.round);
    }
    if let Some(office) = &applied.office {
        procedure.electorate = ElectorateKind::Role(office.clone());
    }
    if applied.appeal_of.is_some() {
        procedure.stages.truncate(1);
    }
    procedure
}

fn of_office(group: &Group, rule: &SpecialRule, actions: &[Action], now: u64) -> AppliedRule {
    let office = rule.office.as_deref().unwrap_or_default();
    let role = group.state.about.charter.charter.role(office);
    let places = role.map_or(0, |role| role.places);
    let holders = group.holders_of(office, now).len();
    let mut applied = rounds::of_office(rule, rule.round.clone(), places, holders);
    applied.waits = Usage::of(actions).waits();
    applied
}

/// Returns the members' vote that cancels an office's decision.
fn overturning(group: &Group, decision: ProposalId) -> Option<Vote> {
    group.office_decision(decision)?;
    let charter = &group.state.about.charter.charter;
    let (_, usual) = charter.procedure_for(Some(ActionKind::Seats), &Bill::default())?;
    let is_appeal = appeals::open_until(group.proposal(decision)?).is_some();
    let round = rounds::overturning(group.special_rules(), usual.round()?, is_appeal);
    let mut applied = AppliedRule::new(round);
    applied.appeal_of = is_appeal.then_some(decision);
    fit_to_voters(group, usual, &mut applied.round);
    let mut procedure = with_rule(usual.clone(), &applied);
    procedure.stages.truncate(1);
    procedure.proposers = Proposers::CoreSeats;
    Some(Vote {
        procedure,
        applied,
        recalls_founding_officer: false,
    })
}

/// Caps the quorum, and leaves member groups the time that the charter gives them.
fn fit_to_voters(group: &Group, usual: &Procedure, round: &mut Round) {
    let view = &group.state.about.group;
    let voters = match usual.electorate {
        ElectorateKind::GroupSeats => &view.group_electorate,
        _ => &view.electorate,
    };
    group.special_rules().cap_quorum(round, voters);
    if let Some(usual) = usual.round()
        && view.group_electorate.seats > 0
        && *round != *usual
    {
        rounds::allow_lead_time(round, usual.period);
    }
}

/// Whether an action recalls a new holder of an elected role whom no decision chose, so that the founder named them.
fn is_on_probation(group: &Group, action: &Action, now: u64) -> bool {
    let Action::Release {
        seat,
        role: Some(name),
    } = action
    else {
        return false;
    };
    let chose_holder = |decision: &Proposal| {
        decision.content.actions.iter().any(|action| match action {
            Action::Appoint {
                seat: other, role, ..
            } => other == seat && role.as_ref() == Some(name),
            Action::Elect(election) if election.role == *name => decision
                .seating()
                .is_none_or(|seating| seating.seated.contains(seat)),
            _ => false,
        })
    };
    let roles = group.state.about.roles.iter();
    let elected =
        roles.filter(|view| view.role.name == *name && view.role.filling == Filling::Decision);
    let mut holders = elected.flat_map(|view| &view.holders);
    let holder = holders.find(|holder| holder.seat == *seat && now < PROBATION.after(holder.since));
    holder.is_some_and(|holder| {
        let mut decisions = group.changed_since(holder.since);
        !decisions
            .any(|decision| decision.view.status == Status::Executed && chose_holder(decision))
    })
}
