//! The state that all request handlers share.

use std::sync::Arc;

use axum::extract::FromRequestParts;
use axum::http::StatusCode;
use axum::http::request::Parts;
use tokio_util::sync::CancellationToken;

use super::backend::Backend;

pub struct ServerState<B> {
    pub backend: B,
    /// Closes long-lived connections.
    pub shutdown: CancellationToken,
}

/// The backend for the caller of one request.
pub struct Node<B>(pub B);

impl<B: Backend> FromRequestParts<Arc<ServerState<B>>> for Node<B> {
    type Rejection = StatusCode;

    async fn from_request_parts(
        head: &mut Parts,
        state: &Arc<ServerState<B>>,
    ) -> Result<Self, StatusCode> {
        let backend = state.backend.for_request(&head.extensions);
        backend.map(Self).ok_or(StatusCode::FORBIDDEN)
    }
}
