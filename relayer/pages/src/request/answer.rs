//! The responses that a page handler can return.

use axum::http::StatusCode;
use folkmoot_services::archive::ArchiveDownload;
use folkmoot_services::backups::OffsiteCopy;
use serde::Serialize;
use serde_json::{Value, json};

use crate::error::Refusal;

/// The result of a page handler.
pub(crate) type Reply = Result<Answer, Refusal>;

pub(crate) enum Answer {
    Html(StatusCode, String),
    /// A page whose policy lets it run the voting booth's WebAssembly.
    HtmlWithWasm(StatusCode, String),
    /// Why a request failed, for a program that asked for problem details (RFC 9457).
    Problem(StatusCode, String),
    /// An export to save under this name, which ends in `.csv` or `.json`.
    File(String, Vec<u8>),
    /// A group's archive, which is read while it is sent.
    Archive(Box<ArchiveDownload>),
    /// A complete copy of the site, which is read while it is sent.
    OffsiteCopy(Box<OffsiteCopy>),
    /// A file that a member uploaded, with the name that they gave it.
    Download(String, Vec<u8>),
    /// A media type and an image that never changes.
    Image(&'static str, Vec<u8>),
    /// A media type and a body.
    Document(&'static str, String),
    /// A path, and cookies to set. A cookie with an empty value is deleted.
    Redirect(String, Vec<(&'static str, String)>),
    /// The path of a vote's next step. Unlike other forms, a vote deletes no personal data.
    NextVotingStep(String),
    /// Like [`Self::NextVotingStep`], as JSON for the vote form's script.
    VotingData(Value),
    /// The content that the browser shows is still current.
    Unchanged,
}

/// Marks a response after which the database's log needn't be scrubbed.
#[derive(Clone, Copy)]
pub(crate) struct NothingDeleted;

impl Answer {
    pub(crate) fn json(body: impl Serialize) -> Self {
        Self::Document("application/json", json!(body).to_string())
    }

    pub(crate) const fn is_voting_step(&self) -> bool {
        matches!(self, Self::NextVotingStep(_) | Self::VotingData(_))
    }

    pub(crate) fn redirect(path: impl Into<String>) -> Self {
        Self::Redirect(path.into(), Vec::new())
    }
}
