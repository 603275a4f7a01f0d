//! The tasks of nominees and tellers.

use folkmoot_api::ballot_box::VoteStage;
use folkmoot_rules::{SeatId, Status};

use super::item::Topic;
use crate::model::Group;
use crate::model::state::Proposal;

/// Returns a seat's tasks with their deadlines. A step of the key ceremony has none, so it is due now.
pub(super) fn tasks(
    group: &Group,
    seat: SeatId,
    now: u64,
) -> impl Iterator<Item = (Topic<'_>, u64)> {
    let open = group
        .unfinished()
        .filter(|one| one.view.status == Status::Open);
    let step = key_step(group, seat).map(|step| (Topic::KeyStep(step), now));
    open.filter_map(move |one| task(one, seat)).chain(step)
}

fn task(proposal: &Proposal, seat: SeatId) -> Option<(Topic<'_>, u64)> {
    let vote = proposal.box_vote()?;
    match vote.stage {
        VoteStage::Notice => {
            let nominee = vote.candidates.iter().find(|one| one.seat == seat)?;
            let is_due = nominee.statement.is_none();
            is_due.then_some((Topic::Candidacy(proposal), vote.formalities.opens_at))
        }
        VoteStage::Counting => {
            let tellers = &proposal.tellers()?.seats;
            let index = tellers.iter().position(|teller| *teller == seat)?;
            let is_due = vote
                .shares
                .iter()
                .all(|one| usize::from(one.teller) != index);
            is_due.then_some((Topic::Count(proposal), proposal.view.deadline))
        }
        _ => None,
    }
}

fn key_step(group: &Group, seat: SeatId) -> Option<u8> {
    let ceremony = group.ceremony()?;
    let mut tellers = ceremony.tellers.seats.iter().zip(&ceremony.steps);
    let (_, taken) = tellers.find(|(teller, _)| **teller == seat)?;
    ceremony
        .next_step()
        .filter(|step| taken.len() < usize::from(*step))
}
