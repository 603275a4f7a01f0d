//! Recognises an office's decision that ended because the members changed the office's holders or the rules.

use folkmoot_api::action::Action;
use folkmoot_api::special_rules::Topic;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;

use super::offices::{is_outdated, office_of};
use crate::signing::handover::{appointment, release};

/// The contract stops calling a proposal outdated once its vote has run out, so this also looks for an election during
/// that vote.
pub fn was_cancelled(group: &Group, proposal: &Proposal) -> bool {
    if is_outdated(proposal) {
        return true;
    }
    let view = &proposal.view;
    let Some(office) = office_of(proposal).filter(|_| proposal.mirrors().is_none()) else {
        return false;
    };
    let actions = &proposal.content.actions;
    let admits = |action: &Action| Topic::of(action) == Some(&Topic::Admit);
    let outlasts_election = !actions.is_empty() && actions.iter().all(admits);
    if view.status != Status::NoQuorum || outlasts_election {
        return false;
    }
    let changes_holders = |action: &Action| {
        let named = appointment(action).or_else(|| release(action));
        named.is_some_and(|(_, role)| role == office)
            || matches!(action, Action::Elect(election) if election.role == office)
    };
    group.changed_since(view.opened_at).any(|other| {
        let timeline = group.timeline(other.view.proposal);
        let last_step = timeline.and_then(|timeline| timeline.steps.last());
        other.view.status == Status::Executed
            && office_of(other).is_none()
            && last_step.is_some_and(|step| step.at < view.deadline)
            && other.content.actions.iter().any(changes_holders)
    })
}
