//! Leads a founder from the wizard to the new group's invitations.

use folkmoot_runtime::Created;

use crate::paths;
use crate::request::{Answer, RETURN_COOKIE, RequestContext};

pub(super) fn redirect(req: &RequestContext, created: &Created, invites: bool) -> Answer {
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
    Answer::Redirect(next, cookie.into_iter().collect::<Vec<_>>())
}
