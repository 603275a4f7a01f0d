//! Queries for documents and their versions.

use cosmwasm_std::Deps;

use crate::document::{Answer, DocumentKind};
use crate::error::{ContractError, DocumentError};
use crate::msg::DocumentView;
use crate::state::documents::document_store;
use crate::state::documents::document_store::Document;
use crate::state::storage::page_size;

pub(crate) fn documents(
    deps: Deps,
    start_after: Option<&DocumentKind>,
    limit: Option<u32>,
) -> Result<Vec<DocumentView>, ContractError> {
    let behind = start_after.map(DocumentKind::key);
    document_store::list_kinds(deps.storage, behind.as_deref(), limit)
        .into_iter()
        .map(|(key, version)| document_view(deps, &key, version))
        .collect()
}

pub(crate) fn document(
    deps: Deps,
    kind: &DocumentKind,
    version: Option<u32>,
) -> Result<DocumentView, ContractError> {
    let key = kind.key();
    let version = match version {
        Some(version) => Some(version),
        None => document_store::latest_version(deps.storage, &key),
    };
    match version {
        Some(version) => document_view(deps, &key, version),
        None => Err(DocumentError::Unknown { kind: key }.into()),
    }
}

pub(crate) fn versions(
    deps: Deps,
    kind: &DocumentKind,
    start_after: Option<u32>,
    limit: Option<u32>,
) -> Result<Vec<DocumentView>, ContractError> {
    let key = kind.key();
    let first = start_after.unwrap_or_default().saturating_add(1);
    let latest = document_store::latest_version(deps.storage, &key).unwrap_or_default();
    (first..=latest)
        .take(page_size(limit))
        .map(|version| document_view(deps, &key, version))
        .collect()
}

fn document_view(deps: Deps, key: &str, version: u32) -> Result<DocumentView, ContractError> {
    let Document {
        title,
        uri,
        sha256,
        answers,
        proposal,
        at,
        height,
        parties,
    } = document_store::load(deps.storage, key, version)?;
    let answer = |(requirement, agreement)| Answer {
        requirement,
        agreement,
    };
    Ok(DocumentView {
        kind: DocumentKind::of_key(key),
        version,
        title,
        uri,
        sha256: sha256.into(),
        answers: answers.into_iter().map(answer).collect(),
        proposal,
        at,
        height,
        parties,
    })
}
