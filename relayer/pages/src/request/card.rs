//! Sessions that began with a voting card.

use folkmoot_runtime::sessions::{CARD_LIFETIME, Session};

use super::context::RequestContext;

/// The form field with which `assets/card.js` marks a sign-in.
const CARD: &str = "card";

impl RequestContext {
    /// Whether this request signs in with a voting card.
    pub(crate) fn presents_card(&self) -> bool {
        !self.form_value(CARD).is_empty()
    }

    /// Returns the seconds until the session ends, if it began with a voting card.
    pub(crate) fn card_seconds_left(&self) -> Option<u64> {
        match &self.session {
            Some(Session::Device(device)) if device.is_card => {
                let ends_at = CARD_LIFETIME.after(device.signed_in_at);
                Some(ends_at.saturating_sub(self.clock()))
            }
            _ => None,
        }
    }

    pub(crate) fn has_card_session(&self) -> bool {
        self.card_seconds_left().is_some()
    }
}
