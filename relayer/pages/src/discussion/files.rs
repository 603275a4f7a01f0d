//! Attachments in a discussion. A file is stored, hashed and offered for download, but never parsed or
//! displayed.

use axum::http::Method;
use axum::http::request::Parts;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_rules::ProposalId;
use folkmoot_services::discussion::files::{
    self, FileDetails, MAX_FILE, MAX_IN_THREAD, MEGABYTE, NewFile,
};
use folkmoot_services::discussion::{Post, attendee, documents};
use folkmoot_services::founding::authorize;
use folkmoot_services::permissions::Operation;
use folkmoot_words::{Words, say};

use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::require_sign_in;
use crate::site::Pages;
use crate::ui::{Form, Link, Page};

/// An allowance for the rest of the multipart form, in bytes.
const FORM_OVERHEAD: u64 = 64_000;

/// A higher limit for a request's body, in bytes, because a signed-in member is uploading a file.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Upload(pub(crate) usize);

impl Upload {
    /// Returns the group's address if this request is posted to a page that takes files.
    pub(crate) fn group(head: &Parts) -> Option<&str> {
        let (group, page) = head.uri.path().strip_prefix("/groups/")?.split_once('/')?;
        let takes_files = ["logo", "invitations", "books", "payments/new", "move"].contains(&page)
            || ["statement", "documents", "propose/document"].contains(&page)
            || page.starts_with("threads/")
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
        req.signed_in()?;
        let may_upload = if creates_group {
            let founders = req.site.founders();
            authorize(req.services(), &founders, secret).await.is_ok()
        } else {
            let group = req.model.group(group)?;
            let is_overseer = attendee(req.services(), group, Operation::Comment).is_ok();
            req.belongs_to(group) || is_overseer
        };
        if !may_upload {
            return None;
        }
        usize::try_from(MAX_FILE + FORM_OVERHEAD).ok().map(Self)
    }

    /// Explains that a request was too large. The file is nearly all of it, and its size is rounded up.
    pub(crate) fn too_large(self, head: &Parts) -> Option<Refusal> {
        let length = head.headers.get(axum::http::header::CONTENT_LENGTH)?;
        let bytes: u64 = length.to_str().ok()?.parse().ok()?;
        let tenths = bytes.saturating_sub(FORM_OVERHEAD).div_ceil(MEGABYTE / 10);
        let size = format!("{}.{}", tenths / 10, tenths % 10);
        let limit = self.0 as u64 / MEGABYTE;
        let refusal = Refusal::new(axum::http::StatusCode::PAYLOAD_TOO_LARGE, "file-too-large");
        Some(refusal.because(detail!("upload-too-large", size, limit)))
    }
}

pub(crate) fn path_of(file: &Post) -> String {
    format!("/files/{}", file.id)
}

/// Where an uploaded file goes.
#[derive(Clone, Copy)]
pub(super) enum Destination {
    Proposal(ProposalId),
    Thread(i64),
    Documents,
}

/// Handles an upload, and returns its form.
pub(super) async fn upload_form<'v>(
    page: &mut Page<'v>,
    group: &Group,
    destination: Destination,
) -> Form<'v> {
    let req = page.req;
    let mut form = Form::new(req, "attach");
    let name = form.file(MAX_TITLE);
    form.limit_file_size(MAX_FILE);
    if let Some(name) = form.submitted(name) {
        let file = NewFile {
            name: &name,
            content: &req.file,
        };
        let cx = req.services();
        let attached = match destination {
            Destination::Proposal(id) => files::attach(cx, group, id, file).await,
            Destination::Thread(id) => files::attach_to_thread(cx, group, id, file).await,
            Destination::Documents => documents::share(cx, group, file).await.map(drop),
        };
        page.attempt_form(
            &mut form,
            attached.map(|()| Answer::redirect(req.local_url())),
        );
    }
    page.check(&form);
    form
}

/// Adds the field for the file of an announcement, and returns the file's name.
pub(super) fn enclosure(form: &mut Form<'_>) -> Option<String> {
    let name = form.optional(|form| form.file(MAX_TITLE));
    form.describe_as("enclosure");
    form.limit_file_size(MAX_FILE);
    name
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

/// A file as a discussion shows it.
pub(super) struct Attachment {
    pub(crate) link: Link,
    pub(super) size: String,
    pub(crate) sha256: String,
}

impl Attachment {
    /// Returns `None` if the post isn't a file.
    pub(crate) fn of(req: &RequestContext, post: &Post) -> Option<Self> {
        let FileDetails { bytes, sha256 } = FileDetails::of(post)?;
        Some(Self {
            link: Link {
                label: req.words.foreign(&post.text),
                href: path_of(post),
            },
            size: req.words.size(bytes),
            sha256,
        })
    }
}

pub(crate) async fn download(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "file");
    if require_sign_in(&mut page).await.is_none() {
        return page.finish();
    }
    let file = files::download(req.services(), req.id()?).await?;
    Ok(Answer::Download(file.name, file.content))
}
