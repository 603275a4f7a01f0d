//! Private items that the integration tests check directly.

pub use crate::api::middleware::client_address::client;
pub use crate::config::unchecked::defaults;
pub use crate::webhooks::chat_text::chat_text;
