//! One wasm instance, and CosmWasm's convention for passing bytes to and from it.
//!
//! Bytes are passed as the address of a region: three little-endian numbers, for the offset, capacity and length of a buffer.

use cosmwasm_std::{StdError, StdResult};
use wasmi::{
    Caller, Extern, ExternType, Func, Memory, Module, ResumableCall, Store, TypedFunc, Val,
};

/// The positions of a region's fields.
const OFFSET: usize = 0;
const CAPACITY: usize = 4;
const LENGTH: usize = 8;

/// A contract's call of a function that the chain provides.
pub(super) struct Import {
    pub name: String,
    pub arguments: Vec<i32>,
}

pub(super) struct Instance {
    /// Holds the import whose answer the contract is waiting for.
    store: Store<Option<Import>>,
    exports: wasmi::Instance,
    memory: Memory,
    allocate: TypedFunc<i32, i32>,
}

impl Instance {
    pub fn new(module: &Module) -> StdResult<Self> {
        let mut store = Store::new(module.engine(), None);
        let mut imports = Vec::new();
        for import in module.imports() {
            let name = import.name().to_owned();
            let ExternType::Func(signature) = import.ty() else {
                return Err(StdError::msg(format!("import {name} is not a function")));
            };
            // An import only suspends the contract. Running out of gas unwinds, which must happen outside the interpreter.
            let suspend =
                move |mut caller: Caller<'_, Option<Import>>, arguments: &[Val], _: &mut [Val]| {
                    *caller.data_mut() = Some(Import {
                        name: name.clone(),
                        arguments: arguments.iter().filter_map(Val::i32).collect(),
                    });
                    Err(wasmi::Error::new("suspended"))
                };
            imports.push(Extern::Func(Func::new(
                &mut store,
                signature.clone(),
                suspend,
            )));
        }
        let exports = wasmi::Instance::new(&mut store, module, &imports)?;
        Ok(Self {
            memory: exports
                .get_memory(&store, "memory")
                .ok_or_else(|| missing("memory"))?,
            allocate: exports.get_typed_func(&store, "allocate")?,
            exports,
            store,
        })
    }

    /// Runs an entry point to its end. `answer` supplies the return value of each import that the contract calls.
    pub fn call(
        &mut self,
        entry: &str,
        arguments: &[Vec<u8>],
        mut answer: impl FnMut(&mut Self, &Import) -> StdResult<Option<Val>>,
    ) -> StdResult<Vec<u8>> {
        let function = self.exports.get_func(&self.store, entry);
        let function = function.ok_or_else(|| missing(entry))?;
        let mut regions = Vec::new();
        for argument in arguments {
            regions.push(Val::I32(self.pass(argument)?));
        }
        let mut result = [Val::I32(0)];
        let mut progress = function.call_resumable(&mut self.store, &regions, &mut result);
        while let ResumableCall::HostTrap(suspended) = progress.unwrap_or_else(|trap| abort(&trap))
        {
            let import = self.store.data_mut().take();
            let import = import.ok_or_else(|| missing("pending import"))?;
            let value = answer(self, &import)?;
            progress = suspended.resume(&mut self.store, value.as_slice(), &mut result);
        }
        self.read(result[0].i32().ok_or_else(|| missing("result"))?)
    }

    #[cfg(test)]
    pub(crate) fn memory_bytes(&self) -> usize {
        self.memory.data_size(&self.store)
    }

    pub fn read(&self, region: i32) -> StdResult<Vec<u8>> {
        let mut bytes = vec![0; self.field(region, LENGTH)?];
        self.memory
            .read(&self.store, self.field(region, OFFSET)?, &mut bytes)
            .map_err(StdError::msg)?;
        Ok(bytes)
    }

    /// Copies bytes to a new region, which the contract then owns.
    pub fn pass(&mut self, bytes: &[u8]) -> StdResult<i32> {
        let region = self
            .allocate
            .call(&mut self.store, i32::try_from(bytes.len())?)?;
        self.write(region, bytes)?;
        Ok(region)
    }

    pub fn write(&mut self, region: i32, bytes: &[u8]) -> StdResult<()> {
        let capacity = self.field(region, CAPACITY)?;
        if bytes.len() > capacity {
            return Err(StdError::msg(format!(
                "a region of {capacity} bytes can't hold {}",
                bytes.len()
            )));
        }
        let offset = self.field(region, OFFSET)?;
        self.memory
            .write(&mut self.store, offset, bytes)
            .map_err(StdError::msg)?;
        let length = u32::try_from(bytes.len())?.to_le_bytes();
        let address = usize::try_from(region)? + LENGTH;
        self.memory
            .write(&mut self.store, address, &length)
            .map_err(StdError::msg)
    }

    fn field(&self, region: i32, position: usize) -> StdResult<usize> {
        let mut bytes = [0; 4];
        let address = usize::try_from(region)? + position;
        self.memory
            .read(&self.store, address, &mut bytes)
            .map_err(StdError::msg)?;
        Ok(usize::try_from(u32::from_le_bytes(bytes))?)
    }
}

/// A trap is the contract's panic. The chain catches it, and gives the same error code as for a native contract's panic.
pub(super) fn abort(trap: &dyn std::fmt::Display) -> ! {
    std::panic::resume_unwind(Box::new(trap.to_string()))
}

fn missing(name: &str) -> StdError {
    StdError::msg(format!("the wasm has no {name}"))
}
