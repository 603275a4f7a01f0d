//! The contracts that a site runs.

use folkmoot_localnet::NativeCode;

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
