//! Queries for the group, its charter, its links to parent groups and its subgroups.

use cosmwasm_std::{Deps, Env};

use crate::error::ContractError;
use crate::msg::{CharterView, GroupView, LinkState, SubgroupView, UplinkView};
use crate::state::charter::agreed::agreed_periods;
use crate::state::charter::charter_store::{charter_in_force, charter_version};
use crate::state::lifecycle::group::Group;
use crate::state::lifecycle::subgroups;
use crate::state::lifecycle::subgroups::Subgroup;
use crate::state::lifecycle::version::stored_version;
use crate::state::links::uplinks;
use crate::state::links::uplinks::Uplink;
use crate::state::proposals::proposal_store;
use crate::state::querier;
use crate::state::seats::registry;

pub(crate) fn group(deps: Deps, env: &Env) -> GroupView {
    let group = Group::load(deps.storage);
    let totals = registry::totals(deps.storage);
    let contract = stored_version(deps.storage);
    let (charter_version, charter) = charter_in_force(deps.storage);
    GroupView {
        name: group.name,
        address: env.contract.address.to_string(),
        chain_id: env.block.chain_id.clone(),
        founder: group.founder.into(),
        founded_at: group.founded_at,
        sealed: group.sealed || has_no_outside_admin(deps, env),
        charter_version,
        electorate: totals.all,
        group_electorate: totals.groups,
        core_seats: totals.core,
        max_lead_time: agreed_periods(deps.storage).max_lead_time_below,
        lead_time: charter.spec().lead_time(),
        proposals: proposal_store::last_id(deps.storage).0,
        contract: format!("{} {}", contract.contract, contract.version),
    }
}

/// Asks the chain whether the group is sealed. The record caches the answer only once the group first acts.
fn has_no_outside_admin(deps: Deps, env: &Env) -> bool {
    let own = env.contract.address.as_str();
    querier::contract_info(&deps.querier, own)
        .is_ok_and(|info| info.admin.is_none_or(|admin| admin.as_str() == own))
}

pub(crate) fn charter(deps: Deps, version: Option<u32>) -> Result<CharterView, ContractError> {
    let stored = charter_version(deps.storage, version)?;
    Ok(CharterView {
        version: stored.number,
        since_height: stored.since_height,
        charter: stored.charter.into_spec(),
    })
}

pub(crate) fn uplinks(
    deps: Deps,
    start_after: Option<&str>,
    limit: Option<u32>,
) -> Vec<UplinkView> {
    let links = uplinks::list(deps.storage, start_after, limit);
    let view = |(group, uplink): (String, Uplink)| UplinkView {
        group,
        lead_time: uplink.lead_time,
        state: match uplink.since_height {
            Some(_) => LinkState::Linked,
            None => LinkState::Offered,
        },
        since_height: uplink.since_height,
    };
    links.into_iter().map(view).collect()
}

pub(crate) fn subgroups(
    deps: Deps,
    start_after: Option<u32>,
    limit: Option<u32>,
) -> Vec<SubgroupView> {
    let view = |(number, subgroup): (u32, Subgroup)| SubgroupView {
        number,
        group: subgroup.address,
        name: subgroup.name,
        proposal: subgroup.proposal,
        at: subgroup.at,
        height: subgroup.height,
    };
    let page = subgroups::list(deps.storage, start_after, limit);
    page.into_iter().map(view).collect()
}
