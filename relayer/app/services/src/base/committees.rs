//! A group's committees: the subgroups that it has founded, whose budgets stay in its bank account.

use folkmoot_api::books::is_booked;
use folkmoot_journal::{Group, Model};
use folkmoot_protocol::reader::Feature;

/// The most subgroups under one group that a site serves by itself, so that it can't use up the capacity for all others.
pub const MAX_SERVED: usize = 20;

/// Returns a group's committees that the model has, newest first.
pub fn of<'m>(model: &'m Model, parent: &'m Group) -> impl Iterator<Item = &'m Group> {
    let subgroups = parent.state.about.subgroups.iter().rev();
    subgroups.filter_map(|subgroup| model.group(&subgroup.group))
}

/// Returns the group that founded a committee.
pub fn parent_of<'m>(model: &'m Model, committee: &Group) -> Option<&'m Group> {
    model.group(&committee.state.about.group.founder)
}

/// Whether the end date has passed, or the last member with a vote has left.
pub fn has_ended(committee: &Group, now: u64) -> bool {
    let about = &committee.state.about;
    about.charter.charter.sunset.is_some_and(|end| end <= now) || about.group.core_seats == 0
}

/// A subgroup that keeps books of its own is paid like any other group instead.
pub fn can_be_topped_up(committee: &Group, now: u64) -> bool {
    let mut sums = committee.state.treasury.sums.iter();
    let has_own_books = committee.budget().is_none()
        && (committee.joint_books().is_some() || sums.any(|sum| is_booked(&sum.balance)));
    !has_ended(committee, now) && !has_own_books
}

/// Whether a group's contract can fund a new committee from a round, and ends such a budget with its round.
pub fn returns_budgets(group: &Group) -> bool {
    group.has(Feature::RoundBudgets)
}

/// Returns the end of the running round, in Unix seconds, if some of a committee's budget came from it.
pub fn round_end(parent: &Group, committee: &Group, now: u64) -> Option<u64> {
    let denom = &committee.budget()?.received.denom;
    let mut cycles = parent.state.treasury.cycles.iter();
    let round = cycles.rfind(|round| round.pool.denom == *denom && now < round.ends_at)?;
    let movements = parent.history.movements.iter().rev();
    let is_from_round = movements
        .take_while(|movement| movement.at >= round.opened_at)
        .filter(|movement| !movement.is_incoming && movement.other == committee.address())
        .filter_map(|movement| parent.proposal(movement.proposal?))
        .flat_map(|proposal| &proposal.content.actions)
        .any(|action| action.cycle() == Some(round.cycle));
    (is_from_round && returns_budgets(parent) && returns_budgets(committee))
        .then_some(round.ends_at)
}
