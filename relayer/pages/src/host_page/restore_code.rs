//! Shows a new restore code, and then has the host enter it. Set-up and the host's page share these steps.
//!
//! The site never stores the code. The second step knows it by a hash in a hidden field.

use askama::Template;
use folkmoot_services::hosting::Admin;
use folkmoot_services::hosting::offsite::Offsite;
use folkmoot_services::restore_code::{CodeError, LENGTH, PREFIX, RestoreCode, RestoreKey};
use folkmoot_services::secret::id_of;
use folkmoot_words::{Words, say};

use super::access::admit;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Control, Form, Page};

/// The hidden field with the [`RestoreCode::id`] of the code that was shown.
const SHOWN: &str = "shown";

#[derive(Template)]
#[template(path = "screens/restore_code.html")]
struct Screen<'v> {
    req: &'v RequestContext,
    title: String,
    intro: Vec<String>,
    /// Empty while the host enters the code.
    code: Vec<String>,
    form: Form<'v>,
}

/// Shows the step that is due. Returns the key once the host has entered the new code in the form `form_id`.
pub(super) fn new_code(
    page: &mut Page<'_>,
    form_id: &'static str,
    intro: Vec<String>,
) -> Option<RestoreKey> {
    let req = page.req;
    let shown = req.form_value(SHOWN);
    if !shown.is_empty() {
        let mut form = Form::new(req, form_id);
        form.hidden_field(SHOWN, shown);
        let intro = req.t("restore-code-enter");
        return ask(page, form, shown, intro, "fault-restore-code-other");
    }
    let code = RestoreCode::generate();
    let mut form = Form::new(req, "code-saved");
    form.hidden_field(SHOWN, code.id());
    page.screen(&Screen {
        req,
        title: page.title.clone(),
        intro,
        code: code.reveal_in_groups(),
        form,
    });
    None
}

/// `other_code` names the message for a valid code that isn't the expected one.
fn ask(
    page: &mut Page<'_>,
    mut form: Form<'_>,
    expected_id: &str,
    intro: String,
    other_code: &str,
) -> Option<RestoreKey> {
    let req = page.req;
    let code = form.field("restore-code", Control::Area, |typed| {
        match typed.parse::<RestoreCode>() {
            Ok(code) if code.id() == expected_id => Ok(code),
            Ok(_) => Err(req.t(other_code)),
            Err(error) => Err(explain(&req.words, error)),
        }
    });
    let key = form.submitted(code).map(|code| code.key(req.clock()));
    page.check(&form);
    page.screen(&Screen {
        req,
        title: page.title.clone(),
        intro: vec![intro],
        code: Vec::new(),
        form,
    });
    key
}

fn explain(words: &Words, error: CodeError) -> String {
    match error {
        CodeError::Length(count) => say!(
            words,
            "fault-restore-code-length",
            length = LENGTH,
            prefix = PREFIX,
            count = count
        ),
        CodeError::Mistyped => say!(words, "fault-restore-code-mistyped"),
    }
}

/// Replaces the code, or with `?check` asks for the one that is in use.
pub(crate) async fn show(req: &RequestContext) -> Reply {
    if req.site.backups.is_none() {
        return Err(Refusal::missing("no-such-path"));
    }
    let mut page = Page::named(req, "restore-code");
    if !admit(&mut page).await? {
        return page.finish();
    }
    let admin = Admin::signed_in(req.services()).await?;
    let current = Offsite::load(&req.site.db).await?.map(|state| state.key());
    let entered = match current {
        Some(key) if !req.query_param("check").is_empty() => {
            let form = Form::new(req, "check-restore-code");
            let intro = describe(&req.words, &key);
            let id = id_of(&key.recipient);
            ask(&mut page, form, &id, intro, "fault-restore-code-replaced")
        }
        current => {
            let mut intro = vec![req.t("restore-code-about")];
            intro.extend(current.map(|_| req.t("restore-code-replaces")));
            new_code(&mut page, "use-restore-code", intro)
        }
    };
    if let Some(key) = entered {
        let saved = admin.save_restore_key(&key, req.services().wallet()?).await;
        page.redirect_after(saved.map(|()| format!("{}?code=saved", paths::HOST)));
    }
    page.finish()
}

pub(super) fn describe(words: &Words, key: &RestoreKey) -> String {
    let day = words.full_date(key.saved_at);
    say!(words, "restore-code-in-use", day = day, ending = key.ending)
}
