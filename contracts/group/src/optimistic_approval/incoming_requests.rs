//! The overseer's side of a review: receives review requests of decisions, and opens mirrors for those that need ratifying.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage};
use folkmoot_rules::{Moment, ReviewMode};

use crate::error::{ContractError, HouseError, LinkError};
use crate::events::{Event, HouseEvent};
use crate::json::binary;
use crate::limits::MAX_OPEN_NOTICES;
use crate::msg::{Height, NoticeAnswer, NoticeSpec, ProposalId};
use crate::proposals::mirrors;
use crate::proposals::mirrors::MirrorRequest;
use crate::state::checks::check_title;
use crate::state::optimistic_approval::review_store;
use crate::state::optimistic_approval::review_store::{ReviewRequest, ReviewedGroup};
use crate::state::proposals::content_hash::ContentHash;
use crate::state::proposals::proposal::StoredOrigin;
use crate::state::proposals::status::block_moment;
use crate::state::response::Response;
use crate::wallet::compact;

/// Message from a reviewed group: accepts the review request of a decision, and opens a mirror if it needs ratifying. A
/// repeated call changes nothing. If too many review requests are open or the content was recently vetoed, the answer is a
/// refusal and no review starts.
///
/// # Errors
/// There is no link, the review request is invalid, or this overseer has no voters to ratify it.
#[inline(never)]
pub fn take_notice_or_refuse_review(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    spec: NoticeSpec,
) -> Result<Response, ContractError> {
    let group = info.sender.as_str();
    let Some(mut reviewed) = review_store::load_agreed_reviewed(deps.storage, group) else {
        return Err(LinkError::None {
            group: group.into(),
        }
        .into());
    };
    if review_store::load_request(deps.storage, group, spec.proposal).is_some() {
        return Ok(with_answer(Response::new(), NoticeAnswer::Taken {}));
    }
    let now = block_moment(env);
    check_title(&spec.title)?;
    let content_hash = ContentHash::parse(&spec.content_hash)?;
    reviewed.prune_expired(deps.storage, group, now);
    if let Some(why) = reason_to_refuse(&reviewed, &spec, &content_hash.bytes(), now) {
        let why = ContractError::from(why).to_string();
        return Ok(with_answer(Response::new(), NoticeAnswer::Refused { why }));
    }
    let mut response = Response::new().add_event(HouseEvent::NoticeTaken {
        group,
        proposal: spec.proposal,
        mode: spec.mode.as_str(),
        until: spec.until,
    });
    let mirror = match spec.mode {
        ReviewMode::Optimistic => None,
        ReviewMode::Ratify | ReviewMode::Escalate => {
            let (id, deadline) = open_ratification_mirror(deps.storage, env, group, &spec)?;
            response = response.add_event(Event::MirrorOpened {
                mirror: id,
                group,
                proposal: spec.proposal,
                deadline,
            });
            Some(id)
        }
    };
    if spec.mode == ReviewMode::Optimistic {
        reviewed.add_open_request(spec.proposal);
    }
    review_store::save_reviewed(deps.storage, group, &reviewed);
    let request = ReviewRequest {
        mode: spec.mode,
        title: spec.title,
        content_hash: content_hash.bytes(),
        version: spec.version,
        taken: now,
        ends: Moment {
            at: spec.until,
            height: now.height.saturating_add(spec.min_height_delta),
        },
        extended: false,
        open: 0,
        raised: 0,
        mirror,
        veto: None,
        closed: false,
    };
    review_store::save_request(deps.storage, group, spec.proposal, &request);
    Ok(with_answer(response, NoticeAnswer::Taken {}))
}

/// Message from a reviewed group: closes the review request of a rescinded decision, which makes room for another.
///
/// # Errors
/// There is no link.
#[inline(never)]
pub fn drop_notice(
    deps: DepsMut,
    info: &MessageInfo,
    proposal: ProposalId,
) -> Result<Response, ContractError> {
    let group = info.sender.as_str();
    if review_store::load_agreed_reviewed(deps.storage, group).is_none() {
        return Err(LinkError::None {
            group: group.into(),
        }
        .into());
    }
    if let Some(mut request) = review_store::load_request(deps.storage, group, proposal) {
        request.closed = true;
        review_store::save_request(deps.storage, group, proposal, &request);
    }
    Ok(Response::new())
}

/// Returns the reason to refuse a review request, if there is one.
fn reason_to_refuse(
    reviewed: &ReviewedGroup,
    spec: &NoticeSpec,
    content_hash: &[u8; 32],
    now: Moment,
) -> Option<HouseError> {
    let response_time = reviewed.link.response_time;
    if spec.mode != ReviewMode::Optimistic {
        None
    } else if let Some(until) = reviewed.vetoed_until(content_hash) {
        // Only a group that doesn't enforce vetoes itself, such as one with an older contract, sends such a request.
        Some(HouseError::RecentlyVetoed { until })
    } else if reviewed.has_max_open_requests() {
        Some(HouseError::TooManyNotices {
            limit: MAX_OPEN_NOTICES,
        })
    } else if spec.until < response_time.after(now.at) {
        Some(HouseError::WindowTooShort { response_time })
    } else {
        None
    }
}

/// Opens the mirror in which this overseer decides whether to ratify. It uses the upstream policy and the electorate at
/// the start of this block.
fn open_ratification_mirror(
    storage: &mut dyn Storage,
    env: &Env,
    group: &str,
    spec: &NoticeSpec,
) -> Result<(ProposalId, u64), ContractError> {
    let request = MirrorRequest {
        joint_group: None,
        height: Height(env.block.height),
        title: spec.title.clone(),
        version: spec.version,
        content_hash: ContentHash::parse(&spec.content_hash)?,
        origin: StoredOrigin::Review {
            group: compact(group),
            proposal: spec.proposal,
            version: spec.version,
            deadline: spec.until,
        },
        before: spec.until,
    };
    mirrors::open(storage, env, request)
}

fn with_answer(response: Response, answer: NoticeAnswer) -> Response {
    response.set_data(binary(&answer))
}

/// Loads the review request of a decision, and fails if there is none.
pub(crate) fn require_request(
    storage: &dyn Storage,
    group: &str,
    proposal: ProposalId,
) -> Result<ReviewRequest, ContractError> {
    let request = review_store::load_request(storage, group, proposal);
    request.ok_or_else(|| {
        HouseError::NoNotice {
            group: group.into(),
            proposal,
        }
        .into()
    })
}

/// Fails unless the review request's window is still open.
pub(crate) fn check_window_open(
    request: &ReviewRequest,
    env: &Env,
    group: &str,
    proposal: ProposalId,
) -> Result<(), HouseError> {
    if request.is_window_open(block_moment(env)) {
        return Ok(());
    }
    Err(HouseError::WindowOver {
        group: group.into(),
        proposal,
    })
}
