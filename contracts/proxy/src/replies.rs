//! Turns the local group's answers into results for the partner.

use cosmwasm_std::{Event, HexBinary, Reply, SubMsgResponse, from_json};
use folkmoot_api::msg::{
    HandshakeAnswer, NoticeAnswer, ProposalId, QueryMsg, SignalAnswer, Verdict,
};
use serde::de::DeserializeOwned;

use crate::error::ProxyError;
use crate::group::{self, Awaited, Call};
use crate::limits::MAX_REASON;
use crate::msg::Stage;
use crate::state::{Context, FIRST_VOTES, PROMISES, QUESTIONS, RECEIVED, SHARES};
use crate::statement::{Answer, Refusal};
use crate::{events, evidence, link, outbox};

pub(crate) fn handle(cx: &mut Context, reply: Reply) -> Result<(), ProxyError> {
    match (from_json(&reply.payload)?, reply.result.into_result()) {
        (Awaited::Request { hash, call }, Ok(response)) => {
            let answer = accepted(cx, &hash, call, &response)?;
            outbox::answer(cx, &hash, answer)
        }
        (Awaited::Request { hash, .. }, Err(reason)) => outbox::answer(cx, &hash, refused(&reason)),
        (Awaited::LinkConfirmation, result) => match result.ok().as_ref().and_then(data) {
            Some(HandshakeAnswer::Linked { .. }) => {
                link::set_stage(cx, Stage::Linked);
                Ok(())
            }
            _ => link::abandon(cx),
        },
        (Awaited::Nothing, result) => {
            let reason = shortened(&result.err().unwrap_or_default());
            cx.emit(Event::new(events::CALL_FAILED).add_attribute("reason", reason));
            Ok(())
        }
    }
}

fn accepted(
    cx: &mut Context,
    hash: &HexBinary,
    call: Call,
    response: &SubMsgResponse,
) -> Result<Answer, ProxyError> {
    Ok(match call {
        Call::Plain => Answer::Done {},
        Call::Link => match data(response) {
            Some(HandshakeAnswer::Linked { members }) => {
                link::set_stage(cx, Stage::Linked);
                Answer::Linked { members }
            }
            _ => Answer::Waiting {},
        },
        Call::Question {
            proposal,
            round,
            deadline,
        } => {
            if let Some(NoticeAnswer::Refused { why }) = data(response) {
                return Ok(refused(&why));
            }
            QUESTIONS.save(cx.deps.storage, (proposal.0, round), hash)?;
            let open = &mut cx.state.usage.open;
            open.retain(|(other, _)| *other != proposal);
            open.push((proposal, deadline));
            Answer::Done {}
        }
        Call::Vote { question, ballot } => {
            let Some(SignalAnswer { verdict }) = data(response) else {
                return Ok(Answer::refused(Refusal::ByGroup));
            };
            if verdict == Verdict::Counted {
                FIRST_VOTES.save(cx.deps.storage, question, &ballot)?;
                evidence::keep(cx, hash, Some(question))?;
            }
            Answer::Verdict(verdict)
        }
        Call::Propose => {
            // A reply runs before any other call, so the newest proposal is the partner's.
            let proposal = ProposalId(group::summary(cx)?.proposals);
            let mut received = RECEIVED.load(cx.storage(), hash)?;
            received.proposal = Some(proposal);
            RECEIVED.save(cx.deps.storage, hash, &received)?;
            Answer::Proposed(group::query(cx, &QueryMsg::ProposalView { proposal })?)
        }
        Call::Revise { proposal } => {
            Answer::Proposed(group::query(cx, &QueryMsg::ProposalView { proposal })?)
        }
        Call::Share { reference } => {
            SHARES.save(cx.deps.storage, &reference, hash)?;
            PROMISES.save(cx.deps.storage, hash, &reference)?;
            Answer::Done {}
        }
    })
}

fn refused(reason: &str) -> Answer {
    Answer::Refused {
        code: Refusal::ByGroup,
        reason: shortened(reason),
    }
}

/// Keeps the end of an error, because a chain puts its own context first.
fn shortened(reason: &str) -> String {
    let excess = reason.chars().count().saturating_sub(MAX_REASON);
    reason.chars().skip(excess).collect()
}

/// Decodes the group's response data. The chain wraps it as the only field of a protobuf message: a tag, a varint
/// length, and the bytes.
fn data<T: DeserializeOwned>(response: &SubMsgResponse) -> Option<T> {
    let field = response
        .msg_responses
        .first()?
        .value
        .strip_prefix(&[0x0a])?;
    let length_end = field.iter().position(|byte| *byte < 0x80)?;
    from_json(field.get(length_end.checked_add(1)?..)?).ok()
}
