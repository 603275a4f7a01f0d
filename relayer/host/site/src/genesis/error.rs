use std::path::PathBuf;

use folkmoot_journal::JournalError;
use folkmoot_localnet::FileError;

use crate::SiteError;

/// A site cannot be exported as a genesis file.
#[derive(Debug, thiserror::Error)]
#[expect(missing_docs, reason = "each variant's message says what it is")]
pub enum GenesisError {
    #[error("the site in {0} is running: stop it first, so that no vote arrives after the export")]
    Running(PathBuf),
    #[error("{0} already exists, and is never overwritten: move it away")]
    Exists(PathBuf),
    #[error("{path} is not a valid list of validators: {reason}")]
    Validators { path: PathBuf, reason: String },
    #[error("{path} is not an unchanged genesis file from `wasmd init`: {reason}")]
    Template { path: PathBuf, reason: String },
    #[error(
        "the site's history can't be completed, and the new network won't have its blocks: {0}"
    )]
    Journal(Box<JournalError>),
    #[error(
        "the site's history ends at block {journal} and its chain at block {chain}: \
         stop whatever sends transactions, and try again"
    )]
    JournalBehind { journal: u64, chain: u64 },
    #[error(
        "proposal {proposal} of group {group} has secret ballots that could not be counted after the move, because \
         their proofs stay in the site's blocks: start the site again, and move when the vote has been counted or has expired"
    )]
    SecretVote { group: String, proposal: u64 },
    #[error(
        "proposal {proposal} of group {group} is held back because the site was down or a group suspended, but a network \
         would carry it out: start the site again, and move when the proposal has expired or taken effect"
    )]
    HeldBack { group: String, proposal: u64 },
    #[error("the groups' suspensions can't be read: {0}")]
    Suspensions(String),
    #[error(
        "code {code} is the proxy of another release, whose checksum the groups trust: export with the release that uploaded it"
    )]
    OtherProxy { code: u64 },
    #[error("the site's chain can't be read: {0}")]
    Chain(#[from] FileError),
    #[error(transparent)]
    Site(#[from] SiteError),
}

impl From<JournalError> for GenesisError {
    fn from(error: JournalError) -> Self {
        Self::Journal(Box::new(error))
    }
}
