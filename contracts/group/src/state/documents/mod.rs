//! The versions of adopted documents.

pub(crate) mod document_store;
