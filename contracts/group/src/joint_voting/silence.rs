//! Tracks the member groups that ignore joint votes, or whose site has stopped answering.

use cosmwasm_std::{Deps, DepsMut, Env, Storage};
use folkmoot_api::silence::{SILENCE, Silence};
use folkmoot_rules::{Outcome, Signal, UpstreamBallot};
use folkmoot_wire::{Decode, Encode};

use crate::error::ContractError;
use crate::events::VentureEvent;
use crate::msg::{Cast, ProposalId, SeatId, SignalSpec};
use crate::state::proposals::proposal::{Proposal, StoredOrigin};
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::{assess, ended_before_decision};
use crate::state::querier;
use crate::state::response::Response;
use crate::state::seats::registry;
use crate::state::table::Table;
use crate::wallet::written;

const ABSENCES: Table<u32, Absence> = Table::new("~");
/// How many of the latest proposals are searched for a vote that was open at the same time as an ignored one.
const SEARCHED_PROPOSALS: usize = 10;

/// The votes that a group seat has missed since its last ballot. Times are those at which a vote opened, in Unix seconds.
#[derive(Encode, Decode, Default)]
struct Absence {
    /// The first vote that it ignored, or 0. Contract 0.4.2 stored only this number.
    ignored: u64,
    /// The first and the latest vote that it skipped after the others had decided it.
    #[serde(default)]
    skipped: Option<(u64, u64)>,
}

#[inline(never)]
fn ignoring_since(storage: &dyn Storage, seat: SeatId) -> Option<u64> {
    let absence = ABSENCES.may_load(storage, seat.0).unwrap_or_default();
    (absence.ignored > 0).then_some(absence.ignored)
}

/// How sure the joint group can be that a member group still exists, from least to most.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Presence {
    /// It is silent, or has kept skipping decided votes for as long.
    Vanished,
    /// It skipped a decided vote at least 90 days ago, and hasn't voted since.
    Doubtful,
    Active,
}

/// Starts or ends a member group's silence, whether or not its vote still counts.
#[inline(never)]
pub(crate) fn update_silence_after_vote(
    deps: &mut DepsMut,
    env: &Env,
    group: &str,
    seat: SeatId,
    proposal: &Proposal,
    vote: &SignalSpec,
    is_repeat: bool,
) -> Response {
    let has_ballots = mirror_had_voters(deps.as_ref(), group, &vote.ballot, vote.mirror);
    let changes_nothing = if is_repeat {
        // A proxy repeats a vote that wasn't cast once it learns that somebody took part.
        !has_ballots || vote.ballot.signal() != Signal::NotCast
    } else {
        !has_ballots && has_voted_after(deps.as_ref(), group, seat, proposal.opened_at())
    };
    if changes_nothing {
        return Response::new();
    }
    if !has_ballots
        && !ended_before_decision(proposal)
        && was_decided_early(deps.as_ref(), env, proposal)
    {
        let latest = proposal.opened_at();
        let mut absence = ABSENCES.may_load(deps.storage, seat.0).unwrap_or_default();
        let first = absence.skipped.map_or(latest, |(first, _)| first);
        absence.skipped = Some((first, latest));
        ABSENCES.save(deps.storage, seat.0, &absence);
        return Response::new();
    }
    start_or_end_silence(deps.storage, seat, proposal, has_ballots)
}

/// Whether a proposal, or the one that it mirrors, was decided before its deadline.
#[inline(never)]
fn was_decided_early(deps: Deps, env: &Env, proposal: &Proposal) -> bool {
    if let StoredOrigin::Mirror {
        group,
        proposal: joint,
        ..
    } = proposal.origin()
        && let Ok(group) = written(group, deps.api)
        && let Ok((status, outcome)) =
            querier::proposal_status_and_outcome(&deps.querier, &group, *joint)
        && (status.is_final() || outcome != Outcome::Undecided)
    {
        return true;
    }
    assess(deps.storage, env, proposal)
        .is_ok_and(|vote| vote.facts.moved.is_some_and(|moved| moved.at < vote.ends))
}

fn mirror_had_voters(deps: Deps, group: &str, ballot: &UpstreamBallot, mirror: ProposalId) -> bool {
    match ballot.signal() {
        Signal::Yes | Signal::No => true,
        // A missed quorum gives either of the others, with or without ballots. An older group can't say which.
        signal => {
            querier::has_ballots(&deps.querier, group, mirror).unwrap_or(signal == Signal::Abstain)
        }
    }
}

/// A group that skips one of several open votes isn't silent. Searching for that here saves a write for every vote.
fn has_voted_after(deps: Deps, group: &str, seat: SeatId, time: u64) -> bool {
    let last = proposal_store::last_id(deps.storage).0;
    for id in (1..=last).rev().take(SEARCHED_PROPOSALS) {
        if let Some(stored) = proposal_store::ballot(deps.storage, ProposalId(id), seat)
            && let Cast::Upstream { ballot, mirror, .. } = &stored.cast
            && stored.at > time
            && mirror_had_voters(deps, group, ballot, *mirror)
        {
            return true;
        }
    }
    false
}

/// Returns a response with an event if the silence has started or ended.
#[inline(never)]
pub(crate) fn start_or_end_silence(
    storage: &mut dyn Storage,
    seat: SeatId,
    proposal: &Proposal,
    has_ballots: bool,
) -> Response {
    let mut absence = ABSENCES.may_load(storage, seat.0).unwrap_or_default();
    let was_ignoring = absence.ignored > 0;
    if has_ballots && (was_ignoring || absence.skipped.is_some()) {
        ABSENCES.remove(storage, seat.0);
    }
    let starts = !has_ballots && !was_ignoring && !ended_before_decision(proposal);
    if starts {
        absence.ignored = proposal.opened_at();
        ABSENCES.save(storage, seat.0, &absence);
    }
    let ends = has_ballots && was_ignoring;
    if !starts && !ends {
        return Response::new();
    }
    Response::new().add_event(VentureEvent::SilenceChanged { seat })
}

/// Whether a seat belongs to a group that has ignored joint votes for 90 days, or whose site has been silent as long.
#[inline(never)]
pub(crate) fn is_silent_past_limit(deps: Deps, env: &Env, seat: SeatId) -> bool {
    let is_long_ago = |since: u64| env.block.time.seconds() >= SILENCE.after(since);
    let Ok(holder) = registry::load(deps.storage, seat) else {
        return false;
    };
    let Some(group) = holder.group() else {
        return false;
    };
    ignoring_since(deps.storage, seat).is_some_and(is_long_ago)
        || querier::proxy_unanswered_since(&deps.querier, group)
            .is_ok_and(|since| since.is_some_and(is_long_ago))
}

#[inline(never)]
pub(crate) fn presence_of(deps: Deps, env: &Env, seat: SeatId) -> Presence {
    if is_silent_past_limit(deps, env, seat) {
        return Presence::Vanished;
    }
    let absence = ABSENCES.may_load(deps.storage, seat.0);
    match absence.and_then(|absence| absence.skipped) {
        Some((first, latest)) if latest >= SILENCE.after(first) => Presence::Vanished,
        Some((first, _)) if env.block.time.seconds() >= SILENCE.after(first) => Presence::Doubtful,
        _ => Presence::Active,
    }
}

pub(crate) fn list_silent_groups(storage: &dyn Storage) -> Vec<Silence> {
    let mut all = Vec::new();
    for (seat, _) in registry::group_seats(storage, None, usize::MAX) {
        if let Some(since) = ignoring_since(storage, seat) {
            all.push(Silence::new(seat, since));
        }
    }
    all
}

pub(crate) fn has_ballots_from_any_person(
    deps: Deps,
    env: &Env,
    id: ProposalId,
) -> Result<bool, ContractError> {
    let proposal = proposal_store::load(deps.storage, id)?;
    // Too few secret ballots are never counted, so the tally doesn't show them.
    if let Some(formalities) = proposal
        .formalities()
        .filter(|formalities| formalities.uses_box())
    {
        let own = env.contract.address.as_str();
        let vote =
            querier::query_ballot_box(&deps.querier, &formalities.ballot_box, "vote", own, id)?;
        return Ok(vote.field::<u32>("turnout").is_ok_and(|count| count > 0));
    }
    for (seat, _) in registry::group_seats(deps.storage, None, usize::MAX) {
        let has_answered = proposal_store::ballot(deps.storage, id, seat).is_some();
        if has_answered && ABSENCES.may_load(deps.storage, seat.0).is_none() {
            return Ok(true);
        }
    }
    Ok(proposal.has_votes())
}
