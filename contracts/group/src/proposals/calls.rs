//! The actions that hand control to other code: an upgrade, and a call to another contract.

use cosmwasm_std::{Binary, Coin, DepsMut, Env, WasmMsg};

use crate::action::ActionError;
use crate::client::GroupClient;
use crate::error::ContractError;
use crate::json::binary;
use crate::msg::{ExecuteMsg, MigrateMsg};
use crate::state::links::trust::forbidden_call_reason;
use crate::state::response::Response;
use crate::treasury::funds;

/// Migrates the group to other code, then sends it a group message as a check. Code that accepts the migration but
/// isn't a group rejects the message, which reverts the upgrade.
pub(crate) fn upgrade_code(
    env: &Env,
    response: Response,
    code_id: u64,
) -> Result<Response, ContractError> {
    let own = env.contract.address.to_string();
    let answer = ExecuteMsg::CheckFunds { denoms: vec![] };
    let answer = GroupClient::new(own.as_str()).execute(&answer, vec![])?;
    let migrate = WasmMsg::Migrate {
        contract_addr: own,
        new_code_id: code_id,
        msg: binary(&MigrateMsg {}),
    };
    Ok(response.add_message(migrate).add_message(answer))
}

/// Calls a contract other than this group or a linked group. Those have dedicated actions.
pub(crate) fn call_contract(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    contract: &str,
    msg: Binary,
    funds: Vec<Coin>,
) -> Result<Response, ContractError> {
    let contract = deps.api.addr_validate(contract)?;
    if let Some(why) = forbidden_call_reason(deps.as_ref(), env, contract.as_str(), &msg) {
        return Err(ActionError::CallTarget {
            contract: contract.into(),
            why,
        }
        .into());
    }
    funds::debit_fund_or_pool(deps, env, None, &funds)?;
    Ok(response.add_message(WasmMsg::Execute {
        contract_addr: contract.into(),
        msg,
        funds,
    }))
}
