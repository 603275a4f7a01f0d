//! Answers a repeated REST request with its first result, for the routes that would otherwise add something twice.
//!
//! A request is a repeat if it is identical to its caller's previous change, and follows it within ten minutes. Every other
//! route sets a value, checks a version or recognises its own earlier post.

use axum::body::Bytes;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use folkmoot_services::secret::id_of;
use serde_json::Value;
use sha2::{Digest, Sha256};

use super::operation::Operation;
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::request::repeats::{LastChange, LastChanges};

/// The ends of those routes' paths.
const ADDING: [&str; 13] = [
    "/tokens",
    "/books/corrections",
    "/books/dues",
    "/books/bank-account",
    "/invitations/{id}/links",
    "/my-name",
    "/meetings/{id}/change",
    "/meetings/{id}/notice",
    "/meeting-demands",
    "/ventures",
    "/ventures/{id}/links",
    "/partners",
    "/oversight",
];

/// A larger response isn't kept, in bytes.
const MAX_RESULT: usize = 1 << 20;

/// Runs an operation's handler, unless the request is a repeat.
pub(super) async fn handle_once(
    operation: &Operation,
    req: &RequestContext,
    body: Bytes,
) -> Result<Response, Refusal> {
    if operation.is_read_only() {
        return (operation.handler)(req, body).await;
    }
    let changes = req.site.caches.get::<LastChanges>();
    let caller = req.signed_in().unwrap_or_default();
    let is_dry_run =
        || serde_json::from_slice(&body).is_ok_and(|input: Value| input["dry_run"] == true);
    if !ADDING.iter().any(|end| operation.route.path.ends_with(end)) || is_dry_run() {
        changes.forget(caller);
        return (operation.handler)(req, body).await;
    }
    let digest = hex::encode(Sha256::digest(&body));
    let fingerprint = id_of(&format!("{} {} {digest}", req.bearer(), req.uri.path()));
    let slot = changes.slot(caller, req.clock());
    let mut last = slot.lock().await;
    if let Some(last) = last.as_ref().filter(|last| last.fingerprint == fingerprint) {
        return Ok(json(last.result.clone()));
    }
    *last = None;
    let response = (operation.handler)(req, body).await?;
    let result = axum::body::to_bytes(response.into_body(), usize::MAX).await;
    let result = result.map_err(|error| Refusal::try_later().because(error))?;
    if result.len() <= MAX_RESULT {
        *last = Some(LastChange {
            fingerprint,
            result: result.clone(),
        });
    }
    Ok(json(result))
}

fn json(body: Bytes) -> Response {
    ([(header::CONTENT_TYPE, "application/json")], body).into_response()
}
