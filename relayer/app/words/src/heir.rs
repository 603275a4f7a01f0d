//! Says who inherits from a group. On a site that is a burn address by default, so that the host doesn't.

use bech32::{Bech32, Hrp};

use crate::{Words, say};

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

impl Words {
    /// Says who gets a new group's money when it closes. `founder` is the account that creates the group.
    pub fn first_heir(&self, heir: Option<&str>, founder: &str) -> String {
        match heir.filter(|heir| !is_nobody(heir)) {
            Some(heir) if heir == founder => say!(self, "plan-heir-is-founder", heir = heir),
            Some(heir) => say!(self, "plan-heir", heir = self.address(heir)),
            None => say!(self, "plan-no-heir"),
        }
    }
}
