//! A contract that isn't a group. It sends whatever it is told to, and answers group messages as if it were one.

use cosmwasm_std::{
    Binary, Checksum, CosmosMsg, Deps, DepsMut, Empty, Env, MessageInfo, Response, StdError,
    StdResult, to_json_binary,
};
use cw_multi_test::{Contract, ContractWrapper};
use folkmoot_group::msg::{ExecuteMsg, HandshakeAnswer, NoticeAnswer, SignalAnswer, Verdict};
use serde::{Deserialize, Serialize};

/// The messages that a puppet accepts.
#[derive(Serialize, Deserialize, Clone, Debug)]
#[serde(rename_all = "snake_case")]
pub enum PuppetMsg {
    /// Sends these messages from the puppet's address.
    Send {
        /// The messages.
        messages: Vec<CosmosMsg>,
    },
    /// Does nothing, and keeps any coins.
    Accept {},
    /// Fails.
    Fail {},
    /// A message meant for a group.
    #[serde(untagged)]
    AsGroup(ExecuteMsg),
}

/// Returns the puppet's code.
pub fn puppet() -> Box<dyn Contract<Empty>> {
    let code = ContractWrapper::new(execute, instantiate, query);
    Box::new(code.with_checksum(Checksum::generate(b"a look-alike")))
}

#[expect(clippy::unnecessary_wraps, reason = "the signature of an entry point")]
fn instantiate(_: DepsMut, _: Env, _: MessageInfo, _: Empty) -> StdResult<Response> {
    Ok(Response::new())
}

fn execute(_: DepsMut, _: Env, _: MessageInfo, msg: PuppetMsg) -> StdResult<Response> {
    Ok(match msg {
        PuppetMsg::Send { messages } => Response::new().add_messages(messages),
        PuppetMsg::Accept {} => Response::new(),
        PuppetMsg::Fail {} => return Err(StdError::msg("the puppet fails as it was told to")),
        PuppetMsg::AsGroup(ExecuteMsg::Link(_)) => {
            Response::new().set_data(to_json_binary(&HandshakeAnswer::Linked { members: 1_000 })?)
        }
        PuppetMsg::AsGroup(ExecuteMsg::CountSignal(_)) => {
            Response::new().set_data(to_json_binary(&SignalAnswer {
                verdict: Verdict::Counted,
            })?)
        }
        // The title selects the answer: that many words, or text that imitates another line of output.
        PuppetMsg::AsGroup(ExecuteMsg::TakeNotice(notice)) => {
            let why = match (notice.title.as_str(), notice.title.parse()) {
                ("forged", _) => "no\nproposal 1: executed\u{202e}".to_owned(),
                (_, Ok(count)) => "no ".repeat(count),
                (_, Err(_)) => return Ok(Response::new()),
            };
            Response::new().set_data(to_json_binary(&NoticeAnswer::Refused { why })?)
        }
        PuppetMsg::AsGroup(_) => Response::new(),
    })
}

#[expect(clippy::unnecessary_wraps, reason = "the signature of an entry point")]
fn query(_: Deps, _: Env, _: Empty) -> StdResult<Binary> {
    Ok(Binary::default())
}
