//! A wasm module for cw-multi-test that behaves like wasmd's keeper.
//!
//! cw-multi-test's own keeper lacks details that clients rely on: wasmd's error codes, contract addresses, events, gas
//! and history, and containing a contract's panic.

mod admin;
mod call;
mod execute;
mod instantiate;
mod keeper;
mod native;
mod querier;
mod records;
mod response;
mod storage;
mod upload;
pub mod validate;

use std::rc::Rc;

use cosmwasm_std::{Addr, Api, Binary, BlockInfo, Empty, Querier, Record, StdError, StdResult};
use cosmwasm_std::{Order, Storage, WasmMsg, WasmQuery};
use cw_multi_test::{AppResponse, Contract, ContractData, CosmosRouter, Wasm, WasmSudo};

pub(crate) use call::panic_text;
pub(crate) use instantiate::Instantiation;
pub(crate) use keeper::{Ctx, Keeper};
pub use native::Native;
pub(crate) use native::version_numbers;
pub(crate) use querier::ContractQuerier;
pub use records::{code, code_bytes, contracts, everybody};
pub use records::{codes, contract, history};
pub(crate) use records::{contracts_of_code, contracts_of_creator, raw_prefix};
pub(crate) use records::{genesis_codes, native_of};
pub(crate) use storage::ContractStorage;
pub use validate::json;

/// Adapts the keeper to cw-multi-test. The chain holds a second reference to the keeper.
pub(crate) struct WasmModule(pub Rc<Keeper>);

impl Wasm<Empty, Empty> for WasmModule {
    fn execute(
        &self,
        api: &dyn Api,
        storage: &mut dyn Storage,
        router: &dyn CosmosRouter<ExecC = Empty, QueryC = Empty>,
        block: &BlockInfo,
        sender: Addr,
        msg: WasmMsg,
    ) -> StdResult<AppResponse> {
        let ctx = Ctx { api, router, block };
        Ok(self.0.run(&ctx, storage, &sender, msg)?)
    }

    fn query(
        &self,
        api: &dyn Api,
        storage: &dyn Storage,
        querier: &dyn Querier,
        block: &BlockInfo,
        request: WasmQuery,
    ) -> StdResult<Binary> {
        Ok(self.0.query(api, storage, querier, block, request)?)
    }

    fn sudo(
        &self,
        _api: &dyn Api,
        _storage: &mut dyn Storage,
        _router: &dyn CosmosRouter<ExecC = Empty, QueryC = Empty>,
        _block: &BlockInfo,
        _msg: WasmSudo,
    ) -> StdResult<AppResponse> {
        Err(StdError::msg("no module of this chain calls sudo"))
    }

    fn store_code(&mut self, _creator: Addr, _code: Box<dyn Contract<Empty>>) -> u64 {
        // 0 is never a valid code id. Code is stored only by transactions and at genesis.
        0
    }

    fn store_code_with_id(
        &mut self,
        _creator: Addr,
        _code_id: u64,
        _code: Box<dyn Contract<Empty>>,
    ) -> StdResult<u64> {
        Err(StdError::msg("code is stored by transactions only"))
    }

    fn duplicate_code(&mut self, _code_id: u64) -> StdResult<u64> {
        Err(StdError::msg("code is stored by transactions only"))
    }

    fn contract_data(&self, storage: &dyn Storage, address: &Addr) -> StdResult<ContractData> {
        let info = contract(storage, address.as_str())?;
        Ok(ContractData {
            code_id: info.code_id,
            creator: Addr::unchecked(info.creator),
            admin: (!info.admin.is_empty()).then(|| Addr::unchecked(info.admin)),
            label: info.label,
            created: info.created.map_or(0, |position| position.block_height),
        })
    }

    fn dump_wasm_raw(&self, storage: &dyn Storage, address: &Addr) -> Vec<Record> {
        let own = self.contract_storage(storage, address);
        own.range(None, None, Order::Ascending).collect()
    }
}
