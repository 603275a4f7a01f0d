//! Gives a form its effect only once, if it is sent twice at once or again from a page that was loaded earlier.
//!
//! The CSRF cookie counts the forms that a browser has sent, and each page's token has the count at which it was loaded.
//! The same values are a repeat if their page is older than their first submission. A newer page can send them on purpose.

use axum::body::Bytes;
use axum::http::StatusCode;
use folkmoot_services::secret::id_of;
use serde_json::json;
use sha2::{Digest, Sha256};

use super::answer::{Answer, Reply};
use super::context::RequestContext;
use crate::error::Refusal;
use crate::site::recent::Recent;

/// The code of the refusal for a repeat whose first result is no longer current.
pub(crate) const SENT_ALREADY: &str = "sent-already";
/// For how many seconds a repeat gets the first result.
const RESULT_LIFETIME: u64 = 600;
/// For how many seconds a repeat is recognised.
const SUBMISSION_LIFETIME: u64 = 30 * 86_400;

/// These forms save something, and answer with a page. That page has a secret, which is shown only once.
const SHOWING_A_SECRET: [&str; 3] = ["calendar", "create-token", "create-founder-link"];

/// The browser's count when it first sent a form, and when it last repeated it.
struct Counts {
    first: u64,
    latest: u64,
}

/// By fingerprint.
type Submissions = Recent<Counts, SUBMISSION_LIFETIME>;
type Results = Recent<FirstResult, RESULT_LIFETIME>;

/// A REST request that a repeat would add to.
pub(crate) struct LastChange {
    pub(crate) fingerprint: String,
    /// The body of the response, in JSON.
    pub(crate) result: Bytes,
}

/// By wallet. Any other change by that member removes it.
pub(crate) type LastChanges = Recent<LastChange, RESULT_LIFETIME>;

#[derive(Clone)]
enum FirstResult {
    Redirect(String),
    Page(String),
}

impl RequestContext {
    /// Returns the value of the CSRF cookie, and of that field in every form.
    pub(crate) fn form_token(&self) -> String {
        format!("{}.{}", self.csrf, self.form_count.now)
    }

    /// Whether a person has sent a form. A page's own script sends the same values again when it means to.
    fn is_submission(&self) -> bool {
        let mode = self.headers.get("sec-fetch-mode");
        !self.posted.is_empty()
            && !self.is_repeated
            && self.form_value("form") != "sign-in"
            && self.form_count.in_cookie.is_some()
            && mode.is_none_or(|mode| mode == "navigate")
    }

    /// Counts the form before it is handled, so that a page which answers it is newer than the submission.
    pub(crate) fn count_submission(&mut self) {
        if self.is_submission() {
            let count = &mut self.form_count;
            count.now = count.now.max(count.on_page.unwrap_or(0)).saturating_add(1);
        }
    }

    fn fingerprint(&self) -> String {
        let sender = [
            self.csrf.as_str(),
            self.cookie("session"),
            self.cookie("wallet"),
        ];
        let file = hex::encode(Sha256::digest(&self.file));
        id_of(&json!([sender, self.local_url(), self.posted, file]).to_string())
    }

    /// Awaits the handler, unless the request repeats a form that has had its effect.
    pub(crate) async fn handle_once(&self, handler: impl Future<Output = Reply>) -> Reply {
        if let Some(wallet) = self.signed_in().filter(|_| !self.posted.is_empty()) {
            self.site.caches.get::<LastChanges>().forget(wallet);
        }
        // An archive is stored while it arrives, so it has no fingerprint.
        if !self.is_submission() || self.archive.is_some() {
            return handler.await;
        }
        let key = self.fingerprint();
        let caches = &self.site.caches;
        let submission = caches.get::<Submissions>().slot(&key, self.clock());
        let mut submission = submission.lock().await;
        let count = self.form_count;
        let in_cookie = count.in_cookie.unwrap_or(0);
        let results = caches.get::<Results>();
        if let Some(counts) = submission.as_mut()
            && counts.first > count.on_page.unwrap_or(in_cookie)
        {
            let result = results.slot(&key, self.clock()).lock().await.clone();
            // Another form in between may have undone the first, whose result would then mislead.
            let is_latest = in_cookie <= counts.latest;
            if is_latest {
                counts.latest = counts.latest.max(count.now);
            }
            return match result.filter(|_| is_latest) {
                Some(FirstResult::Redirect(path)) => Ok(Answer::redirect(path)),
                Some(FirstResult::Page(html)) => Ok(Answer::Html(StatusCode::OK, html)),
                None => Err(Refusal::conflict(SENT_ALREADY)),
            };
        }
        let reply = handler.await;
        if let Some(result) = self.result_to_keep(&reply) {
            *submission = Some(Counts {
                first: count.now,
                latest: count.now,
            });
            results.forget(&key);
            *results.slot(&key, self.clock()).lock().await = Some(result);
        }
        reply
    }

    /// A form that has saved something redirects. One that sets a cookie, such as a sign-in, guards itself.
    fn result_to_keep(&self, reply: &Reply) -> Option<FirstResult> {
        match reply {
            Ok(Answer::Redirect(path, cookies)) if cookies.is_empty() => {
                Some(FirstResult::Redirect(path.clone()))
            }
            Ok(Answer::Html(StatusCode::OK, html))
                if SHOWING_A_SECRET.contains(&self.form_value("form")) =>
            {
                Some(FirstResult::Page(html.clone()))
            }
            _ => None,
        }
    }
}
