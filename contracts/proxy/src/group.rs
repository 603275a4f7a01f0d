//! Calls and queries to the local group. Queries ignore unknown fields, because the group can be upgraded and the proxy
//! can't.

use cosmwasm_std::{HexBinary, StdResult, SubMsg, WasmMsg, to_json_binary};
use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, ProposalId, QueryMsg};
use folkmoot_rules::{Outcome, ReviewMode, Seconds, Status, UpstreamBallot};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::limits::GROUP_GAS;
use crate::state::Context;

/// Why the proxy called its group. It is the payload of the reply.
#[derive(Serialize, Deserialize)]
pub(crate) enum Awaited {
    /// The partner's statement needs a result.
    Request {
        hash: HexBinary,
        call: Call,
    },
    /// The partner has linked, and the group is asked to do the same.
    LinkConfirmation,
    Nothing,
}

/// What to record once the group has accepted a request.
#[derive(Serialize, Deserialize)]
pub(crate) enum Call {
    Plain,
    Link,
    Question {
        proposal: ProposalId,
        round: u64,
        deadline: u64,
    },
    Vote {
        question: u64,
        ballot: UpstreamBallot,
    },
    Propose,
    Revise {
        proposal: ProposalId,
    },
    Share {
        reference: String,
    },
}

pub(crate) fn call(cx: &mut Context, msg: &ExecuteMsg, awaited: &Awaited) -> StdResult<()> {
    let wasm = WasmMsg::Execute {
        contract_addr: cx.config.own().group.clone(),
        msg: folkmoot_wire::to_json(msg).into(),
        funds: Vec::new(),
    };
    let mut call = match awaited {
        Awaited::Nothing => SubMsg::reply_on_error(wasm, 0),
        _ => SubMsg::reply_always(wasm, 0),
    };
    // A farewell is sent only once, and settles with all partners. If it ran out of gas, the seat would stay.
    if !matches!(msg, ExecuteMsg::Unlink { .. }) {
        call = call.with_gas_limit(GROUP_GAS);
    }
    cx.response
        .messages
        .push(call.with_payload(to_json_binary(awaited)?));
    Ok(())
}

/// Sends a message whose failure only causes an event.
pub(crate) fn notify(cx: &mut Context, msg: &ExecuteMsg) -> StdResult<()> {
    call(cx, msg, &Awaited::Nothing)
}

pub(crate) fn query<T: DeserializeOwned>(cx: &Context, query: &QueryMsg) -> StdResult<T> {
    cx.deps
        .querier
        .query_wasm_smart(&cx.config.own().group, query)
}

#[derive(Deserialize)]
pub(crate) struct Summary {
    pub name: String,
    pub core_seats: u64,
    pub lead_time: Seconds,
    pub proposals: u64,
    pub electorate: Voters,
}

#[derive(Deserialize)]
pub(crate) struct Voters {
    pub seats: u64,
}

pub(crate) fn summary(cx: &Context) -> StdResult<Summary> {
    query(cx, &QueryMsg::Group {})
}

#[derive(Deserialize)]
pub(crate) struct Charter {
    #[serde(default)]
    pub group_accounts: Vec<String>,
    pub sunset: Option<u64>,
}

pub(crate) fn charter(cx: &Context) -> StdResult<Charter> {
    #[derive(Deserialize)]
    struct View {
        charter: Charter,
    }
    Ok(query::<View>(cx, &QueryMsg::Charter { version: None })?.charter)
}

#[derive(Deserialize)]
pub(crate) struct Notice {
    pub mode: ReviewMode,
    pub runs: bool,
    pub closed: bool,
    pub mirror: Option<ProposalId>,
    pub veto: Option<ProposalId>,
}

pub(crate) fn notice(cx: &Context, proposal: ProposalId) -> StdResult<Option<Notice>> {
    let group = cx.env.contract.address.to_string();
    query(cx, &QueryMsg::Notice { group, proposal })
}

#[derive(Deserialize)]
pub(crate) struct Decision {
    pub status: Status,
    pub outcome: Outcome,
}

pub(crate) fn decision(cx: &Context, proposal: ProposalId) -> StdResult<Decision> {
    query(cx, &QueryMsg::ProposalView { proposal })
}

pub(crate) fn actions(cx: &Context, proposal: ProposalId) -> StdResult<Vec<Action>> {
    #[derive(Deserialize)]
    struct Content {
        #[serde(deserialize_with = "crate::compact::deserialize")]
        actions: Vec<Action>,
    }
    Ok(query::<Content>(cx, &QueryMsg::Content { proposal })?.actions)
}
