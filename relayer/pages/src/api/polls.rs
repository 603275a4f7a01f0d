//! Polls. Each change responds with the poll as it is afterwards.

use folkmoot_protocol::site_api::Done;
use folkmoot_services::discussion::polls;
use folkmoot_services::discussion::polls::routes::{
    self, NewDateAnswer, NewDatePoll, NewPoll, NewPollAnswer, PollResult, PollSummary,
};
use folkmoot_services::paging::{PageQuery, Paged};

use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(routes::LIST, list),
        operation!(routes::ASK, ask),
        operation!(routes::ASK_FOR_DATE, ask_for_date),
        operation!(routes::SHOW, show),
        operation!(routes::ANSWER, answer),
        operation!(routes::ANSWER_DATES, answer_dates),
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

async fn ask_for_date(req: &RequestContext, poll: NewDatePoll) -> Result<PollResult, Refusal> {
    let group = req.group()?;
    let id = polls::ask_for_date(req.services(), group, poll).await?;
    Ok(polls::show(req.services(), group, id).await?)
}

async fn show(req: &RequestContext, (): ()) -> Result<PollResult, Refusal> {
    Ok(polls::show(req.services(), req.group()?, req.id()?).await?)
}

async fn answer(req: &RequestContext, answer: NewPollAnswer) -> Result<PollResult, Refusal> {
    polls::answer(req.services(), req.group()?, req.id()?, answer.choice).await?;
    show(req, ()).await
}

async fn answer_dates(req: &RequestContext, answer: NewDateAnswer) -> Result<PollResult, Refusal> {
    polls::answer_with(req.services(), req.group()?, req.id()?, &answer.choices).await?;
    show(req, ()).await
}

async fn close(req: &RequestContext, _: Done) -> Result<PollResult, Refusal> {
    polls::close(req.services(), req.group()?, req.id()?).await?;
    show(req, ()).await
}
