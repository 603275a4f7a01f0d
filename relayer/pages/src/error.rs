//! The error type of page handlers.

use axum::http::StatusCode;
use folkmoot_detail::Detail;
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_runtime::{OperationError, problem_sentence};
use folkmoot_words::Words;

const MEMBERS_ONLY: &str = "members-only";

/// The reason why a request failed, with its HTTP status.
#[derive(Debug, Clone)]
pub(crate) struct Refusal {
    pub(crate) status: StatusCode,
    /// The problem type, as the REST API names it.
    slug: String,
    /// The specifics, such as amounts and limits.
    pub(crate) detail: Detail,
}

impl Refusal {
    pub(crate) fn new(status: StatusCode, slug: &str) -> Self {
        Self {
            status,
            slug: slug.to_owned(),
            detail: Detail::EMPTY,
        }
    }

    pub(crate) fn try_later() -> Self {
        Self::new(StatusCode::SERVICE_UNAVAILABLE, "try-later")
    }

    pub(crate) fn missing(slug: &str) -> Self {
        Self::new(StatusCode::NOT_FOUND, slug)
    }

    pub(crate) fn forbidden(slug: &str) -> Self {
        Self::new(StatusCode::FORBIDDEN, slug)
    }

    /// The page is for signed-in members. The error page then offers to sign in.
    pub(crate) fn members_only() -> Self {
        Self::forbidden(MEMBERS_ONLY)
    }

    pub(crate) fn is_members_only(&self) -> bool {
        self.slug == MEMBERS_ONLY
    }

    /// Whether the request might have succeeded for a member who had signed in.
    pub(crate) fn needs_member(&self) -> bool {
        matches!(
            self.slug.as_str(),
            MEMBERS_ONLY | "not-a-member" | "signed-out"
        )
    }

    pub(crate) fn has_code(&self, code: &str) -> bool {
        self.slug == code
    }

    pub(crate) fn is_problem(&self, code: &Code) -> bool {
        self.has_code(slug_of(code))
    }

    pub(crate) fn conflict(slug: &str) -> Self {
        Self::new(StatusCode::CONFLICT, slug)
    }

    /// Something outside the web app, such as the site or the chain, has refused for this reason.
    pub(crate) fn refused(reason: impl Into<Detail>) -> Self {
        Self::conflict("refused").because(reason)
    }

    pub(crate) fn because(self, detail: impl Into<Detail>) -> Self {
        Self {
            detail: detail.into(),
            ..self
        }
    }

    /// Explains what happened and what to do about it, in the reader's language.
    pub(crate) fn sentence(&self, words: &Words) -> String {
        problem_sentence(words, &self.slug, self.status.as_u16())
    }
}

fn slug_of(code: &Code) -> &str {
    code.as_str().trim_start_matches("/problems/")
}

impl From<Problem> for Refusal {
    fn from(problem: Problem) -> Self {
        let status =
            StatusCode::from_u16(problem.status).unwrap_or(StatusCode::SERVICE_UNAVAILABLE);
        Self::new(status, slug_of(&problem.code)).because(problem.reason())
    }
}

impl From<folkmoot_services::Error> for Refusal {
    fn from(error: folkmoot_services::Error) -> Self {
        let status = StatusCode::from_u16(error.status).unwrap_or(StatusCode::SERVICE_UNAVAILABLE);
        Self::new(status, error.code).because(error.detail)
    }
}

impl From<sqlx::Error> for Refusal {
    fn from(error: sqlx::Error) -> Self {
        folkmoot_services::Error::from(error).into()
    }
}

impl From<OperationError> for Refusal {
    fn from(error: OperationError) -> Self {
        match error {
            OperationError::Service(error) => error.into(),
            OperationError::Relayer(problem) => problem.into(),
        }
    }
}

impl From<Refusal> for Problem {
    fn from(refusal: Refusal) -> Self {
        let kind = format!("/problems/{}", refusal.slug);
        Self::from_parts(kind, refusal.status.as_u16(), refusal.detail)
    }
}

impl From<folkmoot_commons::Refusal> for Refusal {
    fn from(folkmoot_commons::Refusal { rule, detail }: folkmoot_commons::Refusal) -> Self {
        let status = StatusCode::from_u16(rule.status()).unwrap_or(StatusCode::SERVICE_UNAVAILABLE);
        Self::new(status, &format!("commons-{rule}")).because(detail)
    }
}

impl From<Refusal> for folkmoot_commons::Refusal {
    fn from(refusal: Refusal) -> Self {
        let kind = refusal.slug.trim_start_matches("commons-");
        let rule = folkmoot_commons::Rule::of_problem(kind, refusal.status.as_u16());
        rule.because(Problem::from(refusal).detail)
    }
}
