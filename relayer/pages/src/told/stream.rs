//! Server-sent events: a page hears that its group has changed, and asks for itself again.

use std::convert::Infallible;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use axum::extract::{Extension, Path, State};
use axum::http::StatusCode;
use axum::response::sse::{Event, KeepAlive, Sse};
use axum::response::{IntoResponse, Response};
use folkmoot_journal::Model;

use crate::site::Pages;
use crate::visit::Visitor;

/// Streams of one address. A meeting behind one router may want more; its other pages look by the clock.
const MAX_OF_ONE: usize = 16;

/// Who has streams open.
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

    /// A place, which is free again once dropped. The machine itself may take them all.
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

/// One event at once, since something may have been missed, and one for each change, with the height as its data.
pub(crate) async fn stream(
    State(Pages(site)): State<Pages>,
    Path(group): Path<String>,
    from: Option<Extension<Visitor>>,
) -> Response {
    if site.model.borrow().group(&group).is_none() {
        return StatusCode::NOT_FOUND.into_response();
    }
    // without a place a browser does not try again, and its page goes on looking by the clock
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
