//! Fan-out: a joint group asks its member groups to vote, and each of them opens a mirror.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage, SubMsg};
use folkmoot_rules::{Ended, Phase};

use crate::client::GroupClient;
use crate::error::{ContractError, LinkError, ProposalError};
use crate::events::{About, Attention, Event};
use crate::joint_voting::ask_results::{AskResult, AskResults};
use crate::joint_voting::silence;
use crate::limits::{MAX_ASKED_A_CALL, MAX_DEPTH, MAX_GROUP_SEATS, NEIGHBOUR_GAS};
use crate::msg::{Awaited, ExecuteMsg, Height, MirrorSpec, ProposalId, SeatId};
use crate::proposals::mirrors;
use crate::proposals::mirrors::MirrorRequest;
use crate::state::checks::check_title;
use crate::state::links::uplinks;
use crate::state::proposals::content_hash::ContentHash;
use crate::state::proposals::proposal::{Proposal, StoredOrigin};
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::{Assessment, assess};
use crate::state::response::Response;
use crate::state::seats::seat::Seat;
use crate::state::seats::{active, registry};
use crate::state::storage::shorten_error_text;
use crate::wallet::compact;

/// Message: asks group seats to vote on an open proposal. It is allowed during the first half of the relay buffer. One
/// seat's failure doesn't affect the others.
///
/// # Errors
/// The proposal is not open, the time for asking is over, or no seat is left to ask.
#[inline(never)]
pub fn fan_out(
    deps: DepsMut,
    env: &Env,
    id: ProposalId,
    named: Option<Vec<SeatId>>,
) -> Result<Response, ContractError> {
    let mut proposal = proposal_store::load(deps.storage, id)?;
    let assessment = check_groups_can_still_be_asked(deps.storage, env, id, &proposal)?;
    let mut response = Response::new();
    let mut asks = AskResults::load(deps.storage, id, proposal.round_number(assessment.phase));
    for (seat_id, seat, weight) in seats_to_ask(deps.storage, id, &proposal, &asks, named)? {
        if weight > 0 {
            proposal.add_asked_group(assessment.phase, weight);
        }
        let asked = AskResult::Asked {
            at: env.block.time.seconds(),
        };
        asks.set_result(seat_id, asked);
        response = response
            .add_submessage(open_mirror_msg(id, &proposal, &assessment, seat_id, &seat)?)
            .add_event(Event::SeatAsked {
                proposal: id,
                seat: seat_id,
            });
    }
    asks.save(deps.storage, id);
    proposal_store::save_state(deps.storage, id, &proposal);
    Ok(response)
}

fn check_groups_can_still_be_asked(
    storage: &dyn Storage,
    env: &Env,
    id: ProposalId,
    proposal: &Proposal,
) -> Result<Box<Assessment>, ContractError> {
    let assessment = assess(storage, env, proposal)?;
    assessment.check_open(id)?;
    if env.block.time.seconds() >= assessment.ask_until {
        return Err(ProposalError::AskingOver {
            until: assessment.ask_until,
            now: env.block.time.seconds(),
        }
        .into());
    }
    Ok(assessment)
}

/// Returns the group seats that have a vote in the proposal but no mirror yet, with their weights. `named` limits the
/// candidates.
fn seats_to_ask(
    storage: &dyn Storage,
    id: ProposalId,
    proposal: &Proposal,
    asks: &AskResults,
    named: Option<Vec<SeatId>>,
) -> Result<Vec<(SeatId, Box<Seat>, u64)>, ContractError> {
    let candidates = match named {
        Some(mut ids) => {
            if ids.len() > MAX_ASKED_A_CALL {
                return Err(ProposalError::TooManyInACall {
                    what: "seats",
                    limit: MAX_ASKED_A_CALL,
                    found: ids.len(),
                }
                .into());
            }
            ids.sort_unstable();
            ids.dedup();
            ids.into_iter()
                .map(|seat_id| Ok((seat_id, active::load_active(storage, seat_id)?)))
                .collect::<Result<Vec<_>, ContractError>>()?
        }
        None => {
            let all = usize::try_from(MAX_GROUP_SEATS).unwrap_or_default();
            registry::group_seats(storage, None, all)
        }
    };
    let mut chosen = Vec::new();
    for (seat_id, seat) in candidates {
        let was_asked = asks.was_asked(seat_id);
        let weight = proposal.weight_of(storage, seat_id, &seat);
        let is_retry = asks.result_for(seat_id).is_some()
            && proposal.groups_excluded_for_silence().contains(&seat_id);
        if seat.is_group()
            && (weight > 0 || is_retry)
            && !was_asked
            && chosen.len() < MAX_ASKED_A_CALL
        {
            chosen.push((seat_id, seat, weight));
        }
    }
    if chosen.is_empty() {
        return Err(ProposalError::NobodyToAsk { proposal: id }.into());
    }
    Ok(chosen)
}

/// Builds the call that opens a mirror. It catches errors and has a gas limit, so the receiver can't harm this group.
pub(crate) fn open_mirror_msg(
    id: ProposalId,
    proposal: &Proposal,
    assessment: &Assessment,
    seat_id: SeatId,
    seat: &Seat,
) -> Result<SubMsg, ContractError> {
    let fallback = assessment.phase == Phase::Fallback;
    let spec = MirrorSpec {
        proposal: id,
        version: proposal.version(),
        title: proposal.title().into(),
        content_hash: proposal.content_hash().into(),
        deadline: assessment.ends,
        origin_height: proposal.electorate_height(),
        depth: proposal.depth().saturating_add(1),
        fallback,
    };
    let client = GroupClient::new(seat.keys().concat());
    let msg = client.execute(&ExecuteMsg::OpenMirror(spec), vec![])?;
    let awaited = Awaited::Ask {
        proposal: id,
        seat: seat_id,
        fallback,
    };
    Ok(SubMsg::reply_on_error(msg, 0)
        .with_gas_limit(NEIGHBOUR_GAS)
        .with_payload(awaited.payload()))
}

/// Reply: records that a group could not be asked. The ask can be retried until the time for asking is over.
pub(crate) fn on_ask_failed(
    deps: DepsMut,
    id: ProposalId,
    seat_id: SeatId,
    fallback: bool,
    reason: String,
) -> Result<Response, ContractError> {
    let reason = shorten_error_text(&reason);
    let mut proposal = proposal_store::load(deps.storage, id)?;
    let seat = registry::load(deps.storage, seat_id)?;
    let weight = proposal.weight_of(deps.storage, seat_id, &seat);
    let phase = if fallback {
        Phase::Fallback
    } else {
        Phase::Deciding
    };
    let asked = proposal.asked_groups_mut(phase);
    asked.weight = asked.weight.saturating_sub(weight);
    asked.seats = asked.seats.saturating_sub(u32::from(weight > 0));
    proposal_store::save_state(deps.storage, id, &proposal);
    let failed = AskResult::Failed {
        reason: reason.clone(),
    };
    let mut asks = AskResults::load(deps.storage, id, proposal.round_number(phase));
    asks.set_result(seat_id, failed);
    asks.save(deps.storage, id);
    let response = silence::start_or_end_silence(deps.storage, seat_id, &proposal, false);
    Ok(response.add_event(Event::AttentionNeeded {
        what: Attention::AskFailed,
        subject: About::Proposal(id),
        reason: &reason,
    }))
}

/// Message from a linked parent group: opens a mirror of its joint proposal. A repeated call changes nothing.
///
/// # Errors
/// There is no link, the joint proposal's height is outside the link's lifetime, it is nested too deeply, or it would
/// end before the mirror.
#[inline(never)]
pub fn open_mirror(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    spec: MirrorSpec,
) -> Result<Response, ContractError> {
    // No readiness check is needed: only founded, sealed groups can link, and both states are permanent.
    check_mirror_request(deps.storage, env, info, &spec)?;
    let mut response = Response::new();
    let joint = spec.proposal;
    if let Some(before) = proposal_store::mirror_of(deps.storage, info.sender.as_str(), joint) {
        if !supersede_older_mirror(deps.storage, env, before, spec.version, spec.fallback)? {
            return Ok(response);
        }
        response = response.add_event(Event::MirrorSuperseded { mirror: before });
    }
    let group = compact(info.sender.as_str());
    let request = MirrorRequest {
        joint_group: Some(info.sender.as_str()),
        height: spec.origin_height,
        title: spec.title,
        version: spec.version,
        content_hash: ContentHash::parse(&spec.content_hash)?,
        origin: StoredOrigin::Mirror {
            group,
            proposal: joint,
            version: spec.version,
            deadline: spec.deadline,
            origin_height: spec.origin_height,
            depth: spec.depth,
            fallback: spec.fallback,
        },
        before: spec.deadline,
    };
    let (id, deadline) = mirrors::open(deps.storage, env, request)?;
    proposal_store::save_mirror_id(deps.storage, info.sender.as_str(), joint, id);
    Ok(response.add_event(Event::MirrorOpened {
        mirror: id,
        group: info.sender.as_str(),
        proposal: joint,
        deadline,
    }))
}

/// Ends a mirror of an earlier version or round, whose vote would no longer count. Returns `false` if the mirror is
/// already of the requested version and round or a later one, in which case there is nothing to open.
fn supersede_older_mirror(
    storage: &mut dyn Storage,
    env: &Env,
    id: ProposalId,
    asked_version: u32,
    asked_fallback: bool,
) -> Result<bool, ContractError> {
    let mut mirror = proposal_store::load(storage, id)?;
    let StoredOrigin::Mirror {
        version, fallback, ..
    } = *mirror.origin()
    else {
        return Ok(true);
    };
    if (version, fallback) >= (asked_version, asked_fallback) {
        return Ok(false);
    }
    if !mirror.is_rolled_up() {
        mirror.end(Ended::Superseded, Height(env.block.height));
        proposal_store::save_state(storage, id, &mirror);
    }
    Ok(true)
}

fn check_mirror_request(
    storage: &dyn Storage,
    env: &Env,
    info: &MessageInfo,
    spec: &MirrorSpec,
) -> Result<(), ContractError> {
    let link = uplinks::load(storage, info.sender.as_str());
    let Some(since) = link.and_then(|uplink| uplink.since_height) else {
        return Err(LinkError::None {
            group: info.sender.to_string(),
        }
        .into());
    };
    if spec.depth == 0 || spec.depth > MAX_DEPTH {
        return Err(LinkError::Depth {
            limit: MAX_DEPTH,
            depth: spec.depth,
        }
        .into());
    }
    let now = Height(env.block.height);
    if spec.origin_height <= since || spec.origin_height > now {
        return Err(LinkError::Origin {
            origin: spec.origin_height,
            since,
            now,
        }
        .into());
    }
    check_title(&spec.title)
}
