//! A new group's officers, drafts and checklist.

use folkmoot_protocol::site_api::Done;
use folkmoot_services::books::opening::{self, Opening, OpeningChanges};
use folkmoot_services::founding::routes::{self, EnteredOpening};
use folkmoot_services::founding::{
    self, Checklist, FirstOfficers, NewJoiningDates, OfficerConfirmation,
};
use folkmoot_services::preflight::routes::PreparedAct;

use super::operation::{Operation, operation};
use super::prepare::{mode, prepare_in, prepare_with_records};
use crate::error::Refusal;
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(routes::OFFICERS, officers),
        operation!(routes::CONFIRM, confirm),
        operation!(routes::CHECKLIST, checklist),
        operation!(routes::SET_JOINING_DATES, set_joining_dates),
        operation!(routes::OPENING, drafts),
        operation!(routes::ENTER_OPENING, enter),
        operation!(routes::DISCARD_OPENING, discard),
    ]
}

async fn officers(req: &RequestContext, (): ()) -> Result<FirstOfficers, Refusal> {
    Ok(founding::first_officers(req.services(), req.group()?).await?)
}

async fn confirm(req: &RequestContext, input: OfficerConfirmation) -> Result<PreparedAct, Refusal> {
    let group = req.group()?;
    let message = founding::confirm_officers(req.services(), group, &input.members)?;
    prepare_in(req, group.address(), message.into(), mode(input.dry_run)).await
}

async fn checklist(req: &RequestContext, (): ()) -> Result<Checklist, Refusal> {
    Ok(founding::checklist(req.services(), req.group()?).await?)
}

async fn set_joining_dates(req: &RequestContext, input: NewJoiningDates) -> Result<Done, Refusal> {
    founding::set_joining_dates(req.services(), req.group()?, input.dates).await?;
    Ok(Done {})
}

async fn drafts(req: &RequestContext, (): ()) -> Result<Opening, Refusal> {
    Ok(opening::show(req.services(), req.group()?).await?)
}

async fn enter(req: &RequestContext, changes: OpeningChanges) -> Result<EnteredOpening, Refusal> {
    let balance = match opening::enter(req.services(), req.group()?, changes).await? {
        Some(draft) => {
            Some(prepare_with_records(req, &draft.order.group, draft.order.message).await?)
        }
        None => None,
    };
    Ok(EnteredOpening { balance })
}

async fn discard(req: &RequestContext, _: Done) -> Result<Done, Refusal> {
    opening::discard(req.services(), req.group()?).await?;
    Ok(Done {})
}
