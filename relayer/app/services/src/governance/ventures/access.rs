//! Who may read a plan, and who may act for a group in it.

use folkmoot_journal::Group;
use folkmoot_rules::Seconds;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::{Membership, all_memberships};
use crate::base::permissions::Operation;
use crate::links::ventures::plan::{INVITER, Plan};
use crate::links::ventures::store;

/// How long after its deadline a plan still counts as current.
const AFTERMATH: Seconds = Seconds::days(14);

/// Refuses a caller who may not change or cancel a plan.
pub(super) fn require_inviter(cx: Context<'_>, plan: &Plan) -> Result<(), Error> {
    let operation = match plan.oversight {
        Some(_) => Operation::PlanOversight,
        None => Operation::PlanVenture,
    };
    require_in_inviter(cx, plan, operation)
}

pub(super) fn require_in_inviter(
    cx: Context<'_>,
    plan: &Plan,
    operation: Operation,
) -> Result<(), Error> {
    if !acts_for_inviter(cx, plan) {
        return Err(Error::forbidden("delegate-only"));
    }
    let inviter = cx.model.group(plan.inviter());
    if plan.original.is_none() && inviter.is_some_and(|group| cx.may(group, operation)) {
        Ok(())
    } else {
        Err(Error::forbidden("plan-inviter-only"))
    }
}

/// False if the plan passes on the vote of a delegate other than the caller.
fn acts_for_inviter(cx: Context<'_>, plan: &Plan) -> bool {
    plan.delegate().is_none_or(|delegate| {
        let federation = cx.chain.group(plan.inviter());
        federation.is_some_and(|group| cx.member_of(group).is_ok_and(|own| own.seat == delegate))
    })
}

/// A delegate's plan has the co-op's own dues, so the other co-ops can't read it.
fn is_party(cx: Context<'_>, plan: &Plan, group: &Group) -> bool {
    let number = plan.number_of(group.address());
    number.is_some_and(|number| number != INVITER || acts_for_inviter(cx, plan))
}

/// Returns the groups in which the caller's role allows an operation, nearest first.
fn groups_for(cx: Context<'_>, operation: Operation) -> Vec<&Group> {
    let all = all_memberships(cx.model, cx.caller.wallet().unwrap_or_default());
    let groups = all.iter().map(Membership::group);
    groups
        .filter(|group| cx.require_role(group, operation).is_ok())
        .collect()
}

/// Returns the groups for which the caller can start a venture or answer a link, nearest first.
pub fn own_groups(cx: Context<'_>) -> Vec<&Group> {
    let mut groups = groups_for(cx, Operation::AgreeToPlan);
    // A joint group's plans are made on its own site.
    groups.retain(|group| group.remote().is_none());
    groups
}

/// Returns the joint groups on other sites for which the caller can answer a link.
pub fn groups_elsewhere(cx: Context<'_>) -> Vec<&Group> {
    let mut groups = groups_for(cx, Operation::AgreeToPlan);
    groups.retain(|group| takes_forwarded_answers(group));
    groups
}

/// An answer crosses only one link.
pub(super) fn takes_forwarded_answers(group: &Group) -> bool {
    let remote = group.remote();
    remote.is_some_and(|remote| remote.proxy == group.address())
}

/// Returns the numbers of the partners for which the caller can act.
pub fn own_numbers(cx: Context<'_>, plan: &Plan) -> Vec<usize> {
    let groups = match plan.forwarded() {
        Some(_) => groups_elsewhere(cx),
        None => own_groups(cx),
    };
    groups
        .into_iter()
        .filter_map(|group| plan.number_of(group.address()))
        .filter(|number| *number != INVITER || acts_for_inviter(cx, plan))
        .collect()
}

/// Returns a plan to a member of the inviting group, or of a group that has answered.
pub async fn plan(cx: Context<'_>, id: &str) -> Result<Plan, Error> {
    cx.wallet()?;
    let plan = store::by_id(cx.db, id).await?;
    let plan = plan.ok_or_else(|| Error::missing("plan-unknown"))?;
    if !groups_for(cx, Operation::ReadPlans)
        .into_iter()
        .any(|group| is_party(cx, &plan, group))
    {
        return Err(Error::members_only());
    }
    Ok(plan)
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
    cx.wallet()?;
    let mut plans = Vec::new();
    for group in groups_for(cx, Operation::ReadPlans) {
        let stored = store::of_group(cx.db, group.address(), since).await?;
        plans.extend(stored.into_iter().filter(|plan| is_party(cx, plan, group)));
    }
    plans.sort_by_cached_key(|plan| (std::cmp::Reverse(plan.created_at), plan.id.clone()));
    plans.dedup();
    Ok(plans)
}
