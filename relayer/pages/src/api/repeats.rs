//! Gives a repeated REST request no second effect, for the routes that would otherwise add something twice. Every other
//! route sets a value, checks a version or recognises its own earlier post.
//!
//! A request that repeats its caller's previous change within ten minutes gets the first result. Results can have secrets,
//! so they stay in memory. The database keeps only a hash of each correction, and of each request with an
//! `Idempotency-Key`, by which any process refuses a repeat for a day.

use axum::body::Bytes;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use folkmoot_rules::Seconds;
use folkmoot_services::secret::id_of;
use folkmoot_services::sessions::Expiring;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::operation::Operation;
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::request::repeats::{LastChange, LastChanges};

/// A second one changes a debt again, so it is recognised even without a key.
const CORRECTIONS: &str = "/books/corrections";

/// The ends of those routes' paths.
const ADDING: [&str; 13] = [
    "/tokens",
    CORRECTIONS,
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

/// Stands for a request that has had its effect, or is being handled.
#[derive(Serialize, Deserialize)]
struct Handled {}

impl Expiring for Handled {
    const KIND: &'static str = "handled-request";
    const LIFETIME: Seconds = Seconds::days(1);
}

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
    let key = req.headers.get("idempotency-key");
    let key = key.map(|key| hex::encode(key.as_bytes()));
    let request = json!([caller, req.uri.path(), digest, key]).to_string();
    let fingerprint = id_of(&format!("{} {request}", req.bearer()));
    let slot = changes.slot(caller, req.clock());
    let mut last = slot.lock().await;
    if let Some(last) = last.as_ref().filter(|last| last.fingerprint == fingerprint) {
        return Ok(json_response(last.result.clone()));
    }
    *last = None;
    let response = if key.is_some() || operation.route.path.ends_with(CORRECTIONS) {
        handle_first(operation, req, body, &request).await?
    } else {
        (operation.handler)(req, body).await?
    };
    let result = axum::body::to_bytes(response.into_body(), usize::MAX).await;
    let result = result.map_err(|error| Refusal::try_later().because(error))?;
    if result.len() <= MAX_RESULT {
        *last = Some(LastChange {
            fingerprint,
            result: result.clone(),
        });
    }
    Ok(json_response(result))
}

/// The request is marked before it is handled, so that no interruption lets it count twice.
async fn handle_first(
    operation: &Operation,
    req: &RequestContext,
    body: Bytes,
    request: &str,
) -> Result<Response, Refusal> {
    // Nobody else can add anything, so a stranger's request isn't worth a write.
    if req.signed_in().is_none() {
        return (operation.handler)(req, body).await;
    }
    let tokens = &req.site.tokens;
    if !tokens
        .claim(request, &Handled {}, req.from.0, req.clock())
        .await?
    {
        return Err(Refusal::conflict("already-done"));
    }
    let response = (operation.handler)(req, body).await;
    if response.is_err() {
        tokens.remove(&id_of(request)).await?;
    }
    response
}

fn json_response(body: Bytes) -> Response {
    ([(header::CONTENT_TYPE, "application/json")], body).into_response()
}
