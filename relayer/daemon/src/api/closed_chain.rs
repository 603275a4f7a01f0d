//! Requires a credential on the routes that return the chain's data, if the site's chain is closed.

use axum::extract::{Request, State};
use axum::http::{Method, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use folkmoot_http::ApiError;
use folkmoot_pages::Pages;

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

/// Like [`admit`], but only for the forms to sign, which show what a seat has done. A signed message is its own credential,
/// and so is its receipt's id.
pub(super) async fn admit_to_forms(
    pages: State<Option<Pages>>,
    request: Request,
    next: Next,
) -> Response {
    match request.uri().path().ends_with("-form") {
        true => admit(pages, request, next).await,
        false => next.run(request).await,
    }
}
