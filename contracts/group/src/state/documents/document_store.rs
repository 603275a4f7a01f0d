//! Storage for adopted documents. Every version is kept.

use cosmwasm_std::{Binary, Order, Storage};
use folkmoot_api::reserved::{FEDERATION, FEDERATION_LINK};
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::document::DocumentKind;
use crate::error::DocumentError;
use crate::msg::{Height, ProposalId, SeatId};
use crate::state::storage::{bound_after, page_size};
use crate::state::table::Table;

const DOCUMENTS: Table<(&str, u32), Document> = Table::new("D");
const LATEST: Table<&str, u32> = Table::new("U");

/// One version of a document, stored under the key of its kind.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug)]
pub struct Document {
    pub title: String,
    /// Where the document can be fetched.
    pub uri: String,
    pub sha256: Binary,
    /// Pairs of a requirement and the agreement that meets it.
    pub answers: Vec<(String, String)>,
    /// The proposal that adopted this version.
    pub proposal: ProposalId,
    /// When it was adopted, in Unix seconds.
    pub at: u64,
    /// The block in which it was adopted.
    pub height: Height,
    /// The group seats that adopted it between them. Empty if the whole group did.
    pub parties: Vec<SeatId>,
}

/// Returns the latest version number of a kind of document.
pub(crate) fn latest_version(storage: &dyn Storage, kind: &str) -> Option<u32> {
    LATEST.may_load(storage, kind)
}

/// Stores the next version and returns its number.
pub(crate) fn save_next_version(storage: &mut dyn Storage, kind: &str, document: &Document) -> u32 {
    let version = latest_version(storage, kind).map_or(1, |latest| latest.saturating_add(1));
    DOCUMENTS.save(storage, (kind, version), document);
    LATEST.save(storage, kind, &version);
    version
}

/// Loads one version of a document.
///
/// # Errors
/// The version doesn't exist.
pub(crate) fn load(
    storage: &dyn Storage,
    kind: &str,
    version: u32,
) -> Result<Document, crate::ContractError> {
    let document = DOCUMENTS.may_load(storage, (kind, version));
    document.ok_or_else(|| {
        DocumentError::UnknownVersion {
            kind: kind.into(),
            version,
        }
        .into()
    })
}

/// Whether the group has adopted the reserved document that makes it a federation.
pub(crate) fn is_federation(storage: &dyn Storage) -> Result<bool, crate::ContractError> {
    let kind = DocumentKind::Other(FEDERATION.into()).key();
    let Some(version) = latest_version(storage, &kind) else {
        return Ok(false);
    };
    let document = load(storage, &kind, version)?;
    Ok(document.uri == FEDERATION_LINK && document.parties.is_empty())
}

/// Returns a page of document kinds, each with its latest version number.
pub(crate) fn list_kinds(
    storage: &dyn Storage,
    start_after: Option<&str>,
    limit: Option<u32>,
) -> Vec<(String, u32)> {
    LATEST
        .range(storage, bound_after(start_after), None, Order::Ascending)
        .take(page_size(limit))
        .collect()
}
