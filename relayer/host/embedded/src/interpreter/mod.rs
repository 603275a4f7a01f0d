//! Runs a released wasm file as a contract of the embedded chain.
//!
//! Only wasm that is built into this program may run here, because nothing limits its time or memory.

mod imports;
mod instance;

use cosmwasm_std::{
    Binary, ContractResult, Deps, DepsMut, Empty, Env, MessageInfo, MigrateInfo, Reply, Response,
    StdError, StdResult, from_json, to_json_vec,
};
use cw_multi_test::Contract;
use wasmi::{Engine, Module};

use self::imports::{Access, Host};
use self::instance::Instance;

pub(crate) struct Interpreted {
    module: Result<Module, wasmi::Error>,
    /// The largest memory that any call has used.
    #[cfg(test)]
    pub peak_bytes: std::rc::Rc<std::cell::Cell<usize>>,
}

impl Interpreted {
    pub(crate) fn new(wasm: &'static [u8]) -> Self {
        Self {
            module: Module::new(&Engine::default(), wasm),
            #[cfg(test)]
            peak_bytes: Default::default(),
        }
    }

    /// Calls an entry point in a fresh instance, as a chain does, and returns its JSON result.
    fn call(&self, access: Access<'_>, entry: &str, arguments: &[Vec<u8>]) -> StdResult<Vec<u8>> {
        let module = self.module.as_ref().map_err(StdError::msg)?;
        let mut host = Host::new(access);
        let mut instance = Instance::new(module)?;
        let result = instance.call(entry, arguments, |instance, import| {
            host.answer(instance, import)
        });
        #[cfg(test)]
        self.peak_bytes
            .update(|peak| peak.max(instance.memory_bytes()));
        result
    }

    fn transact(&self, deps: DepsMut, entry: &str, arguments: &[Vec<u8>]) -> StdResult<Response> {
        let json = self.call(Access::Write(deps), entry, arguments)?;
        let result: ContractResult<Response> = from_json(json)?;
        result.into_result().map_err(native_error)
    }
}

/// Removes the words that only a wasm build adds to an error. A site ran the native build, and groups store some errors.
fn native_error(text: String) -> StdError {
    StdError::msg(text.replace("kind: Other, error: addr_validate errored: ", ""))
}

impl Contract<Empty> for Interpreted {
    fn instantiate(
        &self,
        deps: DepsMut,
        env: Env,
        info: MessageInfo,
        msg: Vec<u8>,
    ) -> StdResult<Response> {
        self.transact(
            deps,
            "instantiate",
            &[to_json_vec(&env)?, to_json_vec(&info)?, msg],
        )
    }

    fn execute(
        &self,
        deps: DepsMut,
        env: Env,
        info: MessageInfo,
        msg: Vec<u8>,
    ) -> StdResult<Response> {
        self.transact(
            deps,
            "execute",
            &[to_json_vec(&env)?, to_json_vec(&info)?, msg],
        )
    }

    fn query(&self, deps: Deps, env: Env, msg: Vec<u8>) -> StdResult<Binary> {
        let json = self.call(Access::Read(deps), "query", &[to_json_vec(&env)?, msg])?;
        let result: ContractResult<Binary> = from_json(json)?;
        result.into_result().map_err(native_error)
    }

    fn reply(&self, deps: DepsMut, env: Env, msg: Reply) -> StdResult<Response> {
        self.transact(deps, "reply", &[to_json_vec(&env)?, to_json_vec(&msg)?])
    }

    fn sudo(&self, deps: DepsMut, env: Env, msg: Vec<u8>) -> StdResult<Response> {
        self.transact(deps, "sudo", &[to_json_vec(&env)?, msg])
    }

    fn migrate(
        &self,
        deps: DepsMut,
        env: Env,
        msg: Vec<u8>,
        _info: MigrateInfo,
    ) -> StdResult<Response> {
        self.transact(deps, "migrate", &[to_json_vec(&env)?, msg])
    }
}
