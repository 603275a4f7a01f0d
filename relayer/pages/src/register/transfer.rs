//! The page on which a group takes its register and discussion to another host of the same chain.

use askama::Template;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;
use folkmoot_services::Error;
use folkmoot_services::archive::{self, Archive, INVALID_ARCHIVE, Import};
use folkmoot_words::say;

use crate::request::uploaded_archive::UploadedArchive;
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
    let group = req.group()?;
    let host = req.site.archive_host();
    if req.query_param("download") == "archive" {
        let file = archive::export(req.services(), group, &host).await?;
        return Ok(Answer::Archive(Box::new(file)));
    }
    let status = archive::status(req.services(), group, &host).await?;
    let mut page = Page::named(req, "move");
    let form = import_form(&mut page, group).await;
    if status.has_data && req.posted.is_empty() && !req.query_param("imported").is_empty() {
        page.success(req.t("move-imported"));
    }
    page.screen(&Screen {
        req,
        has_data: status.has_data,
        can_import: status.can_import,
        import: status.host_allows_import.then_some(form),
        key: req.signed_in().unwrap_or_default(),
    });
    page.finish()
}

async fn import_form<'a>(page: &mut Page<'a>, group: &Group) -> Form<'a> {
    let req = page.req;
    let mut form = Form::new(req, "import-group");
    let name = form.file(MAX_TITLE);
    if form.submitted(name).is_some() {
        match import_upload(req, group).await {
            Ok(Import::Stored) => {
                let next = format!("{}?imported=yes", req.uri.path());
                page.attempt(Ok(Answer::redirect(next)));
            }
            Ok(Import::Incomplete { missing, all }) => {
                let key = if req.wants_problem_details() {
                    "cli-archive-missing"
                } else {
                    "fault-archive-missing"
                };
                form.add_error("file", say!(req.words, key, missing = missing, all = all));
                form.button(IMPORT_ANYWAY);
            }
            Err(error) if error.code == INVALID_ARCHIVE => {
                form.add_error("file", error.detail.into())
            }
            Err(error) => page.attempt(Err(error.into())),
        }
    }
    page.check(&form);
    form
}

async fn import_upload(req: &RequestContext, group: &Group) -> Result<Import, Error> {
    let file = archive::parse(req.services(), &uploaded(req, group)?.json)?;
    import(req, group, &file, req.form_value("button") == IMPORT_ANYWAY).await
}

/// Returns the archive that came with the request, or the reason why it wasn't received.
pub(crate) fn uploaded<'r>(
    req: &'r RequestContext,
    group: &Group,
) -> Result<&'r UploadedArchive, Error> {
    archive::require_importer(req.services(), group, &req.site.archive_host())?;
    match req.archive.as_deref() {
        Some(received) => received.as_ref().map_err(Error::clone),
        None => Err(Error::conflict("import-interrupted")),
    }
}

/// Imports an archive, and loads the logo that came with it.
pub(crate) async fn import(
    req: &RequestContext,
    group: &Group,
    file: &Archive,
    allow_missing: bool,
) -> Result<Import, Error> {
    let site = &req.site;
    let outcome = archive::import(
        req.services(),
        group,
        &site.archive_host(),
        file,
        &uploaded(req, group)?.files,
        allow_missing,
    )
    .await?;
    // If this fails, the cache is refreshed a moment later.
    drop(site.logos.refresh(&site.db).await);
    Ok(outcome)
}
