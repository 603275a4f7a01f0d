//! Answers the forwarded links on the joint group's site, and keeps both sites' records of them up to date.

use folkmoot_api::msg::LinkSide;
use folkmoot_journal::{Group, Proxy};
use folkmoot_protocol::links::Stage;
use folkmoot_protocol::site_api::ventures::PlanStage;

use super::answer::{hash_of_terms, read_reports};
use super::items::{self, Report, SharedAnswer};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::secret::id_of;
use crate::governance::ventures::host::Host;
use crate::governance::ventures::pairing::record::Pairing;
use crate::governance::ventures::pairing::site::{links_of, split_link};
use crate::governance::ventures::pairing::wire::Closure;
use crate::governance::ventures::pairing::{invited, inviting};
use crate::governance::ventures::progress::Progress;
use crate::governance::ventures::proposal::joining_actions;
use crate::governance::ventures::{creation, links};
use crate::links::ventures::plan::{INVITER, Plan};
use crate::links::ventures::store;

/// Takes the next step for each answer on one of a group's links. Returns true if it must be called again soon.
pub async fn advance_answers<H: Host>(
    cx: Context<'_>,
    host: &H,
    group: &Group,
    proxy: &Proxy,
) -> Result<bool, H::Error> {
    if proxy.side == LinkSide::Below {
        read_reports(cx, proxy.address()).await?;
    }
    if proxy.side != LinkSide::Above || proxy.stage != Stage::Linked {
        return Ok(false);
    }
    let mut has_work = false;
    for (key, mut answer) in items::received(cx.db, proxy.address()).await? {
        match &answer.report {
            Some(Report::Refused(_)) => continue,
            Some(Report::Answered { status, .. }) if status.is_final() => continue,
            _ => has_work = true,
        }
        let report = match open(cx, host, group, &answer).await {
            Ok((plan, number)) if plan.address_of(number).is_some() => {
                report(cx, host, group, plan, number).await?
            }
            Ok(_) => {
                let (_, secret) = split_link(&answer.link)?;
                links::answer(cx, host, group, &secret).await?;
                continue;
            }
            Err(error) if error.status >= 500 || error.code == "pairing-waiting" => continue,
            Err(error) => Report::Refused(error.code.to_owned()),
        };
        if answer.report.as_ref() != Some(&report) {
            answer.report = Some(report);
            items::update(cx.db, proxy.address(), &key, &answer).await?;
            links_of(cx)?.wake(proxy.address());
        }
    }
    Ok(has_work)
}

/// Returns a link's plan and the joint group's number, if the group has answered it or can do so.
async fn open(
    cx: Context<'_>,
    host: &impl Host,
    joint: &Group,
    answer: &SharedAnswer,
) -> Result<(Plan, usize), Error> {
    cx.require_active(joint.address())?;
    let (site, secret) = split_link(&answer.link)?;
    let hash = id_of(&secret);
    let is_own = site == host.origin() || store::by_link(cx.db, &hash).await?.is_some();
    if !is_own && Pairing::load(cx.db, &hash).await?.is_none() {
        invited::start_for(cx, joint.address(), site, &secret).await?;
    }
    let (plan, number) = links::find(cx, &secret).await?;
    if plan.oversight.is_some() || hash_of_terms(&plan, number) != answer.terms {
        return Err(Closure::Mismatch.into());
    }
    if plan.address_of(number) != Some(joint.address()) {
        links::invitation(cx, &secret).await?;
        links::check_partner(cx, &plan, joint)?;
    }
    Ok((plan, number))
}

async fn report<H: Host>(
    cx: Context<'_>,
    host: &H,
    joint: &Group,
    mut plan: Plan,
    number: usize,
) -> Result<Report, H::Error> {
    let progress = Progress::of(&plan, cx.chain);
    let mut actions = Vec::new();
    if progress.stage == PlanStage::Voting && progress.can_propose(number) {
        let chain = creation::ensure_venture(cx, host, &mut plan).await?;
        actions = joining_actions(cx, &chain, &plan, number, joint)?;
    }
    Ok(Report::Answered {
        status: Box::new(inviting::status(cx.chain, host.origin(), &plan)),
        actions,
        fingerprint: plan.fingerprint(INVITER),
    })
}
