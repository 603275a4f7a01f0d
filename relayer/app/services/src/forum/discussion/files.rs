//! Attachments in a discussion. A photo loses its location. Any other file is stored and hashed as it was uploaded.

use folkmoot_api::limits::MAX_TITLE;
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_rules::ProposalId;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sha2::{Digest, Sha256};

use super::access::{is_own, new_post, read_post, read_thread};
use super::comments::proposal_thread;
use super::store::Posts;
use super::text::{self, malformed};
use super::threads::routes::NewThread;
use super::threads::{self, THREADS, Thread};
use crate::base::context::Context;
use crate::base::error::Error;
pub use crate::base::file_store::quota::MEGABYTE;
use crate::base::photos::without_location;
use crate::base::posts::post::{Kind, Post};

/// The thread that holds a group's shared documents. It takes any number of files.
pub(super) const DOCUMENTS: &str = "documents";

/// The largest file in bytes. The whole request is held in memory.
pub const MAX_FILE: u64 = 2 * MEGABYTE;
/// The most files that one seat can attach to one proposal.
pub const MAX_IN_THREAD: u64 = 5;

#[derive(Clone, Copy)]
pub struct NewFile<'a> {
    pub name: &'a str,
    pub content: &'a [u8],
}

impl NewFile<'_> {
    /// Returns the content's hash, in hexadecimal.
    pub fn sha256(self) -> String {
        hex::encode(Sha256::digest(self.content))
    }
}

pub struct Download {
    /// As its author gave it, so escape it before use.
    pub name: String,
    pub content: Vec<u8>,
}

/// The details of a file's post. Its JSON form is stored.
#[derive(Serialize, Deserialize)]
pub struct FileDetails {
    pub bytes: u64,
    pub sha256: String,
}

impl FileDetails {
    /// Returns `None` if the post isn't a file, or was deleted.
    pub fn of(post: &Post) -> Option<Self> {
        serde_json::from_slice(post.details.as_bytes())
            .ok()
            .filter(|_| post.kind == Kind::File)
    }
}

/// Whether a file has the hash that its post shows.
pub(crate) fn is_content_of(file: &Post, content: &[u8]) -> bool {
    FileDetails::of(file)
        .is_some_and(|details| details.sha256 == hex::encode(Sha256::digest(content)))
}

pub async fn attach(
    cx: Context<'_>,
    group: &Group,
    proposal: ProposalId,
    file: NewFile<'_>,
) -> Result<(), Error> {
    store_attachment(cx, group, &proposal_thread(group, proposal)?, file).await
}

/// Like [`attach`], in a thread without a proposal.
pub async fn attach_to_thread(
    cx: Context<'_>,
    group: &Group,
    thread: i64,
    file: NewFile<'_>,
) -> Result<(), Error> {
    threads::read(cx, group, thread).await?;
    store_attachment(cx, group, &thread.to_string(), file).await
}

/// Like [`threads::start`], with a file. An announcement's mail carries it.
pub async fn start_thread_with(
    cx: Context<'_>,
    group: &Group,
    new: NewThread,
    file: NewFile<'_>,
) -> Result<i64, Error> {
    let content = without_location(file.content)?;
    let file = NewFile {
        name: file.name,
        content: &content,
    };
    let post = threads::opening_post(cx, group, &new, Some(file.sha256())).await?;
    let attachment = file_post(cx, group, THREADS, file)?;
    Posts(cx.db)
        .add_with_file(&post, attachment, &content)
        .await
}

/// Returns the post of the file that an announcement was made with, unless that has been deleted.
pub async fn of_announcement(
    cx: Context<'_>,
    group: &Group,
    thread: &Thread,
) -> Result<Option<Post>, Error> {
    let Some(hash) = thread.file_hash() else {
        return Ok(None);
    };
    let replies = read_thread(cx, group, &thread.post.id.to_string()).await?;
    Ok(replies.into_iter().find(|post| {
        post.author() == thread.post.author()
            && FileDetails::of(post).is_some_and(|details| details.sha256 == hash)
    }))
}

async fn store_attachment(
    cx: Context<'_>,
    group: &Group,
    thread: &str,
    file: NewFile<'_>,
) -> Result<(), Error> {
    let content = without_location(file.content)?;
    let file = NewFile {
        name: file.name,
        content: &content,
    };
    store(cx, group, thread, file).await
}

pub(super) async fn store(
    cx: Context<'_>,
    group: &Group,
    thread: &str,
    file: NewFile<'_>,
) -> Result<(), Error> {
    let post = file_post(cx, group, thread, file)?;
    let most_in_thread = match thread {
        DOCUMENTS => u64::MAX,
        _ => MAX_IN_THREAD,
    };
    Posts(cx.db)
        .attach(&post, file.content, most_in_thread)
        .await
}

/// Checks a file and builds its post, without storing it.
fn file_post(
    cx: Context<'_>,
    group: &Group,
    thread: &str,
    file: NewFile<'_>,
) -> Result<Post, Error> {
    let bytes = file.content.len() as u64;
    let sha256 = file.sha256();
    let details = json!(FileDetails { bytes, sha256 }).to_string();
    let mut post = new_post(cx, group, thread, Kind::File, String::new(), details)?;
    post.text = text::line("the file's name", file.name, MAX_TITLE)?;
    if !(1..=MAX_FILE).contains(&bytes) {
        return Err(malformed(detail!(
            "file-size",
            most = MAX_FILE,
            bytes,
            is_empty = bytes == 0,
            size = cx.words.size(bytes),
            limit = cx.words.size(MAX_FILE)
        )));
    }
    Ok(post)
}

/// Returns a file to the members of its group, and to its author even after they have left.
pub async fn download(cx: Context<'_>, id: i64) -> Result<Download, Error> {
    let file = Posts(cx.db).get(id).await?;
    if !is_own(cx, &file) {
        let group = cx.model.group(&file.group);
        let group = group.ok_or_else(|| Error::forbidden("not-a-member"))?;
        read_post(cx, group, id).await?;
    }
    Ok(Download {
        content: content_of(cx, &file).await?,
        name: file.text,
    })
}

/// A file from another site has no content if its link's storage was full. Any other file that hasn't been deleted
/// has none if the site was restored from a copy that left it out.
pub(crate) async fn content_of(cx: Context<'_>, file: &Post) -> Result<Vec<u8>, Error> {
    let is_received = file.kind == Kind::File && file.remote_author().is_some();
    match Posts(cx.db).content(file.id).await {
        Err(error) if error.status == 404 && is_received => Err(Error::missing("file-not-arrived")),
        Err(error) if error.status == 404 && file.kind == Kind::File && !file.text.is_empty() => {
            Err(Error::missing("file-gone"))
        }
        found => found,
    }
}
