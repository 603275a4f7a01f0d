//! The extension point for a site that runs its own chain.

use std::sync::Arc;

use folkmoot_runtime::Host;
use folkmoot_services::health::Checks;

/// What a site that runs its own chain adds to its relayer. Such a relayer also signs receipts.
#[derive(Clone)]
pub struct Hosting {
    pub(crate) host: Arc<dyn Host>,
    pub(crate) routes: axum::Router,
    checks: Checks,
}

impl Hosting {
    /// The relayer serves `routes` beside its own, with a rate limit that applies to every client.
    pub fn new(host: Arc<dyn Host>, routes: axum::Router) -> Self {
        Self {
            host,
            routes,
            checks: Checks::default(),
        }
    }

    /// Returns the site's own health checks, which outlive a restart of its relayer.
    pub fn checks(&self) -> &Checks {
        &self.checks
    }
}
