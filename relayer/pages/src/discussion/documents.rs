//! The page on which members share documents.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::discussion::comments::readers_of;
use folkmoot_services::discussion::files::{MAX_FILE, MEGABYTE, download as read_file};
use folkmoot_services::discussion::{Post, documents, is_own};
use folkmoot_services::storage;
use folkmoot_words::say;

use super::comments::handle_delete;
use super::files::{self, Attachment, Destination};
use crate::describe::authors::Names;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::author::require_author;
use crate::ui::sizes::describe_usage;
use crate::ui::{Chip, EmptyState, Form, Icon, Link, Page, Pager, Tone};

#[derive(Template)]
#[template(path = "screens/documents.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    rows: Vec<Row<'a>>,
    pager: Pager,
    empty: EmptyState,
    notes: [String; 2],
    upload: Form<'a>,
    storage: Option<Link>,
}

struct Row<'a> {
    link: Link,
    details: String,
    /// Says that the group has adopted the document, or is deciding on it.
    chip: Option<Chip>,
    adopt: Option<Link>,
    delete: Option<Form<'a>>,
}

pub(crate) async fn index(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "documents");
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    handle_delete(&mut page).await?;
    let upload = files::upload_form(&mut page, group, Destination::Documents).await;
    let all = documents::list(req.services(), group).await?;
    let (shown, pager) = page.paginate("documents", all);
    let posts: Vec<_> = shown.iter().collect();
    let names = Names::of(req, group, &posts).await?;
    let rows = shown
        .iter()
        .filter_map(|post| row(req, group, &names, post));
    let usage = storage::usage(req.services(), group).await?;
    if usage.is_nearly_full() {
        page.warning(req.t("storage-nearly-full"));
    }
    let storage = group.remote().is_none().then(|| Link {
        label: describe_usage(&req.words, usage),
        href: paths::below(group.address(), "storage"),
    });
    let megabytes = MAX_FILE / MEGABYTE;
    page.screen(&Screen {
        req,
        rows: rows.collect(),
        pager,
        empty: EmptyState {
            icon: Icon::Document,
            text: req.t("no-shared-documents"),
            action: None,
        },
        notes: [
            say!(req.words, "document-limits", megabytes = megabytes),
            readers_of(req.services(), group, ""),
        ],
        upload,
        storage,
    });
    page.finish()
}

fn row<'a>(
    req: &'a RequestContext,
    group: &Group,
    names: &Names<'_>,
    post: &Post,
) -> Option<Row<'a>> {
    let file = Attachment::of(req, post)?;
    let is_record = documents::is_group_record(req.services(), post);
    let mut adopted = group.state.about.documents.iter();
    let chip = if adopted.any(|document| document.sha256.to_hex() == file.sha256) {
        Some(Chip::new(req.t("upload-adopted"), Tone::Good))
    } else {
        is_record.then(|| Chip::new(req.t("upload-proposed"), Tone::Warn))
    };
    let form = paths::below(group.address(), "propose/document");
    let form = paths::with(&form, &[("upload", &file.sha256)]);
    let may_propose = !is_record && req.proposer_in(group).is_ok();
    let may_delete = !is_record && is_own(req.services(), post);
    let day = req.words.day(post.at, req.clock());
    Some(Row {
        link: file.link,
        details: [names.full(&post.author()), day, file.size].join(" · "),
        chip,
        adopt: may_propose.then(|| req.nav_link("upload-adopt", form)),
        delete: may_delete.then(|| Form::about(req, "delete", post.id)),
    })
}

/// Downloads a document by its hash.
pub(crate) async fn download(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "documents");
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    let post = documents::find(req.services(), group, req.segment("sha256")).await?;
    let file = read_file(req.services(), post.id).await?;
    Ok(Answer::Download(file.name, file.content))
}
