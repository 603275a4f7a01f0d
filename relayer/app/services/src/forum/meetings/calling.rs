//! Applies a group's rule on who calls its meetings, and with what notice.

use folkmoot_api::special_rules::Calling;
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::filled_roles;
use crate::base::register::members::serving;

fn rule_of(group: &Group) -> Option<&Calling> {
    group.special_rules().calling.as_ref()
}

/// Whether the caller can call a meeting without a demand. Any member can while all the named roles are vacant.
pub fn may_call(cx: Context<'_>, group: &Group) -> bool {
    let Some(rule) = rule_of(group) else {
        return true;
    };
    let mut roles = filled_roles(group, cx.now());
    roles.retain(|role| rule.callers.contains(role));
    let callers: Vec<_> = roles
        .iter()
        .flat_map(|role| serving(cx, group, role))
        .collect();
    let own = cx.member_of(group);
    // A copy of another site's group knows only which roles are filled.
    let is_vacant = roles.is_empty() || (callers.is_empty() && group.remote().is_none());
    is_vacant || own.is_ok_and(|own| callers.contains(&own.seat))
}

/// Returns the caller's roles that have several places. Their holders can meet without the members' notice period.
pub fn own_boards<'g>(cx: Context<'_>, group: &'g Group) -> Vec<&'g str> {
    let Ok(own) = cx.member_of(group) else {
        return Vec::new();
    };
    let roles = group.state.about.roles.iter().map(|view| &view.role);
    roles
        .filter(|role| role.places > 1 && serving(cx, group, &role.name).contains(&own.seat))
        .map(|role| role.name.as_str())
        .collect()
}

/// Returns the earliest start of a meeting that is called now, in Unix seconds.
fn earliest_start(cx: Context<'_>, group: &Group) -> u64 {
    rule_of(group).map_or(cx.now(), |rule| Seconds(rule.notice).after(cx.now()))
}

pub(super) fn require_notice(cx: Context<'_>, group: &Group, at: u64) -> Result<(), Error> {
    let earliest = earliest_start(cx, group);
    if at >= earliest {
        return Ok(());
    }
    let earliest = cx.words.full_moment(earliest);
    let start = cx.words.full_moment(at);
    Err(Error::conflict("meeting-notice-too-short").because(detail!(
        "meeting-notice",
        earliest,
        start
    )))
}

/// Returns how many of today's voting members can demand a meeting, or `None` if the rules have no demands.
pub fn supporters_needed(group: &Group) -> Option<u32> {
    rule_of(group)?.needed_to_demand(group.state.about.group.electorate.seats)
}
