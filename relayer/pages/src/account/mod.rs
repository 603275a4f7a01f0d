//! A member's own devices, tokens and preferences.

pub(crate) mod api_tokens;
pub(crate) mod preferences;
pub(crate) mod screen;
