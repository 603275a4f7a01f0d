//! The reviewed group's side of a review: sends a decision to a house and handles the answers. A house can only
//! approve, delay or stop a decision. It can never open, change or pay anything in this group.

use cosmwasm_std::{Addr, DepsMut, Env, MessageInfo, Response, Storage, SubMsg};
use folkmoot_rules::{HouseWord, Outcome, Review, ReviewMode, SILENCES, Signal, Status};

use crate::charter::{LaterStage, Refer};
use crate::client::GroupClient;
use crate::error::{ContractError, HouseError, LinkError, ProposalError};
use crate::events::{About, Attention, Event, HouseEvent};
use crate::limits::NEIGHBOUR_GAS;
use crate::msg::{
    Awaited, ExecuteMsg, Height, HouseSays, NoticeAnswer, NoticeSpec, ProposalId, Verdict,
};
use crate::optimistic_approval::review_store;
use crate::optimistic_approval::review_store::{MissedRatifications, OverseerLink};
use crate::proposals::early_finish::record_early_outcome;
use crate::proposals::mirrors::with_verdict;
use crate::proposals::proposal::Proposal;
use crate::proposals::proposal_store;
use crate::proposals::status::{Assessment, assess, assess_with_terms, block_moment, load_terms};
use crate::querier;
use crate::storage::shorten_error_text;

/// The end of a hold that only `release` lifts: late in the year 9999, in Unix seconds, which clients can still
/// show as a date.
const HELD_INDEFINITELY: u64 = 253_402_128_000;

/// A stage in which a house reviews a proposal.
struct ReviewStage {
    /// The index among the proposal's reviews.
    index: usize,
    refer: Refer,
    review: Review,
    /// When the stage began, in Unix seconds. `None` if it hasn't begun.
    begun: Option<u64>,
    /// Whether this is the current stage.
    is_current: bool,
}

fn review_stages(proposal: &Proposal, assessment: &Assessment) -> Vec<ReviewStage> {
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

const fn not_referred_error(proposal: ProposalId, status: Status) -> HouseError {
    HouseError::NotReferred {
        proposal,
        status: status.as_str(),
    }
}

/// Message: refers a passed or escalated proposal to the house of its current stage.
///
/// Once the house has accepted the notice, further calls change nothing unless the house has since released this group.
/// The call can be repeated if the house refused or didn't answer, or to tell it that the decision was rescinded. A
/// house counts as silent only after it fails to answer in two different blocks.
///
/// # Errors
/// The proposal is a mirror, is undecided or is not in a review stage, or the caller is a contract and the house didn't
/// answer.
#[inline(never)]
pub fn refer(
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
        // A house that missed the rescission would keep the notice open, and hold a slot for it, until its window ends.
        let notifications = notify_rescinded(deps.storage, Response::new(), id, &proposal)?;
        if !notifications.messages.is_empty() {
            return Ok(notifications);
        }
    }
    let current_stage = review_stages(&proposal, &assessment)
        .into_iter()
        .find(|stage| stage.is_current);
    let Some(stage) = current_stage else {
        return Err(not_referred_error(id, assessment.status).into());
    };
    let house = stage.refer.house.as_str();
    if review_store::load_agreed_overseer(deps.storage, house)?.is_none() {
        let at = env.block.time.seconds();
        // A house on another site may have stopped the decision with a message that never arrived.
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
) -> Result<Assessment, ContractError> {
    let assessment = assess(storage, env, proposal)?;
    if assessment.status != Status::Open || assessment.outcome != Outcome::Passed {
        return Ok(assessment);
    }
    let by_group_account = assessment.terms.is_group_account(&info.sender);
    record_early_outcome(env, id, proposal, &assessment, by_group_account)?;
    proposal_store::save_state(storage, id, proposal);
    assess_with_terms(assessment.terms, env, proposal)
}

/// Notifies each house that accepted a notice of the proposal that it was rescinded.
pub(crate) fn notify_rescinded(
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

/// Builds the notice. It catches errors and has a gas limit, so the house can't harm this group.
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
    )?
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

/// Reply: handles a house's answer to a notice. `answer` is `None` if the call failed or the answer was malformed.
pub(crate) fn on_request_reply(
    deps: DepsMut,
    env: &Env,
    (id, review, asleep): (ProposalId, u32, bool),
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
            Ok(referred_response(id, house, "taken"))
        }
        Some(NoticeAnswer::Refused { why }) => {
            if asleep {
                facts.asleep = true; // The house now only gets a notice, so that deadline applies.
                proposal_store::save_state(deps.storage, id, &proposal);
            }
            Ok(refused_response(id, house, &why))
        }
        // A calling contract controls the call depth, so it could make the house appear silent.
        None if querier::contract_info(&deps.querier, by).is_ok() => Err(HouseError::NotReached {
            proposal: id,
            house: house.into(),
        }
        .into()),
        None => {
            let unanswered =
                referred_response(id, house, "unanswered").add_event(Event::AttentionNeeded {
                    what: Attention::NoticeUnanswered,
                    subject: About::Proposal(id),
                    reason: house,
                });
            if !review_store::record_missed_request(
                deps.storage,
                (id, review),
                block_moment(env).height,
            )? {
                return Ok(unanswered);
            }
            let is_optimistic = asleep || stage.refer.mode == ReviewMode::Optimistic;
            facts.asleep = asleep;
            if is_optimistic && facts.unanswered.is_none() {
                facts.unanswered = Some(block_moment(env));
            }
            if !is_optimistic {
                let now = env.block.time.seconds();
                let what = (id, content_hash.as_slice());
                count_missed_ratification(deps.storage, &stage.refer, what, now, now)?;
            }
            proposal_store::save_state(deps.storage, id, &proposal);
            Ok(unanswered)
        }
    }
}

fn refused_response(proposal: ProposalId, house: &str, why: &str) -> Response {
    referred_response(proposal, house, "refused").add_event(Event::AttentionNeeded {
        what: Attention::NoticeRefused,
        subject: About::Proposal(proposal),
        reason: &shorten_error_text(why),
    })
}

fn referred_response(proposal: ProposalId, house: &str, answer: &str) -> Response {
    Response::new().add_event(HouseEvent::ProposalReferred {
        proposal,
        house,
        answer,
    })
}

/// Counts a ratification that the house left unanswered. It counts once per proposal, and only if the house's response
/// time has passed since the previous one. A house is not obliged to answer an escalation.
fn count_missed_ratification(
    storage: &mut dyn Storage,
    Refer { house, mode, .. }: &Refer,
    (id, content_hash): (ProposalId, &[u8]),
    asked_at: u64,
    now: u64,
) -> Result<(), ContractError> {
    if *mode == ReviewMode::Escalate {
        return Ok(());
    }
    let Some(OverseerLink { response_time, .. }) =
        review_store::load_agreed_overseer(storage, house)?
    else {
        return Ok(());
    };
    let before = review_store::load_missed_ratifications(storage, house, content_hash)?;
    let count = match before {
        Some(before) if before.last == id => return Ok(()),
        Some(before) if asked_at < response_time.after(before.last_at) => return Ok(()),
        Some(before) => before.count.saturating_add(1),
        None => 1,
    };
    let missed = MissedRatifications {
        count,
        last_at: now,
        last: id,
    };
    review_store::save_missed_ratifications(storage, house, content_hash, missed);
    Ok(())
}

/// Message from a house: applies its response to a proposal that was referred to it. A response that the proposal isn't
/// waiting for is an error, except that a failed veto is ignored and a ratification gets a verdict.
///
/// # Errors
/// The sender is not a house of this group, or the proposal isn't waiting for this response.
#[inline(never)]
pub fn hear_house(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    id: ProposalId,
    says: HouseSays,
) -> Result<Response, ContractError> {
    let house = info.sender.as_str();
    let Some(link) = review_store::load_agreed_overseer(deps.storage, house)? else {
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
        return apply_ratification_vote(deps, env, id, proposal, &stage, signal);
    }
    if !accepts_response(&stage, env, says) {
        return match says {
            HouseSays::Release {} => Ok(Response::new()),
            _ => Err(not_referred_error(id, assessment.status).into()),
        };
    }
    let at = env.block.time.seconds();
    let Some(facts) = proposal.review_mut(stage.index) else {
        return Err(not_referred_error(id, assessment.status).into());
    };
    match says {
        HouseSays::Extend {} if facts.extension.is_zero() => facts.extension = link.response_time,
        HouseSays::Hold { until } => {
            // The agreed response time is enough for a veto, so cap the hold at that.
            let decided = until.min(link.response_time.after(at));
            let until = assessment.terms.relay_buffer.after(decided);
            facts.held_until = facts.held_until.max(Some(until));
        }
        HouseSays::Release {} => facts.held_until = facts.held_until.map(|until| until.min(at)),
        HouseSays::Veto { .. } => {
            proposal.record_review_result(stage.index, HouseWord::Vetoed, Height(env.block.height));
        }
        HouseSays::Extend {} | HouseSays::Ratification(_) => {}
    }
    proposal_store::save_state(deps.storage, id, &proposal);
    Ok(house_spoke_response(id, house, says.as_str()))
}

/// Whether the stage accepts this response. New holds and extensions are accepted only during the window itself, even
/// if a hold keeps the stage open for longer.
fn accepts_response(stage: &ReviewStage, env: &Env, says: HouseSays) -> bool {
    let now = block_moment(env);
    let is_optimistic =
        stage.is_current && stage.review.by_notice() && stage.review.facts.asked.is_some();
    let is_window_open = stage
        .review
        .window_end()
        .is_some_and(|end| now.at < end.at || now.height < end.height);
    is_optimistic
        && match says {
            HouseSays::Extend {} | HouseSays::Hold { .. } => is_window_open,
            HouseSays::Release {} | HouseSays::Veto { .. } | HouseSays::Ratification(_) => true,
        }
}

/// Handles a house's answer to a request to ratify. Silence is counted even after the stage has ended.
fn apply_ratification_vote(
    deps: DepsMut,
    env: &Env,
    id: ProposalId,
    mut proposal: Proposal,
    stage: &ReviewStage,
    signal: Signal,
) -> Result<Response, ContractError> {
    let facts = stage.review.facts;
    let house = stage.refer.house.as_str();
    let is_waited_for = !stage.review.by_notice() && facts.word.is_none();
    let Some(asked) = facts.asked.filter(|_| is_waited_for) else {
        return Ok(with_verdict(Response::new(), Verdict::Moot));
    };
    let now = env.block.time.seconds();
    let result = match signal {
        Signal::Yes => HouseWord::Yes { at: now },
        Signal::NotCast => HouseWord::Silent,
        Signal::No | Signal::Abstain => HouseWord::No,
    };
    let content_hash = proposal.content_hash().bytes();
    if result == HouseWord::Silent {
        let what = (id, content_hash.as_slice());
        count_missed_ratification(deps.storage, &stage.refer, what, asked.at, now)?;
    } else {
        review_store::clear_missed_ratifications(deps.storage, house, &content_hash);
    }
    if !stage.is_current {
        return Ok(with_verdict(Response::new(), Verdict::Superseded));
    }
    proposal.record_review_result(stage.index, result, Height(env.block.height));
    proposal_store::save_state(deps.storage, id, &proposal);
    Ok(with_verdict(
        house_spoke_response(id, house, signal.as_str()),
        Verdict::Counted,
    ))
}

fn house_spoke_response(proposal: ProposalId, house: &str, says: &str) -> Response {
    Response::new().add_event(HouseEvent::HouseSpoke {
        proposal,
        house,
        says,
    })
}
