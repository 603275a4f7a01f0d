//! Shows a service's error beside the field that it concerns, so that a form needn't check the same rule.

use super::{Form, Page};
use crate::error::Refusal;
use crate::request::{Answer, FILE};

/// Returns the field that an error with this key is about.
fn field_of(key: &str) -> Option<&'static str> {
    match key {
        "above-own-stake" | "allowance-exceeded" => Some("amount"),
        "commitment-above-amount" => Some("for-round"),
        "file-size" | "logo-not-an-image" | "logo-size" | "receipt-size" => Some(FILE),
        "meeting-held-start" | "meeting-notice" | "meeting-start" => Some("when"),
        "meeting-link" => Some("link"),
        "meeting-same-signer" => Some("secretary"),
        "payee-without-books" => Some("group"),
        _ => None,
    }
}

impl Page<'_> {
    /// Like [`Page::attempt`], but an error about one of the form's fields appears beside that field. Call
    /// [`Page::check`] afterwards.
    pub(crate) fn attempt_form(
        &mut self,
        form: &mut Form<'_>,
        reply: Result<Answer, impl Into<Refusal>>,
    ) {
        match reply {
            Ok(answer) => self.attempt(Ok(answer)),
            Err(error) => self.refuse_form(form, &error.into()),
        }
    }

    /// Shows an error beside its field, or at the top of the page if the form has no such field.
    pub(crate) fn refuse_form(&mut self, form: &mut Form<'_>, refusal: &Refusal) {
        if let Some(field) = refusal.detail.key().and_then(field_of) {
            let (error, _) = self.req.words.reason_for_members(&refusal.detail);
            form.add_error(field, error);
        }
        if !form.has_errors() {
            self.refusal(refusal);
        }
    }
}
