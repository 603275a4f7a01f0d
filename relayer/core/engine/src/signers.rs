//! The keys that the engine signs with.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use folkmoot_chain::Signer;

/// The keys that the engine signs with.
#[derive(Clone, Default)]
pub struct Signers {
    /// Each group's own account, by the group's address.
    pub groups: BTreeMap<String, Arc<dyn Signer>>,
    /// The account that sends the messages that anyone may send.
    pub carrier: Option<Arc<dyn Signer>>,
    /// Accounts that used to sign for a group. They never sign transactions.
    pub former: Vec<Arc<dyn Signer>>,
}

impl fmt::Debug for Signers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let groups: Vec<&String> = self.groups.keys().collect();
        f.debug_struct("Signers")
            .field("groups", &groups)
            .field("carrier", &self.carrier.is_some())
            .finish_non_exhaustive()
    }
}

impl Signers {
    /// Returns the address of the account that signs for a group.
    pub fn address(&self, group: &str, prefix: &str) -> Option<String> {
        self.groups.get(group)?.address(prefix).ok()
    }

    /// Returns the address of the carrier account.
    pub fn carrier(&self, prefix: &str) -> Option<String> {
        self.carrier.as_ref()?.address(prefix).ok()
    }

    /// Adds a group's own account.
    #[must_use]
    pub fn with_group(mut self, group: &str, signer: Arc<dyn Signer>) -> Self {
        self.groups.insert(group.to_owned(), signer);
        self
    }

    /// Sets the carrier account, which sends the messages that anyone may send.
    #[must_use]
    pub fn with_carrier(mut self, signer: Arc<dyn Signer>) -> Self {
        self.carrier = Some(signer);
        self
    }

    /// Adds an account that used to sign for a group. It never signs transactions.
    #[must_use]
    pub fn with_former(mut self, signer: Arc<dyn Signer>) -> Self {
        self.former.push(signer);
        self
    }
}
