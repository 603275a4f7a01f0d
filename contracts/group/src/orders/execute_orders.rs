//! Executes orders: actions that a seat signs and anybody submits. A rejected order doesn't affect the others, and can
//! be submitted again until it expires. A rejected payment or step in the books is cancelled instead, because its signer
//! will probably sign another.
//!
//! Each order runs inline and is rolled back if it fails. This preserves the contract's own error text, which the chain
//! hides from a calling contract, even one that calls itself. The exception is an order that sends messages, since the
//! bank or another group may reject those after the writes. It runs in a submessage to the contract itself, and so do
//! all later orders in the batch, to keep them in sequence. Requests to the ballot box are collected, and sent last.

use cosmwasm_std::{Addr, Deps, DepsMut, Env, MessageInfo, StdError, SubMsg, WasmMsg};
use folkmoot_api::ballot_box::{Forwarded, OrderSignatures};
use folkmoot_wire::from_json;

use crate::ballots::signatures::Signers;
use crate::bylaws::forwarding::Outbox;
use crate::error::{ContractError, OrderError, SeatError};
use crate::events::Event;
use crate::joint_voting::upstream::require_parent;
use crate::json::binary;
use crate::limits::MAX_BATCH;
use crate::msg::{Awaited, ExecuteMsg, OrderPlace, SignedOrder, Subject};
use crate::optimistic_approval::incoming_requests;
use crate::orders::cancelling::cancel_if_unused;
use crate::orders::replay;
use crate::orders::replay::OrderId;
use crate::seats::wallets;
use crate::state::lifecycle::group::Group;
use crate::state::permission::{Caller, check_seat_may_send};
use crate::state::proposals::content_hash::ContentHash;
use crate::state::proposals::proposal_store;
use crate::state::querier;
use crate::state::response::Response;
use crate::state::seats::active;
use crate::state::undo::Undoable;

/// The function that routes an authorised message to its handler.
pub(crate) type Dispatch =
    fn(DepsMut, &Env, &MessageInfo, Caller, ExecuteMsg) -> Result<Response, ContractError>;

/// Message: executes a batch of orders, and reports each result in an event.
///
/// # Errors
/// The batch is empty or too large.
#[inline(never)]
pub fn execute_batch(
    deps: DepsMut,
    env: &Env,
    orders: Vec<SignedOrder>,
    dispatch: Dispatch,
) -> Result<Response, ContractError> {
    if orders.is_empty() || orders.len() > MAX_BATCH {
        return Err(OrderError::Batch {
            limit: MAX_BATCH,
            found: orders.len(),
        }
        .into());
    }
    Ok(execute_batch_from_index(deps, env, 0, orders, dispatch))
}

/// Message from the contract itself: retries an order that failed its checks while earlier orders in the batch were
/// pending.
/// A rejected order is reported in an event.
#[inline(never)]
pub fn retry_order(
    deps: DepsMut,
    env: &Env,
    index: u32,
    order: SignedOrder,
    dispatch: Dispatch,
) -> Response {
    execute_batch_from_index(deps, env, index, vec![order], dispatch)
}

fn execute_batch_from_index(
    mut deps: DepsMut,
    env: &Env,
    first: u32,
    orders: Vec<SignedOrder>,
    dispatch: Dispatch,
) -> Response {
    let group = Group::load(deps.storage);
    let (mut response, mut outbox) = (Response::new(), Outbox::default());
    for (index, order) in (first..).zip(orders) {
        let (seat, expires, number) = (order.seat, order.expires, order.number);
        let is_tried_once = order.act.is_tried_once();
        let must_wait = !response.messages.is_empty();
        let result = match validate_and_verify(deps.as_ref(), env, &group.name, &order) {
            Ok((signers, _)) if matches!(*order.act, ExecuteMsg::BallotBox { .. }) => {
                to_ballot_box_request(order)
                    .and_then(|request| {
                        let sender = &signers.seat.1;
                        outbox.authorise_and_queue(
                            deps.storage,
                            env,
                            &mut response,
                            index,
                            sender,
                            request,
                        )
                    })
                    .map(|()| InlineResult::Done(Vec::new()))
            }
            Ok(_) if must_wait => Ok(InlineResult::NeedsSubmessage(order)),
            Ok((signers, act_json)) => {
                let result =
                    execute_inline_or_roll_back(&mut deps, env, signers, act_json, order, dispatch);
                if is_tried_once && result.is_err() {
                    let order_id = OrderId {
                        seat,
                        expires,
                        number,
                    };
                    response = cancel_if_unused(deps.storage, env, response, order_id);
                }
                result
            }
            Err(_) if must_wait => {
                let retry = ExecuteMsg::RetryOrder { index, order };
                response = response.add_message(self_call_msg(env, &retry));
                continue;
            }
            Err(error) => Err(error),
        };
        response = match result {
            Ok(InlineResult::Done(events)) => response.add_events(events),
            Ok(InlineResult::NeedsSubmessage(order)) => {
                let payload = reply_payload_for(index, &order).payload();
                let msg = self_call_msg(env, &ExecuteMsg::PerformOrder { order });
                response.add_submessage(SubMsg::reply_on_error(msg, 0).with_payload(payload))
            }
            Err(error) => response.add_event(Event::OrderRefused {
                index,
                seat,
                number,
                reason: &error.to_string(),
            }),
        };
    }
    outbox.add_ballot_box_call_if_queued(&mut response);
    response
}

const fn id_of(order: &SignedOrder) -> OrderId {
    OrderId {
        seat: order.seat,
        expires: order.expires,
        number: order.number,
    }
}

fn self_call_msg(env: &Env, msg: &ExecuteMsg) -> WasmMsg {
    WasmMsg::Execute {
        contract_addr: env.contract.address.as_str().into(),
        msg: binary(msg),
        funds: Vec::new(),
    }
}

fn to_ballot_box_request(order: SignedOrder) -> Result<Forwarded, ContractError> {
    let ExecuteMsg::BallotBox { proposal, request } = *order.act else {
        return Err(OrderError::NotAnAct.into());
    };
    let SignedOrder {
        number,
        expires,
        signatures,
        ..
    } = order;
    Ok(Forwarded {
        proposal,
        sender: order.seat,
        request,
        order: Some(OrderSignatures {
            number,
            expires,
            signatures,
        }),
    })
}

fn reply_payload_for(index: u32, order: &SignedOrder) -> Awaited {
    let (seat, expires, number) = (order.seat, order.expires, order.number);
    if order.act.is_tried_once() {
        Awaited::PaymentOrder {
            index,
            seat,
            number,
            expires,
        }
    } else {
        Awaited::Order {
            index,
            seat,
            number,
        }
    }
}

/// The result of trying an order inline.
enum InlineResult {
    /// The order was executed and produced these events.
    Done(Vec<cosmwasm_std::Event>),
    /// The order has not been executed, because it must run in a submessage.
    NeedsSubmessage(SignedOrder),
}

/// Executes a verified order inline, and rolls it back if it fails or sends messages.
/// `act_json` is the canonical JSON of its action.
fn execute_inline_or_roll_back(
    deps: &mut DepsMut,
    env: &Env,
    signers: Signers,
    act_json: String,
    mut order: SignedOrder,
    dispatch: Dispatch,
) -> Result<InlineResult, ContractError> {
    let mut storage = Undoable::new(deps.storage);
    let undoable = DepsMut {
        storage: &mut storage,
        api: deps.api,
        querier: deps.querier,
    };
    let order_id = id_of(&order);
    let done = run_action_and_mark_used(undoable, env, signers, order_id, *order.act, dispatch);
    if let Ok(response) = &done
        && response.messages.is_empty()
    {
        return done.map(|response| InlineResult::Done(response.into_inner().events));
    }
    storage.undo();
    done?;
    // Running the action consumed it, so parse it again.
    *order.act = from_json(act_json.as_bytes()).map_err(StdError::from)?;
    Ok(InlineResult::NeedsSubmessage(order))
}

/// Message from the contract itself: executes an order whose signatures are verified. Everything else is checked again,
/// because an earlier order may have changed the state.
///
/// # Errors
/// The order is no longer valid, or its action fails as it would in a transaction.
#[inline(never)]
pub fn perform_order(
    deps: DepsMut,
    env: &Env,
    order: SignedOrder,
    dispatch: Dispatch,
) -> Result<Response, ContractError> {
    let (signers, _) = validate_except_signatures(deps.as_ref(), env, &order)?;
    let order_id = id_of(&order);
    run_action_and_mark_used(deps, env, signers, order_id, *order.act, dispatch)
}

/// Runs an order's action, and marks the order as used.
fn run_action_and_mark_used(
    deps: DepsMut,
    env: &Env,
    signers: Signers,
    order_id: OrderId,
    act: ExecuteMsg,
    dispatch: Dispatch,
) -> Result<Response, ContractError> {
    let OrderId { seat, number, .. } = order_id;
    replay::mark_used(deps.storage, env.block.time.seconds(), order_id);
    // The submitter controls the order of the signatures, so a wallet that signs its own removal counts as the sender
    // wherever its signature appears.
    let sender = match &act {
        ExecuteMsg::DropWallet { wallet } => signers.find_key(wallet.key()),
        _ => None,
    };
    let info = MessageInfo {
        sender: Addr::unchecked(sender.unwrap_or(signers.first_key())),
        funds: Vec::new(),
    };
    let (id, holder) = signers.seat;
    if matches!(act, ExecuteMsg::ConfirmWallet { .. }) {
        let wallet = holder
            .wallets()
            .and_then(|own| own.offered(info.sender.as_str()));
        let wallet = wallet.ok_or_else(|| SeatError::NotOffered {
            seat,
            wallet: info.sender.to_string(),
        })?;
        let response = wallets::add_confirmed_wallet(deps.storage, env, id, wallet)?;
        return Ok(response.add_event(Event::OrderCarried { seat, number }));
    }
    let caller = Caller::Seat(id, holder);
    let response = dispatch(deps, env, &info, caller, act)?;
    Ok(response.add_event(Event::OrderCarried { seat, number }))
}

/// Validates an order and verifies its signatures. Returns the signers and the action's canonical JSON.
fn validate_and_verify(
    deps: Deps,
    env: &Env,
    group_name: &str,
    order: &SignedOrder,
) -> Result<(Signers, String), ContractError> {
    let (signers, subject) = validate_except_signatures(deps, env, order)?;
    let act_json = order.act_json()?;
    let place = OrderPlace {
        chain: &env.block.chain_id,
        group: env.contract.address.as_str(),
        group_name,
        subject: &subject,
    };
    let fields = order
        .fields(&act_json, &place)
        .ok_or(OrderError::NotAnAct)?;
    let is_signed = |payments: &[String]| {
        signers.verify(
            deps.api,
            &order.signatures,
            || fields.eip712_digest_with(payments),
            || Ok(fields.text_with(payments)),
        )
    };
    // The order doesn't say which of the two formats was signed. Both bind the same act.
    if let Err(error) = is_signed(&[]) {
        let payments = order.act.payments();
        if payments.is_empty() {
            return Err(error);
        }
        is_signed(&payments)?;
    }
    Ok((signers, act_json))
}

/// Validates everything about an order except its signatures. Returns the signers and the title of the order's subject.
fn validate_except_signatures(
    deps: Deps,
    env: &Env,
    order: &SignedOrder,
) -> Result<(Signers, String), ContractError> {
    let (seat, now) = (order.seat, env.block.time.seconds());
    // Check this before the seat, which this very order may have given up, so that a resubmitter learns that the order
    // ran.
    replay::check_unused_and_unexpired(deps.storage, now, id_of(order))?;
    let ordered = order.act.ordered().ok_or(OrderError::NotAnAct)?;
    let signers = match order.act.outside_signer_for() {
        Some(id) => Signers::for_outside_signer(
            id,
            active::load_active(deps.storage, id)?,
            &order.signatures,
        )?,
        None => {
            Signers::resolve_seat_and_check_count(deps.storage, &order.signatures, now, "order")?
        }
    };
    let (signers_seat, holder) = &signers.seat;
    if *signers_seat != seat {
        let signers = *signers_seat;
        return Err(OrderError::OtherSeat { seat, signers }.into());
    }
    check_seat_may_send(deps, env, &order.act, seat, holder)?;
    let subject = subject_title_if_hash_matches(deps, order, ordered.subject)?;
    Ok((signers, subject))
}

/// Returns the title of the order's subject, after checking that its content is what was signed.
fn subject_title_if_hash_matches(
    deps: Deps,
    order: &SignedOrder,
    subject: Subject<'_>,
) -> Result<String, ContractError> {
    let (proposal, title, content_hash, version) = match subject {
        Subject::None | Subject::New(_) if order.content_hash.is_some() => {
            return Err(OrderError::UnaskedContent.into());
        }
        Subject::None => return Ok(String::new()),
        Subject::New(title) => return Ok(title.into()),
        Subject::Proposal(id) => {
            let record = proposal_store::load_without_tally(deps.storage, id)?;
            let hash = record.content_hash().bytes();
            (id, record.title().into(), hash, record.version())
        }
        Subject::Notice(group, id) => {
            let record = incoming_requests::require_request(deps.storage, group, id)?;
            (id, record.title, record.content_hash, record.version)
        }
        Subject::Above(group, id) => {
            let group = require_parent(deps, group)?;
            let (title, hash, version) =
                querier::proposal_title_hash_and_version(&deps.querier, &group, id)?;
            (id, title, ContentHash::parse(&hash)?.bytes(), version)
        }
    };
    match &order.content_hash {
        None => Err(OrderError::NoContent { proposal }.into()),
        Some(signed) if signed.as_slice() != content_hash => {
            Err(OrderError::OtherVersion { proposal, version }.into())
        }
        Some(_) => Ok(title),
    }
}
