//! Why a request was refused or failed.

use std::time::Duration;

/// No variant contains a response's body or a resolved address, so the text is safe to show to whoever chose the URL.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The URL has no host, or has a user name, password or fragment.
    #[error("a site's address must look like https://example.org, with no user name or password")]
    Malformed,
    /// The URL uses plain HTTP, or another scheme.
    #[error("the site {site} must use HTTPS")]
    NotHttps {
        /// The URL's origin.
        site: String,
    },
    /// The host is, or resolves to, an address that the policy doesn't allow.
    #[error("the site {site} is not on the public internet, and the host hasn't allowed it")]
    NotPublic {
        /// The URL's origin.
        site: String,
    },
    /// The name didn't resolve, or the connection failed.
    #[error("the site {site} can't be reached ({reason})")]
    Unreachable {
        /// The URL's origin.
        site: String,
        /// The cause, such as a refused connection.
        reason: String,
    },
    /// The site answered with a redirect.
    #[error("the site {site} redirects to another address")]
    Redirected {
        /// The URL's origin.
        site: String,
    },
    /// The response wasn't complete in time.
    #[error("the site {site} didn't answer within {} seconds", limit.as_secs())]
    TimedOut {
        /// The URL's origin.
        site: String,
        /// The time allowed.
        limit: Duration,
    },
    /// The response's body is too long.
    #[error("the response from the site {site} exceeds the limit of {limit} bytes")]
    TooLarge {
        /// The URL's origin.
        site: String,
        /// The most bytes allowed.
        limit: usize,
    },
}

impl Error {
    /// Returns true if the policy refused the request, so that trying again won't help.
    #[must_use]
    pub const fn is_refusal(&self) -> bool {
        matches!(
            self,
            Self::Malformed | Self::NotHttps { .. } | Self::NotPublic { .. }
        )
    }
}
