//! Leads a founder from the wizard to the new group's invitations, and from there back to a venture's invitation.

use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::founding::creation::Created;
use crate::paths;
use crate::request::{Answer, RequestContext};
use crate::ui::{Buttons, Notice, Page};

/// Holds the new group's address, followed by the path of the invitation. That path has a secret, so it isn't stored.
pub(crate) const RETURN_COOKIE: &str = "founded-for";

pub(crate) fn redirect(req: &RequestContext, created: &Created, invites: bool) -> Answer {
    let page = if invites {
        "invitations/1"
    } else {
        "invitations"
    };
    let mut query = vec![("founded", "yes")];
    query.extend(
        created
            .confirmation_sent
            .map(|is_sent| ("mail", if is_sent { "sent" } else { "failed" })),
    );
    let then = req.query_param("then");
    let fits_a_cookie = then
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || b"/-_".contains(&byte));
    let cookie = (fits_a_cookie && paths::local(then) == then)
        .then(|| (RETURN_COOKIE, format!("{}{then}", created.address)));
    let next = paths::with(&paths::below(&created.address, page), &query);
    Answer::Redirect(next, Vec::from_iter(cookie))
}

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
