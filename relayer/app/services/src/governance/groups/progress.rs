//! Reads a vote's progress where the group's own tally would mislead.
//!
//! The group has no tally of a secret ballot until the count, and records the ballots in an election as Yes or No.

use folkmoot_api::ballot_box::{ElectionResult, VoteStage};
use folkmoot_api::bylaws::{Election, Seating};
use folkmoot_journal::{Group, Proposal};
use folkmoot_protocol::election::as_seated;
use folkmoot_rules::{Outcome, Status};

pub fn election(proposal: &Proposal) -> Option<&Election> {
    proposal.formalities()?.election.as_ref()
}

pub fn is_secret(proposal: &Proposal) -> bool {
    proposal.formalities().is_some_and(|found| found.secret)
}

/// Returns the stage of an election or a secret ballot, unless it was called off or the box can't be read.
pub fn stage(proposal: &Proposal) -> Option<VoteStage> {
    let stage = proposal.box_vote().filter(|_| proposal.uses_box())?.stage;
    let is_called_off = matches!(proposal.view.status, Status::Withdrawn | Status::Superseded);
    (!is_called_off || (stage == VoteStage::Counted && is_secret(proposal))).then_some(stage)
}

/// Whether the group's tally shows how members have voted.
pub fn has_tally(proposal: &Proposal) -> bool {
    if proposal.uses_box() {
        election(proposal).is_none() && stage(proposal) == Some(VoteStage::Counted)
    } else {
        !proposal.is_in_notice()
    }
}

/// Returns the number of members who have voted.
pub fn turnout(proposal: &Proposal) -> u128 {
    let in_box = proposal.box_vote().filter(|_| proposal.uses_box());
    in_box.map_or(proposal.view.tally.seats.present(), |vote| {
        vote.turnout.into()
    })
}

/// Returns an election's count, in which only those who took office, or still can, are elected.
pub fn result(group: &Group, proposal: &Proposal) -> Option<ElectionResult> {
    let view = &proposal.view;
    let is_valid = matches!(view.outcome, Outcome::Passed | Outcome::Rejected);
    let count = proposal.election_result().filter(|_| is_valid)?;
    if view.status.is_final() && view.status != Status::Executed {
        return Some(ElectionResult {
            tied: Vec::new(),
            ..as_seated(count, Some(&Seating::default()))
        });
    }
    let mut result = as_seated(count, proposal.seating());
    if proposal.seating().is_none() {
        let mut steps = group
            .timeline(view.proposal)
            .into_iter()
            .flat_map(|timeline| &timeline.steps);
        let executed =
            steps.rfind(|step| step.kind == "proposal_executed" && view.status == Status::Executed);
        let until = executed.map_or(u64::MAX, |step| step.at);
        let left_at = |seat| group.state.seats.get(seat)?.left_at;
        result
            .elected
            .retain(|seat| left_at(*seat).is_none_or(|left| left > until));
    }
    Some(result)
}
