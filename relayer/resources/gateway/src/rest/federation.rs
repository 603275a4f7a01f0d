//! The endpoints that other servers call. They are authenticated by seals, and are not in the OpenAPI document.

use axum::body::Body;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use folkmoot_commons::Command;
use folkmoot_hub::{Feed, FeedRequest, refusal_for_peer};

use super::error::ApiError;
use super::extract::{HubState, Json, Reply};

pub(crate) async fn feed(
    State(hub): HubState,
    Json(request): Json<FeedRequest>,
) -> Reply<Json<Feed>> {
    Ok(Json(hub.feed(&request).await?))
}

pub(crate) async fn forwarded(
    State(hub): HubState,
    Json(commands): Json<Vec<Command>>,
) -> Response {
    match hub.take_forwarded(commands).await {
        Ok(events) => Json(events).into_response(),
        Err(refusal) => {
            let body = refusal_for_peer(&refusal).to_string();
            let response = ApiError::from(refusal).into_response();
            response.map(|_| Body::from(body))
        }
    }
}
