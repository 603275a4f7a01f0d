//! Tracks the member groups that ignore joint votes, or whose site has stopped answering.

use cosmwasm_std::{Deps, DepsMut, Env, Response, StdResult, Storage};
use folkmoot_api::silence::{SILENCE, Silence};
use folkmoot_rules::{Signal, UpstreamBallot};

use crate::error::ContractError;
use crate::events::VentureEvent;
use crate::msg::{Cast, ProposalId, SeatId, SignalSpec};
use crate::proposals::book;
use crate::proposals::decision::taken_back;
use crate::proposals::proposal::Proposal;
use crate::querier;
use crate::seats::registry;
use crate::table::Table;

/// When the first vote that a group seat has ignored since its last ballot opened, in Unix seconds.
const IGNORING: Table<u32, u64> = Table::new("~");
/// How many of the latest proposals are searched for a vote that was open at the same time as an ignored one.
const SEARCHED_PROPOSALS: usize = 10;

/// Starts or ends a member group's silence, whether or not its vote still counts.
#[inline(never)]
pub(crate) fn note_vote(
    deps: &mut DepsMut,
    group: &str,
    seat: SeatId,
    proposal: &Proposal,
    vote: &SignalSpec,
    is_repeat: bool,
) -> StdResult<Response> {
    let has_ballots = had_voters(deps.as_ref(), group, &vote.ballot, vote.mirror);
    let changes_nothing = match is_repeat {
        // A proxy repeats a vote that wasn't cast once it learns that somebody took part.
        true => !has_ballots || vote.ballot.signal() != Signal::NotCast,
        false => !has_ballots && has_voted_after(deps.as_ref(), group, seat, proposal.opened_at())?,
    };
    if changes_nothing {
        return Ok(Response::new());
    }
    note(deps.storage, seat, proposal, has_ballots)
}

fn had_voters(deps: Deps, group: &str, ballot: &UpstreamBallot, mirror: ProposalId) -> bool {
    match ballot.signal() {
        Signal::Yes | Signal::No => true,
        // A missed quorum gives either of the others, with or without ballots. An older group can't say which.
        signal => {
            querier::has_ballots(&deps.querier, group, mirror).unwrap_or(signal == Signal::Abstain)
        }
    }
}

/// A group that skips one of several open votes isn't silent. Searching for that here saves a write for every vote.
fn has_voted_after(deps: Deps, group: &str, seat: SeatId, time: u64) -> StdResult<bool> {
    let last = book::last(deps.storage)?.0;
    for id in (1..=last).rev().take(SEARCHED_PROPOSALS) {
        if let Some(stored) = book::ballot(deps.storage, ProposalId(id), seat)?
            && let Cast::Upstream { ballot, mirror, .. } = &stored.cast
            && stored.at > time
            && had_voters(deps, group, ballot, *mirror)
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Returns a response with an event if the silence has started or ended.
#[inline(never)]
pub(crate) fn note(
    storage: &mut dyn Storage,
    seat: SeatId,
    proposal: &Proposal,
    has_ballots: bool,
) -> StdResult<Response> {
    match IGNORING.may_load(storage, seat.0)? {
        Some(_) if has_ballots => IGNORING.remove(storage, seat.0),
        None if !has_ballots && !taken_back(proposal) => {
            IGNORING.save(storage, seat.0, &proposal.opened_at());
        }
        _ => return Ok(Response::new()),
    }
    Ok(Response::new().add_event(VentureEvent::SilenceChanged { seat }))
}

/// Whether a seat belongs to a group that has ignored joint votes for 90 days, or whose site has been silent as long.
#[inline(never)]
pub(crate) fn is_silent(deps: Deps, env: &Env, seat: SeatId) -> bool {
    let is_long_ago = |since: StdResult<Option<u64>>| matches!(since, Ok(Some(since)) if env.block.time.seconds() >= SILENCE.after(since));
    let Ok(holder) = registry::load(deps.storage, seat) else {
        return false;
    };
    let Some(group) = holder.group() else {
        return false;
    };
    is_long_ago(IGNORING.may_load(deps.storage, seat.0))
        || is_long_ago(querier::unanswered_since(&deps.querier, group))
}

pub(crate) fn list(storage: &dyn Storage) -> StdResult<Vec<Silence>> {
    let mut all = Vec::new();
    for (seat, _) in registry::group_seats(storage, None, usize::MAX)? {
        if let Some(since) = IGNORING.may_load(storage, seat.0)? {
            all.push(Silence::new(seat, since));
        }
    }
    Ok(all)
}

pub(crate) fn has_ballots(deps: Deps, env: &Env, id: ProposalId) -> Result<bool, ContractError> {
    let proposal = book::load(deps.storage, id)?;
    // Too few secret ballots are never counted, so the tally doesn't show them.
    if let Some(found) = proposal.formalities().filter(|found| found.uses_box()) {
        let own = env.contract.address.as_str();
        let vote = querier::ballot_box(&deps.querier, &found.ballot_box, "vote", own, id)?;
        return Ok(vote.field::<u32>("turnout").is_ok_and(|count| count > 0));
    }
    for (seat, _) in registry::group_seats(deps.storage, None, usize::MAX)? {
        let has_answered = book::ballot(deps.storage, id, seat)?.is_some();
        if has_answered && IGNORING.may_load(deps.storage, seat.0)?.is_none() {
            return Ok(true);
        }
    }
    Ok(proposal.has_votes())
}
