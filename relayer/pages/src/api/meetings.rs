//! Meetings, with their agendas and minutes. Each change responds with the meeting as it is afterwards.

use folkmoot_api::msg::ProposalSpec;
use folkmoot_protocol::site_api::Done;
use folkmoot_services::deletion::delete_post_in;
use folkmoot_services::discussion::Kind;
use folkmoot_services::invitations;
use folkmoot_services::meetings::room::routes::{
    ItemKey, RecordChange, RoomNomination, RoomRecord,
};
use folkmoot_services::meetings::room::{self, Question};
use folkmoot_services::meetings::routes::{
    self, Adjournment, AttendanceChange, Demand, MeetingCancellation, MeetingChange,
    MeetingDetails, MeetingNotice, MeetingSummary, MinutesSignatures, MotionDetails, NewAgenda,
    NewAmendment, NewDemand, NewMeeting, NewMinutes,
};
use folkmoot_services::meetings::{self, MeetingRecord, demands};
use folkmoot_services::paging::{PageQuery, PageRequest, Paged};
use serde_json::Value;

use super::founding::read_email;
use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::meetings::{minutes, notice};
use crate::request::RequestContext;

type Details = Result<MeetingDetails, Refusal>;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(routes::LIST, list),
        operation!(routes::CALL, call),
        operation!(routes::SHOW, show),
        operation!(routes::CHANGE, change),
        operation!(routes::CANCEL, cancel),
        operation!(routes::NOTICE, show_notice),
        operation!(routes::SEND_NOTICE, send_notice),
        operation!(routes::TAKE_ATTENDANCE, take_attendance),
        operation!(routes::CHECK_IN, check_in),
        operation!(routes::MOTION, show_motion),
        operation!(routes::WORD_AMENDMENT, word_amendment),
        operation!(routes::SET_AGENDA, set_agenda),
        operation!(routes::DRAW_UP_MINUTES, draw_up_minutes),
        operation!(routes::MINUTES_FILE, minutes_file),
        operation!(routes::SIGN_MINUTES, sign_minutes),
        operation!(routes::DELETE, delete),
        operation!(routes::ADJOURN, adjourn),
        operation!(room::routes::SHOW, show_record),
        operation!(room::routes::RECORD, record),
        operation!(room::routes::ADD_QUESTION, add_question),
        operation!(room::routes::WITHDRAW_QUESTION, withdraw_question),
        operation!(room::routes::NOMINATE, nominate),
        operation!(room::routes::SET_ASIDE, set_aside),
        operation!(routes::DEMANDS, list_demands),
        operation!(routes::DEMAND, demand),
        operation!(routes::SUPPORT_DEMAND, support_demand),
        operation!(routes::WITHDRAW_SUPPORT, withdraw_support),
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

async fn change(req: &RequestContext, change: MeetingChange) -> Details {
    let act_to_sign = meetings::change(req.services(), req.group()?, req.id()?, change).await?;
    Ok(MeetingDetails {
        act_to_sign,
        ..show(req, ()).await?
    })
}

async fn cancel(req: &RequestContext, cancellation: MeetingCancellation) -> Details {
    let reason = cancellation.reason.as_deref();
    let act_to_sign = meetings::cancel(req.services(), req.group()?, req.id()?, reason).await?;
    Ok(MeetingDetails {
        act_to_sign,
        ..show(req, ()).await?
    })
}

async fn show_notice(req: &RequestContext, (): ()) -> Result<MeetingNotice, Refusal> {
    let (group, id) = (req.group()?, req.id()?);
    let (meeting, record) = MeetingRecord::read(req.services(), group, id).await?;
    let heading = notice::heading(req, &meeting);
    let text = format!("{heading}\n\n{}\n", notice::text(req, group, id).await?);
    let unreached = meetings::unreached_members(req.services(), group, &meeting, &record).await?;
    Ok(MeetingNotice { text, unreached })
}

async fn send_notice(req: &RequestContext, _: Done) -> Result<MeetingNotice, Refusal> {
    meetings::send_notice_again(req.services(), req.group()?, req.id()?).await?;
    show_notice(req, ()).await
}

async fn take_attendance(req: &RequestContext, change: AttendanceChange) -> Details {
    meetings::take_attendance(req.services(), req.group()?, req.id()?, change).await?;
    show(req, ()).await
}

async fn check_in(req: &RequestContext, _: Done) -> Details {
    meetings::check_in(req.services(), req.group()?, req.id()?).await?;
    show(req, ()).await
}

async fn show_motion(req: &RequestContext, (): ()) -> Result<MotionDetails, Refusal> {
    let (group, motion) = req.proposal()?;
    Ok(meetings::describe_motion(group, motion)?)
}

async fn word_amendment(req: &RequestContext, new: NewAmendment) -> Result<ProposalSpec, Refusal> {
    let (group, motion) = req.proposal()?;
    Ok(meetings::amendment(req.services(), group, motion, new)?)
}

async fn set_agenda(req: &RequestContext, agenda: NewAgenda) -> Details {
    let (cx, group, id) = (req.services(), req.group()?, req.id()?);
    match &agenda.items {
        Some(items) => meetings::replace_agenda(cx, group, id, items).await?,
        None => meetings::set_agenda(cx, group, id, &agenda.proposals).await?,
    }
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

async fn list_demands(req: &RequestContext, query: PageQuery) -> Result<Paged<Demand>, Refusal> {
    let mut all = demands::list(req.services(), req.group()?).await?;
    let page = PageRequest::<i64>::new(&query)?;
    all.retain(|demand| page.after.is_none_or(|after| demand.id > after));
    Ok(page.take(all, |demand| demand.id))
}

async fn demand(req: &RequestContext, new: NewDemand) -> Result<Demand, Refusal> {
    let id = demands::start(req.services(), req.group()?, new).await?;
    Ok(demands::show(req.services(), req.group()?, id).await?)
}

async fn support_demand(req: &RequestContext, _: Done) -> Result<Demand, Refusal> {
    demands::support(req.services(), req.group()?, req.id()?).await?;
    Ok(demands::show(req.services(), req.group()?, req.id()?).await?)
}

async fn withdraw_support(req: &RequestContext, _: Done) -> Result<Demand, Refusal> {
    demands::withdraw_support(req.services(), req.group()?, req.id()?).await?;
    Ok(demands::show(req.services(), req.group()?, req.id()?).await?)
}

async fn adjourn(req: &RequestContext, next: Adjournment) -> Details {
    let group = req.group()?;
    let id = meetings::adjourn(req.services(), group, req.id()?, next).await?;
    Ok(meetings::show(req.services(), group, id).await?)
}

async fn show_record(req: &RequestContext, (): ()) -> Result<RoomRecord, Refusal> {
    Ok(room::show(req.services(), req.group()?, req.id()?).await?)
}

async fn record(req: &RequestContext, change: RecordChange) -> Result<RoomRecord, Refusal> {
    room::record(req.services(), req.group()?, req.id()?, change).await?;
    show_record(req, ()).await
}

async fn add_question(req: &RequestContext, question: Question) -> Result<RoomRecord, Refusal> {
    room::add_question(req.services(), req.group()?, req.id()?, question).await?;
    show_record(req, ()).await
}

async fn withdraw_question(req: &RequestContext, item: ItemKey) -> Result<RoomRecord, Refusal> {
    room::withdraw(req.services(), req.group()?, req.id()?, &item.key).await?;
    show_record(req, ()).await
}

async fn nominate(
    req: &RequestContext,
    mut nomination: RoomNomination,
) -> Result<RoomRecord, Refusal> {
    if let Some(invitee) = &mut nomination.invitee {
        invitee.email = invitee.email.as_deref().map(read_email).transpose()?;
    }
    invitations::nominate(req.services(), req.group()?, req.id()?, nomination).await?;
    show_record(req, ()).await
}

async fn set_aside(req: &RequestContext, item: ItemKey) -> Result<RoomRecord, Refusal> {
    room::set_aside(req.services(), req.group()?, req.id()?, &item.key).await?;
    show_record(req, ()).await
}
