//! Errors, and the assertions with which a story checks itself.

use std::fmt::{Debug, Display};

use folkmoot_api::error::with_sentence;
use thiserror::Error;

/// A host refused a request, or failed.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum HostError {
    /// The chain or a contract rejected the request, and nothing changed.
    #[error("refused: {0}")]
    Refused(String),
    /// The host itself failed.
    #[error("the demo's chain or server failed: {0}")]
    Broken(String),
}

/// Wraps any error as a failure of the host.
pub fn broken(error: impl Display) -> HostError {
    HostError::Broken(error.to_string())
}

/// A story had an unexpected result, or could not be played.
#[derive(Debug, Error)]
pub enum StoryError {
    /// The commons server rejected a request.
    #[error("the shared resources service refused a request: {0}")]
    Commons(#[from] folkmoot_commons::Refusal),
    /// A value differs from the expected one.
    #[error("{what}: expected {expected}, but found {found}")]
    Differs {
        /// The value that was checked.
        what: String,
        /// The value that the story expects.
        expected: String,
        /// The actual value.
        found: String,
    },
    /// An action succeeded that should have been refused.
    #[error("{what} succeeded, but should have been refused with \"{reason}\"")]
    NotRefused {
        /// The attempted action.
        what: String,
        /// Text that the refusal should have contained.
        reason: String,
    },
    /// The host failed, or refused an action that should have succeeded.
    #[error("{what}: {source}")]
    Host {
        /// The attempted action.
        what: String,
        /// The host's error.
        source: HostError,
    },
    /// A response could not be parsed.
    #[error("could not read the response for {what}: {reason}")]
    Answer {
        /// The query.
        what: String,
        /// The parser's error.
        reason: String,
    },
    /// A step could not be reported, for example because standard output is closed.
    #[error("could not print the next step: {reason}")]
    Untold {
        /// The reporter's error.
        reason: String,
    },
    /// Something that the story needs does not exist.
    #[error("there is no {what}")]
    Missing {
        /// The missing item.
        what: String,
    },
}

/// The result of a story or a part of one.
pub type StoryResult<T> = Result<T, StoryError>;

/// Converts a [`HostError`] into a [`StoryError`].
pub trait Context<T> {
    /// Adds a description of the action that failed.
    fn context(self, what: impl Into<String>) -> StoryResult<T>;
}

impl<T> Context<T> for Result<T, HostError> {
    fn context(self, what: impl Into<String>) -> StoryResult<T> {
        self.map_err(|source| StoryError::Host {
            what: what.into(),
            source,
        })
    }
}

/// Fails unless `found` equals `expected`.
pub fn expect<T: PartialEq + Debug>(
    what: impl Into<String>,
    found: &T,
    expected: &T,
) -> StoryResult<()> {
    if found == expected {
        return Ok(());
    }
    Err(StoryError::Differs {
        what: what.into(),
        expected: format!("{expected:?}"),
        found: format!("{found:?}"),
    })
}

/// Fails unless `result` is a refusal whose message contains `reason`.
pub fn expect_refused<T>(
    what: impl Into<String>,
    result: Result<T, HostError>,
    reason: &str,
) -> StoryResult<()> {
    let what = what.into();
    match result {
        Ok(_) => Err(StoryError::NotRefused {
            what,
            reason: reason.to_owned(),
        }),
        Err(HostError::Refused(message)) if with_sentence(&message).contains(reason) => Ok(()),
        Err(HostError::Refused(message)) => Err(StoryError::Differs {
            what,
            expected: format!("a refusal with {reason:?}"),
            found: format!("the refusal {message:?}"),
        }),
        Err(source) => Err(StoryError::Host { what, source }),
    }
}
