//! The part of the host's page with the restore code and the download of a complete copy.

use askama::Template;
use folkmoot_services::hosting::offsite::Offsite;

use super::restore_code::describe;
use crate::error::Refusal;
use crate::request::{Answer, RequestContext};
use crate::ui::{Form, Page};

#[derive(Template)]
#[template(path = "screens/host_offsite.html")]
pub(super) struct OffsiteCopies<'v> {
    req: &'v RequestContext,
    /// Describes the code that is in use, if there is one.
    code: Option<String>,
    form: Form<'v>,
}

impl askama::filters::HtmlSafe for OffsiteCopies<'_> {}

/// Handles the section's form, and returns it unless this server makes no backups. The visitor must be the host.
pub(super) async fn section<'v>(page: &mut Page<'v>) -> Result<Option<OffsiteCopies<'v>>, Refusal> {
    let req = page.req;
    let Some(backups) = req.site.backups.as_ref() else {
        return Ok(None);
    };
    req.site.check_offsite().await;
    let key = Offsite::load(&req.site.db).await?.map(|state| state.key());
    let code = key.as_ref().map(|key| describe(&req.words, key));
    let form = Form::new(req, "download-copy");
    if let Some(key) = key.filter(|_| form.is_sent()) {
        match req.site.prepare_download(backups, key).await {
            Ok(Some(copy)) => page.attempt(Ok(Answer::OffsiteCopy(Box::new(copy)))),
            Ok(None) => page.warning(req.t("offsite-not-ready")),
            Err(error) => page.refusal(&error.into()),
        }
    } else if req.posted.is_empty() && !req.query_param("code").is_empty() {
        page.success(req.t("restore-code-accepted"));
    }
    Ok(Some(OffsiteCopies { req, code, form }))
}
