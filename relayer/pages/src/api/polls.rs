//! Polls. Each change responds with the poll as it is afterwards.

use folkmoot_protocol::site_api::Done;
use folkmoot_services::discussion::polls;
use folkmoot_services::discussion::polls::routes::{
    self, NewPoll, NewPollAnswer, PollResult, PollSummary,
};
use folkmoot_services::paging::{PageQuery, Paged};

use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(routes::LIST, list),
        operation!(routes::ASK, ask),
        operation!(routes::SHOW, show),
        operation!(routes::ANSWER, answer),
        operation!(routes::CLOSE, close),
    ]
}

async fn list(req: &RequestContext, query: PageQuery) -> Result<Paged<PollSummary>, Refusal> {
    Ok(polls::page(req.services(), req.group()?, &query).await?)
}

async fn ask(req: &RequestContext, poll: NewPoll) -> Result<PollResult, Refusal> {
    let group = req.group()?;
    let id = polls::ask(req.services(), group, poll).await?;
    Ok(polls::show(req.services(), group, id).await?)
}

async fn show(req: &RequestContext, (): ()) -> Result<PollResult, Refusal> {
    Ok(polls::show(req.services(), req.group()?, req.id()?).await?)
}

async fn answer(req: &RequestContext, answer: NewPollAnswer) -> Result<PollResult, Refusal> {
    polls::answer(req.services(), req.group()?, req.id()?, answer.choice).await?;
    show(req, ()).await
}

async fn close(req: &RequestContext, _: Done) -> Result<PollResult, Refusal> {
    polls::close(req.services(), req.group()?, req.id()?).await?;
    show(req, ()).await
}
