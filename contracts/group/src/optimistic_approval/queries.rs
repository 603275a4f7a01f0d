//! Queries for houses, reviewed groups, notices and concerns.

use cosmwasm_std::{Deps, Env, StdResult};

use crate::msg::{ConcernView, HouseView, LinkState, NoticeView, ProposalId, SeatId};
use crate::optimistic_approval::review_store;
use crate::optimistic_approval::review_store::{OverseerLink, ReviewRequest};
use crate::proposals::status::block_moment;

pub(crate) fn houses(deps: Deps) -> StdResult<Vec<HouseView>> {
    let found = review_store::all_overseers(deps.storage)?;
    Ok(found.into_iter().map(review_link_view).collect())
}

pub(crate) fn reviewed(
    deps: Deps,
    start_after: Option<&str>,
    limit: Option<u32>,
) -> StdResult<Vec<HouseView>> {
    let found = review_store::list_reviewed(deps.storage, start_after, limit)?;
    let links = found.into_iter().map(|(group, one)| (group, one.link));
    Ok(links.map(review_link_view).collect())
}

fn review_link_view((group, link): (String, OverseerLink)) -> HouseView {
    HouseView {
        group,
        response_time: link.response_time,
        state: match link.since_height {
            Some(_) => LinkState::Linked,
            None => LinkState::Offered,
        },
        since_height: link.since_height,
    }
}

pub(crate) fn notice(
    deps: Deps,
    env: &Env,
    group: &str,
    proposal: ProposalId,
) -> StdResult<Option<NoticeView>> {
    let found = review_store::load_request(deps.storage, group, proposal)?;
    Ok(found.map(|notice| notice_view(env, group, proposal, notice)))
}

pub(crate) fn notices(
    deps: Deps,
    env: &Env,
    group: &str,
    start_after: Option<ProposalId>,
    limit: Option<u32>,
) -> StdResult<Vec<NoticeView>> {
    let found = review_store::list_requests(deps.storage, group, start_after, limit)?;
    let view = |(proposal, notice)| notice_view(env, group, proposal, notice);
    Ok(found.into_iter().map(view).collect())
}

fn notice_view(env: &Env, group: &str, proposal: ProposalId, notice: ReviewRequest) -> NoticeView {
    let runs = notice.is_window_open(block_moment(env));
    NoticeView {
        group: group.into(),
        proposal,
        version: notice.version,
        title: notice.title,
        content_hash: notice.content_hash.into(),
        mode: notice.mode,
        taken: notice.taken,
        ends: notice.ends,
        runs,
        extended: notice.extended,
        concerns: notice.open,
        mirror: notice.mirror,
        veto: notice.veto,
        closed: notice.closed,
    }
}

pub(crate) fn concerns(
    deps: Deps,
    (group, proposal): (&str, ProposalId),
    start_after: Option<SeatId>,
    limit: Option<u32>,
) -> StdResult<Vec<ConcernView>> {
    let found = review_store::list_concerns(deps.storage, group, proposal, start_after, limit)?;
    let view = |(seat, concern): (SeatId, review_store::Concern)| ConcernView {
        seat,
        text: concern.text,
        at: concern.at,
        answer: concern.answer,
        withdrawn: concern.withdrawn,
    };
    Ok(found.into_iter().map(view).collect())
}
