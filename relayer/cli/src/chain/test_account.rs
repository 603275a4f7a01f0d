//! Signs with the first funded account of `folkmoot localnet`.

use folkmoot_chain::{Client, LocalSigner, Node};
use folkmoot_localnet::dev_accounts;
use secrecy::SecretString;

use super::session::Session;
use crate::CliError;
use crate::args::SignArgs;

/// Returns `None` on the chain of a site, which has no test accounts.
pub async fn session(client: Client, sign: &SignArgs) -> Result<Option<Session>, CliError> {
    let seed = folkmoot_localnet::Config::default().seed;
    let accounts = dev_accounts(seed, 1, &sign.chain.prefix)
        .map_err(|error| CliError::other("the chain has no test account", error))?;
    let Some(first) = accounts.first() else {
        return Err(CliError::refused("the chain has no test account"));
    };
    if client.account(&first.address).await?.is_none() {
        return Ok(None);
    }
    let words = SecretString::from(first.mnemonic.as_str());
    let signer = LocalSigner::from_mnemonic_at(&words, &first.path)?;
    let price = sign.signer.gas_price(&client).await?;
    let mut session = Session::of(client, signer, &sign.chain.prefix, price)?;
    session.dry_run = sign.dry_run;
    Ok(Some(session))
}
