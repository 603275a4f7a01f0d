//! Reading a chain file from outside its chain, even while the chain runs.

use std::ops::Range;
use std::path::Path;
use std::rc::Rc;

use cosmos_sdk_proto::cosmos::auth::v1beta1::BaseAccount;
use cosmos_sdk_proto::cosmwasm::wasm::v1::{CodeInfo, ContractCodeHistoryEntry, ContractInfo};
use cosmwasm_std::{Coin, Event, Order, Record, Storage};
use serde::{Deserialize, Serialize};

use super::database::{Database, FileError};
use super::ledger::Ledger;
use super::outages;
use crate::chain::store::{Store, next_prefix};
use crate::chain::tx::ChainParams;
use crate::chain::{address, auth, bank, genesis, wasm};

/// Which chain a file belongs to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Identity {
    pub chain_id: String,
    pub prefix: String,
}

impl Identity {
    const KEY: &str = "identity";

    pub fn of(params: &ChainParams) -> Self {
        Self {
            chain_id: params.chain_id.clone(),
            prefix: params.prefix.clone(),
        }
    }

    pub fn read(database: &Database) -> Result<Self, FileError> {
        let missing = || FileError::Invalid("it has no blocks".to_owned());
        database.meta(Self::KEY)?.ok_or_else(missing)
    }

    pub fn write(&self, database: &Database) -> Result<(), FileError> {
        database.set_meta(Self::KEY, self)
    }

    pub fn check(&self, expected: &Self) -> Result<(), FileError> {
        if self == expected {
            return Ok(());
        }
        let (theirs, ours) = (&self.chain_id, &expected.chain_id);
        let reason = format!("it belongs to chain {theirs}, not to {ours}");
        Err(FileError::Invalid(reason))
    }
}

/// The coins that an operator of a hosted chain received at the start of a block.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Grant {
    pub height: u64,
    pub address: String,
    pub coin: Coin,
}

impl Grant {
    const KEY: &str = "grants";

    pub fn read(database: &Database) -> Result<Vec<Self>, FileError> {
        Ok(database.meta(Self::KEY)?.unwrap_or_default())
    }

    pub fn write(grants: &[Self], database: &Database) -> Result<(), FileError> {
        database.set_meta(Self::KEY, &grants)
    }
}

/// A chain file as it was at the moment it was opened.
///
/// A read that fails returns nothing. Call [`ChainFile::check`] before relying on what was read.
#[derive(Debug)]
pub struct ChainFile {
    pub(super) database: Rc<Database>,
    pub(super) identity: Identity,
    pub(super) ledger: Ledger,
    pub(super) store: Store,
}

impl ChainFile {
    /// Opens the file that [`Config::state`](crate::Config::state) names.
    pub fn open(path: &Path) -> Result<Self, FileError> {
        let database = Rc::new(Database::read_only(path)?);
        let identity = Identity::read(&database)?;
        let file = Self {
            ledger: Ledger::open(Rc::clone(&database), identity.chain_id.clone()),
            store: Store::new(Rc::clone(&database)),
            identity,
            database,
        };
        file.check().map(|()| file)
    }

    /// Returns the first read that failed since the last check.
    pub fn check(&self) -> Result<(), FileError> {
        self.database.check()
    }

    /// The id that signatures on this chain are bound to.
    pub fn chain_id(&self) -> &str {
        &self.identity.chain_id
    }

    /// The height of the last block.
    pub fn height(&self) -> u64 {
        self.ledger.height()
    }

    /// The time of the last block, in nanoseconds since 1970.
    pub fn time_nanos(&self) -> u64 {
        self.ledger.last().map_or(0, |block| block.nanos)
    }

    /// Returns the periods without service, in Unix seconds, oldest first.
    pub fn outages(&self) -> Result<Vec<Range<u64>>, FileError> {
        outages::read(&self.database)
    }

    /// Returns the height and time of the last block that isn't after `nanos`.
    pub fn last_block_until(&self, nanos: u64) -> Option<(u64, u64)> {
        let (mut low, mut high) = (0, self.height());
        while low < high {
            let middle = high - (high - low) / 2;
            if self.ledger.block(middle)?.nanos <= nanos {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        Some((low, self.ledger.block(low)?.nanos))
    }

    /// Returns the events of all transactions in the blocks after `height`, in order.
    pub fn events_after(&self, height: u64) -> impl Iterator<Item = Event> + '_ {
        let heights = height.saturating_add(1)..=self.height();
        let positions = self.ledger.positions(heights, usize::MAX).into_iter();
        let transactions = positions.filter_map(|position| self.ledger.tx_at(position));
        transactions.flat_map(|transaction| transaction.result.events.clone())
    }

    /// The Bech32 prefix of this chain's addresses.
    pub fn prefix(&self) -> &str {
        &self.identity.prefix
    }

    /// The address of an SDK module's account, or `None` if the file's prefix is invalid.
    pub fn module_address(&self, module: &str) -> Option<String> {
        address::encode(self.prefix(), &address::module(module)).ok()
    }

    /// Every address that has ever been an operator of this chain.
    pub fn operators(&self) -> Result<Vec<String>, FileError> {
        let grants = Grant::read(&self.database)?.into_iter();
        Ok(grants.map(|grant| grant.address).collect())
    }

    /// All accounts except the fee collector, which is a module's account on a real chain.
    pub fn accounts(&self) -> Vec<BaseAccount> {
        let collector = self.module_address(genesis::FEE_COLLECTOR);
        let mut accounts = auth::all(&self.store);
        accounts.retain(|account| Some(&account.address) != collector.as_ref());
        accounts
    }

    /// The coins of an address, by denomination.
    pub fn balances(&self, address: &str) -> Vec<Coin> {
        bank::balances(&self.store, address)
    }

    /// All stored codes, by id.
    pub fn codes(&self) -> Vec<(u64, CodeInfo)> {
        wasm::codes(&self.store)
    }

    /// The name of the native contract that runs a code.
    pub fn code_name(&self, id: u64) -> Option<String> {
        wasm::native_of(&self.store, id).ok().map(|(name, _)| name)
    }

    /// All contracts, by address.
    pub fn contracts(&self) -> Vec<(String, ContractInfo)> {
        let with_info = |address: String| {
            let info = wasm::contract(&self.store, &address).ok()?;
            Some((address, info))
        };
        let addresses = wasm::contracts(&self.store).into_iter();
        addresses.filter_map(with_info).collect()
    }

    /// A contract's instantiation and migrations, oldest first.
    pub fn contract_history(&self, address: &str) -> Vec<ContractCodeHistoryEntry> {
        wasm::history(&self.store, address)
    }

    /// A contract's own storage, by key.
    pub fn contract_state(&self, address: &str) -> impl Iterator<Item = Record> + '_ {
        let prefix = wasm::raw_prefix(address);
        let end = next_prefix(&prefix);
        let records = (self.store).range(Some(&prefix), end.as_deref(), Order::Ascending);
        records.map(move |(mut key, value)| (key.split_off(prefix.len()), value))
    }
}
