//! `GET /healthz` and `GET /readyz`: the liveness and readiness probes.

use std::sync::Arc;

use axum::extract::State;
use axum::http::StatusCode;
use axum::routing::get;
use axum::{Json, Router};
use folkmoot_engine::health::{Health, examine};
use folkmoot_protocol::health::{Level, Report};
use schemars::JsonSchema;
use serde::Serialize;
use tokio::sync::Mutex;

use super::Api;

/// The response of the liveness probe.
#[derive(Serialize, JsonSchema)]
pub(super) struct Alive {
    /// Always true.
    alive: bool,
}

/// The result of the readiness checks.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Health")]
pub(super) struct Readiness {
    #[serde(flatten)]
    health: Health,
    /// Further checks, the most serious first. The public address omits them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    checks: Vec<Report>,
    /// Accounts and budgets that can't pay, and the last day's refusals and losses. The public address omits them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<String>,
}

#[utoipa::path(
    get,
    path = "/healthz",
    operation_id = "alive",
    summary = "Check liveness. Also on the public address",
    responses((status = 200, description = "OK", body = ref("#/components/schemas/Alive"))),
)]
pub(super) async fn alive() -> Json<Alive> {
    Json(Alive { alive: true })
}

/// Reports readiness in full detail, for the operator.
#[utoipa::path(
    get,
    path = "/readyz",
    operation_id = "ready",
    summary = "Check readiness. The public address omits the details",
    responses(
        (status = 200, description = "OK", body = ref("#/components/schemas/Health")),
        (status = 503, description = "Service Unavailable", body = ref("#/components/schemas/Health")),
    ),
)]
pub(super) async fn ready(State(state): State<Api>) -> (StatusCode, Json<Readiness>) {
    let checks = state.extension.check_reports();
    let is_failing = checks.iter().any(|check| check.level == Level::Failing);
    let health = health_of(&state, is_failing).await;
    let status = status_of(&health);
    let warnings = Box::pin(state.context.warnings()).await;
    (
        status,
        Json(Readiness {
            health,
            checks,
            warnings,
        }),
    )
}

/// A site's pages answer only once it has read the groups, which takes longer than the relayer does.
async fn health_of(state: &Api, has_failing_check: bool) -> Health {
    let mut health = examine(&state.context).await;
    health.ready &= !has_failing_check;
    for reason in state.extension.unready_parts() {
        (health.ready, health.groups.ready) = (false, false);
        health.groups.detail = format!("{}; {reason}", health.groups.detail);
    }
    health
}

/// The last public answer, and the second of the relayer's clock in which it was made.
type Cache = Mutex<Option<(u64, Health)>>;

/// The probes at the members' address, for load balancers and uptime monitors.
pub(super) fn public() -> Router<Api> {
    let cache = Arc::new(Cache::default());
    let ready = move |State(state)| status_only(state, cache);
    Router::new()
        .route("/healthz", get(alive))
        .route("/readyz", get(ready))
}

/// Anyone can call this, so the checks run at most once a second. The details are omitted, because they name balances,
/// nodes and files.
async fn status_only(state: Api, cache: Arc<Cache>) -> (StatusCode, Json<Health>) {
    let asked_at = state.context.clock.now();
    let mut cache = cache.lock().await;
    let now = state.context.clock.now();
    if let Some((made_at, health)) = cache.as_ref()
        && (asked_at..=now).contains(made_at)
    {
        return answer(health.clone());
    }
    let levels = state.extension.check_levels();
    let is_failing = levels.iter().any(|(_, level)| *level == Level::Failing);
    let health = without_details(health_of(&state, is_failing).await);
    *cache = Some((state.context.clock.now(), health.clone()));
    answer(health)
}

fn answer(health: Health) -> (StatusCode, Json<Health>) {
    (status_of(&health), Json(health))
}

fn status_of(health: &Health) -> StatusCode {
    if health.ready {
        StatusCode::OK
    } else {
        StatusCode::SERVICE_UNAVAILABLE
    }
}

/// Keeps only which checks passed.
fn without_details(mut health: Health) -> Health {
    for part in [
        &mut health.node,
        &mut health.database,
        &mut health.chain,
        &mut health.groups,
        &mut health.fees,
    ] {
        let detail = if part.ready { "ready" } else { "not ready" };
        part.detail = detail.to_owned();
    }
    health
}
