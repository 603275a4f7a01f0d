//! The contract's entry points.

use cosmwasm_std::{Binary, Deps, DepsMut, Empty, Env, MessageInfo, Response, entry_point};
use folkmoot_api::ballot_box::{BoxMsg, BoxQuery};
use folkmoot_api::json::Json;

use crate::error::BoxError;
use crate::requests;

/// The contract's name in its stored state.
pub const CONTRACT_NAME: &str = "folkmoot-ballot-box";
/// The contract's version in its stored state.
pub const CONTRACT_VERSION: &str = env!("CARGO_PKG_VERSION");

/// Creates a ballot box. It has no settings, so any instance without an admin is as good as another.
///
/// # Errors
/// Coins are attached.
#[entry_point]
pub fn instantiate(
    deps: DepsMut,
    _env: Env,
    info: MessageInfo,
    _msg: Empty,
) -> Result<Response, BoxError> {
    refuse_coins(&info)?;
    // This is cw2's key and format, which block explorers read.
    let version = format!(r#"{{"contract":"{CONTRACT_NAME}","version":"{CONTRACT_VERSION}"}}"#);
    deps.storage.set(b"contract_info", version.as_bytes());
    Ok(Response::new())
}

/// Applies the requests that a group forwards.
///
/// # Errors
/// Coins are attached. A rejected request is reported in the response data instead.
#[entry_point]
pub fn execute(
    deps: DepsMut,
    env: Env,
    info: MessageInfo,
    Json(msg): Json<BoxMsg>,
) -> Result<Response, BoxError> {
    refuse_coins(&info)?;
    let BoxMsg::ForwardRequests(requests) = msg;
    Ok(requests::apply(deps, &env, info.sender.as_str(), &requests))
}

/// Answers a query.
///
/// # Errors
/// The proposal doesn't use this box, or has no result yet.
#[entry_point]
pub fn query(deps: Deps, env: Env, Json(msg): Json<BoxQuery>) -> Result<Binary, BoxError> {
    crate::query::answer(deps, &env, msg)
}

fn refuse_coins(info: &MessageInfo) -> Result<(), BoxError> {
    if !info.funds.is_empty() {
        return Err(BoxError::Coins);
    }
    Ok(())
}
