//! Invitations and requests to join.

use folkmoot_protocol::site_api::Done;
use folkmoot_services::founding::{Person, check_people};
use folkmoot_services::invitations::routes::{
    self, BatchDetails, BatchSummary, Finding, InvitedPerson, JoinRequest, JoinRequestIds,
    JoinRequestLink, JoinRequestSwitch, LinkAction, LinkRequest, LinkSignature, ListReview,
    ListToReview, PeopleQuery, PeopleToInvite, PreparedLinks, PreparedList,
};
use folkmoot_services::invitations::{self, Medium, ProposedList, requests};
use folkmoot_services::paging::{PageQuery, Paged};
use folkmoot_services::preflight::Mode;
use folkmoot_services::preflight::routes::PreparedAct;

use super::founding::read_email;
use super::operation::{Operation, operation};
use super::prepare::{prepare_in, prepare_with_records};
use crate::error::Refusal;
use crate::invitations::issue::Selection;
use crate::invitations::{batch, join};
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(routes::PROPOSE_LIST, propose_list),
        operation!(routes::REVIEW_LIST, review_list),
        operation!(routes::BATCHES, batches),
        operation!(routes::BATCH, details),
        operation!(routes::PEOPLE, people),
        operation!(routes::ISSUE, issue),
        operation!(routes::CANCEL, cancel),
        operation!(routes::CLAIM, claim),
        operation!(routes::REQUESTS, waiting),
        operation!(routes::APPROVE, approve),
        operation!(routes::DECLINE, decline),
        operation!(routes::REQUEST_LINK, request_link),
        operation!(routes::SWITCH_REQUEST_LINK, switch_request_link),
    ]
}

pub(super) async fn prepare_list(
    req: &RequestContext,
    list: ProposedList,
) -> Result<PreparedList, Refusal> {
    let group = req.group()?;
    Ok(PreparedList {
        hides_names: req.profile(group).privacy.hides_names(),
        hands_over_register: invitations::hands_over_register(group, &list.spec, req.now()),
        prepared: prepare_with_records(req, group.address(), list.message).await?,
        spec: list.spec,
        warnings: Vec::new(),
    })
}

async fn propose_list(req: &RequestContext, list: PeopleToInvite) -> Result<PreparedList, Refusal> {
    let group = req.group()?;
    let mut people = Vec::new();
    for person in list.people {
        let email = person.email.as_deref().map(read_email).transpose()?;
        people.push(Person {
            name: person.name,
            email: email.unwrap_or_default(),
            standing: person.standing,
        });
    }
    check_people(&people)?;
    let warnings = invitations::leave_out_invited(req.services(), group, &mut people).await?;
    let kind = list.kind.unwrap_or_default();
    let list =
        invitations::propose_list_of(req.services(), group, people, kind, Vec::new()).await?;
    let prepared = prepare_list(req, list).await?;
    Ok(PreparedList {
        warnings,
        ..prepared
    })
}

async fn review_list(req: &RequestContext, mut list: ListToReview) -> Result<ListReview, Refusal> {
    let mut invalid = Vec::new();
    for (position, person) in list.people.iter_mut().enumerate() {
        match person.email.as_deref().map(read_email).transpose() {
            Ok(email) => person.email = email,
            Err(_) => invalid.push(position),
        }
    }
    let mut review = invitations::review_list(req.services(), req.group()?, &list.people).await?;
    for position in invalid {
        review.people[position].finding = Finding::InvalidEmail;
        review.people[position].draft = None;
        review.people[position].note = req.t("fault-invitee-email");
    }
    Ok(review)
}

async fn batches(req: &RequestContext, query: PageQuery) -> Result<Paged<BatchSummary>, Refusal> {
    Ok(invitations::batches(req.services(), req.group()?, &query)?)
}

async fn details(req: &RequestContext, (): ()) -> Result<BatchDetails, Refusal> {
    let view = batch::of_path(req).await?;
    let is_revealing = invitations::order_may_reveal_names(req.services(), view.group).await?;
    Ok(BatchDetails {
        summary: view.summary(),
        counts: view.counts(),
        may_send: view.may_send,
        can_mail: req.site.outbox.is_enabled(),
        mail_waits_because: view.pause().map(|pause| pause.cause.sentence(&req.words)),
        order_may_reveal_names: is_revealing,
    })
}

async fn people(req: &RequestContext, query: PeopleQuery) -> Result<Paged<InvitedPerson>, Refusal> {
    Ok(batch::of_path(req).await?.page_of_people(query).await?)
}

async fn issue(req: &RequestContext, request: LinkRequest) -> Result<PreparedLinks, Refusal> {
    let view = batch::of_path(req).await?;
    let selection = Selection::new(req, &view, &request).await?;
    let mut answer = PreparedLinks {
        count: selection.people.len(),
        prepared: None,
        links: Vec::new(),
    };
    if request.dry_run || answer.count == 0 {
        return Ok(answer);
    }
    let draft = selection.draft(req, &view, Medium::Response).await?;
    if request.action == LinkAction::Print {
        answer.links = draft.links(&view, &req.site.settings.origin);
    }
    let group = view.group.address();
    let mut prepared = prepare_in(req, group, draft.message, Mode::Store).await?;
    if request.action != LinkAction::Revoke {
        prepared.warnings.extend(req.local_link_warning());
    }
    answer.prepared = Some(prepared);
    Ok(answer)
}

async fn cancel(req: &RequestContext, _: Done) -> Result<PreparedAct, Refusal> {
    let group = req.group()?;
    let message = invitations::cancel(req.services(), group, req.id()?)?;
    prepare_in(req, group.address(), message, Mode::Store).await
}

async fn claim(req: &RequestContext, input: LinkSignature) -> Result<Done, Refusal> {
    let opened = invitations::open(req.services(), req.segment("token")).await?;
    join::claim(req, &opened, &input.signature.to_hex()).await?;
    Ok(Done {})
}

async fn waiting(req: &RequestContext, query: PageQuery) -> Result<Paged<JoinRequest>, Refusal> {
    Ok(requests::page(req.services(), req.group()?, &query).await?)
}

async fn approve(req: &RequestContext, chosen: JoinRequestIds) -> Result<PreparedList, Refusal> {
    let list = requests::approve(req.services(), req.group()?, &chosen.ids).await?;
    prepare_list(req, list).await
}

async fn decline(req: &RequestContext, chosen: JoinRequestIds) -> Result<Done, Refusal> {
    requests::decline(req.services(), req.group()?, &chosen.ids).await?;
    Ok(Done {})
}

async fn request_link(req: &RequestContext, (): ()) -> Result<JoinRequestLink, Refusal> {
    let link = requests::link(req.services(), req.group()?, &req.site.settings.origin)?;
    let warnings: Vec<_> = req
        .local_link_warning()
        .filter(|_| link.is_some())
        .into_iter()
        .collect();
    Ok(JoinRequestLink { link, warnings })
}

async fn switch_request_link(
    req: &RequestContext,
    switch: JoinRequestSwitch,
) -> Result<JoinRequestLink, Refusal> {
    requests::set_link(req.services(), req.group()?, switch.is_on).await?;
    request_link(req, ()).await
}
