//! Meetings, with their agendas and minutes. Each change responds with the meeting as it is afterwards.

use folkmoot_protocol::site_api::Done;
use folkmoot_services::deletion::delete_post_in;
use folkmoot_services::discussion::Kind;
use folkmoot_services::meetings;
use folkmoot_services::meetings::routes::{
    self, MeetingDetails, MeetingSummary, MinutesSignatures, NewAgenda, NewMeeting, NewMinutes,
};
use folkmoot_services::paging::{PageQuery, Paged};
use serde_json::Value;

use super::operation::{Operation, operation};
use crate::discussion::minutes;
use crate::error::Refusal;
use crate::request::RequestContext;

type Details = Result<MeetingDetails, Refusal>;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(routes::LIST, list),
        operation!(routes::CALL, call),
        operation!(routes::SHOW, show),
        operation!(routes::SET_AGENDA, set_agenda),
        operation!(routes::DRAW_UP_MINUTES, draw_up_minutes),
        operation!(routes::MINUTES_FILE, minutes_file),
        operation!(routes::SIGN_MINUTES, sign_minutes),
        operation!(routes::DELETE, delete),
    ]
}

async fn list(req: &RequestContext, query: PageQuery) -> Result<Paged<MeetingSummary>, Refusal> {
    Ok(meetings::page(req.services(), req.group()?, &query).await?)
}

async fn call(req: &RequestContext, meeting: NewMeeting) -> Details {
    let group = req.group()?;
    let id = meetings::call(req.services(), group, meeting).await?;
    Ok(meetings::show(req.services(), group, id).await?)
}

async fn show(req: &RequestContext, (): ()) -> Details {
    Ok(meetings::show(req.services(), req.group()?, req.id()?).await?)
}

async fn set_agenda(req: &RequestContext, agenda: NewAgenda) -> Details {
    meetings::set_agenda(req.services(), req.group()?, req.id()?, &agenda.proposals).await?;
    show(req, ()).await
}

async fn draw_up_minutes(req: &RequestContext, new: NewMinutes) -> Details {
    let group = req.group()?;
    meetings::draw_up_minutes(req.services(), group, req.id()?, new, |content| {
        minutes::write(req, group, content)
    })
    .await?;
    show(req, ()).await
}

async fn minutes_file(req: &RequestContext, (): ()) -> Result<Value, Refusal> {
    Ok(meetings::minutes_file(req.services(), req.group()?, req.id()?).await?)
}

async fn sign_minutes(req: &RequestContext, signed: MinutesSignatures) -> Details {
    meetings::sign(req.services(), req.group()?, req.id()?, &signed.signatures).await?;
    show(req, ()).await
}

async fn delete(req: &RequestContext, _: Done) -> Result<Done, Refusal> {
    delete_post_in(
        req.services(),
        req.segment("group"),
        Kind::Meeting,
        req.id()?,
    )
    .await?;
    Ok(Done {})
}
