//! The count of forms that follows the secret in the CSRF cookie, and in each form's token.

/// The number of forms that a browser has sent.
#[derive(Clone, Copy, Default)]
pub(crate) struct FormCount {
    /// According to its cookie. `None` for a script that sets the cookie itself.
    pub(crate) in_cookie: Option<u64>,
    /// When it loaded the page of the form that it is sending.
    pub(crate) on_page: Option<u64>,
    /// Including this request.
    pub(crate) now: u64,
}

impl FormCount {
    pub(crate) fn of_cookie(in_cookie: Option<u64>) -> Self {
        Self {
            in_cookie,
            on_page: None,
            now: in_cookie.unwrap_or(0),
        }
    }
}

/// Splits a CSRF cookie or a form's token into the secret and the count.
pub(crate) fn split_token(token: &str) -> (&str, Option<u64>) {
    let parts = token.rsplit_once('.');
    let parsed = parts.and_then(|(secret, count)| Some((secret, Some(count.parse().ok()?))));
    parsed.unwrap_or((token, None))
}
