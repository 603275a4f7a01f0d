//! The part of the host's page that lists backups and makes one.

use askama::Template;
use folkmoot_services::backups::{BackupFile, BackupState};

use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Chip, Form, Page, Tone};

/// Older backups are folded away.
const MAX_SHOWN: usize = 3;

#[derive(Template)]
#[template(path = "screens/host_backups.html")]
pub(super) struct Backups<'v> {
    req: &'v RequestContext,
    newest: Vec<Row>,
    older: Vec<Row>,
    form: Form<'v>,
}

impl askama::filters::HtmlSafe for Backups<'_> {}

struct Row {
    made: String,
    details: String,
    state: Chip,
}

impl Row {
    fn new(req: &RequestContext, file: &BackupFile) -> Self {
        Self {
            made: req.words.full_moment(file.made_at),
            details: format!("{} · {}", file.name, req.words.size(file.bytes)),
            state: match file.state {
                BackupState::Checked => Chip::new(req.t("host-backup-checked"), Tone::Good),
                BackupState::Damaged => Chip::new(req.t("host-backup-damaged"), Tone::Bad),
            },
        }
    }
}

/// Handles the section's form, and returns it unless this server makes no backups. The visitor must be the host.
pub(super) async fn section<'v>(page: &mut Page<'v>) -> Option<Backups<'v>> {
    let req = page.req;
    let backups = req.site.backups.as_ref()?;
    let form = Form::new(req, "back-up-now");
    if form.is_sent() {
        let made = backups.make_now().await;
        // Whatever stopped the daily backup may have been fixed, and whatever stopped this one may affect it too.
        req.site.make_due_backups(None).await;
        page.redirect_after(made.map(|_| format!("{}?backup=made", paths::HOST)));
    } else if req.posted.is_empty() && !req.query_param("backup").is_empty() {
        page.success(req.t("host-backup-made"));
    }
    // The rest of the page is most needed when the disk has a fault.
    let files = backups.list().await.unwrap_or_else(|error| {
        page.refusal(&error.into());
        Vec::new()
    });
    let mut newest: Vec<_> = files.iter().map(|file| Row::new(req, file)).collect();
    let older = newest.split_off(newest.len().min(MAX_SHOWN));
    Some(Backups {
        req,
        newest,
        older,
        form,
    })
}
