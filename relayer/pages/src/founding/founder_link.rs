//! Admits a visitor to a wizard, or explains how to get a founder's link.

use askama::Template;
use folkmoot_services::founding::Permission;

use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, RequestContext};
use crate::signing::require_sign_in;
use crate::ui::Page;

#[derive(Template)]
#[template(path = "screens/founder_link_needed.html")]
struct LinkNeeded<'a> {
    req: &'a RequestContext,
    reason: String,
}

/// Returns `None` if the page is complete without the wizard.
pub(super) async fn admit(page: &mut Page<'_>) -> Result<Option<Permission>, Refusal> {
    let req = page.req;
    let secret = Some(req.segment("secret")).filter(|secret| !secret.is_empty());
    let permission = match req.permission_to_found(secret).await.map_err(Refusal::from) {
        Ok(permission) => permission,
        Err(refusal) if refusal.status.is_server_error() => return Err(refusal),
        Err(_) if secret.is_none() && req.signed_in().is_none() => {
            page.lead = Some(req.t("founder-link-or-sign-in"));
            require_sign_in(page).await;
            return Ok(None);
        }
        Err(refusal) if req.wants_problem_details() => return Err(refusal),
        Err(refusal) => {
            page.status = refusal.status;
            let reason = refusal.sentence(&req.words);
            page.screen(&LinkNeeded { req, reason });
            return Ok(None);
        }
    };
    if require_sign_in(page).await.is_none() {
        page.lead = secret.map(|_| req.t("founder-link-welcome"));
        return Ok(None);
    }
    if let Permission::Link(link) = &permission
        && req.chain.group(&link.group).is_some()
    {
        page.attempt(Ok(Answer::redirect(paths::group(&link.group))));
        return Ok(None);
    }
    Ok(Some(permission))
}
