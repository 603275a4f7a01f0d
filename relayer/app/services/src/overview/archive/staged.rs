//! The files that have been taken out of an uploaded archive.

use std::collections::HashMap;

#[derive(Default)]
pub struct StagedFiles {
    /// The ID in the file store, by hash and salt. Each content has been checked against those.
    pub(super) receipts: HashMap<(String, String), i64>,
    /// By the ID that the post has in the archive.
    pub(super) attachments: HashMap<i64, StagedAttachment>,
}

pub(super) struct StagedAttachment {
    /// The ID in the file store.
    pub(super) id: i64,
    pub(super) sha256: String,
}
