//! Maps URLs to page handlers.

use axum::Router;
use axum::extract::{Request, State};
use axum::http::{StatusCode, header};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use axum::routing::{MethodFilter, MethodRouter, get, on};
use folkmoot_protocol::intake::Problem;
use folkmoot_server::KnownMember;
use folkmoot_server::api::{BodyLimit, PROBLEM_JSON};
use folkmoot_services::remote::has_page;
use futures::future::BoxFuture;

use super::gallery;
use crate::account::preferences;
use crate::commons::account;
use crate::confirm::{receipt, sign};
use crate::demo::playground;
use crate::describe::invited_names;
use crate::discussion::files::Upload;
use crate::error::Refusal;
use crate::future::boxed;
use crate::groups::health;
use crate::home::search;
use crate::host_page::setup;
use crate::members::{board, delegations, roles, seats};
use crate::money::dues;
use crate::oversight::house;
use crate::proposals::{partner_votes, record};
use crate::register::archive_stream::Receiver;
use crate::register::{storage, transfer};
use crate::request::answer::{Answer, NothingDeleted, Reply};
use crate::request::{RequestContext, SentTo, value};
use crate::site::Pages;
use crate::site::renderer::poll_on_blocking_threads;
use crate::{
    assets, books, discussion, elections, federation, founding, groups, home, invitations, members,
    money, notifications, paths, proposals, propose, recovery, register, rules, signing,
};

/// All pages share this one type, so the code that routes and runs them is compiled once.
type Handler = fn(&RequestContext) -> BoxFuture<'_, Reply>;

fn get_or_post(page: Handler) -> MethodRouter<Pages> {
    on(
        MethodFilter::GET.or(MethodFilter::POST),
        move |State(pages): State<Pages>, req: RequestContext| render(pages, req, page),
    )
}

/// Routes both GET and POST to a handler. A page handles its own forms, so errors appear next to the input.
macro_rules! page {
    ($show:path $(, $wait:tt)?) => {
        get_or_post(|req| boxed(async move { $show(req)$(.$wait)? }))
    };
}

impl Pages {
    /// Returns the router for all pages. `guarded` wraps it in the caller's limits, whose rejections are shown as pages
    /// too. Static files are outside the limits, because they are served from memory and a first visit needs many.
    pub fn routes(&self, guarded: impl FnOnce(Router) -> Router) -> Router {
        guarded(site_routes().with_state(self.clone()))
            .layer(from_fn_with_state(self.clone(), around_limits))
            .route(&format!("{}/{{name}}", *assets::FOLDER), get(assets::serve))
    }
}

fn site_routes() -> Router<Pages> {
    Router::new()
        .route("/", page!(home::screen::show, await))
        .route("/wallet", page!(signing::choose_wallet, await))
        .route("/groups", page!(groups::list::show))
        .route("/search", page!(search::show, await))
        .route("/components", page!(gallery::show))
        .route("/account", page!(crate::account::screen::show, await))
        .route(
            "/account/tokens",
            page!(crate::account::api_tokens::show, await),
        )
        .route("/preferences", page!(preferences::show))
        .route("/playground", page!(playground::show, await))
        .route("/demo", page!(crate::demo::handle, await))
        .route("/setup/{token}", page!(setup::address, await))
        .route("/setup/{token}/founder", page!(setup::founder, await))
        .route("/start/{secret}", page!(founding::group, await))
        .route("/found", page!(founding::menu))
        .route("/found/group", page!(founding::group, await))
        .route("/found/joint", page!(founding::joint, await))
        .route("/found/partnership", page!(founding::partnership, await))
        .merge(device_routes())
        .merge(host_routes())
        .merge(venture_routes())
        .route("/notifications", page!(notifications::settings, await))
        .route(
            "/members/{member}/feed.atom",
            page!(notifications::member_feed, await),
        )
        .route(
            "/members/{member}/calendar.ics",
            page!(notifications::member_calendar, await),
        )
        .route(
            "/mail/{token}",
            get(redirect_to_stop).post(notifications::stop_at_one_click),
        )
        .route(
            "/mail/{token}/confirm",
            page!(notifications::confirm, await),
        )
        .route("/mail/{token}/stop", page!(notifications::stop, await))
        .route(account::CALLBACK, page!(account::callback, await))
        .route("/commons", page!(crate::commons::show, await))
        .route("/commons/{id}", page!(crate::commons::show, await))
        .route("/commons/{id}/{part}", page!(crate::commons::show, await))
        .route("/join/{token}", page!(invitations::join::show, await))
        .route(
            "/ask-to-join/{token}",
            page!(invitations::requests::ask, await),
        )
        .route("/recover", page!(recovery::lost::show, await))
        .route(
            paths::NEW_ADDRESS,
            page!(recovery::new_address::show, await),
        )
        .route("/booth.html", get(elections::files::booth))
        .route("/my-data", page!(register::personal_data::show, await))
        .route("/my-words", page!(discussion::own, await))
        .route("/files/{id}", page!(discussion::files::download, await))
        .route("/logos/{id}", page!(discussion::logo::image, await))
        .route("/sign/{token}", page!(sign::sign, await))
        .route("/receipts/{id}", page!(receipt::receipt, await))
        .nest("/groups/{group}", group_routes())
        .fallback(|req: RequestContext| async move {
            let moved = Box::pin(super::former_address::intercept(&req)).await;
            moved.unwrap_or_else(|| req.respond(Err(Refusal::missing("no-such-path"))))
        })
}

/// The pages under `/groups/{group}`.
fn group_routes() -> Router<Pages> {
    Router::new()
        .route("/", page!(groups::overview::show, await))
        .route("/about", page!(groups::about::show, await))
        .route("/charter", page!(rules::screen::show))
        .route("/seats", page!(members::list::show))
        .route("/seats/{id}", page!(seats::show))
        .route("/board", page!(board::show, await))
        .route("/roles", page!(roles::show))
        .route("/proposals", page!(proposals::list::show, await))
        .route("/proposals/{id}", page!(proposals::show, await))
        .route("/proposals/{id}/record", page!(record::show, await))
        .route(
            "/proposals/{id}/record.json",
            page!(record::download, await),
        )
        .route(
            "/proposals/{id}/partner-vote.json",
            page!(partner_votes::download, await),
        )
        .route(
            "/proposals/{id}/vote-record.json",
            page!(partner_votes::download_own, await),
        )
        .route("/proposals/{id}/talk", page!(discussion::thread, await))
        .merge(first_steps_routes())
        .merge(member_list_routes())
        .merge(election_routes())
        .merge(meeting_routes())
        .route("/house", page!(house::show, await))
        .route("/treasury", page!(money::screen::show, await))
        .route("/federation", page!(federation::screen::show, await))
        .route("/federation/{id}", page!(federation::forms::show, await))
        .route("/rename", page!(groups::rename::show, await))
        .route("/my-name", page!(members::names::correct, await))
        .route("/former-names", page!(members::names::former, await))
        .route("/payment-limit", page!(crate::commons::limit::show, await))
        .route("/sharing", page!(crate::commons::start::show, await))
        .merge(dues_routes())
        .route("/delegations", page!(delegations::show))
        .route("/health", page!(health::show, await))
        .route("/seats/{id}/restore", page!(recovery::restore::show, await))
        .route("/backup", page!(recovery::backup::show, await))
        .route("/privacy", page!(register::privacy::show, await))
        .route("/storage", page!(storage::show, await))
        .route("/move", page!(transfer::show, await))
        .merge(books_routes())
        .route("/invitations", page!(invitations::overview::show, await))
        .route("/invitees/{list}", page!(invited_names::show))
        .route("/invitations/{id}", page!(invitations::batch::show, await))
        .route(
            "/invitations/{id}/print",
            page!(invitations::print::show, await),
        )
        .route("/feed.atom", page!(notifications::group_feed, await))
        .route("/calendar.ics", page!(notifications::group_calendar))
        .route("/events", get(notifications::stream))
        .route("/logo", page!(discussion::logo::edit, await))
        .route(
            "/reply-address",
            page!(notifications::reply_address::edit, await),
        )
        .merge(discussion_routes())
        .route("/propose", page!(propose::menu))
        .route("/propose/{kind}", page!(propose::propose, await))
        .route("/do/{kind}", page!(propose::act, await))
}

fn books_routes() -> Router<Pages> {
    Router::new()
        .route("/books", page!(books::screen::show, await))
        .route("/books/{kind}", page!(books::decisions::show, await))
        .route("/books/balances/{id}", page!(books::balances::show, await))
        .route("/books/former/{id}", page!(books::former::show, await))
        .route("/statement", page!(books::statement::show, await))
        .route("/statement/{id}", page!(books::statement_row::show, await))
        .route("/report", page!(books::report::show, await))
        .route("/bank-account", page!(books::bank_account::show, await))
        .route("/bank-details", page!(books::bank_details::show, await))
        .route("/funding/{kind}", page!(books::funding::steps::show, await))
        .route("/own-money", page!(books::funding::show, await))
        .route("/payments/transfers", page!(books::transfers::show, await))
        .route("/payments/cancel", page!(books::cancelling::show, await))
        .route("/payments/new", page!(books::request::show, await))
        .route(
            "/payments/receipts/{id}",
            page!(books::request::receipt, await),
        )
}

fn dues_routes() -> Router<Pages> {
    use books::accounts::{account, lists, payments};
    Router::new()
        .route("/dues", page!(dues::show, await))
        .route("/dues/accounts", page!(lists::all, await))
        .route("/dues/accounts/{id}", page!(account::show, await))
        .route("/dues/capital", page!(lists::capital, await))
        .route(
            "/dues/letters",
            page!(notifications::letters::of_dues, await),
        )
        .route("/dues/review", page!(payments::review, await))
        .route("/dues/payments", page!(payments::list, await))
        .route("/dues/payments/{id}", page!(payments::split, await))
}

fn discussion_routes() -> Router<Pages> {
    use discussion::{documents, polls, threads};
    Router::new()
        .route("/talk", page!(discussion::index, await))
        .route("/talk/{id}", page!(discussion::topic, await))
        .route("/threads/new", page!(threads::start, await))
        .route("/threads/announce", page!(threads::announce, await))
        .route("/threads/round", page!(threads::start_round, await))
        .route("/threads/task", page!(discussion::tasks::give, await))
        .route("/threads/{id}", page!(threads::show, await))
        .route(
            "/threads/{id}/letters",
            page!(notifications::letters::of_announcement, await),
        )
        .route("/documents", page!(documents::index, await))
        .route("/documents/{sha256}", page!(documents::download, await))
        .route("/polls", page!(polls::index, await))
        .route("/polls/dates", page!(polls::ask_for_date, await))
        .route("/polls/{id}", page!(polls::show, await))
}

fn device_routes() -> Router<Pages> {
    use crate::devices::{new_device, screen};
    Router::new()
        .route(paths::DEVICES, page!(screen::show, await))
        .route("/device/{secret}", page!(new_device::show, await))
}

fn host_routes() -> Router<Pages> {
    use crate::host_page;
    Router::new()
        .route(paths::HOST, page!(host_page::show, await))
        .route(
            host_page::federation::PATH,
            page!(host_page::federation::show, await),
        )
        .route("/host/mail", page!(host_page::mail_settings, await))
        .route("/host/restore-code", page!(host_page::restore_code, await))
        .route("/host/link/{secret}", page!(host_page::use_link, await))
        .route(
            "/host/groups/{address}",
            page!(host_page::manage_group, await),
        )
}

fn venture_routes() -> Router<Pages> {
    use crate::ventures::{invitation, new, other_site, oversight, status};
    Router::new()
        .route("/ventures/new", page!(new::start, await))
        .route("/ventures/invite", page!(new::invite, await))
        .route(paths::NEW_OVERSIGHT, page!(oversight::show, await))
        .route(other_site::PASTE_PATH, page!(other_site::paste, await))
        .route("/ventures/{id}", page!(status::show, await))
        .route("/partner/{token}", page!(invitation::show, await))
}

fn meeting_routes() -> Router<Pages> {
    use crate::meetings::{self, motions, notice};
    Router::new()
        .route(
            "/meeting-demands/{id}",
            page!(meetings::demands::show, await),
        )
        .route("/meetings", page!(meetings::list::show, await))
        .route("/meetings/{id}", page!(meetings::show, await))
        .route(
            "/meetings/{id}/meeting.ics",
            page!(notifications::meeting_calendar, await),
        )
        .route(
            "/meetings/{id}/letters",
            page!(notifications::letters::of_meeting, await),
        )
        .route("/meetings/{id}/notice", page!(notice::show, await))
        .route(
            "/meetings/{id}/results",
            page!(meetings::results::show, await),
        )
        .route("/proposals/{id}/amend", page!(motions::amend, await))
}

fn member_list_routes() -> Router<Pages> {
    Router::new()
        .route("/member-list", page!(members::list_changes::show, await))
        .route("/people/{id}", page!(members::entry::show, await))
        .route(
            "/people/{id}/wrong-person",
            page!(members::entry::wrong_person, await),
        )
}

fn first_steps_routes() -> Router<Pages> {
    Router::new()
        .route("/officers", page!(founding::officers::show, await))
        .route("/opening", page!(books::opening::show, await))
        .route(
            "/joining-dates",
            page!(register::joining_dates::show, await),
        )
}

fn election_routes() -> Router<Pages> {
    use elections::{booth, files, overview, tellers};
    Router::new()
        .route("/elections", page!(overview::show))
        .route("/tellers", page!(tellers::ceremony, await))
        .route("/tellers.json", page!(files::ceremony, await))
        .route("/proposals/{id}/booth", page!(booth::vote, await))
        .route("/proposals/{id}/check", page!(booth::check))
        .route("/proposals/{id}/count", page!(tellers::count, await))
        .route("/proposals/{id}/paper.json", page!(files::paper, await))
        .route("/proposals/{id}/ballots.json", page!(files::ballots, await))
}

/// Redirects to the unsubscribe page, for mail clients that open the one-click link in a browser.
async fn redirect_to_stop(req: RequestContext) -> Response {
    req.respond(Ok(Answer::redirect(format!("{}/stop", req.uri.path()))))
}

/// Middleware outside the limits. It names a signed-in member, raises the body limit for a member's upload, and renders
/// JSON errors as pages.
async fn around_limits(State(pages): State<Pages>, request: Request, next: Next) -> Response {
    let (mut head, body) = request.into_parts();
    let cookies = SentTo::new(&pages.site, &head.headers).cookies();
    if let Some(member) = pages
        .site
        .member_credentials
        .member(value(&cookies, "session"))
    {
        head.extensions.insert(KnownMember(member));
    }
    let upload = Upload::of(&pages, &head).await;
    if let Some(upload) = upload {
        head.extensions.insert(BodyLimit(upload.0));
    }
    let receiver = match upload {
        Some(_) => Box::pin(Receiver::of_form(&pages, &head)).await,
        None => None,
    };
    let response = match receiver {
        Some(receiver) => Box::pin(receiver.run(head.clone(), body, next)).await,
        None => next.run(Request::from_parts(head.clone(), body)).await,
    };
    // Any form may have deleted personal data, unless it says otherwise.
    if !head.method.is_safe() && response.extensions().get::<NothingDeleted>().is_none() {
        pages.site.db.scrub().await;
    }
    if response
        .headers()
        .get(header::CONTENT_TYPE)
        .is_none_or(|kind| kind != PROBLEM_JSON)
    {
        return response;
    }
    let mut req = RequestContext::new(&pages, &head);
    if req.wants_problem_details() {
        return response;
    }
    let retry_after = response.headers().get(header::RETRY_AFTER).cloned();
    let is_too_large = response.status() == StatusCode::PAYLOAD_TOO_LARGE;
    let problem = response.extensions().get::<Problem>().cloned();
    let mut refusal = Refusal::from(problem.unwrap_or_default());
    if is_too_large && upload.is_none() && Upload::group(&head).is_some() {
        Box::pin(req.load_session()).await;
        refusal = Refusal::new(refusal.status, "upload-signed-out");
    }
    if is_too_large && let Some(upload) = upload {
        refusal = upload.too_large(&head).unwrap_or(refusal);
    }
    let retry_after = retry_after.map(|seconds| [(header::RETRY_AFTER, seconds)]);
    (retry_after, req.respond(Err(refusal))).into_response()
}

/// Queues a request behind earlier ones from its address, and then runs its handler.
async fn render(pages: Pages, mut req: RequestContext, page: Handler) -> Response {
    if let Some(response) = Box::pin(super::former_address::intercept(&req)).await {
        return response;
    }
    if req.is_session_unknown && !req.posted.is_empty() {
        return req.ask_to_send_again();
    }
    if req.is_session_unknown && req.uri.path() == "/wallet" {
        return req.respond(Err(Refusal::try_later()));
    }
    req.renew_session().await;
    req.count_submission();
    let is_action = !req.posted.is_empty() && req.form_value("form") != "sign-in";
    if is_action && let Err(error) = req.services().require_active(req.segment("group")) {
        return req.respond(Err(error.into()));
    }
    let group = req.model.group(req.segment("group"));
    // Of another site's dues, only a member group's own account is here.
    let is_account = req.uri.path().contains("/dues/accounts/");
    if !is_account && group.is_some_and(|group| !has_page(&req.chain, group, req.section())) {
        return req.respond(Err(Refusal::missing("on-other-site")));
    }
    let permits = match pages.renderer.admit(req.from, req.known_member).await {
        Ok(permits) => permits,
        Err(full) => {
            let refusal = Refusal::new(StatusCode::TOO_MANY_REQUESTS, "too-many-requests");
            return req.respond(Err(refusal.because(full)));
        }
    };
    let responding = async move {
        let reply = req.handle_once(page(&req)).await;
        // A ballot is noticed when it reaches the chain.
        if is_action && !reply.as_ref().is_ok_and(Answer::is_voting_step) {
            let mailer = &req.site.mailer;
            (mailer.edited_groups).note(req.services(), req.segment("group"));
            Box::pin(mailer.share_edits(&*req.site)).await;
        }
        req.keep_file(&reply).await;
        let reply = req.give_step_an_address(reply).await;
        req.respond_keeping_form(reply).await
    };
    let response = poll_on_blocking_threads(responding, permits).await;
    response.unwrap_or_else(|| StatusCode::INTERNAL_SERVER_ERROR.into_response())
}
