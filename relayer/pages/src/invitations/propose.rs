//! The forms with which a member asks for a batch of invitations: a pasted list, and the queue of requests to join.

use std::collections::HashSet;

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text as Written};
use folkmoot_journal::Group;
use folkmoot_protocol::site::{Applicant, JoinQueue, StoredList};
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::requests::{self, JoinRequest};
use super::{NewList, Person, list};
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing;
use crate::token::random_token;
use crate::ui::{Figure, Form, Page};

#[derive(Template)]
#[template(path = "screens/invite_people.html")]
pub(super) struct Invite<'a> {
    req: &'a RequestContext,
    /// Says whether the list needs a vote.
    about: String,
    form: Form<'a>,
    requests: Vec<JoinRequest>,
    /// The link for asking to join and its QR code, while it is turned on.
    request_link: Option<(String, Option<Figure>)>,
}

impl askama::filters::HtmlSafe for Invite<'_> {}

impl<'a> Invite<'a> {
    /// Handles whichever form was posted.
    pub(super) async fn new(
        page: &mut Page<'a>,
        group: &Group,
        own: SeatId,
    ) -> Result<Self, Refusal> {
        let req = page.req;
        let is_officer = group.membership_officers(req.now()).contains(&own);
        let (mut form, mut waiting) = (
            Form::new(req, "invite"),
            requests::waiting(req, group).await?,
        );
        let chosen = Vec::from_iter(waiting.extract_if(.., |one| req.posted.contains_key(&one.id)));
        match (req.form_value("form"), req.form_value("button")) {
            ("requests", "decline") => page.attempt(requests::decline(req, group, &chosen).await),
            ("requests", _) => {
                let people = chosen.into_iter().map(Person::from).collect();
                page.attempt(ask_for(req, group, own, people, is_officer).await);
            }
            ("request-link", button) => {
                page.attempt(requests::set_link(req, group, button == "on").await)
            }
            _ => {}
        }
        let people = read(&mut form, group).await?;
        if let Some(people) = form.submitted(people) {
            page.attempt(ask_for(req, group, own, people, is_officer).await);
        }
        page.check(&form);
        let token = Some(req.profile(group).request_token).filter(|token| !token.is_empty());
        let link = token.map(|token| format!("{}/ask-to-join/{token}", req.site.settings.origin));
        if req.wants_json() && req.posted.is_empty() {
            page.attempt(Ok(queue_as_json(&waiting, link.clone())));
        }
        Ok(Self {
            req,
            about: req.t(if is_officer {
                "invite-as-officer"
            } else {
                "invite-by-vote"
            }),
            form,
            requests: waiting,
            request_link: link
                .map(|link| (link.clone(), Figure::qr_code(req.t("scan-to-ask"), &link))),
        })
    }
}

/// Responds to `folkmoot invitation requests`.
fn queue_as_json(waiting: &[JoinRequest], link: Option<String>) -> Answer {
    let requests = Vec::from_iter(waiting.iter().map(|one| Applicant {
        id: one.id.clone(),
        name: one.name.clone(),
        email: one.email.clone(),
    }));
    Answer::json(JoinQueue { link, requests })
}

/// Reads the list, without the people who are members or invited already. The member has to confirm leaving those out.
async fn read(form: &mut Form<'_>, group: &Group) -> Result<Option<Vec<Person>>, Refusal> {
    let (req, people) = (form.req, form.people());
    form.describe_as("invitees");
    form.optional(|form| form.file(MAX_TITLE));
    form.describe_as("invitee-file");
    let Some(mut people) = people.filter(|_| form.is_sent()) else {
        return Ok(None);
    };
    if !people.seats.is_empty() {
        form.add_error("members", req.t("fault-invitee-wallet"));
    }
    let (resolver, key) = (req.resolver(), |name: &str, email: &str| {
        (name.to_lowercase(), email.to_lowercase())
    });
    let invited = list::invited(&req.site.db, group, req.now()).await?;
    let invited: HashSet<_> = invited
        .iter()
        .map(|one| key(&resolver.shown(&one.name), &one.email))
        .collect();
    let count = (people
        .invitees
        .extract_if(.., |one| invited.contains(&key(&one.name, &one.email))))
    .count();
    if people.invitees.is_empty() {
        form.add_error("members", req.t("fault-all-invited"));
    }
    people
        .notices
        .extend((count > 0).then(|| say!(req.words, "already-invited", count = count)));
    // The command line prints its own notices.
    if !req.wants_json() {
        form.confirm_notices(&people.notices);
    }
    Ok(Some(people.invitees))
}

/// Stores the list, and prepares the order that approves it or proposes to.
async fn ask_for(
    req: &RequestContext,
    group: &Group,
    own: SeatId,
    people: Vec<Person>,
    is_officer: bool,
) -> Reply {
    let Some(wallet) = req.wallet.as_ref().filter(|_| !people.is_empty()) else {
        return Ok(Answer::redirect(req.uri.path()));
    };
    let (words, count) = (&req.words, people.len());
    let list = NewList::new(people, req.profile(group).privacy, &random_token());
    let mut transaction = req.site.db.begin_write().await?;
    list.store(transaction.connection(), group.address(), req.now())
        .await?;
    transaction.commit().await?;
    let invitations = list.spec(own);
    if req.wants_json() {
        let hides_names = req.profile(group).privacy.hides_names();
        return Ok(Answer::json(StoredList {
            spec: invitations,
            hides_names,
        }));
    }
    if is_officer {
        let summary = vec![("invitees", say!(words, "count-people", count = count))];
        let act = ExecuteMsg::Invite(invitations);
        return signing::order(req, group, wallet, act, "act-invite".to_owned(), summary).await;
    }
    let proposal = ProposalSpec {
        title: say!(words, "invite-title", count = count),
        text: Written::None,
        actions: vec![Action::Invite(invitations)],
        parties: Vec::new(),
    };
    let act = ExecuteMsg::Propose { proposal };
    signing::order(
        req,
        group,
        wallet,
        act,
        "page-propose".to_owned(),
        Vec::new(),
    )
    .await
}
