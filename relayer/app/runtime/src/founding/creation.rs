//! Connects the founding service to the relayer's account and the mail server, for the wizard and the REST API.

use folkmoot_api::bylaws::Bylaws;
use folkmoot_founding::FOUNDING_WAIT;
use folkmoot_mail::confirmation::subscribe_founder;
use folkmoot_services::founding::{Permission, Sealed, Sponsor, authorize, links};
use folkmoot_services::subscriptions::devices;

use crate::error::Refusal;
use crate::request::RequestContext;

pub(crate) struct Created {
    pub(crate) address: String,
    /// Whether the founder was mailed a link to confirm their address. `None` if no such mail was needed.
    pub(crate) confirmation_sent: Option<bool>,
}

pub(crate) async fn permission(
    req: &RequestContext,
    secret: Option<&str>,
) -> Result<Permission, Refusal> {
    Ok(authorize(req.services(), &req.site.founders(), secret).await?)
}

pub(crate) async fn sponsor(req: &RequestContext) -> Result<Sponsor, Refusal> {
    let (account, code) = req.site.intake.founder().await?;
    Ok(Sponsor { account, code })
}

/// Whether a code is this release's group contract.
pub(super) async fn is_current_code(req: &RequestContext, code: u64) -> Result<bool, Refusal> {
    match req.site.intake.is_current_code(code).await {
        // An embedding program's intake may not know.
        Err(refusal) if !refusal.status.is_server_error() => Ok(false),
        answer => answer,
    }
}

/// Creates the group, unless an earlier request has.
pub(crate) async fn create(
    req: &RequestContext,
    sealed: &Sealed,
    permission: &Permission,
) -> Result<Created, Refusal> {
    let mut created = Created {
        address: sealed.planned.address()?,
        confirmation_sent: None,
    };
    let address = &created.address;
    // Storing the register again would restore names that members have erased.
    if req.chain.group(address).is_some() {
        return Ok(created);
    }
    let bylaws = bylaws(req, sealed).await?;
    sealed.store(req.services(), permission).await?;
    if let Err(refusal) = instantiate(req, sealed, bylaws).await {
        // After a server error, the transaction may still reach a block.
        if !refusal.status.is_server_error() && is_absent(req, address).await {
            links::release(&req.site.db, address).await?;
        }
        return Err(refusal);
    }
    req.site.model_with(address).await;
    if let Some((wallet, email)) = req.signed_in().zip(sealed.founder_email.as_ref()) {
        // The group exists either way, and the founder can subscribe later.
        drop(devices::take_over(req.services()).await);
        let sent = subscribe_founder(&*req.site, wallet, email, address, &req.words).await;
        created.confirmation_sent = match sent {
            Ok(is_sent) => is_sent.then_some(true),
            Err(_) => Some(false),
        };
    }
    Ok(created)
}

/// Asks the node, because a concurrent request may have created the group a moment ago.
async fn is_absent(req: &RequestContext, address: &str) -> bool {
    match req.site.intake.chain() {
        Some(client) => matches!(client.contract_info(address).await, Ok(None)),
        None => false,
    }
}

async fn instantiate(
    req: &RequestContext,
    sealed: &Sealed,
    bylaws: Option<Bylaws>,
) -> Result<(), Refusal> {
    let intake = &req.site.intake;
    let founding = &sealed.planned.founding;
    let wait_until = FOUNDING_WAIT.after(req.now());
    if let Some(set_up) = sealed.set_up() {
        // A federation waits for its voters instead, so that groups can link to it at once.
        let wait_until = if set_up.voters.is_some() {
            req.now()
        } else {
            wait_until
        };
        let invitations = sealed.invitations().zip(Some(wait_until));
        return intake
            .found_with_set_up(founding, invitations, bylaws.as_ref(), set_up.clone())
            .await;
    }
    match (bylaws, sealed.invitations()) {
        (Some(bylaws), batch) => {
            intake
                .found_with_bylaws(founding, &bylaws, batch.zip(Some(wait_until)))
                .await
        }
        (None, Some(batch)) => {
            intake
                .found_with_invitations(founding, batch, wait_until)
                .await
        }
        (None, None) => intake.found(founding).await,
    }
}

/// A chain may forbid deploying the ballot box. The group then starts without bylaws, which its rules page says.
async fn bylaws(req: &RequestContext, sealed: &Sealed) -> Result<Option<Bylaws>, Refusal> {
    let Some(bylaws) = sealed.bylaws.clone() else {
        return Ok(None);
    };
    match req.site.intake.ballot_box().await {
        Ok(ballot_box) => Ok(Some(Bylaws {
            ballot_box,
            ..bylaws
        })),
        Err(refusal) if refusal.status.is_server_error() => Err(refusal),
        Err(refusal) => {
            tracing::warn!(
                reason = refusal.detail.as_str(),
                "a new group has no bylaws: the ballot box couldn't be deployed"
            );
            Ok(None)
        }
    }
}
