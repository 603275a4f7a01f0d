//! Server-sent events that tell a page to refresh when its group has changed.

use std::convert::Infallible;
use std::sync::{Arc, Weak};

use axum::extract::{Extension, Path, State};
use axum::http::StatusCode;
use axum::http::request::Parts;
use axum::response::sse::{Event, KeepAlive, Sse};
use axum::response::{IntoResponse, Response};
use folkmoot_journal::{Group, Model};
use folkmoot_server::ClientAddr;
use futures::StreamExt;

use crate::site::Pages;

/// Sends an event immediately, in case a change was missed, and then one for each change. The data is the block height.
pub(crate) async fn stream(
    State(pages): State<Pages>,
    Path(group): Path<String>,
    from: Option<Extension<ClientAddr>>,
    head: Parts,
) -> Response {
    if pages.is_earlier_address(&head.headers) {
        return StatusCode::NO_CONTENT.into_response();
    }
    let access = pages.chain_access(&head).await;
    if !access.is_ok_and(|access| access.reads(&group) || !access.knows(&group)) {
        return StatusCode::NO_CONTENT.into_response();
    }
    let site = &pages.site;
    match site.exchange.chain().group(&group).map(Group::remote) {
        None => return StatusCode::NOT_FOUND.into_response(),
        // The journal doesn't report changes on another site, so those pages poll.
        Some(Some(_)) => return StatusCode::NO_CONTENT.into_response(),
        Some(None) => {}
    }
    // After a 204 the browser doesn't reconnect, and the page continues to poll.
    let Some(slot) = pages.streams.reserve(from.unwrap_or_default().0) else {
        return StatusCode::NO_CONTENT.into_response();
    };
    let start = (site.model.clone(), group, Weak::new(), slot);
    let events = futures::stream::unfold(start, |(mut model, group, last_sent, slot)| async move {
        let current = |model: &Model| {
            model
                .groups
                .get(&group)
                .map(Arc::downgrade)
                .unwrap_or_default()
        };
        let (last_sent, height) = {
            let changed = model
                .wait_for(|model| !current(model).ptr_eq(&last_sent))
                .await
                .ok()?;
            (current(&changed), changed.now.height)
        };
        Some((
            Ok::<_, Infallible>(Event::default().data(height.to_string())),
            (model, group, last_sent, slot),
        ))
    });
    // A server that is stopping would otherwise wait for the stream.
    let events = events.take_until(site.engine.stop_token().cancelled_owned());
    (
        [("x-accel-buffering", "no")],
        Sse::new(events).keep_alive(KeepAlive::default()),
    )
        .into_response()
}
