//! Refuses to give a group to the examples' accounts, whose keys anybody can use.

use folkmoot_api::wallet::Holder;
use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_chain::{Client, LocalSigner, Signer};
use folkmoot_localnet::{Config, dev_accounts};
use k256::ecdsa::SigningKey;
use sha2::{Digest, Sha256};

use crate::args::ChainArgs;
use crate::{CliError, display};

/// The number of accounts that `folkmoot localnet` funds by default.
const ACCOUNTS: usize = 10;

/// The Ethereum wallets in the examples. Their keys are in the manuals of web3.js and Ganache.
const ETHEREUM_WALLETS: [&str; 2] = [
    "0x2c7536e3605d9c16a7a3d7b1898e529396a65c23",
    "0x90f8bf6a479f320ead074411a4b0e7944ea8c9c1",
];

/// Collects the uses of test accounts in the groups that a command is about to create.
pub struct TestAccounts<'a> {
    chain: &'a ChainArgs,
    addresses: Vec<String>,
    /// One entry for each group that uses any.
    uses: Vec<String>,
}

impl<'a> TestAccounts<'a> {
    pub fn of(chain: &'a ChainArgs) -> Result<Self, CliError> {
        let accounts = dev_accounts(Config::default().seed, ACCOUNTS, &chain.prefix)
            .map_err(|error| CliError::other("the test accounts can't be derived", error))?;
        let cosmos = accounts.into_iter().map(|account| account.address);
        Ok(Self {
            chain,
            addresses: cosmos.chain(ETHEREUM_WALLETS.map(str::to_owned)).collect(),
            uses: Vec::new(),
        })
    }

    /// Examines a group's members, each with their name, and the accounts that sign for the group.
    pub fn search<'g>(
        &mut self,
        group: &str,
        members: impl Iterator<Item = (&'g str, &'g Holder)>,
        group_accounts: &[String],
    ) {
        let mut users = Vec::new();
        for (name, holder) in members {
            let is_public = |key: &&str| {
                self.is_listed(key) || is_example_wallet(name, key, &self.chain.prefix)
            };
            if holder.keys().iter().any(is_public) {
                users.push(name.to_owned());
            }
        }
        let accounts = group_accounts
            .iter()
            .filter(|account| self.is_listed(account));
        users.extend(accounts.map(|account| format!("group account {account}")));
        if !users.is_empty() {
            self.uses.push(format!("{} in {group}", users.join(", ")));
        }
    }

    fn is_listed(&self, wallet: &str) -> bool {
        let mut addresses = self.addresses.iter();
        addresses.any(|address| address.eq_ignore_ascii_case(wallet))
    }

    /// Fails if a group uses a test account, unless the chain is for development.
    pub async fn refuse(self) -> Result<(), CliError> {
        if self.uses.is_empty() {
            return Ok(());
        }
        // `folkmoot localnet` and `scripts/wasmd` both use this ID.
        let client = Client::connect(&self.chain.node).await?;
        if client.chain_id() == Config::default().chain_id {
            return Ok(());
        }
        Err(CliError::refused(display::line(&format!(
            "test accounts work only on `folkmoot localnet`, because anybody can use their keys: replace the wallets of {}",
            self.uses.join("; ")
        ))))
    }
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
