//! The REST routes that form a joint venture, or start oversight.

use std::sync::Arc;
use std::time::Duration;

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_protocol::site_api::Done;
use folkmoot_protocol::site_api::ventures::{
    self as routes, ForeignLink, NewOversight, NewPartner, NewVenture, PartnerInvitation,
    PartnerLinkChange, PartnerSecret, PartnerSite, VenturePlan, VenturePlans, VentureProposal,
    VentureProposalRequest,
};
use folkmoot_services::preflight::Mode;
use folkmoot_services::ventures::{self, INVITER, Issued, Plan, SignedNote};
use tokio::time::sleep;

use super::operation::{Operation, operation};
use super::prepare::prepare_in;
use crate::commons::start::add_to_joining;
use crate::error::Refusal;
use crate::request::RequestContext;

const READ_INTERVAL: Duration = Duration::from_millis(250);
const MAX_READS: usize = 20;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(routes::LIST, list),
        operation!(routes::START, start),
        operation!(routes::INVITE, invite),
        operation!(routes::START_OVERSIGHT, start_oversight),
        operation!(routes::READ_LINK, read_link),
        operation!(routes::OPEN_LINK, open_link),
        operation!(routes::NAME_SITE, name_site),
        operation!(ventures::EXCHANGE, exchange),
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

pub(super) fn report_links(req: &RequestContext, Issued { plan, links }: Issued) -> VenturePlan {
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
    let remote = plan.remote(INVITER);
    Ok(PartnerInvitation {
        name,
        inviter: remote
            .map_or(plan.inviter(), |remote| &remote.name)
            .to_owned(),
        site: remote.map(|remote| remote.site.clone()),
        terms,
        share: plan.share_of(invitation.number),
        expires: invitation.expires,
    })
}

async fn open_link(req: &RequestContext, link: ForeignLink) -> Result<PartnerInvitation, Refusal> {
    let secret = ventures::open_link(req.services(), &*req.site, &link.link).await?;
    // If the inviting site can't be reached, it calls this one in a moment.
    for _ in 0..MAX_READS {
        match ventures::invitation(req.services(), &secret).await {
            Err(error) if error.code == "pairing-waiting" => sleep(READ_INTERVAL).await,
            _ => break,
        }
    }
    read_link(req, PartnerSecret { secret }).await
}

async fn name_site(req: &RequestContext, site: PartnerSite) -> Result<VenturePlan, Refusal> {
    let plan = ventures::name_site(req.services(), &*req.site, req.segment("id"), site).await?;
    Ok(report(req, &plan))
}

async fn exchange(req: &RequestContext, note: SignedNote) -> Result<SignedNote, Refusal> {
    Ok(ventures::respond(req.services(), &*req.site, note).await?)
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
    let mut spec = ventures::proposal(
        cx,
        &*req.site,
        group,
        req.segment("id"),
        request.representative,
    )
    .await?;
    let plan = ventures::plan(cx, req.segment("id")).await?;
    let chosen = (request.voter.unwrap_or_default(), request.representative);
    folkmoot_services::federation::voters::add_to_joining(cx, &plan, group, chosen, &mut spec)?;
    add_to_joining(req, group, &plan, request.representative, &mut spec).await?;
    let act = ExecuteMsg::Propose { proposal: spec };
    let prepared = prepare_in(req, group.address(), act, Mode::Store).await?;
    Ok(VentureProposal {
        group: prepared.group,
        message: prepared.act,
    })
}
