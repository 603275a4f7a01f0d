//! Stores the bytes of attachments, documents, logos and receipts, and counts them against their group's quota.
//!
//! Nothing here checks a permission. A file's owner decides who reads it, and triggers delete the file with its owner.

mod contents;
pub mod quota;
pub(crate) mod receipts;
pub(crate) mod staging;

pub(crate) use contents::{FileEntry, Owner, of_post, uploader};
pub use staging::discard_abandoned;
