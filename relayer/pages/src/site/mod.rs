//! The state that the web app keeps beside its site's.

pub(crate) mod recent;
pub(crate) mod renderer;
pub(crate) mod seat_summary;
mod stream_limits;

use std::sync::Arc;

use folkmoot_runtime::Site;

use self::renderer::Renderer;
use self::stream_limits::StreamLimits;

/// The web app. Clones share the same state.
#[derive(Clone)]
pub struct Pages {
    pub site: Arc<Site>,
    pub(crate) renderer: Arc<Renderer>,
    pub(crate) streams: Arc<StreamLimits>,
}

impl Pages {
    /// Serves a site's pages, of which at most `max_streams` may receive server-sent events at once.
    pub fn new(site: Arc<Site>, max_streams: usize) -> Self {
        Self {
            site,
            renderer: Arc::new(Renderer::new()),
            streams: Arc::new(StreamLimits::new(max_streams)),
        }
    }
}
