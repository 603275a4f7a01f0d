//! Offline verification of seals, which are signatures by a group's account.

use cosmwasm_std::Binary;
use folkmoot_api::msg::WalletSignature;
use folkmoot_api::wallet::Wallet;
use folkmoot_commons::{Refusal, Rule, Seal};
use folkmoot_detail::detail;

/// Checks a seal's signature. It does not check that the account belongs to the group.
pub(crate) fn check_signature(seal: &Seal, text: &str) -> Result<(), Refusal> {
    let signed = WalletSignature {
        wallet: Wallet::Cosmos(seal.account.clone()),
        signature: Binary::from_base64(&seal.signature).unwrap_or_default(),
    };
    folkmoot_wallets::check_text_signature(&signed, text).map_err(|error| {
        Rule::Forbidden.because(detail!("seal-invalid", group = seal.group, error))
    })
}
