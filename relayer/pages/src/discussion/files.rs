//! Attachments in a proposal's discussion. A file is stored, hashed and offered for download, but never parsed or
//! displayed.

use axum::http::Method;
use axum::http::request::Parts;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;
use folkmoot_services::Error;
use folkmoot_services::archive::MAX_ARCHIVE;
use folkmoot_services::discussion::{FileUsage, Kind, Post, new_post, read_post};
use folkmoot_words::{Words, say};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::posts::is_own;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::require_sign_in;
use crate::site::Pages;
use crate::ui::{Form, Link, Page};

const MEGABYTE: u64 = 1_000_000;
/// The largest file in bytes. The whole request is held in memory.
pub(crate) const MAX_FILE: u64 = 2 * MEGABYTE;
/// An allowance for the rest of the multipart form, in bytes.
const FORM_OVERHEAD: u64 = 64_000;
/// The most files that one seat can attach to one proposal.
const MAX_IN_THREAD: u64 = 5;
/// A seat's quota in bytes, so that one member can't use up the group's.
const MAX_OF_SEAT: u64 = 20 * MEGABYTE;
/// A group's quota in bytes, so that one group can't fill the disk.
const MAX_OF_GROUP: u64 = 100 * MEGABYTE;

/// A request extension that raises the body limit to this many bytes, because a signed-in member is uploading a file.
#[derive(Debug, Clone, Copy)]
pub struct Upload(pub usize);

impl Upload {
    /// Returns the group's address if this request is posted to a page that takes files.
    pub(crate) fn group(head: &Parts) -> Option<&str> {
        let (group, page) = head.uri.path().strip_prefix("/groups/")?.split_once('/')?;
        let takes_files = ["logo", "invitations", "books", "payments/new", "move"].contains(&page)
            || page.starts_with("proposals/") && page.ends_with("/talk");
        (takes_files && head.method == Method::POST).then_some(group)
    }

    /// Decides from the headers, before the body is read, so that non-members keep the ordinary limit.
    pub(crate) async fn of(pages: &Pages, head: &Parts) -> Option<Self> {
        let secret = head
            .uri
            .path()
            .strip_prefix(folkmoot_services::founding::links::PATH);
        let creates_group =
            head.method == Method::POST && (secret.is_some() || head.uri.path() == "/found/group");
        let group = Self::group(head).or(creates_group.then_some(""))?;
        let mut req = RequestContext::new(pages, head);
        req.load_session().await;
        let wallet = req.signed_in()?;
        match creates_group {
            true => drop(crate::founding::permission(&req, secret).await.ok()?),
            false => req.membership_in(req.model.group(group)?).ok().map(drop)?,
        }
        let is_archive =
            head.uri.path().ends_with("/move") && req.site.archive_host().lets_import(wallet);
        let limit = if is_archive { MAX_ARCHIVE } else { MAX_FILE };
        usize::try_from(limit + FORM_OVERHEAD).ok().map(Self)
    }

    /// Explains that a request was too large. The file is nearly all of it, and its size is rounded up.
    pub(crate) fn too_large(self, head: &Parts) -> Option<Refusal> {
        let length = head.headers.get(axum::http::header::CONTENT_LENGTH)?;
        let bytes: u64 = length.to_str().ok()?.parse().ok()?;
        let tenths = bytes.saturating_sub(FORM_OVERHEAD).div_ceil(MEGABYTE / 10);
        let size = format!("{}.{}", tenths / 10, tenths % 10);
        let limit = self.0 as u64 / MEGABYTE;
        let refusal = Refusal::new(axum::http::StatusCode::PAYLOAD_TOO_LARGE, "file-too-large");
        Some(refusal.because(format!(
            "the file is about {size} MB, and the limit is {limit} MB"
        )))
    }
}

#[derive(Serialize, Deserialize)]
struct Details {
    bytes: u64,
    sha256: String,
}

pub(super) fn path_of(file: &Post) -> String {
    format!("/files/{}", file.id)
}

/// Handles an upload, and returns its form.
pub(super) async fn upload_form<'v>(page: &mut Page<'v>, group: &Group, thread: &str) -> Form<'v> {
    let (req, words) = (page.req, &page.req.words);
    let mut form = Form::new(req, "attach");
    let (name, bytes) = (form.file(MAX_TITLE), req.file.len() as u64);
    form.limit_file_size(MAX_FILE);
    if !(1..=MAX_FILE).contains(&bytes) {
        form.add_error(
            "file",
            say!(words, "fault-file-size", bytes = bytes, limit = MAX_FILE),
        );
    }
    if let Some(name) = form.submitted(name) {
        page.attempt(keep(req, group, thread, name).await);
    }
    page.check(&form);
    form
}

pub(super) fn limits(words: &Words) -> String {
    let megabytes = MAX_FILE / MEGABYTE;
    say!(
        words,
        "about-files",
        megabytes = megabytes,
        count = MAX_IN_THREAD
    )
}

pub(super) async fn keep(req: &RequestContext, group: &Group, thread: &str, name: String) -> Reply {
    let details = Details {
        bytes: req.file.len() as u64,
        sha256: hex::encode(Sha256::digest(&req.file)),
    };
    let details = serde_json::json!(details).to_string();
    let post = new_post(req.services(), group, thread, Kind::File, name, details)?;
    req.site
        .db
        .posts()
        .attach(&post, &req.file, check_quota)
        .await?;
    Ok(Answer::redirect(req.local_url()))
}

fn check_quota(usage: FileUsage) -> Result<(), Error> {
    let limits = [
        ("files-of-thread", usage.in_thread, MAX_IN_THREAD),
        ("files-of-seat", usage.of_seat, MAX_OF_SEAT),
        ("files-of-group", usage.of_group, MAX_OF_GROUP),
    ];
    match limits.into_iter().find(|(_, found, limit)| found > limit) {
        Some((slug, found, limit)) => {
            Err(Error::conflict(slug).because(format!("{found} > {limit}")))
        }
        None => Ok(()),
    }
}

/// A file as a discussion shows it.
pub(super) struct Attachment {
    pub(super) link: Link,
    pub(super) size: String,
    pub(super) sha256: String,
}

impl Attachment {
    /// Returns `None` if the post isn't a file.
    pub(super) fn of(req: &RequestContext, post: &Post) -> Option<Self> {
        let Details { bytes, sha256 } = serde_json::from_str(&post.details).ok()?;
        Some(Self {
            link: Link {
                label: req.words.foreign(&post.text),
                href: path_of(post),
            },
            size: say!(req.words, "bytes", count = bytes),
            sha256,
        })
    }
}

/// Serves a file to the members of its group, and to its author even after they have left.
pub(crate) async fn download(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "file");
    if require_sign_in(&mut page).await.is_none() {
        return page.finish();
    }
    let file = req.site.db.posts().get(req.id()?).await?;
    if !is_own(req, &file) {
        let group = req.model.group(&file.group);
        let group = group.ok_or_else(|| Refusal::forbidden("not-a-member"))?;
        read_post(req.services(), group, file.id).await?;
    }
    let content = req.site.db.posts().content(file.id).await?;
    Ok(Answer::Download(file.text, content))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seats_and_groups_have_storage_quotas() {
        let with = |of_seat, of_group| {
            check_quota(FileUsage {
                in_thread: 1,
                of_seat,
                of_group,
            })
            .is_ok()
        };
        assert!(with(MAX_OF_SEAT, MAX_OF_GROUP));
        assert!(!with(MAX_OF_SEAT + 1, MAX_OF_GROUP) && !with(1, MAX_OF_GROUP + 1));
    }
}
