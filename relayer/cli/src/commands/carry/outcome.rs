//! Tracks what happens to each file.

use std::path::PathBuf;

use folkmoot_api::msg::{ProposalId, WalletSignature};
use serde::Serialize;

use crate::chain::secrecy::open_vote_in;
use crate::signing::file::SignedFile;

/// The outcome for one file.
#[derive(Debug, Serialize)]
pub struct FileOutcome {
    pub file: PathBuf,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub what: Option<String>,
    pub carried: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The ID of the relayer's receipt, for checking the status later.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub receipt: Option<String>,
    #[serde(skip)]
    pub detail: Option<Detail>,
}

/// An outcome that "carried" or "refused" alone would misstate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Detail {
    /// The relayer or the node failed, so the file may or may not have arrived.
    Unconfirmed,
    /// The ballot was carried, but the seat has voted again or a fallback vote has begun.
    Replaced,
    /// The group refused the payment and cancelled it.
    Cancelled,
    /// A relayer reports that the group refused the payment in a block.
    ProbablyCancelled,
}

/// A file whose signatures are valid, and its index among the files.
pub(super) struct ValidFile {
    pub index: usize,
    pub file: SignedFile,
    pub signed: Vec<WalletSignature>,
}

impl ValidFile {
    /// Returns the proposal on which the file votes without encryption.
    pub fn open_vote(&self) -> Option<ProposalId> {
        let ballot = self.file.ballot.as_ref().map(|ballot| ballot.proposal);
        ballot.or_else(|| open_vote_in(&self.file.order.as_ref()?.act))
    }
}
