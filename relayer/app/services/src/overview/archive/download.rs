//! Writes an archive's JSON in chunks, and holds at most one of its files in memory.
//!
//! No transaction stays open for a slow reader. A file that is deleted during the download is left out with its post or row.

use std::collections::VecDeque;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde::Serialize;

use super::file::{Archive, TextRow};
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::file_store;
use crate::base::file_store::receipts::Body;
use crate::base::posts::post::{Kind, Post};

/// A chunk ends with the first item that takes it past this many bytes.
const CHUNK_BYTES: usize = 64_000;

enum Step {
    /// Ends one list, and starts the next.
    Between(&'static str),
    Text(TextRow),
    File(i64),
    Post(Post),
}

pub struct ArchiveDownload {
    db: Database,
    group: String,
    steps: VecDeque<Step>,
    chunk: Vec<u8>,
    needs_comma: bool,
    /// The posts whose files have been deleted, or never arrived from another site.
    without_file: Vec<i64>,
}

impl ArchiveDownload {
    pub(super) fn new(db: &Database, archive: Archive) -> Result<Self, Error> {
        let mut chunk = Vec::new();
        write_json(&mut chunk, &archive)?;
        // Reopens the object for the two fields that have files.
        chunk.pop();
        let posts = archive.discussion.posts;
        let files = posts
            .iter()
            .filter(|post| post.kind == Kind::File && !post.text.is_empty());
        let mut steps = VecDeque::from([Step::Between(r#","texts":["#)]);
        steps.extend(archive.texts.into_iter().map(Step::Text));
        steps.push_back(Step::Between(r#"],"discussion":{"files":{"#));
        steps.extend(files.map(|post| Step::File(post.id)));
        steps.push_back(Step::Between(r#"},"posts":["#));
        steps.extend(posts.into_iter().map(Step::Post));
        steps.push_back(Step::Between("]}}"));
        Ok(Self {
            db: db.clone(),
            group: archive.group,
            steps,
            chunk,
            needs_comma: false,
            without_file: Vec::new(),
        })
    }

    /// Returns `None` after the last chunk.
    pub async fn next_chunk(&mut self) -> Result<Option<Vec<u8>>, Error> {
        while self.chunk.len() < CHUNK_BYTES
            && let Some(step) = self.steps.pop_front()
        {
            match step {
                Step::Between(json) => {
                    self.chunk.extend_from_slice(json.as_bytes());
                    self.needs_comma = false;
                }
                Step::Text(text) => self.write_text(text).await?,
                Step::File(post) => self.write_file(post).await?,
                Step::Post(post) if self.without_file.contains(&post.id) => {}
                Step::Post(post) => write_json(self.start_item(), &post)?,
            }
        }
        let chunk = std::mem::take(&mut self.chunk);
        Ok((!chunk.is_empty()).then_some(chunk))
    }

    fn start_item(&mut self) -> &mut Vec<u8> {
        if self.needs_comma {
            self.chunk.push(b',');
        }
        self.needs_comma = true;
        &mut self.chunk
    }

    async fn write_text(&mut self, mut text: TextRow) -> Result<(), Error> {
        if text.is_receipt() {
            let Some(body) = Body::load(&self.db, &self.group, &text.hash).await? else {
                return Ok(());
            };
            text.body = body.into_text();
        }
        write_json(self.start_item(), &text)
    }

    async fn write_file(&mut self, post: i64) -> Result<(), Error> {
        let Some(content) = file_store::of_post(self.db.readers(), post).await? else {
            self.without_file.push(post);
            return Ok(());
        };
        let entry = format!(r#""{post}":"{}""#, BASE64_STANDARD.encode(content));
        self.start_item().extend_from_slice(entry.as_bytes());
        Ok(())
    }
}

fn write_json(chunk: &mut Vec<u8>, value: &impl Serialize) -> Result<(), Error> {
    serde_json::to_writer(chunk, value).map_err(|error| Error::conflict("refused").because(error))
}
