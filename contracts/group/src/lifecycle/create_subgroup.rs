//! Founds subgroups. Each subgroup is a separate contract, and is its own admin from the start.

use cosmwasm_std::{Binary, DepsMut, Env, StdError, WasmMsg, instantiate2_address};

use crate::charter::{AgreedFigures, CharterSpec};
use crate::error::{ContractError, FoundingError, SeatError, SubgroupError};
use crate::events::Event;
use crate::json::binary;
use crate::limits::MAX_SEATS_A_MESSAGE;
use crate::msg::{Height, InstantiateMsg, ProposalId, SeatId, SubgroupSpec};
use crate::state::checks::{ValidationContext, check_core_limit, check_name, check_weight};
use crate::state::lifecycle::subgroups;
use crate::state::querier;
use crate::state::response::Response;
use crate::treasury::funds;
use crate::wallet::Holder;

/// Rejects a subgroup that could never be founded, at the time it is proposed.
pub(crate) fn check_subgroup_can_be_founded(
    context: ValidationContext<'_>,
    spec: &SubgroupSpec,
) -> Result<(), ContractError> {
    check_name("group's name", &spec.name)?;
    if spec.seats.len() > MAX_SEATS_A_MESSAGE {
        return Err(FoundingError::TooManySeats {
            limit: MAX_SEATS_A_MESSAGE,
            found: spec.seats.len(),
        }
        .into());
    }
    if !spec.seats.iter().any(|seat| seat.standing.is_core()) {
        return Err(SubgroupError::NoSeat {
            name: spec.name.clone(),
        }
        .into());
    }
    let agreed = check_seats_and_collect_lead_time(context, spec)?;
    spec.charter.can_begin(context.now, "")?;
    spec.charter
        .check(context.api, &agreed, Some(context.own_address))?;
    Ok(())
}

/// Rejects seats that the new group would reject. Returns the constraints that its group seats place on its charter.
fn check_seats_and_collect_lead_time(
    context: ValidationContext<'_>,
    spec: &SubgroupSpec,
) -> Result<AgreedFigures, ContractError> {
    let mut agreed = AgreedFigures::default();
    let mut core: u64 = 0;
    for (earlier, seat) in spec.seats.iter().enumerate() {
        check_name("seat's name", &seat.name)?;
        check_weight(seat.weight.unwrap_or(1))?;
        let holder = seat.holder.clone().checked(context.api)?;
        for key in holder.keys() {
            if spec
                .charter
                .group_accounts
                .iter()
                .any(|listed| listed == key)
            {
                let account = key.into();
                return Err(SeatError::GroupAccount { account }.into());
            }
            let mut before = spec.seats.iter().take(earlier);
            if let Some(number) = before.position(|other| other.brings(key)) {
                let number = u32::try_from(number).unwrap_or_default();
                return Err(SeatError::Taken {
                    holder: key.into(),
                    seat: SeatId(number).next(),
                }
                .into());
            }
        }
        if let Holder::Group { lead_time, .. } = holder {
            agreed.max_lead_time_below = agreed.max_lead_time_below.max(Some(lead_time));
        } else if seat.standing.is_core() {
            check_core_limit(spec.charter.core_limit.unwrap_or(u32::MAX), core)?;
            core = core.saturating_add(1);
        }
    }
    Ok(agreed)
}

/// Makes the founding group the subgroup's heir, unless the subgroup's charter names another.
fn default_heir_to_parent(charter: &mut CharterSpec, env: &Env) {
    if charter.heir.is_none() {
        charter.heir = Some(env.contract.address.to_string());
    }
}

/// Action: founds a group that runs the same code as this contract. Its address is derived from the proposal id and the
/// action's index, so it can be predicted before execution.
pub(crate) fn create_subgroup(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    proposal: ProposalId,
    action_index: u8,
    spec: SubgroupSpec,
) -> Result<Response, ContractError> {
    let own = env.contract.address.as_str();
    let code_id = querier::contract_info(&deps.querier, own)?.code_id;
    let checksum = querier::code_checksum(&deps.querier, code_id)?;
    let mut salt = proposal.0.to_be_bytes().to_vec();
    salt.push(action_index);
    let creator = deps.api.addr_canonicalize(own)?;
    let address = instantiate2_address(&checksum, &creator, &salt)
        .map_err(|error| StdError::msg(error.to_string()))?;
    let address = deps.api.addr_humanize(&address)?.into_string();
    let mut charter = spec.charter;
    default_heir_to_parent(&mut charter, env);
    let founding = InstantiateMsg {
        name: spec.name.clone(),
        charter,
        seats: spec.seats,
        founded: true,
    };
    let subgroup = subgroups::Subgroup {
        address: address.clone(),
        name: spec.name.clone(),
        proposal,
        at: env.block.time.seconds(),
        height: Height(env.block.height),
    };
    subgroups::append(deps.storage, &subgroup);
    let response = response
        .add_event(Event::SubgroupFounded {
            group: &address,
            name: &spec.name,
            proposal,
        })
        .add_message(WasmMsg::Instantiate2 {
            admin: Some(address.clone()),
            code_id,
            label: folkmoot_rules::contract_label(&spec.name),
            msg: binary(&founding),
            funds: vec![],
            salt: Binary::from(salt),
        });
    if spec.funds.is_empty() {
        return Ok(response);
    }
    funds::pay_into_group(deps, env, response, &address, spec.funds, None)
}
