//! Requires a credential on the routes that return the chain's data, if the site's chain is closed.

use axum::extract::{Request, State};
use axum::http::{Method, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use folkmoot_http::ApiError;
use folkmoot_pages::Pages;
use folkmoot_protocol::intake::Problem;

pub(super) async fn admit(
    State(pages): State<Option<Pages>>,
    request: Request,
    next: Next,
) -> Response {
    // A browser sends no credential with its CORS preflight.
    let Some(pages) = pages.filter(|_| request.method() != Method::OPTIONS) else {
        return next.run(request).await;
    };
    let (head, body) = request.into_parts();
    match pages.admit_to_chain(&head).await {
        Ok(()) => next.run(Request::from_parts(head, body)).await,
        Err(problem) => (
            [(header::WWW_AUTHENTICATE, "Bearer")],
            ApiError::from(problem),
        )
            .into_response(),
    }
}

/// Why the caller may not read the chain. The handler for receipts finds it in the request's extensions.
#[derive(Clone)]
pub(super) struct Stranger(pub(super) Problem);

/// Like [`admit`], for the forms to sign and the receipts, which show what a seat has done. A signed message is its own
/// credential.
pub(super) async fn admit_to_intake(
    pages: State<Option<Pages>>,
    request: Request,
    next: Next,
) -> Response {
    let path = request.uri().path();
    if path.ends_with("-form") {
        return admit(pages, request, next).await;
    }
    let is_receipt = path.starts_with("/api/v1/receipts/");
    let (mut head, body) = request.into_parts();
    if is_receipt
        && let Some(pages) = &pages.0
        && let Err(problem) = pages.admit_to_chain(&head).await
    {
        head.extensions.insert(Stranger(problem));
    }
    next.run(Request::from_parts(head, body)).await
}
