//! Lets the other seats decide a proposal that only removes silent member groups.
//!
//! Those groups are still asked, and the vote runs to its deadline, so any of their members can stop the removal by
//! casting a ballot.

use cosmwasm_std::{Deps, Env, Storage};

use crate::action::Action;
use crate::error::{ContractError, VentureError};
use crate::joint_voting::fan_out::open_mirror_msg;
use crate::joint_voting::silence::is_silent_past_limit;
use crate::msg::ProposalId;
use crate::state::proposals::proposal::Proposal;
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::assess;
use crate::state::querier;
use crate::state::response::Response;
use crate::state::seats::registry;

/// Takes the silent seats out of a new proposal's electorate, unless it has any other action. One voter always stays.
#[inline(never)]
pub(crate) fn exclude_from_electorate(
    deps: Deps,
    env: &Env,
    proposal: &mut Proposal,
    actions: &[Action],
) -> Result<(), ContractError> {
    if proposal.groups.seats == 0 {
        return Ok(());
    }
    let mut silent = Vec::new();
    for action in actions {
        match *action {
            Action::RemoveSeat { seat } if is_silent_past_limit(deps, env, seat) => {
                silent.push(seat)
            }
            _ => return Ok(()),
        }
    }
    for &id in &silent {
        let weight =
            proposal.weight_of(deps.storage, id, registry::load(deps.storage, id)?.as_ref());
        if weight == 0 || proposal.electorate.seats == 1 {
            continue;
        }
        proposal.voters.push(id);
        for total in [&mut proposal.electorate, &mut proposal.groups] {
            total.weight = total.weight.saturating_sub(weight);
            total.seats = total.seats.saturating_sub(1);
        }
    }
    Ok(())
}

/// Opens a mirror in each excluded group. They have no weight, so the fan-out asks them only if this fails.
#[inline(never)]
pub(crate) fn open_mirrors_in_silent_groups(
    storage: &dyn Storage,
    env: &Env,
    mut response: Response,
    id: ProposalId,
    proposal: &Proposal,
) -> Result<Response, ContractError> {
    for &seat in proposal.groups_excluded_for_silence() {
        let assessment = assess(storage, env, proposal)?;
        let holder = registry::load(storage, seat)?;
        response =
            response.add_submessage(open_mirror_msg(id, proposal, &assessment, seat, &holder)?);
    }
    Ok(response)
}

/// Checks, before execution, that every excluded group is still silent.
#[inline(never)]
pub(crate) fn check_groups_are_still_silent(
    deps: Deps,
    env: &Env,
    id: ProposalId,
    actions: &[Action],
) -> Result<(), ContractError> {
    let [Action::RemoveSeat { .. }, ..] = actions else {
        return Ok(());
    };
    for &seat in proposal_store::load_without_tally(deps.storage, id)?.groups_excluded_for_silence()
    {
        // A ballot counts even if nobody has rolled its mirror up in time.
        let group = registry::load(deps.storage, seat)?.keys().concat();
        let has_voted =
            querier::mirror_of(&deps.querier, &group, env.contract.address.as_str(), id)
                .and_then(|mirror| querier::has_ballots(&deps.querier, &group, mirror));
        if has_voted.unwrap_or(false) || !is_silent_past_limit(deps, env, seat) {
            return Err(VentureError::NoLongerSilent.into());
        }
    }
    Ok(())
}
