//! Receives an archive in chunks, and holds at most one of its files in memory.

use folkmoot_detail::detail;
use folkmoot_journal::Group;
use serde_json::json;
use sha2::{Digest, Sha256};

use super::file::TextRow;
use super::scanner::{Part, Scanner};
use super::staged::{StagedAttachment, StagedFiles};
use super::verify::{is_intact, unreadable};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::file_store::receipts::decode;
use crate::base::file_store::staging::Staging;

/// The most bytes that an uploaded archive has besides its files. Those bytes are held in memory.
pub(crate) const MAX_WITHOUT_FILES: usize = 300_000_000;

pub struct ArchiveUpload {
    scanner: Scanner,
    staging: Staging,
    files: StagedFiles,
    /// The error for JSON that isn't an archive, in the caller's language.
    unreadable: Error,
}

impl ArchiveUpload {
    pub(super) async fn begin(cx: Context<'_>, group: &Group) -> Result<Self, Error> {
        let staging = Staging::new(cx.db, group.address(), cx.clock);
        staging.replace_earlier().await?;
        Ok(Self {
            scanner: Scanner::default(),
            staging,
            files: StagedFiles::default(),
            unreadable: unreadable(cx),
        })
    }

    /// Takes the next bytes of an archive, or of a JSON object that contains one.
    pub async fn push(&mut self, mut chunk: &[u8]) -> Result<(), Error> {
        loop {
            match self.scanner.next_part(&mut chunk) {
                Ok(Some(Part::Text)) => self.stage_receipt().await?,
                Ok(Some(Part::File(post))) => self.stage_attachment(post).await?,
                Ok(None) => break,
                Err(_) => return Err(self.unreadable.clone()),
            }
        }
        let bytes = self.scanner.bytes_held();
        if bytes > MAX_WITHOUT_FILES {
            let detail = detail!(
                "archive-too-large",
                bytes,
                limit = MAX_WITHOUT_FILES,
                megabytes = MAX_WITHOUT_FILES / 1_000_000
            );
            return Err(Error::new(413, "archive-too-large").because(detail));
        }
        Ok(())
    }

    /// Returns the JSON without the files' content, and the files.
    pub fn finish(&mut self) -> (Vec<u8>, StagedFiles) {
        let json = std::mem::take(&mut self.scanner).into_remainder();
        (json, std::mem::take(&mut self.files))
    }

    /// Deletes the files that haven't been imported. Call it however the import has ended.
    pub async fn clean_up(self) -> Result<(), Error> {
        Ok(self.staging.discard().await?)
    }

    async fn stage_receipt(&mut self) -> Result<(), Error> {
        let text = serde_json::from_slice::<TextRow>(self.scanner.part());
        let mut text = text.map_err(|_| self.unreadable.clone())?;
        if !text.is_receipt() {
            return Ok(());
        }
        // A changed receipt is only emptied. The check of the whole archive then reports it.
        if is_intact(&text) {
            let Some(content) = decode(&text.body) else {
                return Ok(());
            };
            let id = self.staging.add(&content).await?;
            let key = (text.hash.clone(), text.salt.clone());
            self.files.receipts.insert(key, id);
        }
        text.body.clear();
        self.scanner
            .replace_part(json!(text).to_string().as_bytes());
        Ok(())
    }

    async fn stage_attachment(&mut self, post: i64) -> Result<(), Error> {
        let content = serde_json::from_slice::<cosmwasm_std::Binary>(self.scanner.part());
        let content = content.map_err(|_| self.unreadable.clone())?;
        let id = self.staging.add(&content).await?;
        let sha256 = hex::encode(Sha256::digest(content.as_slice()));
        self.files
            .attachments
            .insert(post, StagedAttachment { id, sha256 });
        self.scanner.replace_part(b"null");
        Ok(())
    }
}
