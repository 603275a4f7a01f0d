//! Reads the throwaway key that a demo site leaves in a visitor's browser.

use folkmoot_api::wallet::Wallet;
use folkmoot_chain::keystore::EthereumSigner;

use super::context::RequestContext;
use crate::error::Refusal;

/// The cookie with the private key, in hexadecimal.
pub(crate) const DEMO_KEY_COOKIE: &str = "demo-key";

pub(crate) fn parse_demo_key(secret: &str) -> Result<EthereumSigner, Refusal> {
    EthereumSigner::from_hex(&secret.into()).map_err(Refusal::refused)
}

impl RequestContext {
    /// Returns the key if it belongs to `wallet`. It may come from another site on the same host.
    pub(crate) fn demo_key_of(&self, wallet: &Wallet) -> Option<EthereumSigner> {
        let key = parse_demo_key(self.cookie(DEMO_KEY_COOKIE)).ok()?;
        (key.address() == wallet.key()).then_some(key)
    }

    /// Whether the visitor's wallet is a throwaway key, with which she can't sign in again.
    pub(super) fn has_demo_wallet(&self) -> bool {
        let wallet = self.wallet.as_ref();
        wallet.is_some_and(|wallet| self.demo_key_of(wallet).is_some())
    }
}
