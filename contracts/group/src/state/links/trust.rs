//! Decides which contracts this group may link with or call.

use cosmwasm_std::{Deps, Env, Storage};
use folkmoot_wire::{Tree, from_json};

use crate::error::{Because, ContractError, LinkError};
use crate::msg::ExecuteMsg;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::links::uplinks;
use crate::state::optimistic_approval::review_store;
use crate::state::permission::Permission;
use crate::state::querier;
use crate::state::querier::ContractInfo;
use crate::state::seats::registry::find_seat;

/// Checks on chain that a contract runs trusted code and has no outside admin.
pub(crate) fn check_trusted(deps: Deps, env: &Env, address: &str) -> Result<(), ContractError> {
    let info = contract_info(deps, address)?;
    if let Some(admin) = info.admin.filter(|admin| admin.as_str() != address) {
        return Err(LinkError::Unsealed {
            address: address.into(),
            admin: admin.into(),
        }
        .into());
    }
    let own = querier::contract_info(&deps.querier, &env.contract.address)?;
    if info.code_id == own.code_id {
        return Ok(());
    }
    let checksum = querier::code_checksum(&deps.querier, info.code_id)?;
    let own_checksum = querier::code_checksum(&deps.querier, own.code_id)?;
    let (_, charter) = charter_in_force(deps.storage);
    let trusted = &charter.spec().trusted_code;
    if checksum == own_checksum || trusted.contains(&checksum) {
        return Ok(());
    }
    Err(LinkError::Code {
        address: address.into(),
        checksum: checksum.to_hex(),
    }
    .into())
}

/// Checks on chain that a contract exists at an address.
pub(crate) fn check_contract_exists(deps: Deps, address: &str) -> Result<(), ContractError> {
    contract_info(deps, address)?;
    Ok(())
}

pub(crate) fn contract_info(deps: Deps, address: &str) -> Result<ContractInfo, LinkError> {
    let info = querier::contract_info(&deps.querier, address);
    info.map_err(|_| LinkError::NotAContract {
        address: address.into(),
    })
}

/// Whether the group is a parent, an overseer or a reviewed group of this one. Offers count too.
pub(crate) fn has_parent_or_review_link(storage: &dyn Storage, group: &str) -> bool {
    uplinks::load(storage, group).is_some()
        || review_store::load_overseer(storage, group).is_some()
        || review_store::load_reviewed(storage, group).is_some()
}

/// Returns the reason why a call action may not send this message to this contract, if there is one. Groups can trust
/// each other's messages only because nothing but their own code sends them.
pub(crate) fn forbidden_call_reason(
    deps: Deps,
    env: &Env,
    contract: &str,
    msg: &[u8],
) -> Option<Because> {
    let group_msg = from_json::<ExecuteMsg>(msg);
    let seat = find_seat(deps.storage, contract);
    let is_member_group = seat.is_some_and(|(_, seat)| seat.is_group());
    if contract == env.contract.address.as_str() {
        Some(Because::ThisGroup)
    } else if is_member_group || has_parent_or_review_link(deps.storage, contract) {
        Some(Because::LinkedGroup)
    } else if is_ballot_box_message(msg)
        || group_msg.is_ok_and(|group_msg| group_msg.permission() == Permission::OtherGroup)
    {
        Some(Because::ReservedMessage)
    } else {
        None
    }
}

/// A ballot box believes what the group forwards, so a decision that could send this message could forge ballots.
fn is_ballot_box_message(msg: &[u8]) -> bool {
    matches!(&Tree::parse(msg), Ok(Tree::Object(fields)) if fields.iter().any(|(name, _)| name == "forward_requests"))
}
