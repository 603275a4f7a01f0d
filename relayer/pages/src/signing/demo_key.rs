//! Signs for the visitor of a demo site with a throwaway key.
//!
//! The key is kept in a cookie, and the server signs with it. That is only acceptable where nothing is at stake, so both
//! the route and the cookie need the playground, which only `folkmoot demo` opens.

use folkmoot_api::wallet::Wallet;
use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_protocol::intake::Message;
use folkmoot_rules::wallet_formats::eip191_digest;

use super::request::SigningKind;
use crate::error::Refusal;
use crate::request::RequestContext;

/// Returns the visitor's throwaway key, if this is a demo site and the key belongs to `wallet`.
pub(crate) fn key_of(req: &RequestContext, wallet: &Wallet) -> Option<EthereumSigner> {
    req.site.demo.as_ref()?;
    req.demo_key_of(wallet)
}

/// Signs a ballot or an order as a wallet would, submits it, and returns the ID of its receipt.
pub(crate) async fn sign_and_submit(
    req: &RequestContext,
    key: &EthereumSigner,
    group: &str,
    kind: &SigningKind,
    message: &Message,
) -> Result<String, Refusal> {
    let mut digest = [0; 32];
    hex::decode_to_slice(&message.digest, &mut digest).map_err(Refusal::refused)?;
    let answer = key.sign_digest(&eip191_digest(&message.text));
    let answer = hex::encode(answer.map_err(Refusal::refused)?).into();
    let wallet = Wallet::Ethereum(key.address());
    let signature = folkmoot_wallets::normalize_signature(&wallet, &answer, &digest, &message.text);
    let signatures = vec![signature.map_err(Refusal::refused)?];
    kind.submit(req, group, signatures).await
}
