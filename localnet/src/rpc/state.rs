//! The state that all request handlers share.

use tokio_util::sync::CancellationToken;

pub struct ServerState<B> {
    pub backend: B,
    /// Closes long-lived connections.
    pub shutdown: CancellationToken,
}
