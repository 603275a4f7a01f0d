//! Validates each action when it is proposed.

use cosmwasm_std::{Deps, Env, Storage};
use folkmoot_rules::check_line;
use folkmoot_wire::Tree;

use crate::action::{Action, ActionError, Bill};
use crate::bylaws::elections;
use crate::charter::{AgreedFigures, CharterSpec};
use crate::error::{ContractError, LinkError, RoleError, SeatError};
use crate::lifecycle::create_subgroup;
use crate::msg::{ProposalSpec, SeatId};
use crate::proposals::action_checks::{
    check_action_may_target_own_group, check_actions_can_be_combined, cycle_end_error,
    validate_holder,
};
use crate::seats::invitations;
use crate::state::bylaws::{secrecy, settings};
use crate::state::charter::agreed::{agreed_periods_after_actions, check_version};
use crate::state::charter::charter_store::charter_in_force;
use crate::state::charter::merging::merge_changes_into_full_action;
use crate::state::checks::{
    ValidationContext, check_concern_text, check_lead_time, check_name, check_response_time,
    check_submitted_text, check_title, check_weight,
};
use crate::state::links::uplinks;
use crate::state::optimistic_approval::review_store;
use crate::state::proposals::motions::records;
use crate::state::roles::appointments;
use crate::state::seats::active::load_active;
use crate::state::seats::batches;
use crate::state::special_rules::rules_store;
use crate::state::treasury::{books, ledger};
use crate::treasury::cancelling;
use crate::wallet::Holder;

/// Rejects a proposed action that could never be executed. Conditions that may change are checked at execution.
/// `all` are the actions of the same proposal.
pub(crate) fn check_action(
    deps: Deps,
    env: &Env,
    all: &[Action],
    action: &Action,
) -> Result<(), ContractError> {
    check_action_against_state(deps, env, all, action)?;
    rules_store::checked_rules_after_action(deps.storage, action).map(drop)
}

/// Checks a change to named rules as the replacement that it amounts to, and any other action as it is.
fn check_action_against_state(
    deps: Deps,
    env: &Env,
    all: &[Action],
    action: &Action,
) -> Result<(), ContractError> {
    let context = ValidationContext {
        api: deps.api,
        now: env.block.time.seconds(),
        own_address: env.contract.address.as_str(),
    };
    if !(Action::funds_new_subgroup(all) && matches!(action, Action::Contribute { .. })) {
        check_action_without_state(context, action)?;
    }
    if let Some(replacement) = merge_changes_into_full_action(deps.storage, action)? {
        return check_action_against_state(deps, env, all, &replacement);
    }
    match action {
        Action::AmendCharter { version, charter } => {
            let (current, before) = charter_in_force(deps.storage);
            check_version(*version, current)?;
            charter.check(
                deps.api,
                &agreed_periods_after_actions(deps.storage, all),
                None,
            )?;
            let bylaws = settings::load(deps.storage).bylaws;
            let can_vote = |charter: &CharterSpec| {
                secrecy::check_secrecy_under_charter(deps.storage, charter, bylaws.as_ref())
            };
            if !all.iter().any(Action::changes_bylaws) && can_vote(before.spec()).is_ok() {
                can_vote(charter)?;
            }
            Ok(())
        }
        Action::Release { seat, role } => {
            if let Some(role) = role {
                appointments::check_is_holder_or_apprentice(
                    deps.storage,
                    context.now,
                    *seat,
                    role,
                )?;
            }
            check_seat_has_not_ended(deps.storage, *seat)
        }
        Action::ChangeSeat { seat, .. }
        | Action::RecoverSeat { seat, .. }
        | Action::SettleRecovery { seat, .. }
        | Action::Appoint { seat, .. }
        | Action::RemoveSeat { seat } => check_seat_has_not_ended(deps.storage, *seat),
        Action::AdoptBylaws(bylaws) => settings::check_bylaws(deps, bylaws),
        Action::AppointTellers(tellers) => settings::check_tellers(deps.storage, tellers),
        Action::Elect(election) => elections::check_election(deps.storage, context.now, election),
        Action::Invite(spec) => Ok(load_active(deps.storage, spec.inviter).map(drop)?),
        Action::CancelInvitations { batch } => batches::load(deps.storage, *batch).map(drop),
        Action::Leave { group }
        | Action::DismissHouse { group }
        | Action::EndReview { group }
        | Action::AnswerConcern { house: group, .. } => {
            check_link_exists(deps.storage, action, group)
        }
        _ => Ok(()),
    }
}

/// Runs the checks that don't depend on any group's state. This lets a member group validate an action for its parent
/// before voting to propose it. Charters are checked elsewhere, where the agreed periods are known.
fn check_action_without_state(
    context: ValidationContext<'_>,
    action: &Action,
) -> Result<(), ContractError> {
    books::check_books_not_used_as_coins(action)?;
    let address = match action {
        Action::Spend { to, .. } => to,
        Action::Join { group, lead_time } => {
            check_lead_time(*lead_time)?;
            group
        }
        Action::AppointHouse {
            group,
            response_time,
        }
        | Action::BecomeHouse {
            group,
            response_time,
        } => {
            check_response_time(*response_time)?;
            group
        }
        Action::Contribute { group, .. }
        | Action::Stake { group, .. }
        | Action::Leave { group }
        | Action::WithdrawUpstream { group, .. }
        | Action::DismissHouse { group }
        | Action::EndReview { group }
        | Action::Veto { group, .. } => group,
        Action::Pledge { group, amount } | Action::TakeStake { group, amount } => {
            if !(amount.amount.is_zero() && matches!(action, Action::Pledge { .. })) {
                ledger::nonzero_amount_of(amount)?;
            }
            group
        }
        Action::PayShare { group, amount } => {
            books::check_denom(&amount.denom)?;
            group
        }
        Action::StartBooks(terms) => return books::check_denom(&terms.denom),
        Action::RequestShares { denom, .. } => return books::check_denom(denom),
        Action::ConfirmEntry(entry) => return books::check_denom(&entry.amount.denom),
        Action::CancelPayment(cancellation) => {
            return cancelling::check_cancellation_without_state(cancellation);
        }
        Action::AcceptStake(stake) => return books::check_denom(&stake.amount.denom),
        Action::ProposeUpstream { group, proposal } => {
            check_upstream_proposal(context, group, proposal)?;
            group
        }
        Action::AnswerConcern { house, text, .. } => {
            check_concern_text(text)?;
            house
        }
        Action::Call { contract, msg, .. } => {
            Tree::parse(msg).map_err(|_| ActionError::CallMessage)?;
            contract
        }
        Action::AdmitSeat { seat } => {
            check_name("seat's name", &seat.name)?;
            check_weight(seat.weight.unwrap_or(1))?;
            if let Holder::Group { lead_time, .. } = validate_holder(context, &seat.holder)? {
                check_lead_time(lead_time)?;
            }
            return Ok(());
        }
        Action::ChangeSeat {
            name,
            holder,
            weight,
            ..
        } => {
            if let Some(weight) = weight {
                check_weight(*weight)?;
            }
            if let Some(name) = name {
                check_name("seat's name", name)?;
            }
            // A seat can't be changed to a group seat. The check that loads the seat reports that.
            if let Some(holder) = holder.as_ref().filter(|holder| !holder.is_group()) {
                validate_holder(context, holder)?;
            }
            return Ok(());
        }
        Action::Appoint {
            role: None,
            apprentice: true,
            ..
        } => {
            return Err(RoleError::Apprentices {
                role: "representatives".into(),
                limit: 0,
            }
            .into());
        }
        Action::Appoint { role, .. } | Action::Release { role, .. } => {
            return Ok(check_line("role", role.as_deref().unwrap_or_default())?);
        }
        Action::OpenCycle { denom, ends_at } => {
            check_line("denomination", denom)?;
            if *ends_at <= context.now {
                return Err(cycle_end_error(context.now, *ends_at).into());
            }
            return Ok(());
        }
        Action::RecoverSeat { wallet, .. }
        | Action::SettleRecovery {
            wallet: Some(wallet),
            ..
        } => return Ok(wallet.clone().checked(context.api).map(drop)?),
        Action::SetMeetingRules(Some(rules)) => return records::check_meeting_rules(rules),
        Action::AdoptDocument(document) => return Ok(document.check()?),
        Action::FoundSubgroup(subgroup) => {
            return create_subgroup::check_subgroup_can_be_founded(context, subgroup);
        }
        Action::Invite(spec) => return Ok(invitations::check_batch_spec(spec)?),
        Action::AppointInvited { role, .. } => return Ok(check_line("role", role)?),
        Action::Elect(election) => return Ok(check_line("role", &election.role)?),
        Action::AmendCharter { .. }
        | Action::ChangeRules { .. }
        | Action::ChangeBylaws(_)
        | Action::AdoptBylaws(_)
        | Action::AppointTellers(_)
        | Action::CancelInvitations { .. }
        | Action::RemoveSeat { .. }
        | Action::SettleRecovery { .. }
        | Action::Rescind { .. }
        | Action::AmendMotion { .. }
        | Action::WithdrawObjection { .. }
        | Action::SetMeetingRules(None)
        | Action::CloseVenture {}
        | Action::Upgrade { .. } => return Ok(()),
    };
    context.api.addr_validate(address)?;
    if address == context.own_address {
        check_action_may_target_own_group(action)
    } else {
        Ok(())
    }
}

/// Validates a proposal that is to be opened in a parent group.
fn check_upstream_proposal(
    context: ValidationContext<'_>,
    group: &str,
    proposal: &ProposalSpec,
) -> Result<(), ContractError> {
    check_title(&proposal.title)?;
    check_submitted_text(&proposal.text)?;
    Bill::of(&proposal.actions)?;
    check_actions_can_be_combined(&proposal.actions)?;
    let parent_context = ValidationContext {
        own_address: group,
        ..context
    };
    for action in &proposal.actions {
        check_action_without_state(parent_context, action)?;
        if let Action::AmendCharter { charter, .. } = action {
            charter.check(parent_context.api, &AgreedFigures::default(), None)?;
            charter.can_begin(parent_context.now, group)?;
        }
    }
    Ok(())
}

/// Rejects a seat that has ended, which is permanent. An unknown seat passes, because it may exist by the time of
/// execution.
fn check_seat_has_not_ended(storage: &dyn Storage, seat: SeatId) -> Result<(), ContractError> {
    match load_active(storage, seat) {
        Err(SeatError::Unknown { .. }) => Ok(()),
        other => Ok(other.map(drop)?),
    }
}

/// Checks that the link exists. It does no harm if the other side ends the link before execution.
fn check_link_exists(
    storage: &dyn Storage,
    action: &Action,
    group: &str,
) -> Result<(), ContractError> {
    let exists = match action {
        Action::Leave { .. } => uplinks::load(storage, group).is_some(),
        Action::DismissHouse { .. } => review_store::load_overseer(storage, group).is_some(),
        Action::EndReview { .. } => review_store::load_reviewed(storage, group).is_some(),
        Action::AnswerConcern { .. } => {
            review_store::load_agreed_overseer(storage, group).is_some()
        }
        _ => true,
    };
    if !exists {
        return Err(LinkError::None {
            group: group.into(),
        }
        .into());
    }
    Ok(())
}
