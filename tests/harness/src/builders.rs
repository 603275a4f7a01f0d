//! Builders for keys, seats and charters. Keys are derived from names, so `"Ann"` is the same person in every test.

use cosmwasm_std::coins;
use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_chain::{LocalSigner, Signer};
use folkmoot_group::action::Action;
use folkmoot_group::charter::CharterSpec;
use folkmoot_group::msg::{SeatSpec, Standing};
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_rules::{Rule, Seconds};
use k256::ecdsa::SigningKey;
use sha2::{Digest, Sha256};

pub const DENOM: &str = "ustake";
pub const DAY: u64 = 86_400;

fn key(name: &str) -> SigningKey {
    SigningKey::from_slice(&Sha256::digest(format!("test key of {name}"))).unwrap()
}

/// Returns the signer for the Cosmos account of `name`.
pub fn account(name: &str) -> LocalSigner {
    LocalSigner::from_key(key(name))
}

/// Returns the signer for the Ethereum wallet of `name`.
pub fn ethereum(name: &str) -> EthereumSigner {
    EthereumSigner::from_key(key(name))
}

/// Returns a seat held by a Cosmos account, which can send transactions.
pub fn member(name: &str) -> SeatSpec {
    seat(name, Wallet::Cosmos(account(name).address("wasm").unwrap()))
}

/// Returns a seat held by an Ethereum wallet, which can only sign ballots and orders.
pub fn signer(name: &str) -> SeatSpec {
    seat(name, Wallet::Ethereum(ethereum(name).address()))
}

fn seat(name: &str, wallet: Wallet) -> SeatSpec {
    SeatSpec {
        name: name.to_owned(),
        holder: Holder::person(vec![wallet]),
        standing: Standing::Core,
        weight: None,
    }
}

/// Returns a charter under which a majority decides everything, including mirrors, within `days` days.
pub fn charter(days: u64) -> CharterSpec {
    CharterSpec::simple(Rule::majority(), Seconds(days * DAY))
}

pub fn spend(to: &str, amount: u128) -> Action {
    Action::Spend {
        to: to.to_owned(),
        amount: coins(amount, DENOM),
        cycle: None,
    }
}
