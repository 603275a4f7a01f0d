//! Applies a caller's [`ReadRule`] to addresses, transactions and blocks.
//!
//! A transaction is shown whole only to a caller who may read every contract that it touches. Any other caller gets its
//! hash, whether it succeeded, and the events of the contracts that they may read.

use std::cell::{OnceCell, RefCell};
use std::collections::HashMap;
use std::sync::Arc;

use cosmwasm_std::{Event, Storage};
use folkmoot_chain::read_rule::{
    ChainReader, Contract, ContractAccess, DENIED, QueryAccess, ReadRule,
};

use super::block::{Block, TxRecord};
use super::error::{AbciError, Kind};
use super::machine::TxResult;
use super::tx::{self, DecodedTx, Msg};
use super::{address, wasm};

/// An account's address has 20 bytes.
const CONTRACT_BYTES: usize = 32;
const CONTRACT_ATTRIBUTE: &str = "_contract_address";

/// Replaces the error of a transaction that the caller may not read.
const HIDDEN_ERROR: &str =
    "it failed, and only those who may read every contract that it calls can see why";

/// What one caller may see of the latest state, and of the history before it.
pub struct Visibility<'a> {
    reader: &'a ChainReader,
    storage: &'a dyn Storage,
    prefix: &'a str,
    contracts: RefCell<HashMap<String, ContractAccess>>,
    reads_all: OnceCell<bool>,
}

impl<'a> Visibility<'a> {
    pub fn new(reader: &'a ChainReader, storage: &'a dyn Storage, prefix: &'a str) -> Self {
        Self {
            reader,
            storage,
            prefix,
            contracts: RefCell::default(),
            reads_all: OnceCell::new(),
        }
    }

    pub fn reader(&self) -> &ChainReader {
        self.reader
    }

    /// Whether no contract on the chain is hidden from the caller.
    pub fn reads_all(&self) -> bool {
        let is_visible = |address: &String| self.access(address) != ContractAccess::Hidden;
        *self.reads_all.get_or_init(|| {
            self.reader.rule().is_none() || wasm::contracts(self.storage).iter().all(is_visible)
        })
    }

    /// Returns `None` if there is no contract at the address.
    fn ask<T>(&self, address: &str, question: impl FnOnce(&Contract<'_>) -> T) -> Option<T> {
        let info = wasm::contract(self.storage, address).ok()?;
        let (code_name, _) = wasm::native_of(self.storage, info.code_id).ok()?;
        let read = |key: &[u8]| {
            self.storage
                .get(&[&wasm::raw_prefix(address), key].concat())
        };
        Some(question(&Contract {
            address,
            code_name: &code_name,
            storage: &read,
        }))
    }

    /// An address without a contract counts as hidden.
    pub fn access(&self, address: &str) -> ContractAccess {
        let Some(rule) = self.reader.rule() else {
            return ContractAccess::Whole;
        };
        let mut known = self.contracts.borrow_mut();
        *known.entry(address.to_owned()).or_insert_with(|| {
            let access = self.ask(address, |contract| rule.contract(contract));
            access.unwrap_or(ContractAccess::Hidden)
        })
    }

    pub fn reads(&self, contract: &str) -> bool {
        self.access(contract) == ContractAccess::Whole
    }

    /// Whether there is a contract at the address, in capitals or not, and the caller may not read it.
    pub fn hides(&self, address: &str) -> bool {
        let address = address.to_ascii_lowercase();
        self.access(&address) == ContractAccess::Hidden
            && wasm::contract(self.storage, &address).is_ok()
    }

    pub fn owns(&self, account: &str) -> bool {
        let owns = |rule: &dyn ReadRule| rule.owns(account);
        self.reader.rule().is_none_or(owns)
    }

    /// An address without a contract is allowed, so that the caller gets the usual error.
    pub fn query(&self, address: &str, message: &[u8]) -> QueryAccess {
        let address = address.to_ascii_lowercase();
        match self.reader.rule() {
            Some(rule) if wasm::contract(self.storage, &address).is_ok() => self
                .ask(&address, |contract| rule.query(contract, message))
                .unwrap_or(QueryAccess::Denied),
            _ => QueryAccess::Allowed,
        }
    }

    /// Returns the error for a call about `subject`.
    pub fn deny(&self, subject: &str) -> AbciError {
        self.reader.note_denied();
        let detail = format!("{subject}{DENIED}");
        AbciError::new(Kind::Unauthorized, detail)
    }

    fn is_contract_address(&self, text: &str) -> bool {
        address::decode(self.prefix, &text.to_ascii_lowercase())
            .is_ok_and(|bytes| bytes.len() == CONTRACT_BYTES)
    }

    /// Whether the caller may read all of a transaction. One that touches no contract concerns only its signers.
    pub fn shows(&self, tx: &DecodedTx, result: &TxResult) -> bool {
        let named = tx.messages.iter().filter_map(target);
        let emitted = result.events.iter().flat_map(parties);
        let touched = named.chain(emitted);
        let mut touched = touched.filter(|address| self.is_contract_address(address));
        let mut has_readable = false;
        let is_all_visible = touched.all(|address| {
            let access = self.access(address);
            has_readable |= access == ContractAccess::Whole;
            access != ContractAccess::Hidden
        });
        // No event names the contract that a failed transaction would have created.
        let is_failed_creation = result.code != 0 && tx.messages.iter().any(is_creation);
        let is_own = || tx.signers.iter().all(|signer| self.owns(signer));
        (is_all_visible && !is_failed_creation && (has_readable || is_own())) || self.reads_all()
    }

    pub fn shows_record(&self, record: &TxRecord) -> bool {
        self.reader.rule().is_none()
            || tx::decode(record.bytes.clone(), self.prefix).map_or_else(
                |_| self.reads_all(),
                |decoded| self.shows(&decoded, &record.result),
            )
    }

    /// A payment has the readers of both its payer and its payee.
    fn shows_event(&self, event: &Event) -> bool {
        let Some(contract) = attribute(event, CONTRACT_ATTRIBUTE) else {
            return parties(event).any(|party| self.reads(party) || self.owns(party));
        };
        match self.access(contract) {
            ContractAccess::Whole => true,
            ContractAccess::Shared { owner_attribute } => {
                attribute(event, owner_attribute).is_some_and(|owner| self.reads(owner))
            }
            ContractAccess::Hidden => false,
        }
    }

    /// Returns what a caller who may not read a transaction gets of its result.
    pub fn redact(&self, result: &TxResult) -> TxResult {
        self.reader.note_filtered();
        let events = result.events.iter();
        let events = events.filter(|event| self.shows_event(event));
        let log = if result.code == 0 { "" } else { HIDDEN_ERROR };
        TxResult {
            code: result.code,
            codespace: result.codespace.clone(),
            log: log.to_owned(),
            data: Vec::new(),
            gas_wanted: 0,
            gas_used: 0,
            events: events.cloned().collect(),
        }
    }

    /// Returns a transaction as the caller may see it. A hidden one has no bytes.
    pub fn record(&self, record: Arc<TxRecord>) -> Arc<TxRecord> {
        if self.shows_record(&record) {
            return record;
        }
        Arc::new(TxRecord {
            hash: record.hash,
            bytes: Vec::new(),
            height: record.height,
            index: record.index,
            result: self.redact(&record.result),
        })
    }

    /// The header stays the same, because it depends only on the transactions' hashes.
    pub fn block(&self, block: &Block) -> Block {
        let mut block = block.clone();
        block.txs = block.txs.into_iter().map(|tx| self.record(tx)).collect();
        block
    }
}

/// Returns the existing contract or account that a message is sent to.
fn target(message: &Msg) -> Option<&str> {
    Some(match message {
        Msg::Send(send) => &send.to_address,
        Msg::Execute(call) => &call.contract,
        Msg::Migrate(call) => &call.contract,
        Msg::UpdateAdmin(call) => &call.contract,
        Msg::ClearAdmin(call) => &call.contract,
        Msg::GrantAllowance(grant) => &grant.grantee,
        Msg::RevokeAllowance(grant) => &grant.grantee,
        Msg::Instantiate(_) | Msg::Instantiate2(_) | Msg::StoreCode(_) => return None,
    })
}

fn is_creation(message: &Msg) -> bool {
    matches!(message, Msg::Instantiate(_) | Msg::Instantiate2(_))
}

fn attribute<'e>(event: &'e Event, key: &str) -> Option<&'e str> {
    let found = event.attributes.iter().find(|one| one.key == key)?;
    Some(&found.value)
}

/// Returns the contract that emitted an event, or both sides of a transfer.
fn parties(event: &Event) -> impl Iterator<Item = &str> {
    let keys: &[&str] = match event.ty.as_str() {
        "transfer" => &["sender", "recipient"],
        _ => &[CONTRACT_ATTRIBUTE],
    };
    keys.iter().filter_map(|key| attribute(event, key))
}
