//! The REST routes that form a joint venture, or start oversight.

use std::sync::Arc;

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_protocol::site_api::Done;
use folkmoot_protocol::site_api::ventures::{
    self as routes, NewOversight, NewPartner, NewVenture, PartnerInvitation, PartnerLinkChange,
    PartnerSecret, VenturePlan, VenturePlans, VentureProposal, VentureProposalRequest,
};
use folkmoot_services::preflight::Mode;
use folkmoot_services::ventures::{self, Issued, Plan};

use super::operation::{Operation, operation};
use super::prepare::prepare_in;
use crate::error::Refusal;
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(routes::LIST, list),
        operation!(routes::START, start),
        operation!(routes::INVITE, invite),
        operation!(routes::START_OVERSIGHT, start_oversight),
        operation!(routes::READ_LINK, read_link),
        operation!(routes::ACCEPT, accept),
        operation!(routes::CHANGE_LINK, change_link),
        operation!(routes::CANCEL, cancel),
        operation!(routes::PROPOSE, propose),
    ]
}

/// Uses the latest model, because the request may have created the venture.
fn report(req: &RequestContext, plan: &Plan) -> VenturePlan {
    let chain = Arc::clone(&req.site.model.borrow());
    ventures::report(&req.words, &chain, plan)
}

fn report_links(req: &RequestContext, Issued { plan, links }: Issued) -> VenturePlan {
    VenturePlan {
        links,
        ..report(req, &plan)
    }
}

async fn list(req: &RequestContext, (): ()) -> Result<VenturePlans, Refusal> {
    let plans = ventures::plans(req.services()).await?;
    let groups = ventures::own_groups(req.services()).into_iter();
    let denoms =
        groups.filter_map(|group| Some((group.address().to_owned(), req.books_denom(group)?)));
    Ok(VenturePlans {
        plans: plans.iter().map(|plan| report(req, plan)).collect(),
        denoms: denoms.collect(),
    })
}

async fn start(req: &RequestContext, terms: NewVenture) -> Result<VenturePlan, Refusal> {
    let issued = ventures::start(req.services(), &*req.site, req.group()?, terms, None).await?;
    Ok(report_links(req, issued))
}

async fn invite(req: &RequestContext, partner: NewPartner) -> Result<VenturePlan, Refusal> {
    let issued = ventures::invite(req.services(), &*req.site, req.group()?, partner, None).await?;
    Ok(report_links(req, issued))
}

async fn start_oversight(
    req: &RequestContext,
    terms: NewOversight,
) -> Result<VenturePlan, Refusal> {
    let group = req.group()?;
    let issued = ventures::start_oversight(req.services(), &*req.site, group, terms, None).await?;
    Ok(report_links(req, issued))
}

async fn read_link(
    req: &RequestContext,
    link: PartnerSecret,
) -> Result<PartnerInvitation, Refusal> {
    let invitation = ventures::invitation(req.services(), &link.secret).await?;
    let plan = &invitation.plan;
    let VenturePlan { name, terms, .. } = report(req, plan);
    Ok(PartnerInvitation {
        name,
        inviter: plan.inviter().to_owned(),
        site: None,
        terms,
        share: plan.share_of(invitation.number),
        expires: invitation.expires,
    })
}

async fn accept(req: &RequestContext, link: PartnerSecret) -> Result<VenturePlan, Refusal> {
    let plan = ventures::accept(req.services(), &*req.site, req.group()?, &link.secret).await?;
    Ok(report(req, &plan))
}

async fn change_link(
    req: &RequestContext,
    change: PartnerLinkChange,
) -> Result<VenturePlan, Refusal> {
    let issued =
        ventures::change_link(req.services(), &*req.site, req.segment("id"), change).await?;
    Ok(report_links(req, issued))
}

async fn cancel(req: &RequestContext, _: Done) -> Result<VenturePlan, Refusal> {
    let plan = ventures::cancel(req.services(), req.segment("id")).await?;
    Ok(report(req, &plan))
}

async fn propose(
    req: &RequestContext,
    request: VentureProposalRequest,
) -> Result<VentureProposal, Refusal> {
    let cx = req.services();
    let group = req.group()?;
    let spec = ventures::proposal(
        cx,
        &*req.site,
        group,
        req.segment("id"),
        request.representative,
    )
    .await?;
    let act = ExecuteMsg::Propose { proposal: spec };
    let prepared = prepare_in(req, group.address(), act, Mode::Store).await?;
    Ok(VentureProposal {
        group: prepared.group,
        message: prepared.act,
    })
}
