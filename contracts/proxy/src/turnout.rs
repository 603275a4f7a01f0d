//! Reports whether any member voted, where the group's vote suggests the opposite. One ballot ends a group's silence.

use cosmwasm_std::{Addr, HexBinary, StdResult, Storage};
use cw_storage_plus::Item;
use folkmoot_api::msg::{ExecuteMsg, ProposalId, QueryMsg, SignalSpec};
use folkmoot_rules::{Signal, UpstreamBallot};

use crate::error::ProxyError;
use crate::state::{Context, STATE};
use crate::statement::{Answer, Body};
use crate::{group, outbox};

/// The partner's latest report, with its epoch, because a restored group reuses the numbers of its mirrors.
const REPORTED: Item<(u64, ProposalId, bool)> = Item::new("turnout");

/// Call this just before storing the vote.
pub(crate) fn send(
    cx: &mut Context,
    question: &HexBinary,
    vote: &SignalSpec,
) -> Result<(), ProxyError> {
    let suggested = match vote.ballot.signal() {
        Signal::Yes | Signal::No => return Ok(()),
        signal => signal == Signal::Abstain,
    };
    let mirror = vote.mirror;
    let query = QueryMsg::HasBallots { proposal: mirror };
    let group = &cx.config.own().group;
    let answer = cx.deps.querier.query_wasm_smart(group, &query);
    let has_ballots = answer.unwrap_or(suggested);
    if has_ballots != suggested {
        outbox::send(
            cx,
            Some(question.clone()),
            Body::Turnout {
                mirror,
                has_ballots,
            },
        )?;
    }
    Ok(())
}

pub(crate) fn receive(
    cx: &mut Context,
    mirror: ProposalId,
    has_ballots: bool,
) -> StdResult<Answer> {
    let epoch = cx.state.position.accepted.epoch;
    REPORTED.save(cx.deps.storage, &(epoch, mirror, has_ballots))?;
    Ok(Answer::Done {})
}

/// Takes this site's word for a partner that sends no reports. The group asks for the report when it gets a vote, so it
/// is sent one for a version that doesn't exist, which never counts.
pub(crate) fn report(
    cx: &mut Context,
    sender: &Addr,
    question: &HexBinary,
    mirror: ProposalId,
) -> Result<(), ProxyError> {
    if !group::charter(cx)?
        .group_accounts
        .contains(&sender.to_string())
    {
        return Err(ProxyError::NotGroupAccount);
    }
    let no_vote = || ProxyError::NotReported("such vote");
    let sent = outbox::find(cx.storage(), Some(question))?.ok_or_else(no_vote)?;
    let Some(ExecuteMsg::OpenMirror(asked)) = sent.message()? else {
        return Err(no_vote());
    };
    receive(cx, mirror, true)?;
    let vote = SignalSpec {
        proposal: asked.proposal,
        version: u32::MAX,
        fallback: asked.fallback,
        mirror,
        ballot: UpstreamBallot::Signal(Signal::NotCast),
        by_group_account: false,
    };
    Ok(group::notify(cx, &ExecuteMsg::CountSignal(vote))?)
}

pub(crate) fn reported(storage: &dyn Storage, wanted: ProposalId) -> Result<bool, ProxyError> {
    let current = STATE.load(storage)?.position.accepted.epoch;
    match REPORTED.may_load(storage)? {
        Some((epoch, mirror, has_ballots)) if epoch == current && mirror == wanted => {
            Ok(has_ballots)
        }
        _ => Err(ProxyError::NotReported("turnout")),
    }
}
