//! The reviewed group's side of a review: sends a decision to an overseer and handles the answers. An overseer can only
//! approve, delay or stop a decision. It can never open, change or pay anything in this group.

use cosmwasm_std::{Addr, DepsMut, Env, MessageInfo, Storage, SubMsg};
use folkmoot_rules::{HouseWord, Outcome, Review, ReviewMode, SILENCES, Status};

use crate::charter::{LaterStage, Refer};
use crate::client::GroupClient;
use crate::error::{ContractError, HouseError, ProposalError};
use crate::events::{About, Attention, Event, HouseEvent};
use crate::limits::NEIGHBOUR_GAS;
use crate::msg::{Awaited, ExecuteMsg, NoticeAnswer, NoticeSpec, ProposalId};
use crate::optimistic_approval::repeats::{self, Change};
use crate::proposals::early_finish::record_early_outcome;
use crate::state::optimistic_approval::review_store;
use crate::state::optimistic_approval::review_store::{MissedRatifications, OverseerLink};
use crate::state::proposals::proposal::Proposal;
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::{
    Assessment, assess, assess_with_terms, block_moment, load_terms,
};
use crate::state::querier;
use crate::state::response::Response;
use crate::state::storage::shorten_error_text;

/// The end of a hold that only `release` lifts: late in the year 9999, in Unix seconds, which clients can still
/// show as a date.
const HELD_INDEFINITELY: u64 = 253_402_128_000;

/// A stage in which an overseer reviews a proposal.
pub(super) struct ReviewStage {
    /// The index among the proposal's reviews.
    pub index: usize,
    pub refer: Refer,
    pub review: Review,
    /// When the stage began, in Unix seconds. `None` if it hasn't begun.
    begun: Option<u64>,
    /// Whether this is the current stage.
    pub is_current: bool,
}

pub(super) fn review_stages(proposal: &Proposal, assessment: &Assessment) -> Vec<ReviewStage> {
    let running = assessment.begun.len().checked_sub(1);
    let is_referred = matches!(assessment.status, Status::Referred { .. });
    let mut reviews: Vec<ReviewStage> = Vec::new();
    for (index, stage) in assessment.terms.stages.iter().enumerate() {
        let LaterStage::Refer(refer) = stage else {
            continue;
        };
        let review_index = reviews.len();
        reviews.push(ReviewStage {
            index: review_index,
            refer: refer.clone(),
            review: assessment
                .terms
                .review_with_progress(refer, proposal.reviews().get(review_index)),
            begun: assessment.begun.get(index).copied(),
            is_current: is_referred && running == Some(index),
        });
    }
    reviews
}

pub(super) const fn not_referred_error(proposal: ProposalId, status: Status) -> HouseError {
    HouseError::NotReferred {
        proposal,
        status: status.as_str(),
    }
}

/// Message: refers a passed or escalated proposal to the overseer of its current stage.
///
/// Once the overseer has accepted the review request, further calls change nothing unless the overseer has since
/// released this group. The call can be repeated if the overseer refused or didn't answer, or to tell it that the
/// decision was rescinded. A overseer counts as silent only after it fails to answer in two different blocks.
///
/// # Errors
/// The proposal is a mirror, is undecided or is not in a review stage, or the caller is a contract and the overseer didn't
/// answer.
#[inline(never)]
pub fn refer_or_notify_overseer(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    id: ProposalId,
) -> Result<Response, ContractError> {
    let mut proposal = proposal_store::load(deps.storage, id)?;
    if proposal.is_mirror() {
        return Err(ProposalError::Mirror { proposal: id }.into());
    }
    let assessment = finish_early_and_assess(deps.storage, env, info, id, &mut proposal)?;
    if assessment.status == Status::Rescinded {
        // An overseer that missed the rescission would keep the review request open, and hold a slot for it, until its
        // window ends.
        let notifications = notify_overseers_of_end(deps.storage, Response::new(), id, &proposal)?;
        if !notifications.messages.is_empty() {
            return Ok(notifications);
        }
    }
    let current_stage = review_stages(&proposal, &assessment)
        .into_iter()
        .find(|stage| stage.is_current);
    let Some(mut stage) = current_stage else {
        return Err(not_referred_error(id, assessment.status).into());
    };
    let house = stage.refer.house.as_str();
    if review_store::load_agreed_overseer(deps.storage, house).is_none() {
        let at = env.block.time.seconds();
        // An overseer on another site may have stopped the decision with a message that never arrived.
        let (result, answer) = match stage.review.facts.held_until {
            Some(HELD_INDEFINITELY) => (HouseWord::Silent, "lapsed"),
            _ => (HouseWord::Released { at }, "released"),
        };
        if let Some(facts) = proposal.review_mut(stage.index) {
            facts.word = Some(result);
        }
        proposal_store::save_state(deps.storage, id, &proposal);
        return Ok(referred_response(id, house, answer));
    }
    if stage.review.facts.asked.is_some() {
        return Ok(Response::new());
    }
    if let Some(refer) =
        repeats::require_ratification(deps.storage, env, id, &mut proposal, &assessment)
    {
        stage.review = assessment
            .terms
            .review_with_progress(&refer, Some(&stage.review.facts));
        stage.refer = refer;
    }
    Ok(Response::new().add_submessage(review_request_msg(
        deps.storage,
        env,
        id,
        &proposal,
        stage,
        &info.sender,
    )?))
}

/// Fixes the outcome of a proposal that has passed early, and returns its current status.
fn finish_early_and_assess(
    storage: &mut dyn Storage,
    env: &Env,
    info: &MessageInfo,
    id: ProposalId,
    proposal: &mut Proposal,
) -> Result<Box<Assessment>, ContractError> {
    let assessment = assess(storage, env, proposal)?;
    if assessment.status != Status::Open || assessment.outcome != Outcome::Passed {
        return Ok(assessment);
    }
    let by_group_account = assessment.terms.is_group_account(&info.sender);
    record_early_outcome(env, id, proposal, &assessment, by_group_account)?;
    proposal_store::save_state(storage, id, proposal);
    assess_with_terms(assessment.terms, env, proposal)
}

/// Notifies each overseer that accepted a review request of the proposal that it was rescinded, or vetoed as a repeat.
pub(crate) fn notify_overseers_of_end(
    storage: &dyn Storage,
    mut response: Response,
    id: ProposalId,
    proposal: &Proposal,
) -> Result<Response, ContractError> {
    let stages = load_terms(storage, proposal)?.stages;
    let refers = stages.into_iter().filter_map(|stage| match stage {
        LaterStage::Refer(refer) => Some(refer),
        LaterStage::Delay { .. } => None,
    });
    for (Refer { house, .. }, facts) in refers.zip(proposal.reviews()) {
        if facts.asked.is_none() {
            continue;
        }
        let msg = ExecuteMsg::DropNotice { proposal: id };
        let msg = GroupClient::new(house).execute(&msg, vec![])?;
        let notification = SubMsg::reply_on_error(msg, 0)
            .with_gas_limit(NEIGHBOUR_GAS)
            .with_payload(Awaited::DroppedNotice {}.payload());
        response = response.add_submessage(notification);
    }
    Ok(response)
}

/// Builds the review request. It catches errors and has a gas limit, so the overseer can't harm this group.
fn review_request_msg(
    storage: &dyn Storage,
    env: &Env,
    id: ProposalId,
    proposal: &Proposal,
    stage: ReviewStage,
    by: &Addr,
) -> Result<SubMsg, ContractError> {
    let ReviewStage {
        index,
        refer,
        mut review,
        begun,
        ..
    } = stage;
    let has_missed_too_many = review_store::load_missed_ratifications(
        storage,
        &refer.house,
        &proposal.content_hash().bytes(),
    )
    .is_some_and(|missed| missed.count >= SILENCES);
    review.facts.asleep = has_missed_too_many && review.mode == ReviewMode::Ratify;
    let now = env.block.time.seconds();
    let (mode, until) = if review.by_notice() {
        (ReviewMode::Optimistic, review.notice_window().after(now))
    } else {
        let begun = begun.unwrap_or(now);
        (review.mode, review.window.after(begun))
    };
    let spec = NoticeSpec {
        proposal: id,
        version: proposal.version(),
        title: proposal.title().into(),
        content_hash: proposal.content_hash().into(),
        mode,
        until,
        min_height_delta: review.min_height_delta,
    };
    let msg = GroupClient::new(refer.house).execute(&ExecuteMsg::TakeNotice(spec), vec![])?;
    let awaited = Awaited::Notice {
        proposal: id,
        review: u32::try_from(index).unwrap_or(u32::MAX),
        asleep: review.facts.asleep,
        by: by.to_string(),
    };
    Ok(SubMsg::reply_always(msg, 0)
        .with_gas_limit(NEIGHBOUR_GAS)
        .with_payload(awaited.payload()))
}

/// Reply: handles an overseer's answer to a review request. `answer` is `None` if the call failed or the answer was malformed.
pub(crate) fn on_request_reply(
    deps: DepsMut,
    env: &Env,
    id: ProposalId,
    review: u32,
    asleep: bool,
    by: &str,
    answer: Option<NoticeAnswer>,
) -> Result<Response, ContractError> {
    let mut proposal = proposal_store::load(deps.storage, id)?;
    let index = usize::try_from(review).unwrap_or(usize::MAX);
    let assessment = assess(deps.storage, env, &proposal)?;
    let Some(stage) = review_stages(&proposal, &assessment).into_iter().nth(index) else {
        return Err(not_referred_error(id, assessment.status).into());
    };
    let house = stage.refer.house.as_str();
    let content_hash = proposal.content_hash().bytes();
    let Some(facts) = proposal.review_mut(index) else {
        return Err(not_referred_error(id, assessment.status).into());
    };
    match answer {
        Some(taken @ (NoticeAnswer::Taken {} | NoticeAnswer::Held {})) => {
            if matches!(taken, NoticeAnswer::Held {}) {
                facts.held_until = Some(HELD_INDEFINITELY);
            }
            facts.asked = Some(block_moment(env));
            facts.asleep = asleep;
            if asleep {
                review_store::clear_missed_ratifications(deps.storage, house, &content_hash);
            }
            proposal_store::save_state(deps.storage, id, &proposal);
            taken_response(deps.storage, env, id, &stage.refer, asleep)
        }
        Some(NoticeAnswer::Refused { why }) => {
            if asleep {
                // The review has become optimistic, so that deadline applies.
                facts.asleep = true;
                proposal_store::save_state(deps.storage, id, &proposal);
            }
            Ok(refused_response(id, house, &why))
        }
        // A calling contract controls the call depth, so it could make the overseer appear silent.
        None if querier::contract_info(&deps.querier, by).is_ok() => Err(HouseError::NotReached {
            proposal: id,
            house: house.into(),
        }
        .into()),
        None => {
            let unanswered = unanswered_response(id, house);
            let now = block_moment(env);
            let storage = deps.storage;
            if !review_store::record_miss_and_report_if_repeat(storage, id, review, now.height) {
                return Ok(unanswered);
            }
            let is_optimistic = asleep || stage.refer.mode == ReviewMode::Optimistic;
            facts.asleep = asleep;
            if is_optimistic && facts.unanswered.is_none() {
                facts.unanswered = Some(now);
            }
            if !is_optimistic {
                let refer = &stage.refer;
                count_missed_ratification(storage, refer, id, &content_hash, now.at, now.at);
            }
            proposal_store::save_state(storage, id, &proposal);
            Ok(unanswered)
        }
    }
}

/// A review that silence can end is subject to the holds and vetoes of the decisions that it repeats.
fn taken_response(
    storage: &mut dyn Storage,
    env: &Env,
    id: ProposalId,
    refer: &Refer,
    asleep: bool,
) -> Result<Response, ContractError> {
    let response = referred_response(id, &refer.house, "taken");
    if !asleep && refer.mode != ReviewMode::Optimistic {
        return Ok(response);
    }
    repeats::apply_to_running_reviews(storage, env, response, &refer.house, id, Change::Running)
}

fn refused_response(proposal: ProposalId, house: &str, why: &str) -> Response {
    referred_response(proposal, house, "refused").add_event(Event::AttentionNeeded {
        what: Attention::NoticeRefused,
        subject: About::Proposal(proposal),
        reason: &shorten_error_text(why),
    })
}

fn unanswered_response(proposal: ProposalId, house: &str) -> Response {
    referred_response(proposal, house, "unanswered").add_event(Event::AttentionNeeded {
        what: Attention::NoticeUnanswered,
        subject: About::Proposal(proposal),
        reason: house,
    })
}

fn referred_response(proposal: ProposalId, house: &str, answer: &str) -> Response {
    Response::new().add_event(HouseEvent::ProposalReferred {
        proposal,
        house,
        answer,
    })
}

/// Counts a ratification that the overseer left unanswered. It counts once per proposal, and only if the overseer's response
/// time has passed since the previous one. An overseer is not obliged to answer an escalation.
pub(super) fn count_missed_ratification(
    storage: &mut dyn Storage,
    Refer { house, mode, .. }: &Refer,
    id: ProposalId,
    content_hash: &[u8],
    asked_at: u64,
    now: u64,
) {
    if *mode == ReviewMode::Escalate {
        return;
    }
    let Some(OverseerLink { response_time, .. }) =
        review_store::load_agreed_overseer(storage, house)
    else {
        return;
    };
    let before = review_store::load_missed_ratifications(storage, house, content_hash);
    let count = match before {
        Some(before) if before.last == id => return,
        Some(before) if asked_at < response_time.after(before.last_at) => return,
        Some(before) => before.count.saturating_add(1),
        None => 1,
    };
    let missed = MissedRatifications {
        count,
        last_at: now,
        last: id,
    };
    review_store::save_missed_ratifications(storage, house, content_hash, missed);
}
