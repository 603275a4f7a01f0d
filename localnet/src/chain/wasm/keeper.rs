//! The wasm keeper's state, and the helpers that its message handlers share.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use cosmos_sdk_proto::cosmwasm::wasm::v1::AbsoluteTxPosition;
use cosmwasm_std::{Addr, Api, Binary, BlockInfo, Coin, Empty, Event, Storage};
use cw_multi_test::{Contract, CosmosRouter};

use super::native::Native;
use crate::chain::error::{AbciError, Kind};
use crate::chain::gas::{self, Meter};
use crate::chain::store::Journal;
use crate::chain::{address, bank, coins};

/// The application context in which a message runs.
#[derive(Clone, Copy)]
pub(crate) struct Ctx<'a> {
    /// Address validation and cryptography.
    pub api: &'a dyn Api,
    /// Routes messages and queries to other modules.
    pub router: &'a dyn CosmosRouter<ExecC = Empty, QueryC = Empty>,
    pub block: &'a BlockInfo,
}

/// Runs contracts and keeps their records.
pub(crate) struct Keeper {
    pub(super) prefix: String,
    natives: Vec<Native>,
    pub(super) journal: Rc<Journal>,
    pub(super) meter: Rc<Meter>,
    pub(super) position: RefCell<Option<(u32, Binary)>>,
    pub(super) depth: Cell<u32>,
    pub(super) query_depth: Cell<u32>,
    pub(super) last_query_error: RefCell<Option<AbciError>>,
    /// While it is set, it collects the contracts that are executed.
    pub(crate) called: RefCell<Option<Vec<String>>>,
}

impl Keeper {
    pub fn new(
        prefix: String,
        natives: Vec<Native>,
        journal: Rc<Journal>,
        meter: Rc<Meter>,
    ) -> Self {
        Self {
            prefix,
            natives,
            journal,
            meter,
            position: RefCell::new(None),
            depth: Cell::new(0),
            query_depth: Cell::new(0),
            last_query_error: RefCell::new(None),
            called: RefCell::new(None),
        }
    }

    /// Sets the index and hash of the current transaction, or `None` between transactions.
    pub fn set_position(&self, position: Option<(u32, Binary)>) {
        *self.position.borrow_mut() = position;
        self.depth.set(0);
        self.query_depth.set(0);
    }

    pub(super) fn natives(&self) -> &[Native] {
        &self.natives
    }

    /// Finds the native contract that runs code with this name and version.
    pub(super) fn native(
        &self,
        name: &str,
        version: &str,
    ) -> Result<&dyn Contract<Empty>, AbciError> {
        match Native::find(&self.natives, name, version) {
            Some(native) => Ok(native.contract.as_ref()),
            None => {
                let detail = format!("native contract {name} {version}");
                Err(AbciError::new(Kind::NoSuchCode, detail))
            }
        }
    }

    /// Parses and normalises an address.
    pub(super) fn address(&self, text: &str) -> Result<Addr, AbciError> {
        let bytes = address::decode(&self.prefix, text)?;
        Ok(Addr::unchecked(address::encode(&self.prefix, &bytes)?))
    }

    /// Parses an address, and prefixes any error with `what`.
    pub(super) fn parse_address(&self, what: &str, text: &str) -> Result<Addr, AbciError> {
        self.address(text).map_err(|error| error.within(what))
    }

    /// Transfers the funds attached to a message.
    pub(super) fn deposit(
        &self,
        storage: &mut dyn Storage,
        (from, to): (&Addr, &Addr),
        funds: &[Coin],
        events: &mut Vec<Event>,
    ) -> Result<Vec<Coin>, AbciError> {
        let funds = coins::normalise(funds)?;
        if !funds.is_empty() {
            self.meter.pay(gas::TRANSFER, "bank transfer");
            let moved = bank::transfer(storage, from.as_str(), to.as_str(), &funds)?;
            // wasmd calls the bank keeper directly here, so there is no `message` event.
            events.extend(moved.into_iter().filter(|event| event.ty != "message"));
        }
        Ok(funds)
    }

    /// The height and index of the current transaction.
    pub(super) fn tx_position(&self, block: &BlockInfo) -> AbsoluteTxPosition {
        let index = self
            .position
            .borrow()
            .as_ref()
            .map_or(0, |(index, _)| *index);
        AbsoluteTxPosition {
            block_height: block.height,
            tx_index: index.into(),
        }
    }
}
