//! Gives each step of a longer form an address of its own.
//!
//! A signed-in page isn't cached, so a browser can't go back to one that answered a POST. Such an answer is replaced by
//! a redirect, and opening that address repeats the POST. That is done only for steps that save nothing.

use super::answer::{Answer, Reply};
use super::context::{FILE, KEPT_FILE, RequestContext};
use super::unsent::{Unsent, is_secret};
use crate::paths;

/// The query parameter with the token of a step. It is always the last one.
const PARAMETER: &str = "entered";

/// Starts an attribute of the tag that loads `assets/typed-text.js`.
const SCRIPT_ATTRIBUTE: &str = r#" data-outcome=""#;

/// The buttons that save something without a signature.
const SAVING_BUTTONS: [&str; 3] = ["found", "add-partner", "draft"];

impl RequestContext {
    /// Whether posting this form again could at most prepare something to sign.
    fn is_repeatable(&self) -> bool {
        let path = self.uri.path();
        let is_longer_form = path.starts_with("/found/")
            || path.starts_with("/start/")
            || matches!(self.form_value("form"), "review" | "invite")
            || self.section() == "propose";
        is_longer_form && !SAVING_BUTTONS.contains(&self.form_value("button"))
    }

    /// Replaces a page that answers a browser's POST with a redirect to the same page. Programs get the page itself.
    pub(crate) async fn give_step_an_address(&self, reply: Reply) -> Reply {
        let Ok(Answer::Html(status, html)) = &reply else {
            return reply;
        };
        let is_browser = self
            .headers
            .get("sec-fetch-mode")
            .is_some_and(|mode| mode == "navigate");
        let is_new = !self.posted.is_empty() && !self.is_repeated;
        let is_step = matches!(status.as_u16(), 200 | 422) && self.is_repeatable();
        let may_keep = self.signed_in().is_some() && !self.has_card_session();
        // A refused file isn't kept, so its error couldn't be shown again.
        let has_refused_file = !status.is_success()
            && !self.form_value(FILE).is_empty()
            && self
                .posted
                .get(KEPT_FILE)
                .is_none_or(|token| !html.contains(token));
        if !(is_browser && is_new && is_step && may_keep) || has_refused_file {
            return reply;
        }
        let mut values = self.posted.clone();
        values.retain(|name, typed| !is_secret(name) || typed.is_empty());
        let has_secret = values.len() < self.posted.len();
        // Without a secret that was refused, the form could be accepted.
        if has_secret && !status.is_success() {
            return reply;
        }
        let step = Unsent::new(self, values);
        let Ok(token) = self.store(&step).await else {
            return reply;
        };
        // A redirect would lose the secret. The script sets the address once the visitor leaves the page.
        if has_secret {
            let attributes = format!(r#" data-step="{token}"{SCRIPT_ATTRIBUTE}"#);
            let html = html.replacen(SCRIPT_ATTRIBUTE, &attributes, 1);
            return Ok(Answer::Html(*status, html));
        }
        let address = paths::with(self.local_url(), &[(PARAMETER, &token)]);
        Ok(Answer::redirect(address))
    }

    /// Turns a request for a step's address into the POST that led to it. The address survives signing in.
    pub(crate) async fn repeat_step(&mut self) {
        if self.signed_in().is_none() {
            return;
        }
        let Some(token) = self.query.remove(PARAMETER) else {
            return;
        };
        let without_token = self
            .local_url()
            .strip_suffix(&format!("{PARAMETER}={token}"));
        if let Some(Ok(uri)) = without_token.map(|url| url.trim_end_matches(['?', '&']).parse()) {
            self.uri = uri;
        }
        if self.posted.is_empty()
            && let Some(step) = Unsent::find_own(self, &token).await
        {
            self.posted = step.values;
            self.is_repeated = true;
        }
    }
}
