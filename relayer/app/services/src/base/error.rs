//! The error type of all operations.

use folkmoot_detail::{Detail, detail};
use folkmoot_protocol::intake::Problem;

/// PostgreSQL's error code for a NUL character, which it can't store.
const INVALID_CHARACTER: &str = "22021";

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{code}: {}", .detail.as_str())]
pub struct Error {
    /// The HTTP status.
    pub status: u16,
    /// Stable, so programs can match it. Members read the message `problem-<code>`.
    pub code: &'static str,
    /// The specifics, such as amounts and limits.
    pub detail: Detail,
}

impl Error {
    pub const fn new(status: u16, code: &'static str) -> Self {
        Self {
            status,
            code,
            detail: Detail::EMPTY,
        }
    }

    pub const fn invalid(code: &'static str) -> Self {
        Self::new(400, code)
    }

    pub const fn forbidden(code: &'static str) -> Self {
        Self::new(403, code)
    }

    pub const fn missing(code: &'static str) -> Self {
        Self::new(404, code)
    }

    pub const fn conflict(code: &'static str) -> Self {
        Self::new(409, code)
    }

    /// The operation is for signed-in members. The web app then offers to sign in.
    pub const fn members_only() -> Self {
        Self::forbidden("members-only")
    }

    pub const fn try_later() -> Self {
        Self::new(503, "try-later")
    }

    #[must_use]
    pub fn because(self, detail: impl Into<Detail>) -> Self {
        Self {
            detail: detail.into(),
            ..self
        }
    }
}

impl From<sqlx::Error> for Error {
    fn from(error: sqlx::Error) -> Self {
        let code = error.as_database_error().and_then(|error| error.code());
        if code.is_some_and(|code| code == INVALID_CHARACTER) {
            return Self::invalid("refused").because(detail!("text-with-null"));
        }
        // This is safe to log, because the message contains no values.
        tracing::warn!(%error, "the web app's database is unavailable");
        Self::try_later()
    }
}

impl From<Error> for Problem {
    fn from(error: Error) -> Self {
        let kind = format!("/problems/{}", error.code);
        Self::from_parts(kind, error.status, error.detail)
    }
}
