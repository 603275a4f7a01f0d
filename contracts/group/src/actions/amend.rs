//! Amends a blocked proposal. The new version replaces it, and has the same procedure and electorate.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage};
use folkmoot_rules::{Rule, Status, Tally};

use crate::action::{Action, Bill};
use crate::actions::action_list::check_actions;
use crate::actions::propose::{seats_with_binding_block, select_procedure, stages_after_amendment};
use crate::actions::{apply, motion_amendments, preflight};
use crate::error::{BylawsError, ContractError, HouseError, ProposalError, SpecialRuleError};
use crate::events::Event;
use crate::joint_voting::parties;
use crate::limits::MAX_VERSIONS;
use crate::msg::{ProposalId, ProposalSpec};
use crate::optimistic_approval::{repeats, veto};
use crate::proposals::procedure::SelectedProcedure;
use crate::proposals::proposer::{check_is_proposer, check_may_amend};
use crate::proposals::special_rule::RuleSelection;
use crate::proposals::{formalities, newcomers};
use crate::state::checks::check_title;
use crate::state::joint_books::payments;
use crate::state::lifecycle::group::Group;
use crate::state::permission::Caller;
use crate::state::proposals::content::{hash_content, to_stored_text};
use crate::state::proposals::proposal::{Contested, Proposal, StoredOrigin, StoredText};
use crate::state::proposals::special::applied;
use crate::state::proposals::status::{Assessment, assess};
use crate::state::proposals::versions::PastVersion;
use crate::state::proposals::{proposal_store, versions};
use crate::state::response::Response;

/// Message: replaces a blocked proposal with a new version during the resolving phase. All ballots lapse, group seats
/// must be asked again, and the round restarts with its full period.
///
/// # Errors
/// The sender is not the proposer, the proposal is not in the resolving phase or has reached its version limit, or the
/// new version falls under another procedure.
#[inline(never)]
pub fn amend_and_restart_vote(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    id: ProposalId,
    spec: ProposalSpec,
) -> Result<Response, ContractError> {
    let group = Group::require_active_and_seal(&mut deps, env)?;
    let mut proposal = proposal_store::load(deps.storage, id)?;
    let index = check_amendable(id, &proposal)?;
    check_is_proposer(&proposal, info, &caller)?;
    let assessment = assess(deps.storage, env, &proposal)?;
    check_resolving_not_motion_amendment(deps.storage, id, &assessment)?;
    check_title(&spec.title)?;
    let bill = Bill::of(&spec.actions)?;
    check_actions(deps.as_ref(), env, &spec.actions)?;
    check_opens_no_new_cycle(deps.storage, id, &spec.actions)?;
    // A new version could do anything, and the silent seats would have no vote on it.
    if spec.parties != proposal.parties || !proposal.groups_excluded_for_silence().is_empty() {
        return Err(ProposalError::OtherParties { proposal: id }.into());
    }
    parties::check_actions_concern_only_parties(deps.storage, &proposal.parties, &spec.actions)?;
    let mut warnings =
        apply::preflight_warnings(deps.as_ref(), env, &proposal.parties, &spec.actions)?;
    let storage = deps.storage;
    let actions = &spec.actions;
    let mut selected = select_procedure(storage, env, Some(proposal.charter), actions, &bill)?;
    if (selected.version, selected.index) != (proposal.charter, index)
        || selected.combined_with != proposal.combined_with
    {
        return Err(ProposalError::OtherProcedure {
            old: assessment.terms.name,
            new: selected.procedure.name,
        }
        .into());
    }
    reapply_special_rules(
        storage,
        env,
        &caller,
        id,
        &mut proposal,
        &spec,
        &mut selected,
    )?;
    check_may_amend(storage, env, &caller, &selected.procedure, actions)?;
    check_not_a_veto(storage, id, actions)?;
    formalities::check_amendment_keeps_formalities(storage, id, &proposal, actions)?;
    let path = stages_after_amendment(storage, &selected, actions, &bill);
    proposal.path = selected.stages_with_adjusted_delays(path, actions);
    archive_current_version(storage, id, &proposal, &assessment);
    let text = to_stored_text(spec.text)?;
    proposal.title = spec.title;
    let rule = &assessment.terms.round.rule;
    advance_version(storage, &mut proposal, rule, text.as_ref(), actions)?;
    restart_round(&mut proposal, env, &assessment);
    proposal.deadline = group.cap_at_sunset(proposal.deadline);
    proposal_store::save_version_and_clear_content(storage, id, &proposal);
    proposal_store::save_content(storage, id, text.as_ref(), actions);
    applied::track_affected_seats_and_roles(storage, env, id, &proposal, actions)?;
    repeats::warn_of_veto(storage, &proposal, actions, &mut warnings)?;
    payments::index_if_joint_payment(storage, env, id, actions)?;
    let response = amended_response(id, &proposal);
    Ok(preflight::add_warnings(response, id, &warnings))
}

fn amended_response(id: ProposalId, proposal: &Proposal) -> Response {
    Response::new().add_event(Event::ProposalAmended {
        proposal: id,
        version: proposal.version,
        deadline: proposal.deadline,
        content_hash: &proposal.content_hash.to_string(),
    })
}

/// A veto's target and the length of its hold were fixed when it opened.
fn check_not_a_veto(
    storage: &dyn Storage,
    id: ProposalId,
    new_actions: &[Action],
) -> Result<(), ContractError> {
    if veto::is_veto(storage, id) || veto::contains_veto(new_actions) {
        return Err(HouseError::VetoStands { proposal: id }.into());
    }
    Ok(())
}

/// Raises the version, and updates the fields that depend on the content. The proposal must already have its new title.
fn advance_version(
    storage: &dyn Storage,
    proposal: &mut Proposal,
    rule: &Rule,
    text: Option<&StoredText>,
    actions: &[Action],
) -> Result<(), ContractError> {
    proposal.version = proposal.version.saturating_add(1);
    proposal.content_hash = hash_content(proposal.version, &proposal.title, text, actions)?;
    proposal.concerned = seats_with_binding_block(rule, actions);
    proposal.acts = !actions.is_empty();
    proposal.newcomers_from = newcomers::first_expected_seat_id(storage, actions);
    Ok(())
}

/// Checks that a new version needs the same vote under the special rules, and is within an office's limits.
fn reapply_special_rules(
    storage: &dyn Storage,
    env: &Env,
    caller: &Caller,
    id: ProposalId,
    proposal: &mut Proposal,
    spec: &ProposalSpec,
    selected: &mut SelectedProcedure,
) -> Result<(), ContractError> {
    let before = match &proposal.special {
        Some(applied) => applied.round.clone(),
        None => selected.round.clone(),
    };
    let request = RuleSelection {
        storage,
        env,
        caller,
        spec,
        chosen: proposal.chosen_rule(),
        height: proposal.opened_height,
        id: Some(id),
        may_be_handover: proposal.is_handover,
    };
    request.adapt_procedure_to_special_rules(selected)?;
    if selected.round != before {
        return Err(SpecialRuleError::OtherRules.into());
    }
    proposal.special = selected.applied.take();
    proposal.is_handover = selected.is_handover;
    Ok(())
}

/// Checks that the proposal is in its resolving phase, and is not an amendment to a motion. A later version of such an
/// amendment could go beyond its motion.
fn check_resolving_not_motion_amendment(
    storage: &dyn Storage,
    id: ProposalId,
    assessment: &Assessment,
) -> Result<(), ContractError> {
    if !matches!(assessment.status, Status::Resolving { .. }) {
        return Err(ProposalError::NotResolving {
            proposal: id,
            status: assessment.status.as_str(),
        }
        .into());
    }
    if motion_amendments::contains_amendment(&proposal_store::actions(storage, id)) {
        return Err(BylawsError::AmendmentAlone.into());
    }
    Ok(())
}

/// Checks that the proposal can have another version, and returns the index of its procedure.
const fn check_amendable(id: ProposalId, proposal: &Proposal) -> Result<u32, ProposalError> {
    let (StoredOrigin::Own { procedure, .. } | StoredOrigin::Outside { procedure, .. }) =
        proposal.origin
    else {
        return Err(ProposalError::Mirror { proposal: id });
    };
    if proposal.version >= MAX_VERSIONS {
        return Err(ProposalError::LastVersion {
            proposal: id,
            limit: MAX_VERSIONS,
        });
    }
    Ok(procedure)
}

/// Rejects a version that opens a cycle which the previous version did not. Pledges give weight only if made before the
/// cycle was known to be coming.
fn check_opens_no_new_cycle(
    storage: &dyn Storage,
    proposal: ProposalId,
    actions: &[Action],
) -> Result<(), ContractError> {
    let before = proposal_store::actions(storage, proposal);
    for action in actions {
        let Action::OpenCycle { denom, .. } = action else {
            continue;
        };
        let opens = |candidate: &Action| matches!(candidate, Action::OpenCycle { denom: other, .. } if other == denom);
        if !before.iter().any(opens) {
            let denom = denom.clone();
            return Err(ProposalError::OtherCycle { proposal, denom }.into());
        }
    }
    Ok(())
}

fn archive_current_version(
    storage: &mut dyn Storage,
    id: ProposalId,
    proposal: &Proposal,
    assessment: &Assessment,
) {
    let seats = &assessment.tally.seats;
    let count = |seats: u128| u32::try_from(seats).unwrap_or(u32::MAX);
    let past = PastVersion {
        title: proposal.title.clone(),
        content_hash: proposal.content_hash,
        opened_at: proposal.opened_at,
        deadline: proposal.contested.closed_at.unwrap_or(proposal.deadline),
        seats: [
            count(seats.yes),
            count(seats.abstain),
            count(seats.stand_aside),
            count(seats.block),
            count(seats.not_cast),
        ],
    };
    versions::save(storage, id, proposal.version, &past);
}

/// Restarts the round with a full period, no ballots and no groups asked.
fn restart_round(proposal: &mut Proposal, env: &Env, assessment: &Assessment) {
    let begins = env.block.time.seconds();
    proposal.opened_at = begins;
    proposal.deadline = assessment.terms.round.period.after(begins);
    proposal.tally = Tally::default();
    proposal.contested = Contested::default();
    proposal.progress.asked = folkmoot_rules::Electorate::default();
}
