//! The exports of the wasm. `scripts/build-upgrade-wasm` supplies the checksum of the group contract.

use cosmwasm_std::{
    Binary, Checksum, Deps, DepsMut, Env, MessageInfo, Response, StdError, StdResult, entry_point,
};
use folkmoot_api::json::Json;
use folkmoot_api::msg::MigrateMsg;
use folkmoot_wire::Tree;

use crate::contract;

#[entry_point]
fn instantiate(_: DepsMut, _: Env, _: MessageInfo, _: Tree) -> StdResult<Response> {
    Err(StdError::msg("this code only upgrades existing groups"))
}

#[entry_point]
fn migrate(deps: DepsMut, env: Env, msg: Json<MigrateMsg>) -> StdResult<Response> {
    contract::migrate(deps, env, msg)
}

#[entry_point]
fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: Tree) -> StdResult<Response> {
    let target = Checksum::from_hex(env!("FOLKMOOT_GROUP_SHA256"))?;
    contract::execute(deps, env, &info, msg, target)
}

#[entry_point]
fn query(deps: Deps, env: Env, msg: Tree) -> StdResult<Binary> {
    contract::query(deps, env, msg)
}
