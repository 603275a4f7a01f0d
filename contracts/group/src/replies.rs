//! Routes the reply to each submessage to its handler, by the payload that the submessage was sent with.

use cosmwasm_std::{DepsMut, Env, MsgResponse, Reply, SubMsgResult};
use folkmoot_wire::Decode;

use crate::actions::execution;
use crate::bylaws::forwarding;
use crate::error::{ContractError, FoundingError, LinkError};
use crate::events::Event;
use crate::joint_voting::{fan_out, roll_up, upstream_proposals};
use crate::json::parse;
use crate::limits::MAX_ANSWER;
use crate::links::{member_groups, overseers, unlink};
use crate::msg::{Awaited, SignalAnswer};
use crate::optimistic_approval::outgoing_requests;
use crate::orders::cancelling;
use crate::orders::replay::OrderId;
use crate::state::response::Response;

pub(crate) fn dispatch(deps: DepsMut, env: Env, reply: Reply) -> Result<Response, ContractError> {
    let awaited: Awaited = parse(&reply.payload)?;
    match (awaited, reply.result) {
        (Awaited::Execution { proposal }, SubMsgResult::Err(reason)) => {
            execution::on_execution_failed(deps, &env, proposal, reason)
        }
        (Awaited::Payment { proposal, coin }, SubMsgResult::Err(reason)) => {
            execution::on_payment_refused(deps, &env, proposal, &coin, reason)
        }
        (
            Awaited::Ask {
                proposal,
                seat,
                fallback,
            },
            SubMsgResult::Err(reason),
        ) => fan_out::on_ask_failed(deps, proposal, seat, fallback, reason),
        (
            Awaited::Order {
                index,
                seat,
                number,
            },
            SubMsgResult::Err(reason),
        ) => Ok(Response::new().add_event(Event::OrderRefused {
            index,
            seat,
            number,
            reason: &reason,
        })),
        (
            Awaited::PaymentOrder {
                index,
                seat,
                number,
                expires,
            },
            SubMsgResult::Err(reason),
        ) => {
            let order_id = OrderId {
                seat,
                expires,
                number,
            };
            Ok(cancelling::on_payment_order_failed(
                deps, &env, index, order_id, &reason,
            ))
        }
        (Awaited::BallotBox(requests), SubMsgResult::Ok(answer)) => {
            let answers: Vec<_> = parse(reply_bytes(&answer.msg_responses).unwrap_or_default())?;
            forwarding::on_ballot_box_reply(deps.storage, &env, reply.id, &requests, &answers)
        }
        (
            Awaited::DroppedNotice {}
            | Awaited::ReturnedShare {}
            | Awaited::ReturnedContribution {},
            SubMsgResult::Err(_),
        ) => Ok(Response::new()),
        (Awaited::Farewell { group, side }, SubMsgResult::Err(_)) => {
            Ok(unlink::on_unlink_failed(deps, &group, side))
        }
        (Awaited::RollUp(vote), SubMsgResult::Ok(answer)) => {
            let SignalAnswer { verdict } = decode_reply_data(&vote.group, &answer.msg_responses)?;
            roll_up::on_verdict(deps, &vote, verdict)
        }
        (Awaited::ProposedUpstream { group }, SubMsgResult::Ok(_)) => {
            upstream_proposals::on_opened_in_parent(deps, &group)
        }
        (Awaited::JoinAnswer { group }, SubMsgResult::Ok(answer)) => {
            let answer = decode_reply_data(&group, &answer.msg_responses)?;
            member_groups::on_join_answer(deps, &env, &group, &answer)
        }
        (Awaited::AdmitAnswer { seat }, SubMsgResult::Ok(answer)) => {
            let answer = decode_reply_data("the group below", &answer.msg_responses)?;
            member_groups::on_admit_answer(deps, &env, seat, &answer)
        }
        (Awaited::HouseAnswer { group, side }, SubMsgResult::Ok(answer)) => {
            let answer = decode_reply_data(&group, &answer.msg_responses)?;
            overseers::on_offer_answer(deps, &env, &group, side, &answer)
        }
        (
            Awaited::Notice {
                proposal,
                review,
                asleep,
                by,
            },
            result,
        ) => {
            // Treat a malformed answer as no answer. Otherwise a broken overseer could hold up every decision.
            let answer = match result {
                SubMsgResult::Ok(answer) => {
                    decode_reply_data("the house", &answer.msg_responses).ok()
                }
                SubMsgResult::Err(_) => None,
            };
            outgoing_requests::on_request_reply(deps, &env, proposal, review, asleep, &by, answer)
        }
        _ => Err(FoundingError::UnexpectedReply.into()),
    }
}

/// Decodes the data that another group set on its response.
fn decode_reply_data<T: Decode>(group: &str, responses: &[MsgResponse]) -> Result<T, LinkError> {
    let none = || LinkError::Answer {
        group: group.into(),
    };
    let bytes = reply_bytes(responses).ok_or_else(none)?;
    if bytes.len() > MAX_ANSWER {
        return Err(none());
    }
    parse(bytes).map_err(|_| none())
}

fn reply_bytes(responses: &[MsgResponse]) -> Option<&[u8]> {
    first_protobuf_field(&responses.first()?.value)
}

/// Extracts the first field of a protobuf message, which is how the chain wraps response data: a tag, a varint length,
/// and the bytes.
fn first_protobuf_field(message: &[u8]) -> Option<&[u8]> {
    let (0x0a, mut rest) = message.split_first().map(|(tag, rest)| (*tag, rest))? else {
        return None;
    };
    let mut length = 0_usize;
    for shift in (0..usize::BITS).step_by(7) {
        let (byte, after) = rest.split_first()?;
        rest = after;
        length |= usize::from(byte & 0x7f).checked_shl(shift)?;
        if *byte < 0x80 {
            return rest.get(..length);
        }
    }
    None
}
