//! Limits a former address to approving a new passkey. Every other page redirects to the current address.

use axum::http::header;
use axum::response::{IntoResponse, Redirect, Response};
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_services::hosting::record_visit;

use crate::error::Refusal;
use crate::paths::NEW_ADDRESS;
use crate::request::RequestContext;
use crate::signing::request::{SigningKind, SigningRequest};
use crate::ui::Page;

/// Returns a response in place of the page, if the request's address doesn't serve that page.
pub(super) async fn intercept(req: &RequestContext) -> Option<Response> {
    if req.posted.is_empty() && req.sent_to().is_about_to_serve() {
        return Some(wait_for_restart(req));
    }
    if req.sent_to().earlier_address().is_none() {
        // If this fails, the member's next page records the visit.
        drop(record_visit(req.services()).await);
        return None;
    }
    let is_open = req.sent_to().former_address().is_some();
    if is_open && is_part_of_approval(req).await {
        return None;
    }
    let origin = &req.site.settings.origin;
    let mut page = Page::named(req, "problem");
    if is_approval_page(req) {
        page.refusal(&Refusal::forbidden("address-ended").because(format!("{origin}/recover")));
    } else if req.posted.is_empty() {
        // A permanent redirect would stay in browsers after the host has corrected a mistyped address.
        return Some(Redirect::to(&format!("{origin}{}", req.local_url())).into_response());
    } else {
        page.refusal(&Refusal::conflict("site-moved").because(origin));
        page.quote_fields(&req.posted);
    }
    Some(req.respond(page.html()))
}

/// The browser loads the page again by itself.
fn wait_for_restart(req: &RequestContext) -> Response {
    let mut page = Page::new(req, req.t("moved-heading"));
    page.success(req.t("moved-just-now"));
    ([(header::REFRESH, "5")], req.respond(page.html())).into_response()
}

fn is_approval_page(req: &RequestContext) -> bool {
    req.uri.path() == NEW_ADDRESS && !req.query_param("approve").is_empty()
}

async fn is_part_of_approval(req: &RequestContext) -> bool {
    match req.uri.path().split('/').nth(1) {
        Some("wallet") => {
            req.query_param("back").starts_with(NEW_ADDRESS) || req.form_value("form") == "forget"
        }
        Some("sign") => signs_approval(req, req.segment("token")).await,
        Some("receipts") => signs_approval(req, req.query_param("paper")).await,
        _ => is_approval_page(req),
    }
}

async fn signs_approval(req: &RequestContext, token: &str) -> bool {
    let found = req.site.tokens.get::<SigningRequest>(token, req.clock());
    match found.await.ok().flatten().map(|request| request.kind) {
        Some(SigningKind::SignIn { .. }) => true,
        Some(SigningKind::Order { order, .. }) => {
            matches!(*order.act, ExecuteMsg::AddWallet { .. })
        }
        _ => false,
    }
}
