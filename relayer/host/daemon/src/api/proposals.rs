//! `GET /api/v1/groups/{group}/proposals` for wallet apps. The route belongs to the web app, so this module only adds
//! layers to it.

use axum::extract::{MatchedPath, Path, Query, Request, State};
use axum::http::{HeaderValue, Method, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use axum::{Json, RequestExt};
use folkmoot_api::charter::ElectorateKind;
use folkmoot_engine::intake::{Intake, ListedProposal};
use folkmoot_protocol::intake::Problem;
use folkmoot_rules::ProposalId;
use folkmoot_server::api::ApiError;
use folkmoot_services::groups::routes::PROPOSALS;
use folkmoot_services::groups::types::{
    JointResult, ProposalQuery, ProposalState, ProposalSummary,
};
use folkmoot_services::paging::{PageQuery, PageRequest, Paged};

fn is_listing(request: &Request) -> bool {
    let path = request.extensions().get::<MatchedPath>();
    let path = path.map(MatchedPath::as_str);
    request.method() == Method::GET && path == Some(PROPOSALS.info.path)
}

/// Lets an app on any origin read the list. The route ignores cookies, so the app sees only what a visitor sees.
pub(super) async fn allow_any_origin(request: Request, next: Next) -> Response {
    let is_listing = is_listing(&request);
    let mut response = next.run(request).await;
    if is_listing {
        let any = HeaderValue::from_static("*");
        let headers = response.headers_mut();
        headers.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, any);
    }
    response
}

/// Answers from the chain, on a relayer without the web app.
pub(super) async fn list_without_site(
    State(intake): State<Intake>,
    request: Request,
    next: Next,
) -> Response {
    if !is_listing(&request) {
        return next.run(request).await;
    }
    let listed = list(&intake, request).await;
    ([(header::CACHE_CONTROL, "no-store")], listed).into_response()
}

async fn list(
    intake: &Intake,
    mut request: Request,
) -> Result<Json<Paged<ProposalSummary>>, ApiError> {
    let Path(group) = request.extract_parts::<Path<String>>().await?;
    let query = Query::<ProposalQuery>::try_from_uri(request.uri());
    let Query(query) = query.map_err(|error| Problem::malformed(error.body_text()))?;
    let page = PageRequest::<ProposalId>::new(&PageQuery {
        cursor: query.cursor,
        limit: query.limit,
    });
    let page = page.map_err(Problem::from)?;
    let wanted = query.state;
    let is_wanted = move |status| wanted.is_none_or(|state| state == ProposalState::of(status));
    let found = intake.proposals(&group, page.after, page.limit, is_wanted);
    let (listed, next) = found.await?;
    Ok(Json(Paged {
        items: listed.into_iter().map(summarize).collect(),
        next: next.map(|proposal| proposal.to_string()),
    }))
}

fn summarize(listed: ListedProposal) -> ProposalSummary {
    let view = listed.view;
    ProposalSummary {
        proposal: view.proposal,
        title: view.title,
        state: ProposalState::of(view.status),
        status: view.status,
        origin: view.origin,
        opened_at: view.opened_at,
        closes_at: listed.closes_at,
        voted: listed.voted,
        electorate: view.electorate,
        joint: listed.joint.map(|(group, decision)| JointResult {
            group,
            proposal: decision.proposal,
            state: ProposalState::of(decision.status),
            status: decision.status,
        }),
        office: match view.electorate_kind {
            ElectorateKind::Role(role) => Some(role),
            _ => None,
        },
    }
}
