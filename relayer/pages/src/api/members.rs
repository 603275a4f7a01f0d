//! The list of members, and changes to it.

use folkmoot_services::invitations::invite_members;
use folkmoot_services::invitations::routes::PreparedList;
use folkmoot_services::members;
use folkmoot_services::members::routes::{
    self, EntryData, ListAnswer, ListChanged, ListChanges, ListEntry, ListQuery, LoggedChange,
    MembersToInvite, WaitingListChanges,
};
use folkmoot_services::paging::{PageQuery, Paged};
use folkmoot_services::register::members::{Counts, EntryChange};

use super::founding::read_email;
use super::invitations::prepare_list;
use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(routes::PEOPLE, people),
        operation!(routes::PERSON, person),
        operation!(routes::EXPORT, export),
        operation!(routes::COUNTS, counts),
        operation!(routes::INVITE, invite),
        operation!(routes::REQUEST, request),
        operation!(routes::WAITING, waiting),
        operation!(routes::ANSWER, answer),
        operation!(routes::LOG, log),
    ]
}

async fn people(req: &RequestContext, query: ListQuery) -> Result<Paged<ListEntry>, Refusal> {
    Ok(members::page(req.services(), req.group()?, query)?)
}

async fn person(req: &RequestContext, (): ()) -> Result<ListEntry, Refusal> {
    Ok(members::person(req.services(), req.group()?, req.id()?)?)
}

async fn export(req: &RequestContext, (): ()) -> Result<EntryData, Refusal> {
    Ok(members::export(req.services(), req.group()?, req.id()?).await?)
}

async fn counts(req: &RequestContext, (): ()) -> Result<Counts, Refusal> {
    Ok(members::counts(req.services(), req.group()?)?)
}

async fn invite(req: &RequestContext, input: MembersToInvite) -> Result<PreparedList, Refusal> {
    let list = invite_members(req.services(), req.group()?, &input.members).await?;
    prepare_list(req, list).await
}

async fn request(req: &RequestContext, mut input: ListChanges) -> Result<ListChanged, Refusal> {
    let group = req.group()?;
    for wanted in &mut input.changes {
        if let EntryChange::Edit {
            email: Some(email), ..
        } = &mut wanted.change
            && !email.is_empty()
        {
            *email = read_email(email)?;
        }
    }
    Ok(members::request(req.services(), group, input.changes).await?)
}

async fn waiting(req: &RequestContext, (): ()) -> Result<WaitingListChanges, Refusal> {
    let requests = members::waiting(req.services(), req.group()?).await?;
    Ok(WaitingListChanges { requests })
}

async fn answer(req: &RequestContext, input: ListAnswer) -> Result<ListChanged, Refusal> {
    Ok(members::answer(req.services(), req.group()?, input).await?)
}

async fn log(req: &RequestContext, query: PageQuery) -> Result<Paged<LoggedChange>, Refusal> {
    Ok(members::log_page(req.services(), req.group()?, &query)?)
}
