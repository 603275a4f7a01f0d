//! Server-sent events: a page hears that its group has changed, and asks for itself again.

use std::convert::Infallible;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use axum::extract::{Path, State};
use axum::http::{Extensions, StatusCode};
use axum::response::sse::{Event, KeepAlive, Sse};
use axum::response::{IntoResponse, Response};
use folkmoot_journal::Model;

use crate::site::Pages;
use crate::visit::Visitor;

/// One address has at most this part of all streams. Behind a proxy, no limit of connections tells addresses apart.
const PART: usize = 4;

/// Who has the streams that are open.
pub(crate) struct Places {
    most: usize,
    taken: Mutex<Vec<(Visitor, Weak<()>)>>,
}

impl Places {
    pub(crate) fn new(most: usize) -> Self {
        Self {
            most,
            taken: Mutex::default(),
        }
    }

    /// A place, which is free again once it is dropped.
    fn take(&self, from: Visitor) -> Option<Arc<()>> {
        let mut taken = self.taken.lock().unwrap_or_else(PoisonError::into_inner);
        taken.retain(|(_, place)| place.strong_count() > 0);
        let own = taken.iter().filter(|(whose, _)| *whose == from).count();
        if taken.len() >= self.most || from.0.is_some() && own >= self.most.div_ceil(PART) {
            return None;
        }
        let place = Arc::new(());
        taken.push((from, Arc::downgrade(&place)));
        Some(place)
    }
}

/// One event at once, since something may have been missed, and one for each change, with the height as its data.
pub(crate) async fn stream(
    State(Pages(site)): State<Pages>,
    Path(group): Path<String>,
    extensions: Extensions,
) -> Response {
    if site.model.borrow().group(&group).is_none() {
        return StatusCode::NOT_FOUND.into_response();
    }
    // without a place a browser does not try again, and its page goes on looking by the clock
    let Some(place) = site
        .streams
        .take(extensions.get().copied().unwrap_or_default())
    else {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_address_leaves_streams_for_the_others() {
        let places = Places::new(PART);
        let take = |last| places.take(Visitor(Some([192, 0, 2, last].into())));
        let first = take(1).unwrap();
        assert!(take(1).is_none());
        let _others = [2, 3, 4].map(|last| take(last).unwrap());
        assert!(take(5).is_none());
        drop(first);
        assert!(take(1).is_some());
    }
}
