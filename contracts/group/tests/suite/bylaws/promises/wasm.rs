//! The committed wasm behaves exactly like the native code. Its build has passes of our own, which no other test would see.

#[path = "../../../../../../relayer/embedded/src/interpreter/mod.rs"]
mod interpreter;

use std::fmt::Debug;

use cosmwasm_std::testing::MockStorage;
use cosmwasm_std::{
    Binary, Checksum, Deps, DepsMut, Empty, Env, MessageInfo, MigrateInfo, Order, Record, Reply,
    Response, StdResult, Storage,
};
use cw_multi_test::Contract;
use test_support::dice::Dice;

use self::interpreter::Interpreted;
use super::chores::CHORES;
use super::cooperative::{Cooperative, Defence, presets};
use crate::world::{CODE, World, group_code};

const WASM: &[u8] = include_bytes!("../../../../../../relayer/embedded/wasm/folkmoot_group.wasm");

#[test]
fn the_wasm_and_the_native_code_agree_on_every_response_and_write() {
    let twins = Twins {
        native: group_code(CODE),
        wasm: Interpreted::new(WASM),
    };
    let dice = Dice::new(1);
    let world = World::with_code(Box::new(twins));
    let mut coop = Cooperative::new(world, presets().next().unwrap(), &dice, Defence::Majority);
    for (_, chore) in CHORES {
        chore(&mut coop, &dice);
    }
    let tale = coop.live(&Vec::from_iter(0..40));
    assert!(tale.contains_key("meeting") && tale.contains_key("Action::Spend"));
}

struct Twins {
    native: Box<dyn Contract<Empty>>,
    wasm: Interpreted,
}

fn records(storage: &dyn Storage) -> Vec<Record> {
    storage.range(None, None, Order::Ascending).collect()
}

fn same<T: PartialEq + Debug>(native: StdResult<T>, wasm: &StdResult<T>) -> StdResult<T> {
    assert_eq!(
        native.as_ref().map_err(ToString::to_string),
        wasm.as_ref().map_err(ToString::to_string)
    );
    native
}

impl Twins {
    fn both(
        &self,
        mut deps: DepsMut,
        call: impl Fn(&dyn Contract<Empty>, DepsMut) -> StdResult<Response>,
    ) -> StdResult<Response> {
        let mut copy = MockStorage::new();
        for (key, value) in records(deps.storage) {
            copy.set(&key, &value);
        }
        let wasm = call(
            &self.wasm,
            DepsMut {
                storage: &mut copy,
                ..deps.branch()
            },
        );
        let native = call(self.native.as_ref(), deps.branch());
        assert_eq!(records(&copy), records(deps.storage));
        same(native, &wasm)
    }
}

impl Contract<Empty> for Twins {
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
        let wasm = self.wasm.query(deps, env.clone(), msg.clone());
        same(self.native.query(deps, env, msg), &wasm)
    }

    fn reply(&self, deps: DepsMut, env: Env, msg: Reply) -> StdResult<Response> {
        self.both(deps, |code, deps| {
            code.reply(deps, env.clone(), msg.clone())
        })
    }

    fn sudo(&self, deps: DepsMut, env: Env, msg: Vec<u8>) -> StdResult<Response> {
        self.native.sudo(deps, env, msg)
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
        self.native.checksum()
    }
}
