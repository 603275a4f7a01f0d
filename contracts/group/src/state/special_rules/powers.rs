//! Checks an office's decision, both when it is proposed and when it is executed.

use cosmwasm_std::{Env, Storage};
use folkmoot_api::special_rules::{SpecialRule, Topic, YEAR};
use folkmoot_rules::Status;

use crate::action::Action;
use crate::charter::Role;
use crate::error::{Because, ContractError, RoleError, SpecialRuleError};
use crate::msg::{ProposalId, SeatId};
use crate::state::bylaws::settings;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::proposals::proposal::Proposal;
use crate::state::proposals::proposal_store;
use crate::state::proposals::special::appeals;
use crate::state::proposals::status::assess;
use crate::state::response::Response;
use crate::state::roles::appointments;
use crate::state::roles::roster::Roster;
use crate::state::seats::active::{may_load_active, report_seat_gone};
use crate::state::seats::registry;
use crate::state::special_rules::{history, limits, rules_store};

/// Returns the seat that an action suspends or expels.
pub(crate) const fn seat_suspended_or_expelled(action: &Action) -> Option<SeatId> {
    match action {
        Action::RemoveSeat { seat } => Some(*seat),
        Action::ChangeSeat {
            seat,
            standing: Some(standing),
            ..
        } if !standing.is_core() => Some(*seat),
        _ => None,
    }
}

/// Checks that an office can decide these actions now, and returns its number of places. `id` is the proposal,
/// unless it has yet to open.
#[inline(never)]
pub(crate) fn check_office_may_decide(
    storage: &dyn Storage,
    env: &Env,
    id: Option<ProposalId>,
    rule: &SpecialRule,
    actions: &[Action],
) -> Result<u32, ContractError> {
    let now = env.block.time.seconds();
    let office = limits::office_view(storage, now, rule);
    office.check(rule, actions)?;
    for action in actions {
        if let Some(seat) = seat_suspended_or_expelled(action) {
            check_office_may_remove(storage, env, id, seat)?;
        }
        for applicant in &history::applicant_identifiers(action) {
            if was_overturned_in_past_year(
                storage,
                env,
                id,
                history::latest_admission_of(storage, applicant),
            )? {
                return Err(SpecialRuleError::AdmissionOverturned.into());
            }
        }
        let adds_group = match action {
            Action::Appoint {
                seat,
                role: Some(role),
                ..
            } => {
                check_office_may_appoint(storage, env, &office.office, *seat, role)?;
                false
            }
            Action::AdmitSeat { seat } => seat.holder.is_group(),
            Action::ChangeSeat { seat, .. } => registry::load(storage, *seat)?.is_group(),
            _ => false,
        };
        // One group among the voters would put an end to elections, secret ballots and motions.
        if adds_group && registry::totals(storage).groups.seats == 0 {
            return Err(SpecialRuleError::FirstGroup.into());
        }
    }
    Ok(office.places)
}

#[inline(never)]
fn refuse_if_protected(
    is_protected: bool,
    seat: SeatId,
    why: Because,
) -> Result<(), ContractError> {
    if is_protected {
        return Err(SpecialRuleError::Protected { seat, why }.into());
    }
    Ok(())
}

fn check_office_may_appoint(
    storage: &dyn Storage,
    env: &Env,
    office: &str,
    seat: SeatId,
    role: &String,
) -> Result<(), ContractError> {
    let now = env.block.time.seconds();
    let past = history::load_seat_history(storage, seat);
    refuse_if_protected(
        past.is_recalled || past.retired_from.contains(role),
        seat,
        Because::Recalled,
    )?;
    let roster = Roster::load(storage, Some(role));
    if role == office {
        return check_office_may_fill_place(
            &roster,
            &appointments::load_role(storage, role)?,
            seat,
            now,
        );
    }
    // A new term would turn the members' vote on a successor into a recall.
    let is_contested = roster.is_held_by(seat, now)
        && !history::unfinished_history_and_last_deadline(storage, env, role)?
            .0
            .tracked
            .is_empty();
    refuse_if_protected(is_contested, seat, Because::InOffice)
}

fn check_office_may_remove(
    storage: &dyn Storage,
    env: &Env,
    id: Option<ProposalId>,
    seat: SeatId,
) -> Result<(), ContractError> {
    let now = env.block.time.seconds();
    let tellers = settings::load(storage).tellers;
    let serves = tellers.is_some_and(|tellers| tellers.seats.contains(&seat))
        || !history::roles_held_by(storage, now, seat).is_empty()
        || Roster::load(storage, None).is_held_by(seat, now);
    refuse_if_protected(serves, seat, Because::OfficerOrTeller)?;
    let latest = history::load_seat_history(storage, seat).removal;
    let has_won = was_overturned_in_past_year(storage, env, id, latest)?;
    refuse_if_protected(has_won, seat, Because::WonAppeal)
}

/// Whether the members overturned an office's latest decision about a person in the past year. Fails if that decision is
/// unfinished, because one appeal must be enough.
#[inline(never)]
fn was_overturned_in_past_year(
    storage: &dyn Storage,
    env: &Env,
    id: Option<ProposalId>,
    latest: Option<ProposalId>,
) -> Result<bool, ContractError> {
    let Some(other) = latest.filter(|_| latest != id) else {
        return Ok(false);
    };
    let proposal = proposal_store::load(storage, other)?;
    let status = assess(storage, env, &proposal)?.status;
    let is_over = status.is_final()
        || status == Status::ExecutionFailed
        || is_office_proposal_outdated(storage, other, &proposal);
    if !is_over {
        return Err(SpecialRuleError::Pending { proposal: other }.into());
    }
    let has_won = status == Status::Rescinded || appeals::is_overturned(storage, env, &proposal)?;
    Ok(has_won && env.block.time.seconds() < YEAR.after(proposal.opened_at()))
}

/// An office neither extends its holders' terms, nor replaces those who hold over.
#[inline(never)]
fn check_office_may_fill_place(
    roster: &Roster,
    role: &Role,
    seat: SeatId,
    now: u64,
) -> Result<(), ContractError> {
    refuse_if_protected(roster.is_held_by(seat, now), seat, Because::InOffice)?;
    if roster.count_holders_except(None, now) < role.places as usize {
        return Ok(());
    }
    Err(RoleError::Full {
        role: role.name.clone(),
        places: role.places,
    }
    .into())
}

/// Whether an office's proposal is older than the members' latest change to its holders, or to the rules. An admission
/// outlasts an election, because the members can appeal against it.
#[inline(never)]
pub(crate) fn is_office_proposal_outdated(
    storage: &dyn Storage,
    id: ProposalId,
    proposal: &Proposal,
) -> bool {
    let Some(office) = proposal.deciding_office() else {
        return false;
    };
    let history = history::load_role_history(storage, office);
    id <= history.changed_after
        || charter_in_force(storage).0 != proposal.charter_version()
        || (id <= history.seated_after && !only_admits(&proposal_store::actions(storage, id)))
}

fn only_admits(actions: &[Action]) -> bool {
    let admits = |action| matches!(Topic::of(action), Some(Topic::Admit));
    !actions.is_empty() && actions.iter().all(admits)
}

/// Checks a decision again before its execution, if an office made it, and returns the office's rule.
#[inline(never)]
pub(crate) fn recheck_office_decision(
    storage: &dyn Storage,
    env: &Env,
    id: ProposalId,
    proposal: &Proposal,
    actions: &[Action],
) -> Result<Option<SpecialRule>, ContractError> {
    let (Some(_), Some(name)) = (proposal.deciding_office(), proposal.chosen_rule()) else {
        return Ok(None);
    };
    let mut rules = rules_store::load(storage)?.rules;
    match rules.iter().position(|rule| rule.name == name) {
        Some(index) if !is_office_proposal_outdated(storage, id, proposal) => {
            let rule = rules.swap_remove(index);
            check_office_may_decide(storage, env, Some(id), &rule, actions)?;
            Ok(Some(rule))
        }
        _ => Err(SpecialRuleError::Outdated.into()),
    }
}

/// Action: an office appoints an officer, or fills its own vacancy. Neither counts as chosen by the members.
#[inline(never)]
pub(crate) fn appoint_by_office(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    office: &str,
    seat: SeatId,
    name: &str,
) -> Result<Response, ContractError> {
    if may_load_active(storage, seat)?.is_none() {
        return Ok(report_seat_gone(response, seat));
    }
    appointments::check_active_personal_seat(storage, seat)?;
    let now = env.block.time.seconds();
    let mut role = appointments::load_role(storage, name)?;
    let mut roster = Roster::load(storage, Some(name));
    if name == office {
        check_office_may_fill_place(&roster, &role, seat, now)?;
        roster.mark_interim(seat);
        role.term = Some(role.term.unwrap_or(YEAR).min(YEAR));
    }
    appointments::check_free_place(&roster, &role, Some(seat), now)?;
    appointments::install_holder_for_one_term(storage, env, response, &role, roster, seat, true)
}
