//! Maps URLs to page handlers.

use axum::Router;
use axum::extract::{Request, State};
use axum::http::header;
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use axum::routing::{MethodFilter, get, on};

use crate::commons::account;
use crate::intake::Refusal;
use crate::render::render;
use crate::respond::Answer;
use crate::site::Pages;
use crate::talk::files::Upload;
use crate::views::{
    delegations, dues, group, health, home, house, playground, preferences, proposal, proposals,
    record, roles, seats, treasury,
};
use crate::visit::Visit;
use crate::{acts, assets, setup, signing, talk, told, wizards};

/// The largest problem details body that is read, in bytes.
const MAX_PROBLEM: usize = 4_096;

/// Routes both GET and POST to a handler. A page handles its own forms, so errors appear next to the input.
macro_rules! page {
    ($show:path $(, $wait:tt)?) => {
        on(MethodFilter::GET.or(MethodFilter::POST), |visit: Visit| {
            render(visit, |visit| async move { visit.respond($show(&visit)$(.$wait)?) })
        })
    };
}

impl Pages {
    /// Returns the router for all pages. `guarded` wraps it in the caller's limits, whose rejections are shown as pages
    /// too.
    pub fn routes(&self, guarded: impl FnOnce(Router) -> Router) -> Router {
        let of_a_group = Router::new()
            .route("/", page!(group::show))
            .route("/charter", page!(group::charter))
            .route("/seats", page!(seats::list))
            .route("/seats/{id}", page!(seats::show))
            .route("/roles", page!(roles::show))
            .route("/proposals", page!(proposals::show))
            .route("/proposals/{id}", page!(proposal::show, await))
            .route("/proposals/{id}/record", page!(record::show))
            .route(
                "/proposals/{id}/record.json",
                page!(record::download, await),
            )
            .route("/proposals/{id}/talk", page!(talk::thread, await))
            .route("/house", page!(house::show))
            .route("/treasury", page!(treasury::show))
            .route("/dues", page!(dues::show))
            .route("/delegations", page!(delegations::show))
            .route("/health", page!(health::show))
            .route("/invitations", page!(wizards::invitations))
            .route("/feed.atom", page!(told::group_feed))
            .route("/calendar.ics", page!(told::group_calendar))
            .route("/events", get(told::stream))
            .route("/talk", page!(talk::index, await))
            .route("/talk/{id}", page!(talk::topic, await))
            .route("/polls", page!(talk::polls::index, await))
            .route("/polls/{id}", page!(talk::polls::show, await))
            .route("/propose", page!(acts::menu))
            .route("/propose/{kind}", page!(acts::propose, await))
            .route("/do/{kind}", page!(acts::act, await));
        let pages = Router::new()
            .route("/", page!(home::show))
            .route("/wallet", page!(signing::choose_wallet))
            .route("/preferences", page!(preferences::show))
            .route("/playground", page!(playground::show, await))
            .route("/setup/{token}", page!(setup::address))
            .route("/setup/{token}/founder", page!(setup::founder))
            .route("/found", page!(wizards::menu))
            .route("/found/group", page!(wizards::group, await))
            .route("/found/joint", page!(wizards::joint, await))
            .route("/found/partnership", page!(wizards::partnership, await))
            .route("/notifications", page!(told::settings, await))
            .route("/members/{member}/feed.atom", page!(told::member_feed))
            .route(
                "/members/{member}/calendar.ics",
                page!(told::member_calendar, await),
            )
            .route("/mail/{token}", get(to_stop).post(told::stop_at_one_click))
            .route("/mail/{token}/confirm", page!(told::confirm, await))
            .route("/mail/{token}/stop", page!(told::stop, await))
            .route(account::CALLBACK, page!(account::callback, await))
            .route("/commons", page!(crate::commons::show, await))
            .route("/commons/{id}", page!(crate::commons::show, await))
            .route("/commons/{id}/{part}", page!(crate::commons::show, await))
            .route("/my-words", page!(talk::own, await))
            .route("/files/{id}", page!(talk::files::download, await))
            .route("/sign/{token}", page!(signing::sign, await))
            .route("/receipts/{id}", page!(signing::receipt, await))
            .route(&format!("{}/{{name}}", *assets::FOLDER), get(assets::serve))
            .nest("/groups/{group}", of_a_group)
            .fallback(|visit: Visit| async move {
                visit.respond(Err(Refusal::missing("no-such-path")))
            });
        guarded(pages.with_state(self.clone()))
            .layer(from_fn_with_state(self.clone(), around_limits))
    }
}

/// Redirects to the unsubscribe page, for mail clients that open the one-click link in a browser.
async fn to_stop(visit: Visit) -> Response {
    visit.respond(Ok(Answer::at(format!("{}/stop", visit.uri.path()))))
}

/// Middleware outside the limits. It raises the body limit for a member's upload, and renders JSON errors as pages.
async fn around_limits(State(pages): State<Pages>, request: Request, next: Next) -> Response {
    let (mut head, body) = request.into_parts();
    if let Some(upload) = Upload::of(&pages, &head) {
        head.extensions.insert(upload);
    }
    let response = next.run(Request::from_parts(head.clone(), body)).await;
    if response
        .headers()
        .get(header::CONTENT_TYPE)
        .is_none_or(|kind| kind != "application/problem+json")
    {
        return response;
    }
    let problem = axum::body::to_bytes(response.into_body(), MAX_PROBLEM)
        .await
        .unwrap_or_default();
    let problem = serde_json::from_slice(&problem).unwrap_or_default();
    Visit::new(&pages, &head).respond(Err(Refusal::of_problem(&problem)))
}
