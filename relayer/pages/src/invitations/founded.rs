//! Greets a founder at the new group's invitations, and leads back to a venture's invitation.

use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::paths;
use crate::request::RETURN_COOKIE;
use crate::ui::{Buttons, Notice, Page};

/// Confirms that the group has been created, if the visitor has just come from the wizard. Returns whether they have.
pub(super) fn congratulate(page: &mut Page<'_>, group: &Group) -> bool {
    let req = page.req;
    let is_new = !req.query_param("founded").is_empty();
    if is_new {
        let name = req.words.quoted(group.name());
        page.success(say!(req.words, "is-founded", group = name));
    }
    is_new
}

/// Tells a founder what remains to be done. Other visitors see nothing.
pub(super) fn add_next_steps(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    match req.query_param("mail") {
        "sent" => page.success(req.t("founder-mail-sent")),
        "failed" => {
            let retry = Buttons::new([req.link("page-notifications", "/notifications".to_owned())]);
            page.notice(Notice::Warning(req.t("founder-mail-failed"), retry));
        }
        _ => {}
    }
    if let Some(path) = req.cookie(RETURN_COOKIE).strip_prefix(group.address()) {
        let text = say!(
            req.words,
            "founder-invitation-waits",
            group = req.words.quoted(group.name())
        );
        let back = req.link("founder-back-to-invitation", paths::local(path).to_owned());
        page.notice(Notice::Prompt(text, Buttons::new([back]), None));
    }
}
