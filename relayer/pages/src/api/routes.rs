//! Routes a REST request, identifies its caller and writes the response.

use axum::Router;
use axum::body::Bytes;
use axum::extract::{MatchedPath, Request, State};
use axum::http::request::Parts;
use axum::http::{StatusCode, header};
use axum::middleware::{Next, from_fn_with_state, map_request_with_state};
use axum::response::{IntoResponse, Response};
use axum::routing::{MethodFilter, on};
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_protocol::site_api::Method;
use folkmoot_server::KnownMember;
use folkmoot_server::api::{ApiError, BodyLimit};
use folkmoot_services::archive::routes::IMPORT;
use folkmoot_services::preflight::WOULD_BE_REFUSED;

use super::operation::Operation;
use crate::error::Refusal;
use crate::register::archive_stream::Receiver;
use crate::request::{RequestContext, bearer_of};
use crate::site::Pages;
use crate::site::renderer::poll_on_blocking_threads;

/// In bytes. The largest attachment fits in base64.
const MAX_LARGE_BODY: usize = 3_000_000;

pub(super) fn operations() -> Vec<Operation> {
    let mut all = Vec::new();
    all.extend(super::founding::operations());
    all.extend(super::first_steps::operations());
    all.extend(super::invitations::operations());
    all.extend(super::texts::operations());
    all.extend(super::sign_in::operations());
    all.extend(super::api_tokens::operations());
    all.extend(super::groups::operations());
    all.extend(super::comments::operations());
    all.extend(super::threads::operations());
    all.extend(super::rules::operations());
    all.extend(super::meetings::operations());
    all.extend(super::polls::operations());
    all.extend(super::prepare::operations());
    all.extend(super::members::operations());
    all.extend(super::register::operations());
    all.extend(super::storage::operations());
    all.extend(super::books::operations());
    all.extend(super::bank_account::operations());
    all.extend(super::federation::operations());
    all.extend(super::member_accounts::operations());
    all.extend(super::to_check::operations());
    all.extend(super::ventures::operations());
    all
}

/// Returns the router for private data, wrapped in the caller's limits by `guarded`. Without a web app, every
/// route responds with `no-site`.
pub fn site_api_routes(pages: Option<Pages>, guarded: impl FnOnce(Router) -> Router) -> Router {
    let mut router = Router::new();
    for operation in operations() {
        let method = match operation.route.method {
            Method::Get => MethodFilter::GET,
            Method::Post => MethodFilter::POST,
        };
        let handler = move |State(pages): State<Option<Pages>>, head: Parts, body: Bytes| async move {
            respond(run(operation, pages, head, body).await)
        };
        router = router.route(operation.route.path, on(method, handler));
    }
    guarded(router.with_state(pages.clone()))
        .route_layer(from_fn_with_state(pages.clone(), raise_limit))
        .route_layer(map_request_with_state(pages, name_member))
}

async fn run(
    operation: Operation,
    pages: Option<Pages>,
    mut head: Parts,
    body: Bytes,
) -> Result<Response, Problem> {
    let no_site = || Problem::new(Code::NoSite, "this relayer doesn't serve the web app");
    let pages = pages.ok_or_else(no_site)?;
    if head.headers.contains_key(header::AUTHORIZATION) {
        pages.site.catch_up().await;
    }
    let req = match RequestContext::of_bearer(&pages, &mut head).await {
        Ok(req) => req,
        Err(refusal) => return Err(explain(&RequestContext::new(&pages, &head), refusal)),
    };
    authorize(&operation, &req)?;
    if operation.is_new_action() {
        let active = req.services().require_active(req.segment("group"));
        active.map_err(|error| explain(&req, error.into()))?;
    }
    let permits = pages.renderer.admit(req.from, req.known_member).await;
    let permits = permits.map_err(|full| Problem::new(Code::TooManyRequests, full))?;
    let is_edit = !head.method.is_safe();
    let work = async move {
        let result = super::repeats::handle_once(&operation, &req, body).await;
        if is_edit {
            let mailer = &req.site.mailer;
            (mailer.edited_groups).note(req.services(), req.segment("group"));
            Box::pin(mailer.share_edits(&*req.site)).await;
        }
        result.map_err(|refusal| explain(&req, refusal))
    };
    let result = poll_on_blocking_threads(work, permits).await;
    // Any change may have deleted personal data.
    if is_edit {
        pages.site.db.scrub().await;
    }
    result.unwrap_or_else(|| Err(Problem::new(Code::default(), "the request failed")))
}

/// Checks the caller's credential against the route. The operation then checks the member's own permission.
fn authorize(operation: &Operation, req: &RequestContext) -> Result<(), Problem> {
    if let Some(grant) = &req.grant {
        let checked = operation.check_token(req, grant);
        return checked.map_err(|refusal| explain(req, refusal));
    }
    // A script whose credential has ended must notice, instead of getting a visitor's view of its group.
    let expects_member = operation.names_group() && !req.bearer().is_empty();
    if req.signed_in().is_none() && (expects_member || !operation.route.is_public) {
        let advice = "send a current token from /api/v1/sign-in or /account/tokens as `Authorization: Bearer TOKEN`";
        return Err(Problem::new(Code::SignInRequired, advice));
    }
    Ok(())
}

/// Gives a problem the sentence that a page would show, unless its code has a title of its own.
fn explain(req: &RequestContext, refusal: Refusal) -> Problem {
    let sentence = refusal.sentence(&req.words);
    let mut problem = Problem::from(refusal);
    if problem.code.as_str().ends_with(WOULD_BE_REFUSED) {
        let reason = req.words.reason(&problem.reason());
        problem.detail = req.words.reason_for_members(problem.reason()).0.into();
        problem = problem.with("reason", reason);
    }
    if problem.title.is_empty() {
        problem.title.clone_from(&sentence);
    }
    if problem.detail.is_empty() {
        problem.detail = sentence.into();
    }
    problem
}

fn respond(result: Result<Response, Problem>) -> Response {
    let response = result.map_err(ApiError::from).into_response();
    let challenge = (response.status() == StatusCode::UNAUTHORIZED)
        .then_some([(header::WWW_AUTHENTICATE, "Bearer")]);
    let headers = [
        (header::CACHE_CONTROL, "no-store"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    ];
    (headers, challenge, response).into_response()
}

/// Makes a request count against its member's rate limit, instead of that of its address.
async fn name_member(State(pages): State<Option<Pages>>, mut request: Request) -> Request {
    let secret = bearer_of(request.headers());
    if let Some(member) = pages.and_then(|pages| pages.site.member_credentials.member(secret)) {
        request.extensions_mut().insert(KnownMember(member));
    }
    request
}

/// Raises the body limit before the body is read. Anybody can sign in with a new key, so a session isn't enough.
async fn raise_limit(
    State(pages): State<Option<Pages>>,
    path: MatchedPath,
    request: Request,
    next: Next,
) -> Response {
    let (mut head, body) = request.into_parts();
    let is_large = operations()
        .iter()
        .any(|operation| operation.route.is_large && operation.route.path == path.as_str());
    if is_large
        && head.method == axum::http::Method::POST
        && let Some(pages) = &pages
        && let Ok(req) = RequestContext::of_bearer(pages, &mut head).await
        && let Some(wallet) = req.signed_in()
        && (!req.memberships().is_empty() || super::founding::is_founder(&req, wallet).await)
    {
        head.extensions.insert(BodyLimit(MAX_LARGE_BODY));
        if path.as_str() == IMPORT.info.path
            && let Some(receiver) = Box::pin(Receiver::of_json(req)).await
        {
            return Box::pin(receiver.run(head, body, next)).await;
        }
    }
    next.run(Request::from_parts(head, body)).await
}
