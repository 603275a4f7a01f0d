//! Warns of a federation file that still has an example's accounts, whose keys are public.

use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_chain::{Client, LocalSigner, Node, Signer};
use folkmoot_localnet::{Config, dev_accounts};
use k256::ecdsa::SigningKey;
use sha2::{Digest, Sha256};

use super::federation::Federation;
use super::group::Group;
use super::seat::SeatHolder;
use crate::output::print_stderr;
use crate::{CliError, display};

/// The number of accounts that `folkmoot localnet` funds by default.
const ACCOUNTS: usize = 10;

/// The Ethereum wallets in the examples. Their keys are in the manuals of web3.js and Ganache.
const ETHEREUM_WALLETS: [&str; 2] = [
    "0x2c7536e3605d9c16a7a3d7b1898e529396a65c23",
    "0x90f8bf6a479f320ead074411a4b0e7944ea8c9c1",
];

/// Prints a warning for each group that relies on a test account, except on a development chain.
pub async fn warn(federation: &Federation, client: &Client, prefix: &str) -> Result<(), CliError> {
    let accounts = dev_accounts(Config::default().seed, ACCOUNTS, prefix)
        .map_err(|error| CliError::other("the test accounts can't be derived", error))?;
    let addresses: Vec<&str> = accounts
        .iter()
        .map(|account| account.address.as_str())
        .chain(ETHEREUM_WALLETS)
        .collect();
    // A site's chain is embedded too, but it doesn't fund the test accounts.
    if client.status().await?.is_embedded
        && let Some(first) = addresses.first()
        && client.account(first).await?.is_some()
    {
        return Ok(());
    }
    for group in &federation.groups {
        let users = users_of(group, &addresses, prefix);
        if !users.is_empty() {
            print_stderr(&display::line(&format!(
                "warning: group {} uses test accounts, whose keys anybody can use. Replace the wallets of: {}",
                group.name,
                users.join(", ")
            )));
        }
    }
    Ok(())
}

/// Names the members and the group accounts that have one of these addresses, or the example's key for their name.
fn users_of(group: &Group, addresses: &[&str], prefix: &str) -> Vec<String> {
    let mut users = Vec::new();
    for seat in &group.seats {
        let SeatHolder::Known(holder) = &seat.holder else {
            continue;
        };
        let is_public =
            |key: &&str| addresses.contains(key) || is_example_wallet(&seat.name, key, prefix);
        if holder.keys().iter().any(is_public) {
            users.push(seat.name.clone());
        }
    }
    for account in &group.charter.group_accounts {
        if addresses.contains(&account.as_str()) {
            users.push(format!("group account {account}"));
        }
    }
    users
}

/// Whether a wallet has the key that `docs/examples/local-chain` derives from a member's name.
fn is_example_wallet(name: &str, wallet: &str, prefix: &str) -> bool {
    let secret = Sha256::digest(format!("folkmoot example {name}"));
    let Ok(key) = SigningKey::from_bytes(&secret) else {
        return false;
    };
    if wallet.starts_with("0x") {
        return wallet.eq_ignore_ascii_case(&EthereumSigner::from_key(key).address());
    }
    let address = LocalSigner::from_key(key).address(prefix);
    address.is_ok_and(|address| address == wallet)
}
