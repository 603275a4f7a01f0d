//! Server-sent events that tell a page to refresh when its group has changed.

use std::convert::Infallible;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use axum::extract::{Extension, Path, State};
use axum::http::StatusCode;
use axum::response::sse::{Event, KeepAlive, Sse};
use axum::response::{IntoResponse, Response};
use folkmoot_journal::Model;

use crate::site::Pages;
use crate::visit::Visitor;

/// The most streams per client address. A meeting behind one router may need more, and its other pages fall back to
/// polling.
const MAX_OF_ONE: usize = 16;

/// Tracks which clients have streams open.
pub(crate) struct Streams {
    max: usize,
    open: Mutex<Vec<Weak<Visitor>>>,
}

impl Streams {
    pub(crate) fn new(max: usize) -> Self {
        Self {
            max,
            open: Mutex::default(),
        }
    }

    /// Reserves a slot, which is released when dropped. Requests from the server's own machine have no per-client
    /// limit.
    fn place(&self, from: Visitor) -> Option<Arc<Visitor>> {
        let mut open = self.open.lock().unwrap_or_else(PoisonError::into_inner);
        open.retain(|place| place.strong_count() > 0);
        let own = open
            .iter()
            .filter_map(Weak::upgrade)
            .filter(|one| **one == from);
        if open.len() >= self.max || (from.0.is_some() && own.count() >= MAX_OF_ONE) {
            return None;
        }
        let place = Arc::new(from);
        open.push(Arc::downgrade(&place));
        Some(place)
    }
}

/// Sends an event immediately, in case a change was missed, and then one for each change. The data is the block height.
pub(crate) async fn stream(
    State(Pages(site)): State<Pages>,
    Path(group): Path<String>,
    from: Option<Extension<Visitor>>,
) -> Response {
    if site.model.borrow().group(&group).is_none() {
        return StatusCode::NOT_FOUND.into_response();
    }
    // After a 204 the browser doesn't reconnect, and the page continues to poll.
    let Some(place) = site.streams.place(from.unwrap_or_default().0) else {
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
