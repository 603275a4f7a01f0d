//! The page on which anybody with a group's link can ask to join.

use askama::Template;
use axum::http::StatusCode;
use folkmoot_mail::public_address;
use folkmoot_rules::Seconds;
use folkmoot_services::invitations::requests;
use folkmoot_services::sessions::Expiring;
use folkmoot_words::say;
use serde::{Deserialize, Serialize};

use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Avatar, Control, Form, Page};

/// The most requests that one network address can make in a day. It allows for a table at a fair.
const MAX_PER_CLIENT: i64 = 50;

/// Marks that a client has made a request.
#[derive(Serialize, Deserialize)]
struct Asked;

impl Expiring for Asked {
    const KIND: &'static str = "join-request";
    const LIFETIME: Seconds = Seconds::days(1);
}

#[derive(Template)]
#[template(path = "screens/ask_to_join.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    avatar: Avatar,
    heading: String,
    purpose: String,
    /// `None` once the request has been made.
    form: Option<Form<'a>>,
}

pub(crate) async fn ask(req: &RequestContext) -> Reply {
    let group = requests::group_of_link(req.services(), req.segment("token")).await?;
    let words = &req.words;
    let mut page = Page::named(req, "join");
    let mut form = Form::new(req, "ask-to-join");
    let name = form.member_name();
    let email = form.field("email", Control::Line(Vec::new()), |text| {
        public_address(text).ok_or_else(|| req.t("fault-invitee-email"))
    });
    if let Some((name, email)) = form.submitted(name.zip(email)) {
        page.attempt(add(req, &name, email.as_ref()).await);
    }
    page.check(&form);
    page.screen(&Screen {
        req,
        avatar: req.group_avatar(group).large(),
        heading: say!(
            words,
            "ask-to-join-heading",
            group = words.foreign(group.name())
        ),
        purpose: words.foreign(&req.profile(group).purpose),
        form: req.query_param("sent").is_empty().then_some(form),
    });
    page.finish()
}

async fn add(req: &RequestContext, name: &str, email: &str) -> Reply {
    let tokens = &req.site.tokens;
    if tokens.count_from::<Asked>(req.from.0, req.clock()).await? >= MAX_PER_CLIENT {
        return Err(Refusal::new(
            StatusCode::TOO_MANY_REQUESTS,
            "too-many-join-requests",
        ));
    }
    req.store(&Asked).await?;
    requests::ask(req.services(), req.segment("token"), name, email).await?;
    Ok(Answer::redirect(format!("{}?sent=yes", req.uri.path())))
}
