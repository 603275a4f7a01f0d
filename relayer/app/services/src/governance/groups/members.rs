//! Lists a group's members.

use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::overview::readable;
use super::types::{GroupMember, MemberQuery};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};

pub fn members(
    cx: Context<'_>,
    address: &str,
    query: MemberQuery,
) -> Result<Paged<GroupMember>, Error> {
    let group = readable(cx, address)?;
    let page = PageRequest::<SeatId>::new(&PageQuery {
        cursor: query.cursor,
        limit: query.limit,
    })?;
    // Seats are numbered without gaps, and are never deleted.
    let first = page.after.unwrap_or_default().next();
    let seats = (first.0..=u32::MAX).map_while(|number| group.state.seats.get(SeatId(number)));
    let includes_former = query.former.unwrap_or_default();
    let wanted = seats.filter(|seat| includes_former || seat.left_at.is_none());
    let seats = page.take(wanted, |seat| seat.seat);
    Ok(seats.map(|seat| describe(group, seat, cx.now())))
}

fn describe(group: &Group, seat: &SeatView, now: u64) -> GroupMember {
    let roles = group.state.about.roles.iter().map(|role| &role.role.name);
    let held = roles.filter(|role| group.holders_of(role, now).contains(&seat.seat));
    GroupMember {
        seat: seat.seat,
        name: seat.name.clone(),
        holder: seat.holder.clone(),
        standing: seat.standing,
        weight: seat.weight,
        roles: held.cloned().collect(),
        since: seat.since,
        left_at: seat.left_at,
        link: seat.link,
    }
}
