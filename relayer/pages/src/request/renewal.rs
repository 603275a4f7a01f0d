//! Keeps a browser signed in for as long as it is used.

use folkmoot_services::secret::id_of;

use super::context::{CSRF, RequestContext};

/// A member can't act without any one of these cookies.
const COOKIES: [&str; 3] = ["session", "wallet", CSRF];

impl RequestContext {
    /// Extends the session, if that is due. The request must end in [`Self::respond`], which extends the cookies.
    pub(crate) async fn renew_session(&mut self) {
        let now = self.clock();
        let session = self.signed_in().and(self.session.as_ref());
        let Some(renewed) = session.and_then(|session| session.renewed(now)) else {
            return;
        };
        let id = id_of(self.cookie("session"));
        // If this fails, the next page tries again.
        let stored = self.site.tokens.renew(&id, &renewed, now).await;
        self.is_renewed = stored.unwrap_or(false);
    }

    /// Adds a renewed session's cookies to those of a response, except any that the response changes.
    pub(crate) fn add_renewed_cookies(&self, cookies: &mut Vec<(&'static str, String)>) {
        // Some browsers soon delete a cookie that a script has set, so the server sets the zone with each session.
        let signs_in = cookies
            .iter()
            .any(|(changed, value)| *changed == "session" && !value.is_empty());
        let is_due = self.is_renewed || signs_in;
        let is_changed = cookies.iter().any(|(changed, _)| *changed == "zone");
        if is_due && !is_changed && self.words.zone.iana_name() == Some(self.cookie("zone")) {
            cookies.push(("zone", self.cookie("zone").to_owned()));
        }
        for name in COOKIES {
            if self.is_renewed && cookies.iter().all(|(changed, _)| *changed != name) {
                cookies.push((name, self.cookie(name).to_owned()));
            }
        }
    }
}
