//! Plugs the group contract and the ballot box into the embedded chain as native code, and holds their wasm.
//!
//! Give a chain [`group_code`], [`uploadable_codes`] and [`upgrade_state`].
//! [`innermost`] extracts the contract's own message from an error.

mod interpreter;
mod releases;

use cosmwasm_std::{DepsMut, Empty, Env, MigrateInfo, Response, Storage};
use cw_multi_test::{Contract, ContractWrapper};
use folkmoot_ballot_box::contract as ballot_box;
use folkmoot_group::ContractError;
use folkmoot_group::contract::{
    CONTRACT_NAME, CONTRACT_VERSION, execute, instantiate, migrate, query, reply,
};
use folkmoot_group::json::Json;
use folkmoot_group::msg::MigrateMsg;
use folkmoot_localnet::NativeCode;
use folkmoot_proxy::contract as proxy;
use sha2::{Digest, Sha256};

pub use self::releases::{EARLIER_PROXIES, earlier_releases};

/// The group contract for real chains. `scripts/embed-wasm` builds it reproducibly, and CI checks it against the sources.
pub const GROUP_WASM: &[u8] = include_bytes!("../wasm/folkmoot_group.wasm");

/// The ballot box, built like [`GROUP_WASM`]. It is uploaded when a group first needs it, on the embedded chain too.
pub const BALLOT_BOX_WASM: &[u8] = include_bytes!("../wasm/folkmoot_ballot_box.wasm");

/// The proxy, built like [`GROUP_WASM`]. It is uploaded for a site's first link, on the embedded chain too.
pub const PROXY_WASM: &[u8] = include_bytes!("../wasm/folkmoot_proxy.wasm");

/// The ballot box's name in its wasm file.
pub(crate) const BALLOT_BOX_NAME: &str = ballot_box::CONTRACT_NAME;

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

/// The native code that runs in place of [`BALLOT_BOX_WASM`].
#[must_use]
pub fn ballot_box_code() -> NativeCode {
    NativeCode {
        name: BALLOT_BOX_NAME.to_owned(),
        version: ballot_box::CONTRACT_VERSION.to_owned(),
        checksum: Sha256::digest(BALLOT_BOX_WASM).into(),
        contract: || {
            Box::new(ContractWrapper::new(
                ballot_box::execute,
                ballot_box::instantiate,
                ballot_box::query,
            ))
        },
    }
}

/// The native code that runs in place of [`PROXY_WASM`].
#[must_use]
pub fn proxy_code() -> NativeCode {
    NativeCode {
        name: proxy::CONTRACT_NAME.to_owned(),
        version: proxy::CONTRACT_VERSION.to_owned(),
        checksum: Sha256::digest(PROXY_WASM).into(),
        contract: || {
            let contract = ContractWrapper::new(proxy::execute, proxy::instantiate, proxy::query);
            Box::new(contract.with_reply(proxy::reply))
        },
    }
}

/// Returns the contracts that run once their wasm is uploaded: the ballot box and the proxy.
#[must_use]
pub fn uploadable_codes() -> Vec<NativeCode> {
    vec![ballot_box_code(), proxy_code()]
}

/// Converts one contract's storage if it is a group of release 26a1be1, and returns whether it did. Pass it as
/// [`Config::upgrade`](folkmoot_localnet::Config::upgrade).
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
