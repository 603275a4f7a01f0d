//! The names, lifetimes and attributes of cookies.

use folkmoot_rules::Seconds;

use crate::sessions::SESSION_LIFETIME;
use crate::site::Site;

/// The lifetime of cookies that hold preferences.
const PREFERENCE_LIFETIME: Seconds = Seconds::days(365);

impl Site {
    fn is_secure(&self) -> bool {
        self.settings.origin.starts_with("https://")
    }

    /// The `__Host-` prefix stops a neighbouring domain from planting a cookie.
    pub(crate) fn cookie_prefix(&self) -> &'static str {
        if self.is_secure() {
            "__Host-folkmoot-"
        } else {
            "folkmoot-"
        }
    }

    /// Formats a `Set-Cookie` header. An empty value deletes the cookie.
    pub(super) fn cookie(&self, name: &str, value: &str) -> String {
        let age = match name {
            _ if value.is_empty() => Seconds::ZERO,
            "session" => SESSION_LIFETIME,
            _ => PREFERENCE_LIFETIME,
        };
        let secure = if self.is_secure() { "; Secure" } else { "" };
        format!(
            "{}{name}={value}; Path=/; Max-Age={}; HttpOnly; SameSite=Lax{secure}",
            self.cookie_prefix(),
            age.0
        )
    }
}
