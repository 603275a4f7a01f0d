//! The errors of opening a site, and of the operations that use its relayer.

use folkmoot_chain::ChainError;
use folkmoot_protocol::intake::Problem;
use folkmoot_services::Error;
use folkmoot_words::Words;

use crate::database::DatabaseError;

/// Why a site can't be opened.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    #[error(transparent)]
    Database(#[from] DatabaseError),
    #[error(transparent)]
    Commons(#[from] Box<folkmoot_hub::OpenError>),
    /// The groups on the site's own chain can't be listed.
    #[error(transparent)]
    Chain(#[from] ChainError),
}

/// The error of an operation that needs both a service and the relayer, such as creating a group.
#[derive(Debug)]
pub enum OperationError {
    Service(Error),
    Relayer(Problem),
}

impl From<Error> for OperationError {
    fn from(error: Error) -> Self {
        Self::Service(error)
    }
}

impl From<sqlx::Error> for OperationError {
    fn from(error: sqlx::Error) -> Self {
        Self::Service(error.into())
    }
}

impl From<Problem> for OperationError {
    fn from(problem: Problem) -> Self {
        Self::Relayer(problem)
    }
}

impl From<OperationError> for Problem {
    fn from(error: OperationError) -> Self {
        match error {
            OperationError::Service(error) => error.into(),
            OperationError::Relayer(problem) => problem,
        }
    }
}

/// Explains what an error with this code and HTTP status means, and what to do about it.
pub fn problem_sentence(words: &Words, code: &str, status: u16) -> String {
    let code = match code {
        code if words.knows(&format!("problem-{code}")) => code,
        _ if status >= 500 => "try-later",
        _ => "refused",
    };
    words.term("problem", code)
}

/// Gives a program the sentence that a page would show.
pub(crate) fn for_programs(error: Error) -> Problem {
    let sentence = problem_sentence(&Words::default(), error.code, error.status);
    Problem::from(error).titled(&sentence)
}
