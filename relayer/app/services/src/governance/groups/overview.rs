//! Lists the caller's groups, and describes one group.

use folkmoot_journal::Group;

use super::types::{GroupDetails, OwnGroup};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::{all_memberships, joint_groups_of};
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::register::Privacy;
use crate::governance::ventures::silence;

/// Returns the groups that the caller belongs to, directly or through a partner, by address.
pub fn own(cx: Context<'_>, query: &PageQuery) -> Result<Paged<OwnGroup>, Error> {
    let page = PageRequest::<String>::new(query)?;
    let mut memberships = all_memberships(cx.model, cx.wallet()?);
    memberships.sort_by_key(|membership| membership.group().address());
    let groups = memberships.iter().map(|membership| OwnGroup {
        address: membership.group().address().to_owned(),
        name: membership.group().name().to_owned(),
        home: membership.home.address().to_owned(),
        seat: membership.seat.seat,
    });
    let covered = groups.filter(|group| cx.caller.covers(&group.address));
    let rest = covered.filter(|group| Some(&group.address) > page.after.as_ref());
    Ok(page.take(rest, |group| group.address.clone()))
}

pub fn details(cx: Context<'_>, address: &str) -> Result<GroupDetails, Error> {
    let group = readable(cx, address)?;
    let about = &group.state.about;
    let privacy = cx.profile(group).privacy;
    let sums = group.state.treasury.sums.iter();
    let joint_groups = joint_groups_of(cx.chain, group).map(|joint| joint.address().to_owned());
    Ok(GroupDetails {
        address: address.to_owned(),
        name: group.name().to_owned(),
        hides_names: privacy.hides_names(),
        members_only: privacy == Privacy::Members,
        electorate: about.group.electorate,
        proposals: about.group.proposals,
        common_fund: sums.map(|sum| sum.common_fund.clone()).collect(),
        joint_groups: joint_groups.collect(),
        silent_partners: silence::partners(cx, group),
        charter: about.charter.charter.clone(),
    })
}

/// Returns a group whose pages the caller may read, unless they have a token for another.
pub(crate) fn readable<'a>(cx: Context<'a>, address: &str) -> Result<&'a Group, Error> {
    cx.require_covered(address)?;
    cx.group(address)
}
