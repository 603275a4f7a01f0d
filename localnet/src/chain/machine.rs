//! The state machine, which executes transactions. ABCI calls this the application.

use std::rc::Rc;

use cosmwasm_std::{BlockInfo, Empty, Event, Record, Storage};
use cw_multi_test::{
    App, AppBuilder, DistributionKeeper, FailingModule, GovFailingModule, IbcFailingModule,
    StakeKeeper, StargateFailing, no_init,
};
use folkmoot_chain::read_rule::ChainReader;
use serde::{Deserialize, Serialize};

use super::auth;
use super::bank::BankModule;
use super::error::AbciError;
use super::gas::Meter;
use super::host_api::CachingApi;
use super::panic_recovery::catch_panic;
use super::store::{Changes, Journal, Layer, Store, apply};
use super::tx::{Ante, ChainParams, DecodedTx, Mode, SignatureCheck};
use super::visibility::Visibility;
use super::wasm::{Keeper, Native, WasmModule};

/// The cw-multi-test application with this chain's modules.
pub(crate) type ChainApp = App<
    BankModule,
    CachingApi,
    Store,
    FailingModule<Empty, Empty, Empty>,
    WasmModule,
    StakeKeeper,
    DistributionKeeper,
    IbcFailingModule,
    GovFailingModule,
    StargateFailing,
>;

/// The result of executing a transaction.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TxResult {
    /// The error code, or 0 on success.
    pub code: u32,
    pub codespace: String,
    /// The error message.
    pub log: String,
    /// The message responses, as a protobuf `TxMsgData`.
    pub data: Vec<u8>,
    pub gas_wanted: u64,
    /// An estimate of what wasmd would have used.
    pub gas_used: u64,
    pub events: Vec<Event>,
}

/// The chain's state and modules.
pub struct Machine {
    pub(super) app: ChainApp,
    pub(super) keeper: Rc<Keeper>,
    pub(super) meter: Rc<Meter>,
    pub(super) params: ChainParams,
    pub(super) journal: Rc<Journal>,
    mempool_changes: Changes,
}

impl Machine {
    pub fn new(params: ChainParams, natives: Vec<Native>, store: Store) -> Self {
        let journal = store.journal();
        let meter = Rc::new(Meter::default());
        let keeper = Rc::new(Keeper::new(
            params.prefix.clone(),
            natives,
            Rc::clone(&journal),
            Rc::clone(&meter),
        ));
        let app = AppBuilder::new()
            .with_api(CachingApi::new(interned(&params.prefix)))
            .with_storage(store)
            .with_bank(BankModule::new(Rc::clone(&meter), params.prefix.clone()))
            .with_wasm(WasmModule(Rc::clone(&keeper)))
            .build(no_init);
        Self {
            app,
            keeper,
            meter,
            params,
            journal,
            mempool_changes: Changes::default(),
        }
    }

    pub fn storage(&self) -> &Store {
        self.app.storage()
    }

    /// Direct access to the state, for genesis and for loading a saved chain.
    pub fn storage_mut(&mut self) -> &mut Store {
        self.app.storage_mut()
    }

    /// Sets the block that contracts see: the one being built, or the latest one.
    pub fn set_block(&mut self, block: BlockInfo) {
        self.app.set_block(block);
    }

    /// Finalises the block's writes, and drops the state that mempool checks built up.
    pub fn commit(&mut self) {
        self.app.storage_mut().apply();
        self.mempool_changes.borrow_mut().clear();
    }

    /// Replaces the whole state.
    pub fn replace(&mut self, state: impl IntoIterator<Item = Record>) {
        self.app.storage_mut().replace(state);
        self.mempool_changes.borrow_mut().clear();
    }

    /// Returns to the state in the database, after the database has rolled back.
    pub fn reload(&mut self) {
        self.app.storage_mut().reload();
        self.mempool_changes.borrow_mut().clear();
    }

    /// Undoes everything since the last block.
    pub fn abandon(&mut self) {
        self.app.storage_mut().discard();
        self.keeper.set_position(None);
    }

    /// Executes a transaction. `Err` means that the ante handler rejected it and nothing changed. A result with a
    /// non-zero code means that its messages were reverted but the fee was paid.
    pub fn deliver(
        &mut self,
        tx: &DecodedTx,
        signature_checks: &[SignatureCheck],
        index: u32,
    ) -> Result<TxResult, AbciError> {
        self.keeper
            .set_position(Some((index, tx.hash.to_vec().into())));
        let mark = self.journal.mark();
        self.meter.start(tx.fee.gas_limit);
        let result = self.run_ante(tx, signature_checks, Mode::Deliver);
        let result = match result {
            Ok(events) => Ok(self.run_messages(tx, events)),
            Err(error) => {
                self.journal.undo(self.app.storage_mut(), mark);
                Err(error)
            }
        };
        self.keeper.set_position(None);
        result
    }

    /// Executes a transaction and reverts it.
    pub fn simulate(&mut self, tx: &DecodedTx) -> Result<TxResult, AbciError> {
        let now = self.app.block_info();
        self.app.set_block(BlockInfo {
            height: now.height + u64::from(self.params.simulates_next_block),
            ..now.clone()
        });
        self.keeper.set_position(Some((0, tx.hash.to_vec().into())));
        self.meter
            .start(self.params.max_gas.min(self.params.gas_cap));
        let result = self
            .run_ante(tx, &[], Mode::Simulate)
            .map(|events| self.run_messages(tx, events));
        self.abandon();
        self.app.set_block(now);
        result
    }

    /// Also returns every contract that `work` executed, even in a call that failed.
    pub fn listing_calls<T>(&mut self, work: impl FnOnce(&mut Self) -> T) -> (T, Vec<String>) {
        self.keeper.called.replace(Some(Vec::new()));
        let outcome = work(self);
        (outcome, self.keeper.called.take().unwrap_or_default())
    }

    pub fn visibility<'a>(&'a self, reader: &'a ChainReader) -> Visibility<'a> {
        Visibility::new(reader, self.view(), &self.params.prefix)
    }

    /// Runs the ante handler on top of the mempool's transactions, and returns the gas used. With `keep`, later checks
    /// see this transaction's fee and sequence too.
    pub fn check(
        &mut self,
        tx: &DecodedTx,
        signature_checks: &[SignatureCheck],
        keep: bool,
    ) -> Result<u64, AbciError> {
        self.meter.start(tx.fee.gas_limit);
        let height = self.app.block_info().height + 1;
        let own = Changes::default();
        let below = Layer::new(self.app.storage(), &self.mempool_changes);
        let mut layer = Layer::new(&below, &own);
        let ante = self.ante(height, Mode::Deliver);
        catch_panic(&self.meter, || ante.run(&mut layer, tx, signature_checks))?;
        if keep {
            self.mempool_changes.borrow_mut().extend(own.into_inner());
        }
        Ok(self.meter.used())
    }

    /// On a hosted chain, counts a transaction's disk usage against its sender's quota.
    pub fn charge(&mut self, tx: &DecodedTx, result: &TxResult) {
        let now = self.now();
        if let Some(admission) = &mut self.params.admission {
            let attributes = result.events.iter().flat_map(|event| &event.attributes);
            let events: usize = attributes.map(|one| one.key.len() + one.value.len()).sum();
            let state = self.app.storage().changed_bytes();
            admission.charge(tx, now, tx.bytes.len() + result.log.len() + events + state);
        }
    }

    /// The block time, in Unix seconds.
    pub(super) fn now(&self) -> i64 {
        i64::try_from(self.app.block_info().time.seconds()).unwrap_or(i64::MAX)
    }

    fn ante(&self, height: u64, mode: Mode) -> Ante<'_> {
        Ante {
            params: &self.params,
            meter: &self.meter,
            height,
            now: self.now(),
            mode,
        }
    }

    fn run_ante(
        &mut self,
        tx: &DecodedTx,
        signature_checks: &[SignatureCheck],
        mode: Mode,
    ) -> Result<Vec<Event>, AbciError> {
        let height = self.app.block_info().height;
        let changes = Changes::default();
        let mut layer = Layer::new(self.app.storage(), &changes);
        let ante = self.ante(height, mode);
        let events = catch_panic(&self.meter, || ante.run(&mut layer, tx, signature_checks))?;
        apply(changes, self.app.storage_mut());
        Ok(events)
    }

    /// Runs a query under the query gas limit.
    pub(crate) fn run_query<T>(
        &self,
        query: impl FnOnce(&Self) -> Result<T, AbciError>,
    ) -> Result<T, AbciError> {
        self.keeper.set_position(None);
        self.meter
            .start(self.params.query_gas.min(self.params.gas_cap));
        catch_panic(&self.meter, || query(self))
    }

    /// Looks up the account number and public key of `address`, if it has an account.
    pub(crate) fn signer_account(&self, address: &str) -> Option<super::tx::SignerAccount> {
        auth::load(self.storage(), address).map(|account| super::tx::signer_account(&account))
    }

    /// The state as a read-only [`Storage`].
    pub fn view(&self) -> &dyn Storage {
        self.app.storage()
    }
}

/// cw-multi-test needs a `'static` prefix. This leaks any prefix but the default.
fn interned(prefix: &str) -> &'static str {
    match prefix {
        "wasm" => "wasm",
        other => Box::leak(other.to_owned().into_boxed_str()),
    }
}
