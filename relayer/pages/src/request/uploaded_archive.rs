//! An archive that was received before its request's handler ran.

use std::sync::Arc;

use folkmoot_services::Error;
use folkmoot_services::archive::StagedFiles;

pub(crate) struct UploadedArchive {
    /// The uploaded JSON, without the content of its files.
    pub(crate) json: Vec<u8>,
    pub(crate) files: StagedFiles,
}

/// A request extension. The handler reports a failure, once it has checked the rest of the request.
pub(crate) type UploadResult = Arc<Result<UploadedArchive, Error>>;
