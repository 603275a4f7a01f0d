//! The reviewed group applies its overseer's responses: an extension, a hold, a release, a veto or a ratification.

use crate::error::{ContractError, LinkError};
use crate::events::HouseEvent;
use crate::msg::{Height, HouseSays, ProposalId, Verdict};
use crate::optimistic_approval::outgoing_requests::{
    ReviewStage, count_missed_ratification, not_referred_error, review_stages,
};
use crate::optimistic_approval::repeats::{self, Change};
use crate::proposals::mirrors::with_verdict;
use crate::state::optimistic_approval::review_store;
use crate::state::proposals::proposal::Proposal;
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::{assess, block_moment};
use crate::state::response::Response;
use cosmwasm_std::{DepsMut, Env, MessageInfo};
use folkmoot_rules::{HouseWord, Seconds, Signal, Status};

/// Message from an overseer: applies its response to a proposal that was referred to it. A response that the proposal isn't
/// waiting for is an error, except that a failed veto is ignored and a ratification gets a verdict.
///
/// # Errors
/// The sender is not an overseer of this group, or the proposal isn't waiting for this response.
#[inline(never)]
pub fn hear_house_and_update_review(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    id: ProposalId,
    says: HouseSays,
) -> Result<Response, ContractError> {
    let house = info.sender.as_str();
    let Some(link) = review_store::load_agreed_overseer(deps.storage, house) else {
        return Err(LinkError::None {
            group: house.into(),
        }
        .into());
    };
    let mut proposal = proposal_store::load(deps.storage, id)?;
    let assessment = assess(deps.storage, env, &proposal)?;
    let is_senders_stage = |stage: &ReviewStage| stage.refer.house == house;
    let Some(stage) = review_stages(&proposal, &assessment)
        .into_iter()
        .find(is_senders_stage)
    else {
        return Err(not_referred_error(id, assessment.status).into());
    };
    if let HouseSays::Ratification(signal) = says {
        if assessment.status == Status::Rescinded && signal == Signal::NotCast {
            // Nobody votes on a rescinded decision, so this doesn't count as silence.
            return Ok(with_verdict(Response::new(), Verdict::Superseded));
        }
        return Ok(record_ratification_or_silence(
            deps, env, id, proposal, &stage, signal,
        ));
    }
    if !accepts_response(&stage, env, says) {
        return match says {
            HouseSays::Release {} => Ok(Response::new()),
            // The decision was already vetoed as a repeat of another.
            HouseSays::Veto { .. } if assessment.status == Status::Vetoed => Ok(Response::new()),
            _ => Err(not_referred_error(id, assessment.status).into()),
        };
    }
    let relay_buffer = assessment.terms.relay_buffer;
    let change = record_response(
        env,
        &mut proposal,
        &stage,
        link.response_time,
        relay_buffer,
        says,
    );
    proposal_store::save_state(deps.storage, id, &proposal);
    let response = house_spoke_response(id, house, says.as_str());
    match change {
        Some(change) => {
            repeats::apply_to_running_reviews(deps.storage, env, response, house, id, change)
        }
        None => Ok(response),
    }
}

/// Records a response in an optimistic review. Returns the change, if it also concerns the decision's repeats.
fn record_response(
    env: &Env,
    proposal: &mut Proposal,
    stage: &ReviewStage,
    response_time: Seconds,
    relay_buffer: Seconds,
    says: HouseSays,
) -> Option<Change> {
    let at = env.block.time.seconds();
    let facts = proposal.review_mut(stage.index)?;
    match says {
        HouseSays::Hold { until } => {
            // The agreed response time is enough for a veto, so cap the hold at that.
            let decided = until.min(response_time.after(at));
            let until = relay_buffer.after(decided);
            facts.held_until = facts.held_until.max(Some(until));
            Some(Change::Held { until })
        }
        HouseSays::Release {} => {
            facts.held_until = facts.held_until.map(|until| until.min(at));
            Some(Change::Running)
        }
        HouseSays::Veto { .. } => {
            proposal.record_review_result(stage.index, HouseWord::Vetoed, Height(env.block.height));
            let until = stage.review.notice_window().after(at);
            Some(Change::Vetoed { until })
        }
        HouseSays::Extend {} if facts.extension.is_zero() => {
            facts.extension = response_time;
            None
        }
        HouseSays::Extend {} | HouseSays::Ratification(_) => None,
    }
}

/// Whether the stage accepts this response. New holds and extensions are accepted only during the window itself, even
/// if a hold keeps the stage open for longer.
fn accepts_response(stage: &ReviewStage, env: &Env, says: HouseSays) -> bool {
    let is_optimistic = stage.review.by_notice();
    let request_was_accepted = stage.review.facts.asked.is_some();
    if !(stage.is_current && is_optimistic && request_was_accepted) {
        return false;
    }
    let now = block_moment(env);
    let is_window_open = stage
        .review
        .window_end()
        .is_some_and(|end| now.at < end.at || now.height < end.height);
    match says {
        HouseSays::Extend {} | HouseSays::Hold { .. } => is_window_open,
        HouseSays::Release {} | HouseSays::Veto { .. } | HouseSays::Ratification(_) => true,
    }
}

/// Handles an overseer's answer to a request to ratify. Silence is counted even after the stage has ended.
fn record_ratification_or_silence(
    deps: DepsMut,
    env: &Env,
    id: ProposalId,
    mut proposal: Box<Proposal>,
    stage: &ReviewStage,
    signal: Signal,
) -> Response {
    let facts = stage.review.facts;
    let house = stage.refer.house.as_str();
    let is_waited_for = !stage.review.by_notice() && facts.word.is_none();
    let Some(asked) = facts.asked.filter(|_| is_waited_for) else {
        return with_verdict(Response::new(), Verdict::Moot);
    };
    let now = env.block.time.seconds();
    let result = match signal {
        Signal::Yes => HouseWord::Yes { at: now },
        Signal::NotCast => HouseWord::Silent,
        Signal::No | Signal::Abstain => HouseWord::No,
    };
    let content_hash = proposal.content_hash().bytes();
    if result == HouseWord::Silent {
        count_missed_ratification(
            deps.storage,
            &stage.refer,
            id,
            content_hash.as_slice(),
            asked.at,
            now,
        );
    } else {
        review_store::clear_missed_ratifications(deps.storage, house, &content_hash);
    }
    if !stage.is_current {
        return with_verdict(Response::new(), Verdict::Superseded);
    }
    proposal.record_review_result(stage.index, result, Height(env.block.height));
    proposal_store::save_state(deps.storage, id, &proposal);
    with_verdict(
        house_spoke_response(id, house, signal.as_str()),
        Verdict::Counted,
    )
}

fn house_spoke_response(proposal: ProposalId, house: &str, says: &str) -> Response {
    Response::new().add_event(HouseEvent::HouseSpoke {
        proposal,
        house,
        says,
    })
}
