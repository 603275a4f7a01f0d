//! The page that shows how much room a group's files take, and frees the room that former members took.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::archive::require_mover;
use folkmoot_services::storage;
use folkmoot_services::storage::routes::UnusedFile;
use folkmoot_words::say;

use crate::request::{Reply, RequestContext};
use crate::ui::sizes::describe_usage;
use crate::ui::{Form, Link, Page, Pager};

const DELETE_ONE: &str = "delete";
const DELETE_SHOWN: &str = "delete-shown-files";
/// The field with the IDs of the files to delete, separated by commas.
const FILES: &str = "files";

#[derive(Template)]
#[template(path = "screens/storage.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    usage: String,
    monthly_limit: String,
    may_delete: bool,
    rows: Vec<Row<'a>>,
    pager: Pager,
    delete_shown: Form<'a>,
}

struct Row<'a> {
    link: Link,
    details: String,
    delete: Form<'a>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let cx = req.services();
    let usage = storage::usage(cx, group).await?;
    let mut page = Page::named(req, "storage");
    handle_delete(&mut page, group).await;
    if usage.is_nearly_full() {
        page.warning(req.t("storage-nearly-full"));
    }
    let may_delete = require_mover(cx, group).is_ok();
    let unused = if may_delete {
        storage::unused(cx, group).await?
    } else {
        Vec::new()
    };
    let (shown, pager) = page.paginate("unused", unused);
    let ids: Vec<_> = shown.iter().map(|file| file.id.to_string()).collect();
    let mut delete_shown = Form::new(req, DELETE_SHOWN);
    delete_shown.hidden_field(FILES, ids.join(","));
    let limit = req.words.size(usage.monthly_limit());
    page.screen(&Screen {
        req,
        usage: describe_usage(&req.words, usage),
        monthly_limit: say!(req.words, "storage-monthly-limit", limit = limit),
        may_delete,
        rows: shown.into_iter().map(|file| row(req, file)).collect(),
        pager,
        delete_shown,
    });
    page.finish()
}

async fn handle_delete(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    let chosen = match req.form_value("form") {
        DELETE_SHOWN => Some(req.form_value(FILES)),
        form => form.strip_prefix(DELETE_ONE),
    };
    if let Some(chosen) = chosen {
        let ids: Vec<i64> = chosen.split(',').filter_map(|id| id.parse().ok()).collect();
        let deleted = storage::delete_unused(req.services(), group, &ids).await;
        page.redirect_after(deleted.map(|()| req.uri.path()));
    }
}

fn row(req: &RequestContext, file: UnusedFile) -> Row<'_> {
    let day = req.words.day(file.at, req.clock());
    Row {
        details: [day, req.words.size(file.bytes)].join(" · "),
        link: Link {
            label: req.words.foreign(&file.name),
            href: file.path,
        },
        delete: Form::about(req, DELETE_ONE, file.id),
    }
}
