//! Server-sent events: a page hears that its group has changed, and asks for itself again.

use std::convert::Infallible;
use std::sync::{Arc, Weak};

use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::response::sse::{Event, KeepAlive, Sse};
use axum::response::{IntoResponse, Response};
use folkmoot_journal::Model;

use crate::site::Pages;

/// One event at once, since something may have been missed, and one for each change, with the height as its data.
pub(crate) async fn stream(
    State(Pages(site)): State<Pages>,
    Path(group): Path<String>,
) -> Response {
    if site.model.borrow().group(&group).is_none() {
        return StatusCode::NOT_FOUND.into_response();
    }
    // without a place a browser does not try again, and its page goes on looking by the clock
    let Ok(place) = Arc::clone(&site.streams).try_acquire_owned() else {
        return StatusCode::NO_CONTENT.into_response();
    };
    let start = (site.model.clone(), group, Weak::new(), place);
    let events = futures::stream::unfold(start, |(mut model, group, told, place)| async move {
        let current = |model: &Model| {
            model
                .groups
                .get(&group)
                .map(Arc::downgrade)
                .unwrap_or_default()
        };
        let (told, height) = {
            let changed = model
                .wait_for(|model| !current(model).ptr_eq(&told))
                .await
                .ok()?;
            (current(&changed), changed.now.height)
        };
        Some((
            Ok::<_, Infallible>(Event::default().data(height.to_string())),
            (model, group, told, place),
        ))
    });
    (
        [("x-accel-buffering", "no")],
        Sse::new(events).keep_alive(KeepAlive::default()),
    )
        .into_response()
}
