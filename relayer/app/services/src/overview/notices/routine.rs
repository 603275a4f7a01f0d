//! Finds the few members whom ballots, delegations, income and new members concern.
//!
//! No notice may depend on the tally of an open proposal, or on another person's ballot. A notice that income or a new
//! member can start for somebody else must note that its reader has [duties](super::duties).

use std::collections::BTreeSet;

use folkmoot_journal::{Group, RoutineChanges};
use folkmoot_rules::SeatId;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::plain_income;

/// In a smaller group, a new member changes who takes turns, and who can act as a second member.
const MIN_VOTERS: u64 = 3;

pub(super) struct Concerned {
    pub(super) seats: BTreeSet<SeatId>,
    pub(super) includes_duties: bool,
    /// Whether a member who hasn't signed in may be due a letter.
    pub(super) includes_list: bool,
}

/// Returns `None` if anybody's notices may differ between two states of a group.
pub(super) async fn concerned(
    cx: Context<'_>,
    before: &Group,
    group: &Group,
) -> Result<Option<Concerned>, Error> {
    let changes = group.routine_changes_since(before);
    let Some(changes) = changes.filter(|changes| *changes != RoutineChanges::default()) else {
        return Ok(None);
    };
    let has_newcomers = !changes.newcomers.is_empty();
    // A small group's recovery needs the approval of all its members.
    let is_recovering = group.state.seats.recovering().next().is_some();
    if has_newcomers && (before.state.about.group.core_seats < MIN_VOTERS || is_recovering) {
        return Ok(None);
    }
    let mut concerned = Concerned {
        seats: changes.voters,
        includes_duties: has_newcomers || !changes.entries.is_empty(),
        includes_list: false,
    };
    concerned.seats.extend(changes.delegations);
    concerned.seats.extend(changes.newcomers);
    if !changes.entries.is_empty() {
        let income = plain_income::since(cx, before, group, &changes.entries);
        let Some(income) = Box::pin(income).await? else {
            return Ok(None);
        };
        concerned.seats.extend(income.accounts);
        concerned.includes_list = income.has_discards;
    }
    // A partner's seat stands for all its members, and the other partners' members are told whom a decision waits for.
    let mut partners = group.state.seats.of_groups();
    let has_partner = partners.any(|partner| concerned.seats.contains(&partner.seat));
    Ok((!has_partner).then_some(concerned))
}
