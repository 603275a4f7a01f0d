//! The error type that all commands share.

use std::io;
use std::path::PathBuf;

use folkmoot_api::action::ActionError;
use folkmoot_api::error::{CodedError, has_code, with_sentence};
use folkmoot_chain::keystore::KeystoreError;
use folkmoot_chain::{ChainError, GasPriceError, SignerError, WriteError};
use folkmoot_daemon::config::{ConfigError, HomeError};
use folkmoot_daemon::log::LogError;
use folkmoot_store::StoreError;
use serde_json::{Value, json};
use thiserror::Error;

use crate::display;
use crate::parse::ParseError;

/// The error that a command fails with. Its message suggests a fix unless that is obvious.
#[derive(Debug, Error)]
pub enum CliError {
    /// A commons server rejected the request.
    #[error(transparent)]
    Commons(#[from] folkmoot_commons::Refusal),
    /// A group can't be founded as described.
    #[error(transparent)]
    Founding(#[from] folkmoot_founding::FoundingError),
    /// The journal can't be read or updated.
    #[error("{0}")]
    Journal(Box<folkmoot_journal::JournalError>),
    /// An argument or other input is invalid.
    #[error(transparent)]
    Parse(#[from] ParseError),
    /// A file can't be read or written.
    #[error("{path}: {source}")]
    File {
        /// The path that was accessed.
        path: PathBuf,
        /// The operating system's error.
        source: io::Error,
    },
    /// A file's content is invalid.
    #[error("{path} is not a valid {what}: {reason}")]
    Content {
        /// The path that was read.
        path: PathBuf,
        /// The kind of content that was expected, such as `rules file`.
        what: &'static str,
        /// What is wrong with the content.
        reason: String,
    },
    /// The node was unreachable, or rejected a query.
    #[error(transparent)]
    Chain(ChainError),
    /// A transaction was rejected, failed or wasn't confirmed.
    #[error(transparent)]
    Write(#[from] WriteError),
    /// The keystore or one of its keys can't be used.
    #[error(transparent)]
    Keystore(#[from] KeystoreError),
    /// A key can't sign.
    #[error(transparent)]
    Signer(#[from] SignerError),
    /// The relayer's configuration is missing or invalid.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// The home folder, which holds the keys and the database, can't be used.
    #[error(transparent)]
    Home(#[from] HomeError),
    /// The gas price is invalid.
    #[error(transparent)]
    GasPrice(#[from] GasPriceError),
    /// An operation on the relayer's database failed.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// Logging can't be started.
    #[error(transparent)]
    Log(#[from] LogError),
    /// A proposal's actions can't be combined.
    #[error(transparent)]
    Action(#[from] ActionError),
    /// A value can't be serialized as JSON.
    #[error("the output can't be written as JSON: {0}")]
    Json(serde_json::Error),
    /// Stdout can't be written.
    #[error("stdout can't be written: {0}")]
    Stdout(io::Error),
    /// The reader of stdout has closed the pipe. The program exits quietly and successfully.
    #[error("stdout was closed")]
    Closed,
    /// A check or step failed. Any report on it has already been printed.
    #[error("{0}")]
    Failed(String),
    /// The command can't be carried out in the current state. The message says why, and what to do.
    #[error("{0}")]
    Refused(String),
    /// A contract rejected a message or a query.
    #[error("{context}{}", display::locale().reason(.log))]
    Contract {
        /// The step that failed, followed by a colon and a space, or an empty string.
        context: String,
        /// The contract's error, with any wrapping that the chain adds.
        log: String,
    },
    /// A site's node doesn't let the user read a group.
    #[error(
        "{group} is private: former members and other groups' members can't read this. Sign in as a member of this group, with --key or FOLKMOOT_KEY"
    )]
    Private {
        /// A phrase that names the group.
        group: String,
    },
    /// A wallet that has to act for a member belongs to none.
    #[error("{wallet} is not a member of {group}")]
    NotAMember {
        /// The wallet's address or public key.
        wallet: String,
        /// The group's name.
        group: String,
    },
    /// A relayer rejected a request, so it won't act on it later.
    #[error("relayer {url} refused it ({status}): {problem}")]
    RelayerRefused {
        /// The relayer's base URL.
        url: String,
        /// The response's status, which is never a server error.
        status: reqwest::StatusCode,
        /// The relayer's explanation.
        problem: String,
    },
    /// A relayer's budget or balance doesn't cover a request, so it won't act on it later.
    #[error("relayer {url} can't pay for it: {problem}")]
    RelayerCannotPay {
        /// The relayer's base URL.
        url: String,
        /// The relayer's explanation.
        problem: String,
    },
    /// Another part of the program failed.
    #[error("{what}")]
    Other {
        /// The operation that failed.
        what: String,
        /// The underlying error.
        #[source]
        source: Box<dyn std::error::Error + Send + Sync>,
    },
}

impl From<folkmoot_journal::JournalError> for CliError {
    fn from(error: folkmoot_journal::JournalError) -> Self {
        Self::Journal(Box::new(error))
    }
}

impl From<folkmoot_site::SiteError> for CliError {
    fn from(error: folkmoot_site::SiteError) -> Self {
        Self::refused(error.to_string())
    }
}

impl From<folkmoot_booth::BoothError> for CliError {
    fn from(error: folkmoot_booth::BoothError) -> Self {
        Self::refused(error.to_string())
    }
}

impl From<folkmoot_audit::AuditError> for CliError {
    fn from(error: folkmoot_audit::AuditError) -> Self {
        match error {
            folkmoot_audit::AuditError::Chain(error) => Self::Chain(error),
            other => Self::refused(other.to_string()),
        }
    }
}

impl From<ChainError> for CliError {
    fn from(error: ChainError) -> Self {
        if error.is_private() {
            return Self::Private {
                group: "the group".to_owned(),
            };
        }
        Self::Chain(error)
    }
}

impl CliError {
    /// Creates a [`CliError::Refused`] with this message.
    pub fn refused(text: impl Into<String>) -> Self {
        Self::Refused(text.into())
    }

    /// Creates a [`CliError::Contract`].
    pub fn contract(context: impl Into<String>, log: impl Into<String>) -> Self {
        Self::Contract {
            context: context.into(),
            log: log.into(),
        }
    }

    /// Wraps an error from another part of the program, with a description of what failed.
    pub fn other(
        what: impl Into<String>,
        source: impl Into<Box<dyn std::error::Error + Send + Sync>>,
    ) -> Self {
        Self::Other {
            what: what.into(),
            source: source.into(),
        }
    }

    /// Returns a function for `map_err` that attaches a path to an I/O error.
    pub fn file(path: impl Into<PathBuf>) -> impl FnOnce(io::Error) -> Self {
        let path = path.into();
        |source| Self::File { path, source }
    }

    /// Public for the tests.
    ///
    /// Whether this program or the contract found that the acting wallet belongs to no member.
    pub fn is_not_a_member(&self) -> bool {
        match self {
            Self::NotAMember { .. } => true,
            Self::Other { source, .. } => source.downcast_ref().is_some_and(Self::is_not_a_member),
            _ => self.has_code("permission.not_a_member"),
        }
    }

    /// Whether a group rejected the request with this error code.
    pub(crate) fn has_code(&self, code: &str) -> bool {
        match self {
            Self::Contract { log, .. } => has_code(log, code),
            _ => has_code(&self.to_string(), code),
        }
    }

    /// Returns the message and its causes for the terminal, with a contract's error in plain English.
    pub(crate) fn plain_text(&self) -> String {
        match self {
            Self::Contract { context, log } => {
                format!("{context}{}", display::contract_reason(log))
            }
            _ if self.may_quote_contract() => display::plain_reason(&self.chain()),
            _ => self.chain(),
        }
    }

    /// Replaces the code in an error of the chain's client with its sentence.
    fn with_sentence(&self, text: String) -> String {
        match self {
            Self::Founding(_)
            | Self::Journal(_)
            | Self::Chain(_)
            | Self::Write(_)
            | Self::Other { .. } => with_sentence(&text),
            _ => text,
        }
    }

    /// Whether the message can contain an error from a contract, or from the validation that the contracts share.
    const fn may_quote_contract(&self) -> bool {
        matches!(
            self,
            Self::Founding(_)
                | Self::Parse(_)
                | Self::Content { .. }
                | Self::Chain(_)
                | Self::Write(_)
                | Self::Action(_)
                | Self::Failed(_)
                | Self::Refused(_)
                | Self::RelayerRefused { .. }
                | Self::Other { .. }
        )
    }

    /// Joins the message and its causes with colons, leaving out causes that the text already contains.
    pub fn chain(&self) -> String {
        let mut text = self.to_string();
        for cause in causes(self) {
            if !text.contains(&cause) {
                text.push_str(": ");
                text.push_str(&cause);
            }
        }
        self.with_sentence(text)
    }

    /// Returns the message and its causes as a JSON object, for `--json`.
    pub fn json(&self) -> Value {
        let causes = causes(self)
            .into_iter()
            .map(|cause| self.with_sentence(cause));
        let causes: Vec<String> = causes.collect();
        let mut object = json!({ "error": self.with_sentence(self.to_string()), "causes": causes });
        if let Some(code) = self.code() {
            object["code"] = code.into();
        }
        object
    }

    /// Returns the code with which a group rejected the request.
    fn code(&self) -> Option<&'static str> {
        let text = match self {
            Self::Contract { log, .. } => log.clone(),
            Self::Other { source, .. } => return source.downcast_ref::<Self>()?.code(),
            Self::Chain(_) | Self::Write(_) => self.to_string(),
            _ => return None,
        };
        CodedError::find(&text).map(|(_, error)| error.code())
    }
}

fn causes(error: &dyn std::error::Error) -> Vec<String> {
    let mut causes = Vec::new();
    let mut next = error.source();
    while let Some(cause) = next {
        causes.push(cause.to_string());
        next = cause.source();
    }
    causes
}
