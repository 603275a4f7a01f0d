//! Requests to join, which anybody with a group's link can make. Members turn them into invitations.

use askama::Template;
use axum::http::StatusCode;
use folkmoot_api::msg::Standing;
use folkmoot_database::internal::from_row;
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_words::say;
use serde::{Deserialize, Serialize};

use super::Person;
use crate::error::Refusal;
use crate::notifications::public_address;
use crate::register::add_texts;
use crate::request::{Answer, Reply, RequestContext};
use crate::token::{Expiring, random_token};
use crate::ui::{Avatar, Control, Form, Page};

/// The most requests that one network address can make in a day. It allows for a table at a fair.
const MAX_PER_CLIENT: i64 = 50;
/// The most requests that wait in one group.
const MAX_WAITING: usize = 500;

/// Marks that a client has made a request.
#[derive(Serialize, Deserialize)]
struct Asked;

impl Expiring for Asked {
    const KIND: &'static str = "join-request";
    const LIFETIME: Seconds = Seconds::days(1);
}

pub(crate) struct JoinRequest {
    pub(crate) id: String,
    pub(super) name: String,
    pub(super) email: String,
}

from_row!(JoinRequest { id, name, email });

impl From<JoinRequest> for Person {
    fn from(JoinRequest { name, email, .. }: JoinRequest) -> Self {
        let standing = Standing::Core;
        Self {
            name,
            email,
            standing,
        }
    }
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
    req.site.registers.refresh(&req.site.db).await?;
    let (profiles, words) = (req.site.registers.profiles(), &req.words);
    let profile = profiles
        .values()
        .find(|one| one.request_token == req.segment("token"));
    let found = profile.and_then(|profile| Some((profile, req.chain.group(&profile.group)?)));
    let (profile, group) = found.ok_or_else(|| Refusal::missing("invitation-unknown"))?;
    let (mut page, mut form) = (Page::named(req, "join"), Form::new(req, "ask-to-join"));
    let name = form.member_name();
    let email = form.field("email", Control::Line(Vec::new()), |text| {
        public_address(text).ok_or_else(|| req.t("fault-invitee-email"))
    });
    if let Some((name, email)) = form.submitted(name.zip(email)) {
        page.attempt(add(req, group, &name, email.as_ref()).await);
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
        purpose: words.foreign(&profile.purpose),
        form: req.query_param("sent").is_empty().then_some(form),
    });
    page.finish()
}

/// Gives the same answer whether or not the address is known, so that the form reveals nobody's membership.
async fn add(req: &RequestContext, group: &Group, name: &str, email: &str) -> Reply {
    let (tokens, now) = (&req.site.tokens, req.clock());
    if tokens.count_from::<Asked>(req.from, now).await? >= MAX_PER_CLIENT
        || waiting(req, group).await?.len() >= MAX_WAITING
    {
        return Err(Refusal::new(
            StatusCode::TOO_MANY_REQUESTS,
            "too-many-join-requests",
        ));
    }
    tokens.put(&Asked, req.from, now).await?;
    let insert = sqlx::query(
        "INSERT INTO join_requests (grp, id, name, email, at) VALUES ($1, $2, $3, $4, $5) ON CONFLICT DO NOTHING",
    );
    let insert = insert
        .bind(group.address())
        .bind(random_token())
        .bind(name)
        .bind(email);
    insert
        .bind(req.now().cast_signed())
        .execute(req.site.db.writer())
        .await?;
    Ok(Answer::redirect(format!("{}?sent=yes", req.uri.path())))
}

/// Returns the requests of people who aren't on a list that the group has approved or is voting on.
pub(crate) async fn waiting(
    req: &RequestContext,
    group: &Group,
) -> Result<Vec<JoinRequest>, Refusal> {
    let all = sqlx::query_as(
        "SELECT id, name, email FROM join_requests WHERE grp = $1 ORDER BY at, email",
    );
    let mut all: Vec<JoinRequest> = all
        .bind(group.address())
        .fetch_all(req.site.db.readers())
        .await?;
    if !all.is_empty() {
        let invited = super::list::invited(&req.site.db, group, req.now()).await?;
        all.retain(|one| {
            !invited
                .iter()
                .any(|other| other.email.eq_ignore_ascii_case(&one.email))
        });
    }
    Ok(all)
}

pub(super) async fn decline(
    req: &RequestContext,
    group: &Group,
    requests: &[JoinRequest],
) -> Reply {
    for one in requests {
        let delete = sqlx::query("DELETE FROM join_requests WHERE grp = $1 AND id = $2");
        delete
            .bind(group.address())
            .bind(&one.id)
            .execute(req.site.db.writer())
            .await?;
    }
    Ok(Answer::redirect(req.uri.path()))
}

/// Turns the group's link on or off. A link that is turned on again is a new one.
pub(super) async fn set_link(req: &RequestContext, group: &Group, is_on: bool) -> Reply {
    let mut transaction = req.site.db.begin_write().await?;
    add_texts(transaction.connection(), group.address(), &[], req.now()).await?;
    let update = sqlx::query(
        "UPDATE registers SET request_token = $1 WHERE grp = $2 AND ($1 = '' OR request_token = '')",
    );
    let update = update.bind(if is_on { random_token() } else { String::new() });
    update
        .bind(group.address())
        .execute(transaction.connection())
        .await?;
    transaction.commit().await?;
    Ok(Answer::redirect(req.uri.path()))
}
