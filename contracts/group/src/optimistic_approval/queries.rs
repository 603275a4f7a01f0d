//! Queries for overseers, reviewed groups, review requests and concerns.

use cosmwasm_std::{Deps, Env};

use crate::msg::{ConcernView, HouseView, LinkState, NoticeView, ProposalId, SeatId};
use crate::state::optimistic_approval::review_store;
use crate::state::optimistic_approval::review_store::{OverseerLink, ReviewRequest};
use crate::state::proposals::status::block_moment;

pub(crate) fn houses(deps: Deps) -> Vec<HouseView> {
    let links = review_store::all_overseers(deps.storage);
    links
        .into_iter()
        .map(|(group, link)| review_link_view(group, link))
        .collect()
}

pub(crate) fn reviewed(
    deps: Deps,
    start_after: Option<&str>,
    limit: Option<u32>,
) -> Vec<HouseView> {
    let page = review_store::list_reviewed(deps.storage, start_after, limit);
    let views = page
        .into_iter()
        .map(|(group, record)| review_link_view(group, record.link));
    views.collect()
}

fn review_link_view(group: String, link: OverseerLink) -> HouseView {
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
) -> Option<NoticeView> {
    let stored = review_store::load_request(deps.storage, group, proposal);
    stored.map(|request| notice_view(env, group, proposal, request))
}

pub(crate) fn notices(
    deps: Deps,
    env: &Env,
    group: &str,
    start_after: Option<ProposalId>,
    limit: Option<u32>,
) -> Vec<NoticeView> {
    let page = review_store::list_requests(deps.storage, group, start_after, limit);
    let view = |(proposal, request)| notice_view(env, group, proposal, request);
    page.into_iter().map(view).collect()
}

fn notice_view(env: &Env, group: &str, proposal: ProposalId, request: ReviewRequest) -> NoticeView {
    let runs = request.is_window_open(block_moment(env));
    NoticeView {
        group: group.into(),
        proposal,
        version: request.version,
        title: request.title,
        content_hash: request.content_hash.into(),
        mode: request.mode,
        taken: request.taken,
        ends: request.ends,
        runs,
        extended: request.extended,
        concerns: request.open,
        mirror: request.mirror,
        veto: request.veto,
        closed: request.closed,
    }
}

pub(crate) fn concerns(
    deps: Deps,
    group: &str,
    proposal: ProposalId,
    start_after: Option<SeatId>,
    limit: Option<u32>,
) -> Vec<ConcernView> {
    let page = review_store::list_concerns(deps.storage, group, proposal, start_after, limit);
    let view = |(seat, concern): (SeatId, review_store::Concern)| ConcernView {
        seat,
        text: concern.text,
        at: concern.at,
        answer: concern.answer,
        withdrawn: concern.withdrawn,
    };
    page.into_iter().map(view).collect()
}
