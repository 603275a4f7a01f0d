//! Keeps a form that was posted without a session, so that it can be filled in again after the visitor signs in.

use folkmoot_rules::Seconds;
use serde::{Deserialize, Serialize};

use super::context::{FILE, RequestContext};
use super::values::{Values, value};
use crate::error::Refusal;
use crate::paths;
use crate::site::token::Expiring;

/// The query parameter with the token of an unsent form.
const PARAMETER: &str = "unsent";

/// The page's URL isn't stored, because it may contain a secret.
#[derive(Serialize, Deserialize)]
struct Unsent {
    /// The [`RequestContext::browser_id`] of the only browser that may see the values.
    browser: String,
    values: Values,
}

impl Expiring for Unsent {
    const KIND: &'static str = "unsent";
    const LIFETIME: Seconds = Seconds::hours(1);
}

impl RequestContext {
    /// Whether a person has posted a form without a session. A signature can't be filled in again.
    pub(crate) fn has_form_to_keep(&self) -> bool {
        self.signed_in().is_none()
            && !matches!(self.form_value("form"), "" | "sign" | "sign-in")
            && !self.wants_problem_details()
    }

    /// Stores the posted form without its file and passwords, and returns the URL at which this page shows it again.
    pub(crate) async fn keep_unsent(&self) -> Result<String, Refusal> {
        let (browser, mut values) = (self.browser_id(), self.posted.clone());
        values.retain(|name, _| name != FILE && !name.ends_with("password"));
        let (tokens, unsent) = (&self.site.tokens, Unsent { browser, values });
        let token = tokens.put(&unsent, self.from, self.clock()).await?;
        Ok(paths::with(self.local_url(), &[(PARAMETER, &token)]))
    }

    /// Loads the unsent form that the URL names, or deletes it if the visitor is sending it now.
    pub(crate) async fn load_unsent(&mut self) {
        let (tokens, token, now) = (&self.site.tokens, self.query_param(PARAMETER), self.clock());
        let found: Option<Unsent> = tokens.get(token, now).await.unwrap_or_default();
        let is_own = |one: &Unsent| self.session.is_some() && one.browser == self.browser_id();
        let Some(Unsent { values, .. }) = found.filter(is_own) else {
            return;
        };
        if self.form_value("form") == value(&values, "form") {
            // If this fails, the values expire within the hour.
            drop(tokens.take::<Unsent>(token, now).await);
        } else {
            self.unsent = values;
        }
    }
}
