//! The contract's entry points.

use cosmwasm_std::{Binary, Deps, DepsMut, Env, MessageInfo, Reply, Response, entry_point};
use serde_json::Value;

use crate::error::ProxyError;
use crate::msg::{InstantiateMsg, Position, ProxyMsg, ProxyQuery, Stage};
use crate::state::{CONFIG, Config, Context, STATE, State, Usage};
use crate::{compact, delivery, link, outgoing, profiles, replies, turnout, unread, upkeep};

pub const CONTRACT_NAME: &str = "folkmoot-proxy";
pub const CONTRACT_VERSION: &str = env!("CARGO_PKG_VERSION");

/// Anyone can create a proxy. It has no effect until its group decides to link with it.
#[entry_point]
pub fn instantiate(
    deps: DepsMut,
    env: Env,
    info: MessageInfo,
    msg: InstantiateMsg,
) -> Result<Response, ProxyError> {
    refuse_coins(&info)?;
    let terms = msg.terms;
    terms.check()?;
    let side = terms.side_of(env.contract.address.as_str());
    let side = side.ok_or(ProxyError::Terms("they don't name this proxy's address"))?;
    let config = Config {
        link_id: terms.link_id()?,
        terms,
        side,
    };
    if config.own().chain_id != env.block.chain_id {
        return Err(ProxyError::Terms("they name another chain for this proxy"));
    }
    deps.api.addr_validate(&config.own().group)?;
    let state = State {
        stage: Stage::Created,
        linked_height: None,
        position: Position::default(),
        own_accounts: config.own().accounts.clone(),
        partner_accounts: config.partner().accounts.clone(),
        retired: Vec::new(),
        partner_members: 0,
        usage: Usage::default(),
    };
    STATE.save(deps.storage, &state)?;
    CONFIG.save(deps.storage, &config)?;
    // This is cw2's key and format, which block explorers read.
    let version = format!(r#"{{"contract":"{CONTRACT_NAME}","version":"{CONTRACT_VERSION}"}}"#);
    deps.storage.set(b"contract_info", version.as_bytes());
    Ok(Response::new().add_attribute("link_id", config.link_id.to_hex()))
}

/// Reads the message as a group's message if the local group sent it, and otherwise as a [`ProxyMsg`].
#[entry_point]
pub fn execute(
    deps: DepsMut,
    env: Env,
    info: MessageInfo,
    msg: Value,
) -> Result<Response, ProxyError> {
    refuse_coins(&info)?;
    let mut cx = Context::load(deps, env)?;
    if info.sender.as_str() == cx.config.own().group {
        outgoing::handle(&mut cx, compact::from_value(&msg)?)?;
        return Ok(cx.finish()?);
    }
    match serde_json::from_value(msg)? {
        ProxyMsg::Deliver(signed) => delivery::deliver(&mut cx, &info.sender, signed),
        ProxyMsg::Reread { number } => unread::reread(&mut cx, &info.sender, number),
        ProxyMsg::Refresh {} => profiles::refresh(&mut cx),
        ProxyMsg::Clear { proposal } => upkeep::clear(&mut cx, proposal),
        ProxyMsg::ResendNotice { proposal } => upkeep::resend_notice(&mut cx, proposal),
        ProxyMsg::ReportDeclined { proposal } => upkeep::report_declined(&mut cx, proposal),
        ProxyMsg::ReportTurnout { question, mirror } => {
            turnout::report(&mut cx, &info.sender, &question, mirror)
        }
        ProxyMsg::StartEpoch {} => upkeep::start_epoch(&mut cx, &info.sender),
        ProxyMsg::Revoke { signatures } => link::revoke(&mut cx, &signatures),
        ProxyMsg::ReturnCoins { denom } => upkeep::return_coins(&mut cx, denom),
    }?;
    Ok(cx.finish()?)
}

#[entry_point]
pub fn reply(deps: DepsMut, env: Env, reply: Reply) -> Result<Response, ProxyError> {
    let mut cx = Context::load(deps, env)?;
    replies::handle(&mut cx, reply)?;
    Ok(cx.finish()?)
}

#[entry_point]
pub fn query(deps: Deps, _env: Env, msg: ProxyQuery) -> Result<Binary, ProxyError> {
    crate::query::answer(deps.storage, msg)
}

const fn refuse_coins(info: &MessageInfo) -> Result<(), ProxyError> {
    if info.funds.is_empty() {
        Ok(())
    } else {
        Err(ProxyError::Coins)
    }
}
