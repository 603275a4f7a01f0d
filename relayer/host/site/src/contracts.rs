//! The contracts that a site runs.

use cw_multi_test::ContractWrapper;
use folkmoot_daemon::relay::PROXY_WASM;
use folkmoot_localnet::NativeCode;
use folkmoot_protocol::links::proxy::contract as proxy;
use sha2::{Digest, Sha256};

/// The binary supplies these from `folkmoot-embedded`, so that editing a contract doesn't rebuild this crate.
pub struct Contracts {
    /// Stored at genesis.
    pub group: NativeCode,
    /// Uploaded when a group first needs it.
    pub ballot_box: NativeCode,
    /// Replaces `group` when the site moves to a network.
    pub group_wasm: &'static [u8],
    /// Replaces `ballot_box` when the site moves to a network.
    pub ballot_box_wasm: &'static [u8],
}

/// Returns the native code that runs the relayer's upload of the proxy. Programs build [`Contracts`] field by field, so
/// it can't have another.
pub(crate) fn proxy_code() -> NativeCode {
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
