//! An in-memory chain with people and groups. Each message gets its own block unless a test says otherwise.

mod charters;
mod delegations;
mod groups;
pub mod houses;
mod meter;
pub mod orders;
mod people;
mod plays;
mod puppet;
pub mod roles;
mod sentences;
mod treasury;
mod trio;
pub mod wasm;

use std::cell::{Cell, RefCell};
use std::fmt::Write as _;
use std::rc::Rc;

use cosmwasm_std::testing::MockApi;
use cosmwasm_std::{
    Addr, BankMsg, BlockInfo, Checksum, Coin, CosmosMsg, HexBinary, Order, Record, Storage,
    Timestamp, Uint128, WasmMsg, coins, to_json_binary,
};
use cw_multi_test::{
    App, AppBuilder, AppResponse, BankSudo, ContractWrapper, Executor, SudoMsg, no_init,
};
use folkmoot_group::contract;
use folkmoot_group::error::with_sentence;
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_rules::{Height, Moment, Seconds};
use serde::Serialize;

pub use charters::{CharterBuilder, charter};
pub use groups::{Founding, Group, Proposal, actions, spec};
pub use meter::{Meter, Metered, Touched};
pub use people::{Draft, Person, account_address};
pub use plays::{Plays, Tale, play};
pub use puppet::{PuppetMsg, puppet};
pub use treasury::{Funds, open_cycle, spend_from_pool};
pub use trio::Trio;

pub const CHAIN: &str = "folkmoot-local-1";
/// The chain's native denomination.
pub const DENOM: &str = "ustake";
/// The time of the first block, in Unix seconds.
pub const GENESIS: u64 = 1_800_000_000;
/// The bytes from which the group code's checksum is computed.
pub const CODE: &[u8] = b"folkmoot-group";

/// Returns an amount as coins of the native denomination.
pub fn money(amount: u128) -> Vec<Coin> {
    coins(amount, DENOM)
}

/// Returns a coin's amount.
pub fn units(coin: &Coin) -> u128 {
    Uint128::try_from(coin.amount).unwrap().u128()
}

/// An in-memory chain. Clones are handles to the same chain.
#[derive(Clone)]
pub struct World(Rc<Inner>);

struct Inner {
    app: RefCell<App>,
    meter: Meter,
    code: u64,
    puppet_code: u64,
    one_block: Cell<bool>,
    dumps: Cell<bool>,
    founded: Cell<u64>,
    accepted: RefCell<Vec<(Addr, Vec<u8>)>>,
}

/// A snapshot of the chain's whole storage.
pub type Dump = Vec<Record>;

impl World {
    /// Creates an empty chain.
    pub fn new() -> Self {
        Self::with_metered_code(|meter| metered_group_code(CODE, meter))
    }

    /// Creates an empty chain whose groups run this code.
    pub fn with_code(code: wasm::Code) -> Self {
        Self::with_metered_code(|meter| Box::new(Metered::new(code, meter)))
    }

    fn with_metered_code(code: impl FnOnce(Meter) -> wasm::Code) -> Self {
        let mut app = AppBuilder::new()
            .with_api(MockApi::default().with_prefix("wasm"))
            .with_block(BlockInfo {
                height: 100,
                time: Timestamp::from_seconds(GENESIS),
                chain_id: CHAIN.into(),
            })
            .build(no_init);
        let meter = Meter::default();
        let code = app.store_code(code(meter.clone()));
        let puppet_code = app.store_code(puppet());
        Self(Rc::new(Inner {
            app: RefCell::new(app),
            meter,
            code,
            puppet_code,
            one_block: Cell::new(false),
            dumps: Cell::new(true),
            founded: Cell::new(0),
            accepted: RefCell::default(),
        }))
    }

    /// Returns the code id that groups run.
    pub fn code(&self) -> u64 {
        self.0.code
    }

    /// Stores another copy of the group code, with a checksum computed from these bytes.
    pub fn store_group_code(&self, checksum_of: &[u8]) -> u64 {
        let code = metered_group_code(checksum_of, self.0.meter.clone());
        self.0.app.borrow_mut().store_code(code)
    }

    /// Returns the meter of the group contracts' storage accesses.
    pub fn meter(&self) -> &Meter {
        &self.0.meter
    }

    /// Returns the messages that groups have accepted since the last call, also from each other.
    pub fn take_accepted(&self) -> Vec<(Addr, Vec<u8>)> {
        self.0.accepted.take()
    }

    /// Turns off storage snapshots, which are too slow for tests with thousands of steps or seats.
    pub fn without_dumps(self) -> Self {
        self.0.dumps.set(false);
        self
    }

    /// Gives direct access to the app, for anything that has no helper.
    pub fn app<T>(&self, use_it: impl FnOnce(&mut App) -> T) -> T {
        use_it(&mut self.0.app.borrow_mut())
    }

    /// Returns the current block's time, in Unix seconds.
    pub fn now(&self) -> u64 {
        self.0.app.borrow().block_info().time.seconds()
    }

    /// Returns the current block's height.
    pub fn height(&self) -> Height {
        Height(self.0.app.borrow().block_info().height)
    }

    /// Returns the current block's time and height.
    pub fn moment(&self) -> Moment {
        Moment {
            at: self.now(),
            height: self.height(),
        }
    }

    /// Advances the time, and starts a new block.
    pub fn advance(&self, time: Seconds) {
        self.app(|app| {
            app.update_block(|block| {
                block.time = block.time.plus_seconds(time.0);
                block.height += 1;
            });
        });
    }

    /// Advances the time to an instant, and starts a new block.
    pub fn advance_to(&self, instant: u64) {
        let now = self.now();
        assert!(
            now <= instant,
            "time does not run backwards: it is {now}, not yet {instant}"
        );
        self.advance(Seconds(instant - now));
    }

    /// Runs all messages of `story` in the current block.
    pub fn in_one_block<T>(&self, story: impl FnOnce() -> T) -> T {
        self.begin_block();
        let told = story();
        self.end_block();
        told
    }

    /// Puts all following messages into the current block.
    pub fn begin_block(&self) {
        self.0.one_block.set(true);
    }

    /// Ends the block. Each following message gets its own block again.
    pub fn end_block(&self) {
        self.0.one_block.set(false);
        self.advance(Seconds::ZERO);
    }

    /// Returns the address of a named account that has no `Person`.
    pub fn account(&self, name: &str) -> Addr {
        account_address(name)
    }

    /// Returns the next group's number, which determines its address.
    fn next_salt(&self) -> u64 {
        self.0.founded.set(self.0.founded.get() + 1);
        self.0.founded.get()
    }

    /// Mints coins of the native denomination.
    pub fn mint(&self, to: &Addr, amount: u128) {
        self.mint_coins(to, money(amount));
    }

    /// Mints coins of any denomination.
    pub fn mint_coins(&self, to: &Addr, amount: Vec<Coin>) {
        let mint = BankSudo::Mint {
            to_address: to.to_string(),
            amount,
        };
        self.app(|app| app.sudo(SudoMsg::Bank(mint))).unwrap();
    }

    /// Returns an account's balance in the native denomination.
    pub fn balance(&self, of: &Addr) -> u128 {
        units(&self.0.app.borrow().wrap().query_balance(of, DENOM).unwrap())
    }

    /// Sends coins directly through the bank.
    pub fn send_coins(&self, from: &Addr, to: &Addr, amount: u128) -> Attempt {
        self.attempt_msg(
            from,
            BankMsg::Send {
                to_address: to.to_string(),
                amount: money(amount),
            }
            .into(),
        )
    }

    /// Takes a snapshot of the chain's whole storage.
    pub fn dump(&self) -> Dump {
        self.0
            .app
            .borrow()
            .storage()
            .range(None, None, Order::Ascending)
            .collect()
    }

    /// Replaces the chain's whole storage with a snapshot.
    pub fn restore(&self, snapshot: &Dump) {
        let current = self.dump();
        self.app(|app| {
            for (key, _) in &current {
                app.storage_mut().remove(key);
            }
            for (key, value) in snapshot {
                app.storage_mut().set(key, value);
            }
        });
    }

    /// Sends a message to a group and ends the block.
    pub fn attempt(&self, from: &Addr, to: &Addr, msg: &impl Serialize) -> Attempt {
        self.attempt_raw(from, to, msg, &[])
    }

    /// Sends any message to a contract, with coins.
    pub fn attempt_raw<M: Serialize + ?Sized>(
        &self,
        from: &Addr,
        to: &Addr,
        msg: &M,
        funds: &[Coin],
    ) -> Attempt {
        let msg = WasmMsg::Execute {
            contract_addr: to.to_string(),
            msg: to_json_binary(msg).unwrap(),
            funds: funds.to_vec(),
        };
        self.attempt_msg(from, msg.into())
    }

    /// Sends a message and ends the block.
    pub fn attempt_msg(&self, from: &Addr, msg: CosmosMsg) -> Attempt {
        let before = self.0.dumps.get().then(|| self.dump());
        self.0.meter.begin();
        let result = self.app(|app| app.execute(from.clone(), msg));
        if result.is_ok() && self.0.meter.refusals().is_empty() {
            self.0.accepted.borrow_mut().extend(self.0.meter.messages());
        }
        let after = self.0.dumps.get().then(|| self.dump());
        if !self.0.one_block.get() {
            self.advance(Seconds::ZERO);
        }
        Attempt {
            result: result
                .map(unwrapped_data)
                .map(sentences::in_response)
                .map_err(|error| with_sentence(&innermost(&error.to_string()))),
            changed: before != after,
        }
    }

    /// Instantiates a contract that is not a group, and that sends whatever it is told to.
    pub fn puppet(&self, name: &str) -> Addr {
        let code = self.0.puppet_code;
        let creator = self.account("puppeteer");
        let made = self.app(|app| {
            app.instantiate_contract(code, creator, &cosmwasm_std::Empty {}, &[], name, None)
        });
        self.advance(Seconds::ZERO);
        made.unwrap()
    }

    /// Has a puppet send messages.
    pub fn puppet_sends(&self, puppet: &Addr, messages: Vec<CosmosMsg>) -> Attempt {
        self.attempt_raw(
            &self.account("puppeteer"),
            puppet,
            &PuppetMsg::Send { messages },
            &[],
        )
    }

    /// Has a puppet call a group.
    pub fn puppet_calls(&self, puppet: &Addr, group: &Addr, msg: &ExecuteMsg) -> Attempt {
        self.puppet_sends(puppet, vec![call(group, msg)])
    }
}

/// Builds a message that calls a contract.
pub fn call<M: Serialize>(contract: &Addr, msg: &M) -> CosmosMsg {
    WasmMsg::Execute {
        contract_addr: contract.to_string(),
        msg: to_json_binary(msg).unwrap(),
        funds: vec![],
    }
    .into()
}

/// Only the native code is metered, so the counts are the same with the wasm beside it.
fn metered_group_code(checksum_of: &[u8], meter: Meter) -> wasm::Code {
    let native = Metered::new(group_code(checksum_of), meter);
    wasm::beside_if_asked(wasm::GROUP, Box::new(native))
}

/// Wraps the group code, with a checksum computed from these bytes.
pub fn group_code(checksum_of: &[u8]) -> Box<dyn cw_multi_test::Contract<cosmwasm_std::Empty>> {
    Box::new(
        ContractWrapper::new(contract::execute, contract::instantiate, contract::query)
            .with_reply(contract::reply)
            .with_migrate(|deps, env, msg, _| contract::migrate(deps, env, msg))
            .with_checksum(Checksum::generate(checksum_of)),
    )
}

/// Returns the checksum computed from these bytes.
pub fn checksum(of: &[u8]) -> HexBinary {
    HexBinary::from(Checksum::generate(of).as_slice())
}

/// The result of sending a message, which may have been rejected.
#[must_use = "say whether it goes well"]
pub struct Attempt {
    result: Result<AppResponse, String>,
    changed: bool,
}

impl Attempt {
    /// Asserts that the message succeeded.
    #[track_caller]
    pub fn ok(self) -> AppResponse {
        match self.result {
            Ok(response) => response,
            Err(error) => panic!("refused: {error}"),
        }
    }

    /// Asserts that the message was rejected for this reason and changed nothing.
    #[track_caller]
    pub fn refused(self, reason: &str) {
        match self.result {
            Ok(_) => panic!("was not refused, though: {reason}"),
            Err(error) => {
                assert!(!self.changed, "was refused and changed something: {error}");
                assert!(
                    error.contains(reason),
                    "refused for another reason\n  expected: {reason}\n  told: {error}"
                );
            }
        }
    }

    /// Asserts that the message succeeded and changed nothing.
    #[track_caller]
    pub fn ok_without_change(self) -> AppResponse {
        assert!(!self.changed, "changed something");
        self.ok()
    }

    /// Returns the result, for a test that accepts either.
    pub fn outcome(self) -> Result<AppResponse, String> {
        self.result
    }
}

/// Extracts the contract's own error from the layers that the test chain wraps around it.
fn innermost(error: &str) -> String {
    let mut told = String::new();
    for line in error.lines() {
        let line = line.strip_prefix("kind: Other, error: ").unwrap_or(line);
        let wrapping = line.starts_with("Error executing WasmMsg")
            || line.starts_with("  sender: ")
            || ["  Execute {", "  Instantiate", "  Migrate"]
                .iter()
                .any(|start| line.starts_with(start));
        if !wrapping {
            write!(told, "{}{line}", if told.is_empty() { "" } else { "\n" }).unwrap();
        }
    }
    told
}

/// Replaces the response's protobuf-wrapped data with the contract's own data.
fn unwrapped_data(mut response: AppResponse) -> AppResponse {
    // The data is in field 1: a tag, a varint length, and the bytes.
    response.data = response.data.and_then(|data| {
        let bytes = data.as_slice();
        let (tag, mut rest) = bytes.split_first()?;
        assert_eq!(*tag, 0x0a, "an execute response holds its data in field 1");
        while let Some((byte, behind)) = rest.split_first() {
            rest = behind;
            if byte & 0x80 == 0 {
                break;
            }
        }
        Some(rest.to_vec().into())
    });
    response
}
