//! The part of the member's own site.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_protocol::site_api::ventures::{PartnerState, PlanStage};

use super::items::{self, KEY, MAX_ANSWERS, Report};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::secret::random_token;
use crate::governance::ventures::access;
use crate::governance::ventures::pairing::site::links_of;
use crate::governance::ventures::pairing::wire::{MAX_PERIOD, Offer};
use crate::governance::ventures::pairing::{invited, inviting};
use crate::links::ventures::plan::{Forwarded, INVITER, Plan};
use crate::links::ventures::store;

/// Leaves out the link's expiry, which each site limits by its own clock.
pub(super) fn hash_of_terms(plan: &Plan, number: usize) -> String {
    let offer = Offer {
        expires: 0,
        ..inviting::offer(plan, number)
    };
    offer.hash()
}

/// Returns the copy of the plan and the joint group's number in it, if a group of the caller's has answered this link.
pub async fn find(cx: Context<'_>, secret: &str) -> Result<Option<(Plan, usize)>, Error> {
    let path = format!("/partner/{secret}");
    for joint in access::groups_elsewhere(cx) {
        for plan in items::open_plans(cx.db, joint.address(), cx.now()).await? {
            if plan
                .forwarded()
                .is_some_and(|forwarded| forwarded.link.ends_with(&path))
            {
                return Ok(plan.number_of(joint.address()).map(|number| (plan, number)));
            }
        }
    }
    Ok(None)
}

/// Stores a copy of the plan, which the link then passes on as an answer. `origin` is this site's address.
pub async fn forward(
    cx: Context<'_>,
    origin: &str,
    joint: &Group,
    secret: &str,
    plan: &Plan,
    number: usize,
) -> Result<Plan, Error> {
    let links = links_of(cx)?;
    if items::open_plans(cx.db, joint.address(), cx.now())
        .await?
        .len()
        >= MAX_ANSWERS
    {
        let detail = detail!("too-many-answers", limit = MAX_ANSWERS);
        return Err(Error::new(429, "plan-quota").because(detail));
    }
    let site = plan.remote(INVITER).map_or(origin, |remote| &remote.site);
    let status = inviting::status(cx.chain, origin, plan);
    let mut copy = invited::copy(cx, site, &inviting::offer(plan, number), &status);
    copy.id = random_token();
    if let Some(partner) = copy.partners.get_mut(number) {
        partner.group = Some(joint.address().to_owned());
        partner.answered_at = Some(cx.now());
    }
    if let Some(original) = &mut copy.original {
        original.forwarded = Some(Box::new(Forwarded {
            link: format!("{site}/partner/{secret}"),
            terms: hash_of_terms(plan, number),
            state: PartnerState::Waiting,
            actions: Vec::new(),
            fingerprint: None,
            refusal: None,
        }));
    }
    store::save(cx.db, None, &copy).await?;
    links.wake(joint.address());
    Ok(copy)
}

/// Copies the reports of a joint group's site into the plans.
pub(super) async fn read_reports(cx: Context<'_>, proxy: &str) -> Result<(), Error> {
    for before in items::open_plans(cx.db, proxy, cx.now()).await? {
        let mut received = items::received(cx.db, proxy).await?.into_iter();
        let own = received.find(|(key, _)| key.strip_prefix(KEY) == Some(before.id.as_str()));
        let plan = own.and_then(|(_, answer)| with_report(cx, before.clone(), answer.report?));
        if let Some(plan) = plan.filter(|plan| *plan != before) {
            store::save(cx.db, Some(&before), &plan).await?;
        }
    }
    Ok(())
}

/// This site gives the proposal its title and text, so the other site must add no payment besides the agreed share.
pub fn fit_terms(actions: &[Action], share: Option<&Coin>) -> bool {
    let mut unpaid = share;
    actions.iter().all(|action| match action {
        Action::PayShare { amount, .. } => unpaid.take() == Some(amount),
        Action::Join { .. } | Action::ChangeRules { .. } | Action::AmendCharter { .. } => true,
        _ => false,
    })
}

/// Returns `None` for an invalid report.
fn with_report(cx: Context<'_>, mut plan: Plan, report: Report) -> Option<Plan> {
    let site = plan.remote(INVITER)?.site.clone();
    let share = plan.share_of(plan.original.as_ref()?.number);
    let original = plan.original.as_mut()?;
    let forwarded = original.forwarded.as_mut()?;
    match report {
        Report::Answered { status, .. } if !status.is_valid() => return None,
        Report::Answered { actions, .. } if !fit_terms(&actions, share.as_ref()) => return None,
        Report::Answered {
            status,
            actions,
            fingerprint,
        } => {
            forwarded.state = status.partners.get(original.number)?.state;
            forwarded.actions = actions;
            forwarded.fingerprint = fingerprint;
            plan.deadline = status.deadline.min(MAX_PERIOD.after(plan.created_at));
            invited::update(cx, &mut plan, &site, &status);
        }
        Report::Refused(code) => {
            forwarded.refusal = Some(code);
            original.stage = PlanStage::CalledOff;
            original.since = cx.now();
        }
    }
    Some(plan)
}
