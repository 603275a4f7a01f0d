//! The error type of page handlers.

use axum::http::StatusCode;
use folkmoot_words::Words;
use serde_json::Value;

/// The reason why a request failed, with its HTTP status.
#[derive(Debug, Clone)]
pub struct Refusal {
    pub(crate) status: StatusCode,
    /// The problem type, as the REST API names it.
    slug: String,
    /// The specifics, such as amounts and limits, in English.
    pub(crate) detail: String,
}

impl Refusal {
    /// Converts a problem details object from the REST API.
    pub fn of_problem(problem: &Value) -> Self {
        let text = |key: &str| problem[key].as_str().unwrap_or_default();
        let status = problem["status"]
            .to_string()
            .parse()
            .unwrap_or(StatusCode::SERVICE_UNAVAILABLE);
        Self::new(status, text("type").trim_start_matches("/problems/")).because(text("detail"))
    }

    pub(crate) fn new(status: StatusCode, slug: &str) -> Self {
        Self {
            status,
            slug: slug.to_owned(),
            detail: String::new(),
        }
    }

    pub(crate) fn missing(slug: &str) -> Self {
        Self::new(StatusCode::NOT_FOUND, slug)
    }

    pub(crate) fn forbidden(slug: &str) -> Self {
        Self::new(StatusCode::FORBIDDEN, slug)
    }

    pub(crate) fn because(self, detail: impl ToString) -> Self {
        Self {
            detail: detail.to_string(),
            ..self
        }
    }

    /// Explains what happened and what to do about it, in the reader's language.
    pub(crate) fn sentence(&self, words: &Words) -> String {
        let slug = match self.slug.as_str() {
            slug if words.knows(&format!("problem-{slug}")) => slug,
            _ if self.status.is_server_error() => "try-later",
            _ => "refused",
        };
        words.term("problem", slug)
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
        let kind = refusal.slug.trim_start_matches("commons-").to_owned();
        folkmoot_commons::wire::Problem {
            kind,
            title: String::new(),
            status: refusal.status.as_u16(),
            detail: refusal.detail,
        }
        .into()
    }
}
