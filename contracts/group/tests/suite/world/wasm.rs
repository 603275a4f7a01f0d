//! Runs a contract's wasm beside its native code, and requires the same responses, errors and writes from both.
//!
//! The wasm's build has passes of our own, whose faults no native test would see.

#[path = "../../../../../relayer/host/embedded/src/interpreter/mod.rs"]
mod interpreter;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt::Debug;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::path::Path;
use std::rc::Rc;
use std::sync::Mutex;

use cosmwasm_std::{
    Binary, Checksum, Deps, DepsMut, Empty, Env, MessageInfo, MigrateInfo, Order, Record, Reply,
    Response, StdError, StdResult, Storage,
};
use cw_multi_test::Contract;

use self::interpreter::Interpreted;

pub type Code = Box<dyn Contract<Empty>>;

/// Paths are relative to `relayer/host/embedded`.
pub const GROUP: &str = "wasm/folkmoot_group.wasm";

/// Adds the wasm only if `FOLKMOOT_SHIPPED_WASM` is 1, because the interpreter is slow.
pub fn beside_if_asked(file: &'static str, native: Code) -> Code {
    if std::env::var_os("FOLKMOOT_SHIPPED_WASM").is_some_and(|value| value == "1") {
        beside(file, native)
    } else {
        native
    }
}

pub fn beside(file: &'static str, native: Code) -> Code {
    Box::new(Compared {
        wasm: load(file),
        checksum: native.checksum(),
        native: Some(native),
    })
}

/// Runs an earlier release, which has no native code here. Its checksum is computed from `checksum_of`.
pub fn alone(file: &'static str, checksum_of: &[u8]) -> Code {
    Box::new(Compared {
        wasm: load(file),
        checksum: Some(Checksum::generate(checksum_of)),
        native: None,
    })
}

/// Reads a file once, and compiles it once on each thread.
fn load(file: &'static str) -> Rc<Interpreted> {
    static FILES: Mutex<BTreeMap<&str, &[u8]>> = Mutex::new(BTreeMap::new());
    thread_local! {
        static MODULES: RefCell<BTreeMap<&'static str, Rc<Interpreted>>> = RefCell::default();
    }
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../relayer/host/embedded");
    let read = || &*std::fs::read(folder.join(file)).expect(file).leak();
    let bytes = *FILES.lock().unwrap().entry(file).or_insert_with(read);
    MODULES.with_borrow_mut(|modules| {
        let compile = || Rc::new(Interpreted::new(bytes));
        Rc::clone(modules.entry(file).or_insert_with(compile))
    })
}

struct Compared {
    wasm: Rc<Interpreted>,
    native: Option<Code>,
    checksum: Option<Checksum>,
}

/// A value of `None` is a key that doesn't exist.
#[derive(Debug, PartialEq)]
struct Write {
    key: Vec<u8>,
    before: Option<Vec<u8>>,
    after: Option<Vec<u8>>,
}

struct RecordedStorage<'a> {
    inner: &'a mut dyn Storage,
    writes: Vec<Write>,
}

impl RecordedStorage<'_> {
    fn record(&mut self, key: &[u8], after: Option<&[u8]>) {
        self.writes.push(Write {
            key: key.to_vec(),
            before: self.inner.get(key),
            after: after.map(<[u8]>::to_vec),
        });
    }
}

impl Storage for RecordedStorage<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.inner.get(key)
    }

    fn range<'a>(
        &'a self,
        start: Option<&[u8]>,
        end: Option<&[u8]>,
        order: Order,
    ) -> Box<dyn Iterator<Item = Record> + 'a> {
        self.inner.range(start, end, order)
    }

    fn set(&mut self, key: &[u8], value: &[u8]) {
        self.record(key, Some(value));
        self.inner.set(key, value);
    }

    fn remove(&mut self, key: &[u8]) {
        self.record(key, None);
        self.inner.remove(key);
    }
}

/// Turns the contract's abort into an error, as a chain does. Any other panic fails the test.
pub fn catch_abort<T>(call: impl FnOnce() -> StdResult<T>) -> StdResult<T> {
    catch_unwind(AssertUnwindSafe(call)).unwrap_or_else(|panic| {
        match panic.downcast_ref::<String>() {
            Some(message) if message.starts_with("the group's storage is corrupt") => {
                Err(StdError::msg(message))
            }
            _ => resume_unwind(panic),
        }
    })
}

fn recorded<T>(deps: DepsMut, call: impl FnOnce(DepsMut) -> T) -> (T, Vec<Write>) {
    let mut storage = RecordedStorage {
        inner: deps.storage,
        writes: Vec::new(),
    };
    let result = call(DepsMut {
        storage: &mut storage,
        api: deps.api,
        querier: deps.querier,
    });
    (result, storage.writes)
}

fn same<T: PartialEq + Debug>(native: StdResult<T>, wasm: &StdResult<T>) -> StdResult<T> {
    // The interpreter gets an error as text, and wrapping that adds this prefix.
    let text = |error: &StdError| {
        error
            .to_string()
            .trim_start_matches("kind: Other, error: ")
            .to_owned()
    };
    assert_eq!(
        native.as_ref().map_err(text),
        wasm.as_ref().map_err(text),
        "the wasm answers differently"
    );
    native
}

impl Compared {
    fn both(
        &self,
        mut deps: DepsMut,
        call: impl Fn(&dyn Contract<Empty>, DepsMut) -> StdResult<Response>,
    ) -> StdResult<Response> {
        let (wasm, wasm_writes) = recorded(deps.branch(), |deps| {
            catch_abort(|| call(self.wasm.as_ref(), deps))
        });
        let Some(code) = &self.native else {
            return wasm;
        };
        for write in wasm_writes.iter().rev() {
            match &write.before {
                Some(value) => deps.storage.set(&write.key, value),
                None => deps.storage.remove(&write.key),
            }
        }
        let (native, native_writes) = recorded(deps, |deps| call(code.as_ref(), deps));
        let result = same(native, &wasm);
        assert_eq!(native_writes, wasm_writes, "the wasm writes differently");
        result
    }
}

impl Contract<Empty> for Compared {
    fn instantiate(
        &self,
        deps: DepsMut,
        env: Env,
        info: MessageInfo,
        msg: Vec<u8>,
    ) -> StdResult<Response> {
        self.both(deps, |code, deps| {
            code.instantiate(deps, env.clone(), info.clone(), msg.clone())
        })
    }

    fn execute(
        &self,
        deps: DepsMut,
        env: Env,
        info: MessageInfo,
        msg: Vec<u8>,
    ) -> StdResult<Response> {
        self.both(deps, |code, deps| {
            code.execute(deps, env.clone(), info.clone(), msg.clone())
        })
    }

    fn query(&self, deps: Deps, env: Env, msg: Vec<u8>) -> StdResult<Binary> {
        let wasm = catch_abort(|| self.wasm.query(deps, env.clone(), msg.clone()));
        match &self.native {
            Some(code) => same(code.query(deps, env, msg), &wasm),
            None => wasm,
        }
    }

    fn reply(&self, deps: DepsMut, env: Env, msg: Reply) -> StdResult<Response> {
        self.both(deps, |code, deps| {
            code.reply(deps, env.clone(), msg.clone())
        })
    }

    fn sudo(&self, deps: DepsMut, env: Env, msg: Vec<u8>) -> StdResult<Response> {
        self.both(deps, |code, deps| code.sudo(deps, env.clone(), msg.clone()))
    }

    fn migrate(
        &self,
        deps: DepsMut,
        env: Env,
        msg: Vec<u8>,
        info: MigrateInfo,
    ) -> StdResult<Response> {
        self.both(deps, |code, deps| {
            code.migrate(deps, env.clone(), msg.clone(), info.clone())
        })
    }

    fn checksum(&self) -> Option<Checksum> {
        self.checksum
    }
}
