//! Who can appeal to the members against an office's decision about membership, and until when.

use folkmoot_api::action::Action;
use folkmoot_api::msg::SeatView;
use folkmoot_api::special_rules::Topic;
use folkmoot_journal::Proposal;
use folkmoot_rules::{SeatId, Status};

/// Returns the Unix time until which a decision can be appealed, unless somebody already has.
pub fn open_until(decision: &Proposal) -> Option<u64> {
    let applied = decision.applied_rule()?;
    let is_open = applied.waits && applied.appeal.is_none() && !applied.is_outdated;
    match decision.view.status {
        Status::Delayed { until } if is_open => Some(until),
        _ => None,
    }
}

/// Returns whether a decision suspends or expels this member, or `None` if it does neither.
pub fn against(decision: &Proposal, member: SeatId) -> Option<&'static Topic> {
    let is_about_member = |action: &&Action| matches!(action, Action::RemoveSeat { seat } | Action::ChangeSeat { seat, .. } if *seat == member);
    let actions = decision.content.actions.iter().filter(is_about_member);
    actions
        .filter_map(Topic::of)
        .find(|topic| **topic != Topic::Admit)
}

/// A member without a vote can appeal only in their own case.
pub fn may_appeal(decision: &Proposal, member: &SeatView) -> bool {
    open_until(decision).is_some()
        && (member.standing.is_core() || against(decision, member.seat).is_some())
}
