//! Private items that the integration tests check directly.

pub use crate::api::middleware::client_address::client;
pub use crate::client_queue::MAX_QUEUED;
