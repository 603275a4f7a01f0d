//! The forms with which a member asks for a batch of invitations: a pasted list, and the queue of requests to join.

use askama::Template;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::books::accounts;
use folkmoot_services::deciding::offices;
use folkmoot_services::invitations::routes::JoinRequest;
use folkmoot_services::invitations::{self, ProposedList, requests};
use folkmoot_services::members;
use folkmoot_services::permissions::Operation;
use folkmoot_services::register::members::ListKind;
use folkmoot_words::say;

use super::review::{Choices, Review, Step, next_step};
use crate::error::Refusal;
use crate::meetings::motions::add_meeting_field;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing;
use crate::signing::member_list::restore_long_list;
use crate::ui::{Figure, Form, Page};

/// The most requests to join that the page lists. The others follow once these have been handled.
const MAX_SHOWN: usize = 100;
/// The query parameter that reports a list which only corrected amounts.
const DRAFTED: &str = "drafted";

#[derive(Template)]
#[template(path = "screens/invite_people.html")]
pub(super) struct Invite<'a> {
    req: &'a RequestContext,
    /// Says whether the list needs a vote.
    about: String,
    /// Who on the list that was sent is new.
    review: Option<Review>,
    form: Form<'a>,
    requests: Vec<JoinRequest>,
    /// Says how many more requests are waiting.
    more_requests: Option<String>,
    /// The link for asking to join and its QR code, while it is turned on.
    request_link: Option<(String, Option<Figure>)>,
}

impl askama::filters::HtmlSafe for Invite<'_> {}

impl<'a> Invite<'a> {
    /// Handles whichever form was posted. Returns `None` if the visitor may not invite.
    pub(super) async fn new(page: &mut Page<'a>, group: &Group) -> Result<Option<Self>, Refusal> {
        let req = page.req;
        let cx = req.services();
        match req.form_value("form") {
            "requests" => page.attempt(answer_requests(req, group).await),
            "request-link" => page.attempt(switch_link(req, group).await),
            "invite" => cx.require(group, Operation::ProposeInvitations)?,
            _ => {}
        }
        if !cx.may(group, Operation::ProposeInvitations) {
            return Ok(None);
        }
        if !req.query_param(DRAFTED).is_empty() && req.posted.is_empty() {
            page.success(req.t("review-amounts-drafted"));
        }
        let mut form = Form::new(req, "invite");
        let (choices, review) = match read(&mut form, group).await? {
            Some(Step::Proceed(choices)) => (Some(choices), None),
            Some(Step::Review(review)) => (None, Some(review)),
            None => (None, None),
        };
        let kind = kind_field(&mut form);
        if needs_vote(req, group) {
            form.preset(paths::MEETING, req.query_param(paths::MEETING));
            Box::pin(add_meeting_field(&mut form, group)).await;
        }
        if let Some(choices) = form.submitted(choices) {
            page.attempt(Box::pin(proceed(req, group, choices, kind)).await);
        }
        restore_long_list(&mut form, group).await;
        page.check(&form);
        let mut waiting = requests::waiting(cx, group).await?;
        let more = waiting.len().saturating_sub(MAX_SHOWN);
        waiting.truncate(MAX_SHOWN);
        let link = requests::link(cx, group, &req.site.settings.origin)?;
        Ok(Some(Self {
            req,
            about: who_admits(req, group),
            review,
            form,
            requests: waiting,
            more_requests: (more > 0).then(|| say!(req.words, "more-join-requests", count = more)),
            request_link: link
                .map(|link| (link.clone(), Figure::qr_code(req.t("scan-to-ask"), &link))),
        }))
    }
}

/// Whether the visitor can propose a list, and can't approve it alone.
pub(crate) fn needs_vote(req: &RequestContext, group: &Group) -> bool {
    let cx = req.services();
    cx.may(group, Operation::ProposeInvitations) && !invitations::is_membership_officer(cx, group)
}

fn who_admits(req: &RequestContext, group: &Group) -> String {
    if invitations::is_membership_officer(req.services(), group) {
        return req.t("invite-as-officer");
    }
    let admitting = offices::all(group).filter_map(|(rule, office)| {
        let left = offices::left(group, rule, office).admissions?;
        (office.can_act && left > 0).then_some((office, left))
    });
    let Some((office, left)) = admitting.max_by_key(|(_, left)| *left) else {
        return req.t("invite-by-vote");
    };
    let name = req.words.preset_label(&office.office);
    let people = say!(req.words, "count-people", count = left);
    say!(
        req.words,
        "invite-by-office",
        office = name,
        people = people
    )
}

/// Each request's checkbox is named by its ID.
async fn answer_requests(req: &RequestContext, group: &Group) -> Reply {
    let ids: Vec<_> = req.posted.keys().cloned().collect();
    if req.form_value("button") == "decline" {
        requests::decline(req.services(), group, &ids).await?;
        return Ok(Answer::redirect(req.uri.path()));
    }
    let list = requests::approve(req.services(), group, &ids).await?;
    ask_to_sign(req, group, list).await
}

async fn switch_link(req: &RequestContext, group: &Group) -> Reply {
    requests::set_link(req.services(), group, req.form_value("button") == "on").await?;
    Ok(Answer::redirect(req.uri.path()))
}

/// Reads the list, and compares it with the people who are members or invited already.
async fn read(form: &mut Form<'_>, group: &Group) -> Result<Option<Step>, Refusal> {
    let req = form.req;
    // A browser wouldn't send a file while a required box is empty.
    let people = form.optional(Form::people);
    form.describe_as("invitees");
    if people.is_none() {
        form.add_error("members", req.t("fault-no-list"));
    }
    form.optional(|form| form.file(MAX_TITLE));
    form.describe_as("invitee-file");
    let Some(people) = people.filter(|_| form.is_sent()) else {
        return Ok(None);
    };
    if !people.seats.is_empty() {
        form.add_error("members", req.t("fault-invitee-wallet"));
        return Ok(None);
    }
    next_step(form, group, people).await.map(Some)
}

fn kind_field(form: &mut Form<'_>) -> ListKind {
    let preset = match form.req.query_param(paths::MEETING) {
        "" => ListKind::default(),
        _ => ListKind::Members,
    };
    form.preset("list-kind", preset.as_str());
    form.term("list-kind", &ListKind::ALL, ListKind::as_str)
        .unwrap_or_default()
}

async fn proceed(req: &RequestContext, group: &Group, choices: Choices, kind: ListKind) -> Reply {
    let cx = req.services();
    if choices.has_drafts() {
        accounts::draft_differences(cx, group, &choices.amounts).await?;
        accounts::draft_rates(cx, group, &choices.rates).await?;
        if choices.changes.is_empty() && choices.invitees.is_empty() {
            let path = paths::with(req.uri.path(), &[(DRAFTED, "yes")]);
            return Ok(Answer::redirect(path));
        }
    }
    if !choices.changes.is_empty() {
        members::request(cx, group, choices.changes).await?;
        if choices.invitees.is_empty() {
            return Ok(Answer::redirect(paths::below(
                group.address(),
                "member-list",
            )));
        }
    }
    let list =
        invitations::propose_list_of(cx, group, choices.invitees, kind, choices.figures).await?;
    ask_to_sign(req, group, list).await
}

pub(crate) async fn invite_members(
    req: &RequestContext,
    group: &Group,
    numbers: &[SeatId],
) -> Reply {
    let list = invitations::invite_members(req.services(), group, numbers).await?;
    ask_to_sign(req, group, list).await
}

async fn ask_to_sign(req: &RequestContext, group: &Group, list: ProposedList) -> Reply {
    let ProposedList { spec, message } = list;
    let wallet = req.wallet.as_ref().ok_or_else(Refusal::members_only)?;
    let (name, summary) = match message {
        ExecuteMsg::Invite(_) => {
            let count = say!(req.words, "count-people", count = spec.count);
            let about = invitations::about_list(req.services(), group.address(), &spec.list);
            (
                "act-invite",
                vec![("invitees", format!("{count}. {}", about.join(" ")))],
            )
        }
        _ => ("page-propose", Vec::new()),
    };
    signing::order(req, group, wallet, message, name.to_owned(), summary).await
}
