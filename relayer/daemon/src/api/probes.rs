//! `GET /healthz` and `GET /readyz`: the liveness and readiness probes.

use std::sync::Arc;

use axum::extract::State;
use axum::http::StatusCode;
use axum::routing::get;
use axum::{Json, Router};
use schemars::JsonSchema;
use serde::Serialize;
use tokio::sync::Mutex;

use super::Shared;
use crate::health::{Health, examine};

/// The response of the liveness probe.
#[derive(Serialize, JsonSchema)]
pub(super) struct Alive {
    /// Always true.
    alive: bool,
}

pub(super) async fn alive() -> Json<Alive> {
    Json(Alive { alive: true })
}

/// Reports readiness in full detail, for the operator.
pub(super) async fn ready(State(shared): State<Shared>) -> (StatusCode, Json<Health>) {
    answer(health_of(&shared).await)
}

/// The commons know their members only once the journal has read the groups, which takes longer than the relayer does.
async fn health_of(shared: &Shared) -> Health {
    let mut health = examine(&shared.context).await;
    if let Some(Err(refusal)) = shared.hub.as_ref().map(|hub| hub.check_ready()) {
        (health.ready, health.groups.ready) = (false, false);
        health.groups.detail = format!("{}; {refusal}", health.groups.detail);
    }
    health
}

/// The last public answer, and the second of the relayer's clock in which it was made.
type Cache = Mutex<Option<(u64, Health)>>;

/// The probes at the members' address, for load balancers and uptime monitors.
pub(super) fn public() -> Router<Shared> {
    let cache = Arc::new(Cache::default());
    let ready = move |State(shared)| status_only(shared, cache);
    Router::new()
        .route("/healthz", get(alive))
        .route("/readyz", get(ready))
}

/// Anyone can call this, so the checks run at most once a second. The details are omitted, because they name balances,
/// nodes and files.
async fn status_only(shared: Shared, cache: Arc<Cache>) -> (StatusCode, Json<Health>) {
    let asked_at = shared.context.clock.now();
    let mut cache = cache.lock().await;
    let now = shared.context.clock.now();
    if let Some((made_at, health)) = cache.as_ref()
        && (asked_at..=now).contains(made_at)
    {
        return answer(health.clone());
    }
    let health = health_of(&shared).await.without_details();
    *cache = Some((shared.context.clock.now(), health.clone()));
    answer(health)
}

fn answer(health: Health) -> (StatusCode, Json<Health>) {
    let status = match health.ready {
        true => StatusCode::OK,
        false => StatusCode::SERVICE_UNAVAILABLE,
    };
    (status, Json(health))
}
