//! Internal: the entry point for all queries. [`crate::contract::query`] keeps its released signature, and knows only `QueryMsg`.

#[cfg(not(feature = "library"))]
use cosmwasm_std::entry_point;
use cosmwasm_std::{Binary, Deps, Env, StdError, StdResult};

use crate::json::Json;
use crate::msg::AnyQuery;
use crate::query::{answer, answer_added};

/// Answers a [`QueryMsg`](crate::msg::QueryMsg) or a [`GroupQuery`](crate::msg::GroupQuery).
///
/// # Errors
/// The requested item doesn't exist.
#[cfg_attr(not(feature = "library"), entry_point)]
pub fn query(deps: Deps, env: Env, Json(msg): Json<AnyQuery>) -> StdResult<Binary> {
    let answer = match msg {
        AnyQuery::Base(msg) => answer(deps, &env, msg),
        AnyQuery::Added(msg) => answer_added(deps, &env, msg),
    };
    answer.map_err(|error| StdError::msg(error.to_string()))
}
