//! Reads and writes cookies.

use axum::http::header;
use cookie::time::Duration;
use cookie::{Cookie, SameSite};
use folkmoot_rules::Seconds;
use folkmoot_runtime::sessions::{CARD_LIFETIME, SESSION_LIFETIME};

use super::sent_to::SentTo;
use super::values::Values;

/// The lifetime of cookies that hold preferences.
const PREFERENCE_LIFETIME: Seconds = Seconds::days(365);

/// The cookie with the seed of the links that this browser last asked to print. The server keeps no copy.
pub(crate) const SEED_COOKIE: &str = "invitation-seed";
/// Holds the new group's address, followed by the path of the invitation. That path has a secret, so it isn't stored.
pub(crate) const RETURN_COOKIE: &str = "founded-for";
/// Holds the public key of the passkey that this browser last created for a new address.
pub(crate) const NEW_PASSKEY_COOKIE: &str = "new-passkey";
/// See `seen.rs`.
pub(super) const SEEN_COOKIE: &str = "seen";

impl SentTo<'_> {
    fn is_secure(self) -> bool {
        self.origin().starts_with("https://")
    }

    /// The `__Host-` prefix stops a neighbouring domain from planting a cookie.
    pub(crate) fn cookie_prefix(self) -> &'static str {
        if self.is_secure() {
            "__Host-folkmoot-"
        } else {
            "folkmoot-"
        }
    }

    /// Formats a `Set-Cookie` header. An empty value deletes the cookie. Cookies about the holder of a voting card end
    /// with the card's session.
    pub(crate) fn cookie(self, name: &str, value: &str, is_for_card: bool) -> String {
        let age = match name {
            _ if value.is_empty() => Seconds::ZERO,
            "csrf" | "language" | "zone" => PREFERENCE_LIFETIME,
            SEEN_COOKIE => Seconds(60),
            _ if is_for_card => CARD_LIFETIME,
            "session" => SESSION_LIFETIME,
            SEED_COOKIE | RETURN_COOKIE | NEW_PASSKEY_COOKIE => Seconds::days(1),
            _ => PREFERENCE_LIFETIME,
        };
        Cookie::build((format!("{}{name}", self.cookie_prefix()), value))
            .path("/")
            .max_age(Duration::seconds(age.0.cast_signed()))
            .http_only(true)
            .same_site(SameSite::Lax)
            .secure(self.is_secure())
            .to_string()
    }

    /// Returns a request's cookies that belong to this site, without their prefix. Malformed ones are ignored.
    pub(crate) fn cookies(self) -> Values {
        let lines = self.headers.get_all(header::COOKIE).iter();
        let all =
            lines.flat_map(|line| Cookie::split_parse(String::from_utf8_lossy(line.as_bytes())));
        let prefix = self.cookie_prefix();
        let own = |cookie: Cookie<'_>| {
            let name = cookie.name().strip_prefix(prefix)?;
            Some((name.to_owned(), cookie.value().to_owned()))
        };
        all.flatten().filter_map(own).collect()
    }
}
