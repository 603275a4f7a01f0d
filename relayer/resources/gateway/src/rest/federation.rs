//! The endpoints that other servers call. They are authenticated by seals, and are not in the OpenAPI document.

use axum::extract::State;
use folkmoot_commons::{Command, Event};
use folkmoot_hub::{Feed, FeedRequest};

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
) -> Reply<Json<Vec<Event>>> {
    Ok(Json(hub.take_forwarded(commands).await?))
}
