//! The group contract as the embedded chain runs it: natively, in this process. The embedded chain itself knows no
//! group, and the contract no chain; here they meet.
//!
//! Give a chain [`group_code`] and [`upgrade_state`]. [`innermost`] extracts the contract's own message from an error.

use cosmwasm_std::{DepsMut, Empty, Env, MigrateInfo, Response, Storage};
use cw_multi_test::{Contract, ContractWrapper};
use folkmoot_group::ContractError;
use folkmoot_group::contract::{
    CONTRACT_NAME, CONTRACT_VERSION, execute, instantiate, migrate, query, reply,
};
use folkmoot_group::json::Json;
use folkmoot_group::msg::MigrateMsg;
use folkmoot_localnet::NativeCode;
use sha2::{Digest, Sha256};

/// The group contract for real chains. `scripts/embed-wasm` builds it reproducibly, and CI checks it against the sources.
pub const GROUP_WASM: &[u8] = include_bytes!("../wasm/folkmoot_group.wasm");

/// The group contract, to be stored at genesis. It also runs the codes that earlier releases stored.
///
/// It has no wasm file, so its checksum is made up. The checksum is the same in every release, because group addresses and
/// the trust between groups depend on it.
#[must_use]
pub fn group_code() -> NativeCode {
    let checksum = Sha256::digest("folkmoot-group 0.2.0");
    NativeCode {
        name: CONTRACT_NAME.to_owned(),
        version: CONTRACT_VERSION.to_owned(),
        checksum: checksum.into(),
        contract: group_contract,
    }
}

/// Converts one contract's storage if it is a group of release 26a1be1, and returns whether it did. Pass it as
/// [`Options::upgrade`](folkmoot_localnet::Options::upgrade).
///
/// # Errors
/// A record can't be converted. The storage is then unchanged.
pub fn upgrade_state(storage: &mut dyn Storage) -> Result<bool, String> {
    folkmoot_upgrade::convert(storage).map_err(|error| innermost(&error.to_string()))
}

fn group_contract() -> Box<dyn Contract<Empty>> {
    Box::new(
        ContractWrapper::new(execute, instantiate, query)
            .with_reply(reply)
            .with_migrate(migrate_native),
    )
}

/// The wasm chain leaves the migration's context out where a contract's entry point does not take it.
fn migrate_native(
    deps: DepsMut,
    env: Env,
    msg: Json<MigrateMsg>,
    _info: MigrateInfo,
) -> Result<Response, ContractError> {
    migrate(deps, env, msg)
}

/// What the contract itself said: a chain in memory puts messages and senders before it.
#[must_use]
pub fn innermost(error: &str) -> String {
    const PUT_BEFORE: &str = "kind: Other, error: ";
    let said = error.rsplit(PUT_BEFORE).next();
    said.unwrap_or(error).to_owned()
}
