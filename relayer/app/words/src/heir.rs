//! The burn address, which inherits from a group that names no heir on a site whose host must not inherit.

use bech32::{Bech32, Hrp};

/// No known key hashes to these bytes.
const NOBODY: [u8; 20] = [0; 20];

/// An address whose coins can never be spent. `None` if no address can have this prefix.
pub fn nobody(prefix: &str) -> Option<String> {
    bech32::encode::<Bech32>(Hrp::parse(prefix).ok()?, &NOBODY).ok()
}

/// Whether an address is the one from [`nobody`].
pub fn is_nobody(address: &str) -> bool {
    bech32::decode(address).is_ok_and(|(_, bytes)| bytes == NOBODY)
}
