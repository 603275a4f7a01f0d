//! The page on which a group takes its register and discussion to another host of the same chain.

mod archive;
mod verify;

use askama::Template;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::register::privacy::visitor_may_move;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page};

/// The button that accepts an archive which lacks some of the chain's texts.
const IMPORT_ANYWAY: &str = "import-anyway";

#[derive(Template)]
#[template(path = "screens/move_group.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    /// Whether this site has anything to export.
    has_data: bool,
    can_import: bool,
    /// `None` until the host has allowed `key` to import.
    import: Option<Form<'a>>,
    key: &'a str,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, mut page) = (req.group()?, Page::named(req, "move"));
    req.membership_in(group)?;
    if !visitor_may_move(req, group) {
        return Err(Refusal::forbidden("not-the-secretary"));
    }
    if req.query_param("download") == "archive" {
        let file = archive::export(req, group).await?;
        return Ok(Answer::File("group-archive.json".to_owned(), file));
    }
    let key = req.signed_in().unwrap_or_default();
    let may_import = req.site.may_import(key);
    // `folkmoot register import` checks this before it uploads a large file.
    if req.wants_json() {
        return Ok(Answer::json(may_import));
    }
    let import = match may_import {
        true => Some(import_form(&mut page, group).await),
        false => None,
    };
    let has_data = archive::has_data(req.site.db.readers(), group.address()).await?;
    if has_data && req.posted.is_empty() && !req.query_param("imported").is_empty() {
        page.success(req.t("move-imported"));
    }
    page.screen(&Screen {
        req,
        has_data,
        can_import: !has_data || req.awaits_import(group),
        import,
        key,
    });
    page.finish()
}

async fn import_form<'a>(page: &mut Page<'a>, group: &Group) -> Form<'a> {
    let req = page.req;
    let mut form = Form::new(req, "import-group");
    let name = form.file(MAX_TITLE);
    match form
        .submitted(name)
        .map(|_| verify::read_upload(req, group))
    {
        Some(Ok(archive)) => {
            let (missing, all) = verify::count_missing(req, group, &archive);
            if missing == 0 || req.form_value("button") == IMPORT_ANYWAY {
                let next = format!("{}?imported=yes", req.uri.path());
                page.attempt(
                    archive
                        .store(req, group)
                        .await
                        .map(|()| Answer::redirect(next)),
                );
            } else {
                let key = match req.wants_problem_details() {
                    true => "cli-archive-missing",
                    false => "fault-archive-missing",
                };
                let error = say!(req.words, key, missing = missing, all = all);
                form.add_error("file", error);
                form.button(IMPORT_ANYWAY);
            }
        }
        Some(Err(error)) => form.add_error("file", error),
        None => {}
    }
    page.check(&form);
    form
}
