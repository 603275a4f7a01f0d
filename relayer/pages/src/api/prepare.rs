//! Seals and checks an action for a program that will sign it.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_services::deciding::choices;
use folkmoot_services::preflight::Mode;
use folkmoot_services::preflight::routes::{
    ActToPrepare, GroupPrivacy, PREPARE, PRIVACY, PreparedAct,
};
use folkmoot_services::register::unsigned::Prepared;

use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::register::Privacy;
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![operation!(PREPARE, prepare), operation!(PRIVACY, privacy)]
}

async fn prepare(req: &RequestContext, input: ActToPrepare) -> Result<PreparedAct, Refusal> {
    prepare_in(req, req.segment("group"), input.act, mode(input.dry_run)).await
}

pub(super) const fn mode(dry_run: bool) -> Mode {
    if dry_run { Mode::DryRun } else { Mode::Store }
}

pub(super) async fn prepare_in(
    req: &RequestContext,
    group: &str,
    act: ExecuteMsg,
    mode: Mode,
) -> Result<PreparedAct, Refusal> {
    let wallet = req.wallet.as_ref().ok_or_else(Refusal::members_only)?;
    let group = req.group_at(group)?;
    let relayer = req.relayer();
    Ok(Box::pin(choices::prepare(
        req.services(),
        &relayer,
        group,
        wallet,
        act,
        mode,
    ))
    .await?)
}

/// Like [`prepare_in`], for an action whose records this request has just stored. After a refusal the caller never
/// learns their references, so they expire.
pub(super) async fn prepare_with_records(
    req: &RequestContext,
    group: &str,
    act: ExecuteMsg,
) -> Result<PreparedAct, Refusal> {
    let records = Prepared::of(req.services(), &act).await?;
    let prepared = prepare_in(req, group, act, Mode::Store).await;
    if prepared.is_err() {
        records.expire_at(&req.site.db, req.now()).await?;
    }
    prepared
}

async fn privacy(req: &RequestContext, (): ()) -> Result<GroupPrivacy, Refusal> {
    let (site, group) = (&req.site, req.segment("group"));
    // A command asks before it signs in, and may have created the group a moment ago.
    if req.chain.group(group).is_none() {
        site.catch_up().await;
    }
    let chain = site.model_with_levels().await?;
    if chain.group(group).is_none() {
        return Err(Refusal::missing("group-not-followed"));
    }
    let privacy = site.registers.privacy_of(&chain, group);
    Ok(GroupPrivacy {
        hides_names: privacy.hides_names(),
        hides_texts: privacy == Privacy::Members,
    })
}
