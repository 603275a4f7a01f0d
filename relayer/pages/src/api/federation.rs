//! A federation's co-ops, delegates and officers.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_protocol::site_api::Done;
use folkmoot_protocol::site_api::ventures::VenturePlan;
use folkmoot_services::federation::routes::{self, FederationChange, MemberCoop, NewDelegate};
use folkmoot_services::paging::{PageQuery, PageRequest, Paged};
use folkmoot_services::preflight::Mode;
use folkmoot_services::preflight::routes::PreparedAct;
use folkmoot_services::{federation, ventures};

use super::founding::read_email;
use super::operation::{Operation, operation};
use super::prepare::prepare_in;
use super::ventures::report_links;
use crate::error::Refusal;
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(routes::COOPS, list),
        operation!(routes::PROPOSE, propose),
        operation!(routes::PASS_VOTE, pass_vote),
        operation!(routes::OFFER, offer),
    ]
}

async fn list(req: &RequestContext, query: PageQuery) -> Result<Paged<MemberCoop>, Refusal> {
    let mut coops = federation::list(req.services(), req.group()?).await?;
    let page = PageRequest::<u32>::new(&query)?;
    coops.retain(|coop| Some(coop.account.0) > page.after);
    Ok(page.take(coops, |coop| coop.account.0))
}

async fn propose(
    req: &RequestContext,
    mut change: FederationChange,
) -> Result<PreparedAct, Refusal> {
    if let FederationChange::InviteDelegate(NewDelegate { email, .. })
    | FederationChange::InviteOfficer { email, .. } = &mut change
    {
        *email = email.as_deref().map(read_email).transpose()?;
    }
    let group = req.group()?;
    let proposal = federation::proposal(req.services(), group, change).await?;
    prepare_in(
        req,
        group.address(),
        ExecuteMsg::Propose { proposal },
        Mode::Store,
    )
    .await
}

async fn pass_vote(req: &RequestContext, _: Done) -> Result<VenturePlan, Refusal> {
    let issued = ventures::pass_vote(req.services(), &*req.site, req.group()?, None).await?;
    Ok(report_links(req, issued))
}

async fn offer(req: &RequestContext, _: Done) -> Result<PreparedAct, Refusal> {
    let group = req.group()?;
    let plan = ventures::plan(req.services(), req.segment("id")).await?;
    let seat = ventures::seat_offer(req.services(), group, &plan)?;
    let seat = seat.ok_or_else(|| Refusal::conflict("plan-needs-proposal"))?;
    prepare_in(
        req,
        group.address(),
        ExecuteMsg::OfferSeat(seat),
        Mode::Store,
    )
    .await
}
