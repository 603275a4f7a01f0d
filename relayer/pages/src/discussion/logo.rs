//! A group's logo. It is stored like an attachment, but anybody can see it. Any member can replace it.

use askama::Template;
use axum::http::StatusCode;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;
use folkmoot_words::say;

use super::files;
use super::names::Names;
use super::posts::require_author;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Avatar, Form, Page};

const THREAD: &str = "logo";
/// The largest logo, in bytes. Every visitor of the group downloads it.
const MAX_BYTES: usize = 100_000;

#[derive(Template)]
#[template(path = "screens/logo.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    avatar: Avatar,
    /// Says who uploaded the current logo, with the button that removes it.
    current: Option<(String, Form<'a>)>,
    about: String,
    upload: Form<'a>,
}

pub(crate) async fn edit(req: &RequestContext) -> Reply {
    let (group, words, site) = (req.group()?, &req.words, &req.site);
    let mut page = Page::named(req, "logo");
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    site.logos.refresh(&site.db).await?;
    let current = site.logos.post(group);
    let id = current.as_ref().map_or(0, |post| post.id);
    let (mut upload, remove) = (
        Form::new(req, "attach"),
        Form::about(req, "remove-logo", id),
    );
    let (name, bytes) = (upload.file(MAX_TITLE), req.file.len());
    if bytes > MAX_BYTES {
        upload.add_error(
            "file",
            say!(words, "fault-file-size", bytes = bytes, limit = MAX_BYTES),
        );
    } else if media_type(&req.file).is_none() {
        upload.add_error("file", req.t("fault-not-an-image"));
    }
    let seen = upload.hidden_field("replaces", id).parse().unwrap_or(id);
    if let Some(name) = upload.submitted(name) {
        // The same file again is a form that was sent twice.
        let is_same = current.is_some() && site.db.posts().content(id).await? == req.file;
        page.attempt(match seen == id {
            _ if is_same => Ok(Answer::redirect(req.local_url())),
            true => replace(req, group, Some(name)).await,
            false => Err(Refusal::new(StatusCode::CONFLICT, "logo-changed")),
        });
    } else if remove.is_sent() {
        page.attempt(replace(req, group, None).await);
    }
    page.check(&upload);
    let names = Names::load(req, group).await?;
    let current = current.map(|post| {
        let (name, day) = (names.full(&post.author()), words.day(post.at, req.clock()));
        (
            say!(words, "logo-uploaded-by", name = name, day = day),
            remove,
        )
    });
    page.screen(&Screen {
        req,
        avatar: req.group_avatar(group).large(),
        current,
        about: say!(words, "about-logo", kilobytes = MAX_BYTES / 1_000),
        upload,
    });
    page.finish()
}

/// Stores the uploaded file if it has a name, and erases the earlier logo.
async fn replace(req: &RequestContext, group: &Group, name: Option<String>) -> Reply {
    let (site, earlier) = (&req.site, req.site.logos.id(group));
    if let Some(name) = name {
        files::keep(req, group, THREAD, name).await?;
    }
    if let Some(id) = earlier {
        site.db.posts().erase(id).await?;
    }
    site.logos.refresh(&site.db).await?;
    Ok(Answer::redirect(req.local_url()))
}

pub(crate) async fn image(req: &RequestContext) -> Reply {
    let (db, missing) = (&req.site.db, || Refusal::missing("no-such-path"));
    let post = db.posts().get(req.id()?).await?;
    if post.thread != THREAD {
        return Err(missing());
    }
    let content = db.posts().content(post.id).await?;
    Ok(Answer::Image(
        media_type(&content).ok_or_else(missing)?,
        content,
    ))
}

/// Recognises the formats that every browser shows. SVG isn't accepted, because it can contain scripts.
fn media_type(content: &[u8]) -> Option<&'static str> {
    match content {
        [0x89, b'P', b'N', b'G', ..] => Some("image/png"),
        [0xff, 0xd8, 0xff, ..] => Some("image/jpeg"),
        [
            b'R',
            b'I',
            b'F',
            b'F',
            _,
            _,
            _,
            _,
            b'W',
            b'E',
            b'B',
            b'P',
            ..,
        ] => Some("image/webp"),
        _ => None,
    }
}
