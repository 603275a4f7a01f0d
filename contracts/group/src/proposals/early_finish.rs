//! Finishes a round before its deadline, and stops waiting for seats that have left.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage};
use folkmoot_rules::{Counted, Heard, Moved, Outcome, Place, Voter};

use crate::error::{BylawsError, ContractError, ProposalError};
use crate::events::Event;
use crate::joint_voting::ask_results::AskResults;
use crate::limits::MAX_ASKED_A_CALL;
use crate::msg::{Cast, Height, ProposalId, SeatId};
use crate::state::proposals::proposal::{Proposal, StoredBallot};
use crate::state::proposals::status::{Assessment, assess};
use crate::state::proposals::{proposal_store, voting_start};
use crate::state::response::Response;
use crate::state::seats::registry;

/// Message: advances a decided proposal to its next stage. A mirror is rolled up instead.
///
/// # Errors
/// The proposal is a mirror, is not open, or is undecided.
#[inline(never)]
pub fn move_on_to_outcome_or_resolving(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    id: ProposalId,
) -> Result<Response, ContractError> {
    let mut proposal = proposal_store::load(deps.storage, id)?;
    let assessment = assess(deps.storage, env, &proposal)?;
    if assessment.may_resolve {
        return begin_resolving(deps.storage, env, id, proposal);
    }
    if proposal.is_mirror() {
        return Err(ProposalError::Mirror { proposal: id }.into());
    }
    assessment.check_open(id)?;
    let by_group_account = assessment.terms.is_group_account(&info.sender);
    record_early_outcome(env, id, &mut proposal, &assessment, by_group_account)?;
    proposal_store::save_state(deps.storage, id, &proposal);
    Ok(Response::new().add_event(Event::ProposalDecided {
        proposal: id,
        outcome: assessment.outcome,
        by_group_account,
    }))
}

/// Closes a round in which everybody has answered and blocks remain. The resolving phase gets its full period.
fn begin_resolving(
    storage: &mut dyn Storage,
    env: &Env,
    id: ProposalId,
    mut proposal: Box<Proposal>,
) -> Result<Response, ContractError> {
    proposal.contested.closed_at = Some(env.block.time.seconds());
    proposal_store::save_state(storage, id, &proposal);
    let until = assess(storage, env, &proposal)?.ends;
    Ok(Response::new().add_event(Event::ResolvingBegan {
        proposal: id,
        until,
    }))
}

/// Records the outcome of a proposal that is decided before its deadline.
pub(crate) fn record_early_outcome(
    env: &Env,
    id: ProposalId,
    proposal: &mut Proposal,
    assessment: &Assessment,
    by_group_account: bool,
) -> Result<(), ProposalError> {
    let now = env.block.time.seconds();
    if assessment.outcome == Outcome::Undecided {
        return Err(ProposalError::Undecided {
            proposal: id,
            until: assessment.ends,
            now,
        });
    }
    let moved = Moved {
        at: now,
        outcome: assessment.outcome,
    };
    proposal.record_outcome(moved, Height(env.block.height), by_group_account);
    Ok(())
}

/// Message from anybody: stops waiting for seats that have left. A seat without a ballot counts as not cast, and a
/// delegate's vote for the seat becomes final.
///
/// # Errors
/// The proposal is not open, or a seat has not left, has voted, had no vote, or is a group that can no longer be asked.
#[inline(never)]
pub fn count_absent_departed_seats(
    deps: DepsMut,
    env: &Env,
    id: ProposalId,
    seats: &[SeatId],
) -> Result<Response, ContractError> {
    if seats.len() > MAX_ASKED_A_CALL {
        return Err(ProposalError::TooManyInACall {
            what: "seats",
            limit: MAX_ASKED_A_CALL,
            found: seats.len(),
        }
        .into());
    }
    let mut proposal = voting_start::load_with_current_settings(deps.storage, env, id)?;
    let assessment = assess(deps.storage, env, &proposal)?;
    assessment.check_open(id)?;
    // Only the box knows who has voted, and its votes never wait for anybody.
    if proposal.uses_ballot_box() {
        return Err(BylawsError::UsesBox.into());
    }
    let mut response = Response::new();
    for seat_id in seats {
        let final_ballot =
            count_departed_seat(deps.storage, env, id, &mut proposal, &assessment, *seat_id)?;
        proposal_store::save_ballot(deps.storage, id, *seat_id, &final_ballot);
        response = response.add_event(Event::AbsentCounted {
            proposal: id,
            seat: *seat_id,
        });
    }
    proposal_store::save_state(deps.storage, id, &proposal);
    Ok(response)
}

/// Counts a departed seat in the tally, and returns its final ballot.
fn count_departed_seat(
    storage: &dyn Storage,
    env: &Env,
    id: ProposalId,
    proposal: &mut Proposal,
    assessment: &Assessment,
    seat_id: SeatId,
) -> Result<StoredBallot, ContractError> {
    let round_number = proposal.round_number(assessment.phase);
    let seat = registry::load(storage, seat_id)?;
    let before = proposal_store::ballot(storage, id, seat_id);
    let revision = before.as_ref().map_or(0, |ballot| ballot.revision);
    let current_ballot = before.filter(|ballot| ballot.turn == round_number);
    let delegated = current_ballot
        .as_ref()
        .and_then(StoredBallot::counted_choice);
    let delegated = delegated.filter(|chosen| chosen.carried);
    let was_asked =
        !seat.is_group() || AskResults::load(storage, id, round_number).was_asked(seat_id);
    let place = Place {
        weight: proposal.weight_of(storage, seat_id, &seat),
        has_left: seat.has_left(),
        heard: current_ballot
            .as_ref()
            .map_or(Heard::Nothing, |ballot| ballot.cast.heard()),
        is_unasked: !was_asked && env.block.time.seconds() >= assessment.ask_until,
    };
    if let Err(why) = place.absence() {
        return Err(ProposalError::NotAbsent { seat: seat_id, why }.into());
    }
    let weight = place.weight;
    if !was_asked {
        // Mark the seat as asked, so that it isn't counted again with the unasked seats.
        proposal.add_asked_group(assessment.phase, weight);
    }
    let tally = proposal.tally_mut(assessment.phase);
    let cast = match delegated {
        Some(chosen) => {
            let own = Counted::own(chosen.choice, weight);
            tally.cast(Voter::default(), Some(chosen), own)?;
            Cast::Choice(chosen.choice)
        }
        None => {
            tally.add_absent(weight, 1)?;
            Cast::Absent {}
        }
    };
    Ok(StoredBallot {
        cast,
        reason: String::new(),
        weight,
        by: Vec::new(),
        at: env.block.time.seconds(),
        revision: revision.saturating_add(1),
        turn: round_number,
    })
}
