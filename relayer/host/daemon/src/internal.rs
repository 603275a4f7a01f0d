//! Private items that the integration tests check directly.

pub use crate::api::middleware::client_address::client;
pub use crate::config::unchecked::{all_settings, defaults};
pub use crate::log::moved_modules::with_moved_modules;
