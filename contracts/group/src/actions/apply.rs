//! Predicts the obstacles to each action, and executes it.

use cosmwasm_std::{Deps, DepsMut, Env};

use crate::action::Action;
use crate::actions::amend_charter;
use crate::actions::motion_amendments;
use crate::actions::preflight::{Obstacle, Preflight, PreflightResult, permanent_obstacle};
use crate::actions::validation::check_action;
use crate::bylaws::seating;
use crate::documents::adopting;
use crate::error::ContractError;
use crate::joint_books;
use crate::joint_books::{entries, partner, shares};
use crate::joint_voting::upstream;
use crate::lifecycle::create_subgroup;
use crate::links::{member_groups, overseers};
use crate::msg::{ProposalId, SeatId, Warning};
use crate::optimistic_approval::{concerns, veto};
use crate::proposals::calls::{call_contract, upgrade_code};
use crate::proposals::rescind::rescind;
use crate::recovery::{finish, start};
use crate::roles::invited;
use crate::seats::{invitations, membership};
use crate::state::bylaws::settings;
use crate::state::charter::merging::merge_changes_into_full_action;
use crate::state::proposals::motions::records;
use crate::state::proposals::proposal_store;
use crate::state::response::Response;
use crate::state::roles::appointments;
use crate::state::special_rules::powers;
use crate::treasury::{book_stakes, cancelling, funds, staking};

/// Predicts obstacles for a new proposal, and returns the temporary ones as warnings.
///
/// # Errors
/// An action could never be executed.
pub(crate) fn preflight_warnings(
    deps: Deps,
    env: &Env,
    parties: &[SeatId],
    actions: &[Action],
) -> Result<Vec<Warning>, ContractError> {
    let preflight = Preflight {
        deps,
        env,
        parties,
        actions,
    };
    let mut warnings = Vec::new();
    for obstacle in find_obstacles(&preflight) {
        match obstacle {
            (_, Obstacle::Permanent(error)) => return Err(error),
            (action, Obstacle::Temporary(what, error)) => warnings.push(Warning {
                action: u32::try_from(action).unwrap_or(u32::MAX),
                what,
                reason: error.to_string(),
            }),
        }
    }
    preflight.warn_of_removed_seats_money(&mut warnings)?;
    Ok(warnings)
}

/// Describes the obstacle to the first action that can't be executed now.
pub(crate) fn describe_first_obstacle(
    deps: Deps,
    env: &Env,
    parties: &[SeatId],
    actions: &[Action],
) -> Option<String> {
    let preflight = Preflight {
        deps,
        env,
        parties,
        actions,
    };
    let mut obstacles = find_obstacles(&preflight);
    obstacles.sort_by_key(|(action, _)| *action);
    let first = obstacles.into_iter().next();
    first.map(|(_, Obstacle::Permanent(error) | Obstacle::Temporary(_, error))| error.to_string())
}

fn find_obstacles(preflight: &Preflight<'_>) -> Vec<(usize, Obstacle)> {
    let mut obstacles = Vec::new();
    for (index, action) in preflight.actions.iter().enumerate() {
        if let Err(obstacle) = preflight_action(preflight, index, action) {
            obstacles.push((index, obstacle));
        }
    }
    if let Err(obstacle) = preflight.check_common_fund_covers_all() {
        obstacles.push(obstacle);
    }
    obstacles
}

/// Checks one action against the current state.
fn preflight_action(preflight: &Preflight<'_>, index: usize, action: &Action) -> PreflightResult {
    match action {
        Action::Spend { amount, cycle, .. } => {
            preflight.check_cycle_pool_covers(index, amount, *cycle)
        }
        Action::Contribute {
            group,
            amount,
            cycle,
        } => {
            if !Action::funds_new_subgroup(preflight.actions) {
                preflight.check_budget_goes_to_subgroup(group, amount)?;
                preflight.check_group_is_trusted(group)?;
            }
            preflight.check_cycle_pool_covers(index, amount, *cycle)
        }
        Action::Stake { group, .. }
        | Action::Pledge { group, .. }
        | Action::TakeStake { group, .. }
        | Action::WithdrawUpstream { group, .. }
        | Action::ProposeUpstream { group, .. } => preflight.check_linked_to_parent(group),
        Action::AdmitSeat { seat } => preflight.check_admission(index, seat),
        Action::RemoveSeat { seat } => preflight
            .load_seat_unless_new_or_ended(index, *seat)
            .map(|_| ()),
        Action::ChangeSeat { .. } => preflight.check_seat_change(index, action),
        Action::RecoverSeat { seat, wallet } => {
            preflight.check_recovery_wallet(*seat, wallet).map(drop)
        }
        Action::SettleRecovery { seat, wallet } => {
            preflight.check_recovery_settlement(*seat, wallet.as_ref())
        }
        Action::Appoint {
            seat,
            role,
            apprentice,
        } => preflight.check_appointment(index, *seat, role.as_deref(), *apprentice),
        Action::Release { seat, role } => {
            preflight.check_seat_can_hold_role(index, *seat, role.as_deref())
        }
        Action::Join { group, lead_time } => preflight.check_can_join(index, group, *lead_time),
        Action::AppointHouse { group, .. } | Action::BecomeHouse { group, .. } => {
            preflight.check_new_review_link(index, group, action)
        }
        Action::AmendCharter { version, charter } => {
            preflight.check_charter_amendment(index, *version, charter)
        }
        Action::ChangeRules { .. } | Action::ChangeBylaws(_) => {
            check_action(preflight.deps, preflight.env, preflight.actions, action)
                .map_err(permanent_obstacle)?;
            let replacement = merge_changes_into_full_action(preflight.deps.storage, action)
                .map_err(permanent_obstacle)?;
            replacement.map_or(Ok(()), |replacement| {
                preflight_action(preflight, index, &replacement)
            })
        }
        Action::OpenCycle { denom, ends_at } => {
            preflight.check_cycle_can_open(index, denom, *ends_at)
        }
        Action::AcceptStake(stake) => preflight.check_stake_acceptance(stake),
        Action::CancelPayment(cancellation) => preflight.check_payment_cancellation(cancellation),
        Action::Upgrade { code_id } => preflight.check_upgrade(*code_id),
        Action::Call { contract, msg, .. } => preflight.check_contract_call(contract, msg),
        Action::AdoptDocument(document) => preflight.check_document_adoption(document),
        Action::PayShare { group, amount } => preflight.check_share_payment(index, group, amount),
        Action::StartBooks(_)
        | Action::RequestShares { .. }
        | Action::ConfirmEntry(_)
        | Action::CloseVenture {} => preflight.check_joint_books_action(index, action),
        Action::AdoptBylaws(bylaws) => {
            settings::check_bylaws(preflight.deps, bylaws).map_err(Obstacle::Permanent)
        }
        Action::AppointTellers(tellers) => {
            settings::check_tellers(preflight.deps.storage, tellers).map_err(Obstacle::Permanent)
        }
        Action::AppointInvited { role, .. } => preflight.check_reservation(index, role),
        Action::WithdrawObjection { mirror } => {
            upstream::withdraw_objection(preflight.deps, *mirror)
                .map(drop)
                .map_err(Obstacle::Permanent)
        }
        Action::Elect(election) => preflight.check_role_exists(&election.role),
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

pub(crate) fn execute_action(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    id: ProposalId,
    action_index: u8,
    action: Action,
) -> Result<Response, ContractError> {
    match action {
        Action::Spend { to, amount, cycle } => {
            funds::spend_from_fund_or_pool(deps, env, response, &to, amount, cycle)
        }
        Action::Contribute {
            group,
            amount,
            cycle,
        } => funds::contribute_to_group(deps, env, response, &group, amount, cycle),
        Action::AdmitSeat { seat } => membership::admit(deps, env, response, seat),
        Action::RemoveSeat { seat } => membership::remove(deps, env, response, seat),
        Action::Invite(spec) => invitations::create_approved_batch(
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
            membership::change_seat(deps, env, response, change)
        }
        Action::RecoverSeat { seat, wallet } => {
            start::start_by_decision(deps, env, response, id, seat, wallet)
        }
        Action::SettleRecovery { seat, wallet } => {
            finish::settle_recovery_by_decision(deps, env, response, id, seat, wallet)
        }
        Action::Join { group, lead_time } => {
            member_groups::offer_to_join_parent(deps, env, response, &group, lead_time)
        }
        Action::Leave { group } => crate::links::unlink::leave_parent(deps, response, &group),
        Action::AmendCharter { version, charter } => {
            amend_charter::amend_charter(deps, env, response, version, *charter)
        }
        Action::Appoint {
            seat,
            role,
            apprentice,
        } => {
            let proposal = proposal_store::load_without_tally(deps.storage, id)?;
            let role = role.as_deref();
            if let (Some(office), Some(role)) = (proposal.deciding_office(), role) {
                return powers::appoint_by_office(deps.storage, env, response, office, seat, role);
            }
            let opened_height = proposal.opened_height;
            appointments::appoint(deps, env, response, opened_height, seat, role, apprentice)
        }
        Action::AppointInvited { role, list, index } => {
            invited::reserve_office(deps.storage, env, response, id, role, &list, index)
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
        Action::WithdrawObjection { mirror } => {
            Ok(response.add_submessages(upstream::withdraw_objection(deps.as_ref(), mirror)?))
        }
        Action::AdoptBylaws(bylaws) => settings::adopt_bylaws(deps, response, bylaws),
        Action::ChangeRules { .. } | Action::ChangeBylaws(_) => {
            match merge_changes_into_full_action(deps.storage, &action)? {
                Some(replacement) => {
                    execute_action(deps, env, response, id, action_index, replacement)
                }
                None => Ok(response),
            }
        }
        Action::AppointTellers(tellers) => {
            settings::appoint_tellers(deps.storage, response, id, tellers)
        }
        Action::Elect(election) => {
            seating::seat_winners_and_open_runoff_if_tied(deps, env, response, id, election)
        }
        Action::AdoptDocument(spec) => adopting::adopt(deps, env, response, id, *spec),
        Action::FoundSubgroup(spec) => {
            create_subgroup::create_subgroup(deps, env, response, id, action_index, *spec)
        }
        Action::AmendMotion { motion, .. } => {
            motion_amendments::adopt_best_if_motion_is_waiting(deps.storage, env, response, motion)
        }
        Action::SetMeetingRules(rules) => {
            Ok(records::set_meeting_rules(deps.storage, response, rules))
        }
        Action::Rescind { proposal } => rescind(deps, env, response, proposal),
        Action::Stake { group, amount } => {
            staking::stake_in_parent(deps, env, response, &group, amount)
        }
        Action::Pledge { group, amount } => {
            staking::pledge_in_parent(deps, response, &group, amount)
        }
        Action::TakeStake { group, amount } => {
            staking::take_stake_from_parent(deps, response, &group, amount)
        }
        Action::OpenCycle { denom, ends_at } => {
            staking::open_cycle_and_reweigh_seats(deps, env, response, id, &denom, ends_at)
        }
        Action::AcceptStake(stake) => {
            book_stakes::accept_stake(deps.storage, env, response, id, &stake)
        }
        Action::CancelPayment(cancellation) => {
            cancelling::cancel_payment(deps.storage, response, &cancellation)
        }
        Action::PayShare { group, amount } => {
            partner::pay_share(deps, env, response, id, &group, amount)
        }
        Action::StartBooks(terms) => {
            shares::start_books_or_change_holder(deps, env, response, &terms)
        }
        Action::RequestShares { denom, shares } => {
            shares::request_shares(deps.storage, env, response, id, &denom, &shares)
        }
        Action::ConfirmEntry(entry) => entries::confirm_by_decision(deps, env, response, &entry),
        Action::CloseVenture {} => joint_books::settlement::close_venture(deps, env, response),
        Action::Upgrade { code_id } => upgrade_code(env, response, code_id),
        Action::Call {
            contract,
            msg,
            funds,
        } => call_contract(deps, env, response, &contract, msg, funds),
        Action::AppointHouse {
            group,
            response_time,
        } => overseers::ask_group_to_be_overseer(deps, env, response, &group, response_time),
        Action::DismissHouse { group } => {
            overseers::withdraw_offer_or_request_release(deps, response, &group)
        }
        Action::BecomeHouse {
            group,
            response_time,
        } => overseers::offer_to_become_house(deps, env, response, &group, response_time),
        Action::EndReview { group } => overseers::end_review_link(deps, response, &group),
        Action::AnswerConcern {
            house,
            proposal,
            seat,
            text,
        } => concerns::send_answer(deps, response, &house, proposal, seat, text),
        Action::Veto {
            group,
            proposal,
            ground,
        } => veto::send_veto_and_bar_content(deps, env, response, &group, proposal, ground),
    }
}
