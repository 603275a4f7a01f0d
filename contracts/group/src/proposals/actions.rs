//! Predicts the obstacles to each action, and executes it.

use cosmwasm_std::{Deps, DepsMut, Env, Response};

use crate::action::Action;
use crate::bylaws::{seating, settings};
use crate::charter::amending;
use crate::charter::merging::as_replacement;
use crate::documents::adopting;
use crate::error::ContractError;
use crate::joint_books;
use crate::joint_books::{entries, partner, shares};
use crate::joint_voting::upstream;
use crate::lifecycle::create_subgroup;
use crate::links::{member_groups, overseers};
use crate::msg::{ProposalId, SeatId, Warning};
use crate::optimistic_approval::{concerns, veto};
use crate::proposals::calls::{call, upgrade};
use crate::proposals::motions::{amendments, records};
use crate::proposals::preflight::{Obstacle, Outlook, Seen, never};
use crate::proposals::proposal_store;
use crate::proposals::rescind::rescind;
use crate::proposals::validation::check_action;
use crate::recovery::{finish, start};
use crate::roles::appointments;
use crate::seats::{invitations, membership};
use crate::special_rules::powers;
use crate::treasury::{book_stakes, cancelling, funds, staking};

/// Predicts obstacles for a new proposal, and returns the temporary ones as warnings.
///
/// # Errors
/// An action could never be executed.
pub(crate) fn warnings(
    deps: Deps,
    env: &Env,
    parties: &[SeatId],
    actions: &[Action],
) -> Result<Vec<Warning>, ContractError> {
    let outlook = Outlook {
        deps,
        env,
        parties,
        actions,
    };
    let mut warnings = Vec::new();
    for obstacle in obstacles(&outlook) {
        match obstacle {
            (_, Obstacle::Never(error)) => return Err(error),
            (action, Obstacle::Today(what, error)) => warnings.push(Warning {
                action: u32::try_from(action).unwrap_or(u32::MAX),
                what,
                reason: error.to_string(),
            }),
        }
    }
    outlook.warn_of_stakes(&mut warnings)?;
    Ok(warnings)
}

/// Describes the obstacle to the first action that can't be executed now.
pub(crate) fn obstacle(
    deps: Deps,
    env: &Env,
    parties: &[SeatId],
    actions: &[Action],
) -> Option<String> {
    let outlook = Outlook {
        deps,
        env,
        parties,
        actions,
    };
    let mut found = obstacles(&outlook);
    found.sort_by_key(|(action, _)| *action);
    let first = found.into_iter().next();
    first.map(|(_, Obstacle::Never(error) | Obstacle::Today(_, error))| error.to_string())
}

fn obstacles(outlook: &Outlook<'_>) -> Vec<(usize, Obstacle)> {
    let mut found = Vec::new();
    for (place, action) in outlook.actions.iter().enumerate() {
        if let Err(obstacle) = look(outlook, place, action) {
            found.push((place, obstacle));
        }
    }
    if let Err(obstacle) = outlook.funds() {
        found.push(obstacle);
    }
    found
}

/// Checks one action against the current state.
fn look(outlook: &Outlook<'_>, place: usize, action: &Action) -> Seen {
    match action {
        Action::Spend { amount, cycle, .. } => outlook.pool(place, amount, *cycle),
        Action::Contribute {
            group,
            amount,
            cycle,
        } => {
            if !Action::funds_new_subgroup(outlook.actions) {
                outlook.budget(group, amount)?;
                outlook.trusted(group)?;
            }
            outlook.pool(place, amount, *cycle)
        }
        Action::Stake { group, .. }
        | Action::Pledge { group, .. }
        | Action::TakeStake { group, .. }
        | Action::WithdrawUpstream { group, .. }
        | Action::ProposeUpstream { group, .. } => outlook.above(group),
        Action::AdmitSeat { seat } => outlook.admission(place, seat),
        Action::RemoveSeat { seat } => outlook.seat(place, *seat).map(|_| ()),
        Action::ChangeSeat { .. } => outlook.change(place, action),
        Action::RecoverSeat { seat, wallet } => outlook.recovery(*seat, wallet).map(drop),
        Action::SettleRecovery { seat, wallet } => outlook.settlement(*seat, wallet.as_ref()),
        Action::Appoint {
            seat,
            role,
            apprentice,
        } => outlook.appointment(place, *seat, role.as_deref(), *apprentice),
        Action::Release { seat, role } => outlook.office(place, *seat, role.as_deref()),
        Action::Join { group, lead_time } => outlook.join(place, group, *lead_time),
        Action::AppointHouse { group, .. } | Action::BecomeHouse { group, .. } => {
            outlook.house(place, group, action)
        }
        Action::AmendCharter { version, charter } => outlook.charter(place, *version, charter),
        Action::ChangeRules { .. } | Action::ChangeBylaws(_) => {
            check_action(outlook.deps, outlook.env, outlook.actions, action).map_err(never)?;
            let replacement = as_replacement(outlook.deps.storage, action).map_err(never)?;
            replacement.map_or(Ok(()), |replacement| look(outlook, place, &replacement))
        }
        Action::OpenCycle { denom, ends_at } => outlook.cycle(place, denom, *ends_at),
        Action::AcceptStake(stake) => outlook.stake(stake),
        Action::CancelPayment(cancellation) => outlook.cancellation(cancellation),
        Action::Upgrade { code_id } => outlook.code(*code_id),
        Action::Call { contract, msg, .. } => outlook.call(contract, msg),
        Action::AdoptDocument(document) => outlook.document(document),
        Action::PayShare { group, amount } => outlook.share(place, group, amount),
        Action::StartBooks(_)
        | Action::RequestShares { .. }
        | Action::ConfirmEntry(_)
        | Action::CloseVenture {} => outlook.joint_books(place, action),
        Action::AdoptBylaws(bylaws) => {
            settings::check(outlook.deps, bylaws).map_err(Obstacle::Never)
        }
        Action::AppointTellers(tellers) => {
            settings::check_tellers(outlook.deps.storage, tellers).map_err(Obstacle::Never)
        }
        Action::Elect(election) => outlook.role(&election.role),
        // These are checked when the proposal opens. Only a lack of funds could stop them later.
        Action::FoundSubgroup(_)
        | Action::Invite(_)
        | Action::CancelInvitations { .. }
        | Action::Rescind { .. }
        | Action::AmendMotion { .. }
        | Action::SetMeetingRules(_)
        | Action::Veto { .. }
        | Action::Leave { .. }
        | Action::DismissHouse { .. }
        | Action::EndReview { .. }
        | Action::AnswerConcern { .. } => Ok(()),
    }
}

pub(crate) fn perform(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    place: (ProposalId, u8),
    action: Action,
) -> Result<Response, ContractError> {
    match action {
        Action::Spend { to, amount, cycle } => {
            funds::spend(deps, env, response, &to, amount, cycle)
        }
        Action::Contribute {
            group,
            amount,
            cycle,
        } => funds::give(deps, env, response, &group, amount, cycle),
        Action::AdmitSeat { seat } => membership::admit(deps, env, response, seat),
        Action::RemoveSeat { seat } => membership::remove(deps, env, response, seat),
        Action::Invite(spec) => invitations::approve(
            deps.storage,
            env,
            response,
            spec,
            invitations::Approval::Decision,
        ),
        Action::CancelInvitations { batch } => {
            invitations::cancel(deps.storage, env, response, batch)
        }
        Action::ChangeSeat {
            seat,
            revision,
            name,
            standing,
            holder,
            weight,
        } => {
            let change = membership::Change {
                seat,
                revision,
                name,
                standing,
                holder,
                weight,
            };
            membership::change(deps, env, response, change)
        }
        Action::RecoverSeat { seat, wallet } => {
            start::by_decision(deps, env, response, place.0, (seat, wallet))
        }
        Action::SettleRecovery { seat, wallet } => {
            finish::settle(deps, env, response, place.0, (seat, wallet))
        }
        Action::Join { group, lead_time } => {
            member_groups::join(deps, env, response, &group, lead_time)
        }
        Action::Leave { group } => crate::links::unlink::leave(deps, response, &group),
        Action::AmendCharter { version, charter } => {
            amending::amend_charter(deps, env, response, version, *charter)
        }
        Action::Appoint {
            seat,
            role,
            apprentice,
        } => {
            let proposal = proposal_store::load_record(deps.storage, place.0)?;
            let role = role.as_deref();
            if let (Some(office), Some(role)) = (proposal.office(), role) {
                return powers::appoint(deps.storage, env, response, office, seat, role);
            }
            let opened_height = proposal.opened_height;
            appointments::appoint(deps, env, response, opened_height, seat, role, apprentice)
        }
        Action::Release { seat, role } => {
            appointments::release(deps, env, response, seat, role.as_deref())
        }
        Action::ProposeUpstream { group, proposal } => {
            let msg = upstream::propose_by_decision(deps.as_ref(), &group, *proposal)?;
            Ok(response.add_submessage(msg))
        }
        Action::WithdrawUpstream { group, proposal } => {
            let msg = upstream::withdraw_by_decision(deps, &group, proposal)?;
            Ok(response.add_submessages(msg))
        }
        Action::AdoptBylaws(bylaws) => settings::adopt(deps, response, bylaws),
        Action::ChangeRules { .. } | Action::ChangeBylaws(_) => {
            match as_replacement(deps.storage, &action)? {
                Some(replacement) => perform(deps, env, response, place, replacement),
                None => Ok(response),
            }
        }
        Action::AppointTellers(tellers) => {
            settings::appoint_tellers(deps.storage, response, place.0, tellers)
        }
        Action::Elect(election) => seating::perform(deps, env, response, place.0, election),
        Action::AdoptDocument(spec) => adopting::adopt(deps, env, response, place.0, *spec),
        Action::FoundSubgroup(spec) => create_subgroup::found(deps, env, response, place, *spec),
        Action::AmendMotion { motion, .. } => {
            amendments::execute(deps.storage, env, response, motion)
        }
        Action::SetMeetingRules(rules) => records::set_rules(deps.storage, response, rules),
        Action::Rescind { proposal } => rescind(deps, env, response, proposal),
        Action::Stake { group, amount } => {
            staking::stake_above(deps, env, response, &group, amount)
        }
        Action::Pledge { group, amount } => staking::pledge_above(deps, response, &group, amount),
        Action::TakeStake { group, amount } => {
            staking::take_stake_above(deps, response, &group, amount)
        }
        Action::OpenCycle { denom, ends_at } => {
            staking::open_cycle(deps, env, response, place.0, (&denom, ends_at))
        }
        Action::AcceptStake(stake) => {
            book_stakes::accept(deps.storage, env, response, place.0, &stake)
        }
        Action::CancelPayment(cancellation) => {
            cancelling::cancel(deps.storage, response, &cancellation)
        }
        Action::PayShare { group, amount } => {
            partner::pay_share(deps, env, response, place.0, &group, amount)
        }
        Action::StartBooks(terms) => shares::start_books(deps, env, response, &terms),
        Action::RequestShares { denom, shares } => {
            shares::request(deps.storage, env, response, place.0, &denom, &shares)
        }
        Action::ConfirmEntry(entry) => entries::confirm_by_decision(deps, env, response, &entry),
        Action::CloseVenture {} => joint_books::settlement::close(deps, env, response),
        Action::Upgrade { code_id } => upgrade(env, response, code_id),
        Action::Call {
            contract,
            msg,
            funds,
        } => call(deps, env, response, &contract, msg, funds),
        Action::AppointHouse {
            group,
            response_time,
        } => overseers::appoint(deps, env, response, &group, response_time),
        Action::DismissHouse { group } => overseers::dismiss(deps, response, &group),
        Action::BecomeHouse {
            group,
            response_time,
        } => overseers::become_house(deps, env, response, &group, response_time),
        Action::EndReview { group } => overseers::end_review(deps, response, &group),
        Action::AnswerConcern {
            house,
            proposal,
            seat,
            text,
        } => concerns::answer(deps, response, &house, proposal, seat, text),
        Action::Veto {
            group,
            proposal,
            ground,
        } => veto::deliver(deps, env, response, &group, proposal, ground),
    }
}
