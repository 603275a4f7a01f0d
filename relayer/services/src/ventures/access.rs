//! Who may read a plan, and who may act for a group in it.

use folkmoot_journal::Group;
use folkmoot_rules::Seconds;

use super::plan::Plan;
use super::store;
use crate::context::Context;
use crate::error::Error;
use crate::membership::{Membership, all_memberships, memberships};

/// How long after its deadline a plan still counts as current.
const AFTERMATH: Seconds = Seconds::days(14);

/// Refuses a caller who has no vote in the group, or in one of its partners.
pub(super) fn require_voter(cx: Context<'_>, group: &str) -> Result<(), Error> {
    let found = memberships(cx.model, cx.wallet()?, group);
    if found.is_empty() {
        return Err(Error::members_only());
    }
    cx.require_active(group)?;
    match found
        .iter()
        .any(|membership| membership.seat.standing.is_core())
    {
        true => Ok(()),
        false => Err(Error::forbidden("plan-voters-only")),
    }
}

pub(super) fn require_inviter(cx: Context<'_>, plan: &Plan) -> Result<(), Error> {
    let is_inviter = plan.original.is_none() && require_voter(cx, plan.inviter()).is_ok();
    match is_inviter {
        true => Ok(()),
        false => Err(Error::forbidden("plan-inviter-only")),
    }
}

/// Returns the groups for which the caller can start a venture or answer a link, nearest first.
pub fn own_groups(cx: Context<'_>) -> Vec<&Group> {
    let all = all_memberships(cx.model, cx.caller.wallet().unwrap_or_default());
    let voting = all
        .iter()
        .filter(|membership| membership.seat.standing.is_core());
    let groups = voting.map(Membership::group);
    // A joint group's plans are made on its own site.
    groups.filter(|group| group.remote().is_none()).collect()
}

/// Returns the numbers of the partners for which the caller can act.
pub fn own_numbers(cx: Context<'_>, plan: &Plan) -> Vec<usize> {
    let groups = own_groups(cx).into_iter();
    groups
        .filter_map(|group| plan.number_of(group.address()))
        .collect()
}

/// Returns a plan to a member of the inviting group, or of a group that has answered.
pub async fn plan(cx: Context<'_>, id: &str) -> Result<Plan, Error> {
    let own = all_memberships(cx.model, cx.wallet()?);
    let plan = store::by_id(cx.db, id).await?;
    let plan = plan.ok_or_else(|| Error::missing("plan-unknown"))?;
    let is_party =
        |membership: &Membership<'_>| plan.number_of(membership.group().address()).is_some();
    match own.iter().any(is_party) {
        true => Ok(plan),
        false => Err(Error::members_only()),
    }
}

/// Returns all plans of the caller's groups, newest first.
pub async fn plans(cx: Context<'_>) -> Result<Vec<Plan>, Error> {
    plans_since(cx, 0).await
}

/// Like [`plans`], without those whose deadline is long past.
pub async fn current_plans(cx: Context<'_>) -> Result<Vec<Plan>, Error> {
    plans_since(cx, cx.now().saturating_sub(AFTERMATH.0)).await
}

async fn plans_since(cx: Context<'_>, since: u64) -> Result<Vec<Plan>, Error> {
    let mut plans = Vec::new();
    for membership in all_memberships(cx.model, cx.wallet()?) {
        plans.extend(store::of_group(cx.db, membership.group().address(), since).await?);
    }
    plans.sort_by_cached_key(|plan| (std::cmp::Reverse(plan.created_at), plan.id.clone()));
    plans.dedup();
    Ok(plans)
}
