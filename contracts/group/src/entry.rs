//! Internal: the entry points for all messages and queries. Those in [`crate::contract`] keep their released signatures, and
//! know only `ExecuteMsg` and `QueryMsg`.

#[cfg(not(feature = "library"))]
use cosmwasm_std::entry_point;
use cosmwasm_std::{Binary, Deps, DepsMut, Env, MessageInfo, Response, StdError, StdResult};

use crate::contract::dispatch;
use crate::error::ContractError;
use crate::json::Json;
use crate::msg::{AnyQuery, GroupMsg};
use crate::query::{dispatch_added_query, dispatch_query};
use crate::state::permission::authorise;

/// Executes a message if the sender is allowed to send it.
///
/// # Errors
/// The sender is not authorised, or the message's handler fails.
#[cfg_attr(not(feature = "library"), entry_point)]
pub fn execute(
    deps: DepsMut,
    env: Env,
    info: MessageInfo,
    Json(msg): Json<GroupMsg>,
) -> Result<Response, ContractError> {
    let caller = authorise(deps.as_ref(), &env, &info, &msg)?;
    dispatch(deps, &env, &info, caller, msg)
}

/// Answers a [`QueryMsg`](crate::msg::QueryMsg) or a [`GroupQuery`](crate::msg::GroupQuery).
///
/// # Errors
/// The requested item doesn't exist.
#[cfg_attr(not(feature = "library"), entry_point)]
pub fn query(deps: Deps, env: Env, Json(msg): Json<AnyQuery>) -> StdResult<Binary> {
    let answer = match msg {
        AnyQuery::Base(msg) => dispatch_query(deps, &env, msg),
        AnyQuery::Added(msg) => dispatch_added_query(deps, &env, msg),
    };
    answer.map_err(|error| StdError::msg(error.to_string()))
}
