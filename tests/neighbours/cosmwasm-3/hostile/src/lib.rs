//! A test contract that misbehaves on demand. It accepts the messages that groups send each other, and responds to each
//! in the way that a test has configured.

use std::hint::black_box;

use cosmwasm_std::{
    Binary, CosmosMsg, Deps, DepsMut, Empty, Env, MessageInfo, Reply, Response, StdError,
    StdResult, entry_point,
};
use cw_storage_plus::Map;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

/// The configured behaviour for each message or query, by name. Any other succeeds.
const BEHAVIOURS: Map<&str, Behaviour> = Map::new("behaviours");

/// The size of a huge response in bytes, which is close to the most that the VM lets a contract return.
const HUGE: usize = 200_000;

/// How to respond to a message or query.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Behaviour {
    /// Return this data.
    Answer(Binary),
    /// Return an error.
    Refuse,
    /// Panic, which aborts the call.
    Panic,
    /// Loop until the gas runs out.
    Burn,
    /// Return 200,000 bytes of filler.
    Huge,
    /// Send these messages, and return this data.
    Send(Vec<CosmosMsg>, Binary),
}

/// The test's control messages, and the group messages that the contract accepts.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ExecuteMsg {
    /// Sets the behaviour for a message or query.
    Behave {
        /// The name of the message or query.
        on: String,
        /// The response to give from now on.
        how: Behaviour,
    },
    /// Makes the contract send messages.
    Send {
        /// The messages to send, in order.
        messages: Vec<CosmosMsg>,
    },
    /// Sent by a parent group.
    OpenMirror(IgnoredAny),
    /// Sent by a member group.
    CountSignal(IgnoredAny),
    /// Sent by a parent or a member group.
    Link(IgnoredAny),
    /// Sent by a parent or a member group.
    Unlink(IgnoredAny),
    /// Sent by a member group to its parent.
    Propose(IgnoredAny),
    /// Sent by a member group to its parent.
    Withdraw(IgnoredAny),
}

/// The queries that the contract accepts.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum QueryMsg {
    /// The query that one group makes about another.
    Group(IgnoredAny),
}

#[entry_point]
pub fn instantiate(_: DepsMut, _: Env, _: MessageInfo, _: Empty) -> StdResult<Response> {
    Ok(Response::new())
}

#[entry_point]
pub fn execute(deps: DepsMut, _: Env, _: MessageInfo, msg: ExecuteMsg) -> StdResult<Response> {
    let name = match msg {
        ExecuteMsg::Behave { on, how } => {
            BEHAVIOURS.save(deps.storage, &on, &how)?;
            return Ok(Response::new());
        }
        ExecuteMsg::Send { messages } => return Ok(Response::new().add_messages(messages)),
        ExecuteMsg::OpenMirror(_) => "open_mirror",
        ExecuteMsg::CountSignal(_) => "count_signal",
        ExecuteMsg::Link(_) => "link",
        ExecuteMsg::Unlink(_) => "unlink",
        ExecuteMsg::Propose(_) => "propose",
        ExecuteMsg::Withdraw(_) => "withdraw",
    };
    let (messages, data) = behave(deps.as_ref(), name)?;
    let response = Response::new().add_messages(messages);
    Ok(match data {
        Some(data) if data.len() >= HUGE => response
            .add_attribute("huge", "x".repeat(HUGE))
            .set_data(data),
        Some(data) => response.set_data(data),
        None => response,
    })
}

#[entry_point]
pub fn query(deps: Deps, _: Env, msg: QueryMsg) -> StdResult<Binary> {
    let QueryMsg::Group(_) = msg;
    Ok(behave(deps, "group")?.1.unwrap_or_default())
}

/// The contract never requests a reply, so it rejects any that arrives.
#[entry_point]
pub fn reply(_: DepsMut, _: Env, _: Reply) -> StdResult<Response> {
    Err(StdError::msg("no answer is awaited"))
}

fn behave(deps: Deps, name: &str) -> StdResult<(Vec<CosmosMsg>, Option<Binary>)> {
    Ok(match BEHAVIOURS.may_load(deps.storage, name)? {
        None => (vec![], None),
        Some(Behaviour::Answer(data)) => (vec![], Some(data)),
        Some(Behaviour::Send(messages, data)) => (messages, Some(data)),
        Some(Behaviour::Huge) => (vec![], Some(vec![b'x'; HUGE].into())),
        Some(Behaviour::Refuse) => {
            return Err(StdError::msg(format!("{name} is refused as told")));
        }
        Some(Behaviour::Panic) => panic!("{name} panics as told"),
        Some(Behaviour::Burn) => loop {
            black_box(name.len());
        },
    })
}
