//! Private items that the integration tests check directly.

pub use crate::config::unchecked::defaults;
pub use crate::webhooks::chat_text::chat_text;
