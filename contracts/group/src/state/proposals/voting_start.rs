//! Brings a vote that had to wait up to date. Months can pass between a motion's notice and its meeting.
//!
//! The first ballot fixes the proxies, the officers who decide, the tellers, the reviews and the amended wording, so no
//! step depends on a relayer. Until then, queries forecast all but the wording. Nobody who joins later gets a
//! member's vote.

use cosmwasm_std::{Env, Storage};
use folkmoot_rules::{Electorate, Moment, Ratio, Tally};
use folkmoot_wire::{Decode, Encode};

use crate::action::{Action, Bill};
use crate::charter::{ElectorateKind, reviewed_by};
use crate::error::ContractError;
use crate::msg::{Height, ProposalId};
use crate::state::bylaws::{secrecy, settings};
use crate::state::charter::agreed::agreed_periods;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::proposals::motions::adoption;
use crate::state::proposals::proposal::Proposal;
use crate::state::proposals::status::{block_moment, load_terms};
use crate::state::proposals::{proposal_store, recusal};
use crate::state::response::Response;
use crate::state::roles::roster::Roster;
use crate::state::table::Table;

const VOTING_STARTS: Table<u64, VotingStart> = Table::new("{");
/// No proposal has this number. Its entry says when the group was upgraded from a contract without the table.
const UPGRADE: ProposalId = ProposalId(0);

#[derive(Encode, Decode, Default)]
struct VotingStart {
    /// When the first ballot arrived.
    started: Option<Moment>,
    /// Whether the vote is secret only because members demanded it.
    is_secret_on_demand: bool,
}

fn load(storage: &dyn Storage, id: ProposalId) -> VotingStart {
    VOTING_STARTS.may_load(storage, id.0).unwrap_or_default()
}

fn record_first_ballot(storage: &mut dyn Storage, now: Moment, id: ProposalId) {
    let start = VotingStart {
        started: Some(now),
        is_secret_on_demand: false,
    };
    VOTING_STARTS.save(storage, id.0, &start);
}

pub(crate) fn record_secrecy_demand(storage: &mut dyn Storage, id: ProposalId) {
    let start = VotingStart {
        started: None,
        is_secret_on_demand: true,
    };
    VOTING_STARTS.save(storage, id.0, &start);
}

/// Votes that are open in the ballot box during an upgrade may have ballots that the group doesn't know about.
pub(crate) fn record_upgrade_time_for_box_votes(storage: &mut dyn Storage, env: &Env) {
    if settings::load(storage).bylaws.is_some() {
        record_first_ballot(storage, block_moment(env), UPGRADE);
    }
}

/// If a vote had notice or is a run-off, and has no ballot yet, returns the earliest time for one, in Unix seconds.
/// This reads no storage for other proposals.
#[inline(never)]
pub(crate) fn earliest_start_if_waiting(
    storage: &dyn Storage,
    now: u64,
    id: ProposalId,
    proposal: &Proposal,
) -> Option<u64> {
    let formalities = proposal.formalities()?;
    let opens_at = formalities.opens_at;
    let is_waiting = (opens_at > proposal.opened_at || formalities.runoff_of.is_some())
        && proposal.tally.seats.present() == 0
        && proposal.phase_from_record_alone(now).is_some()
        && load(storage, id).started.is_none();
    if is_waiting
        && formalities.uses_box()
        && let Some(upgrade) = load(storage, UPGRADE).started
        && opens_at <= upgrade.at
    {
        return None;
    }
    is_waiting.then_some(now.max(opens_at))
}

/// Returns the moment whose proxies count: those from before its block that hadn't expired at its time.
pub(crate) fn moment_that_fixes_proxies(
    storage: &dyn Storage,
    now: u64,
    id: ProposalId,
    proposal: &Proposal,
) -> Moment {
    if let Some(at) = earliest_start_if_waiting(storage, now, id, proposal) {
        let height = Height(u64::MAX);
        return Moment { at, height };
    }
    if let Some(formalities) = proposal.formalities()
        && (formalities.opens_at != proposal.opened_at || formalities.runoff_of.is_some())
        && let Some(mut started) = load(storage, id).started
    {
        started.at = started.at.max(proposal.opened_at);
        return started;
    }
    Moment {
        at: proposal.opened_at,
        height: proposal.electorate_height(),
    }
}

/// Loads a proposal, and applies the [`refresh_settings_if_vote_not_started`].
#[inline(never)]
pub(crate) fn load_with_current_settings(
    storage: &dyn Storage,
    env: &Env,
    id: ProposalId,
) -> Result<Box<Proposal>, ContractError> {
    let mut proposal = proposal_store::load(storage, id)?;
    refresh_settings_if_vote_not_started(storage, env, id, &mut proposal)?;
    Ok(proposal)
}

/// Gives a waiting proposal the settings that it will be voted on with if nothing else changes.
#[inline(never)]
pub(crate) fn refresh_settings_if_vote_not_started(
    storage: &dyn Storage,
    env: &Env,
    id: ProposalId,
    proposal: &mut Proposal,
) -> Result<(), ContractError> {
    let Some(at) = earliest_start_if_waiting(storage, env.block.time.seconds(), id, proposal)
    else {
        return Ok(());
    };
    update_office_electorate(storage, at, proposal);
    recusal::lift_if_subject_holds_proxies(storage, at, proposal);
    update_tellers_and_secrecy(storage, at, id, proposal)?;
    match (proposal.path.as_deref(), &mut proposal.formalities) {
        // Contract 0.4.1 didn't mark amendments, which all have an empty path.
        (Some([]), Some(formalities))
            if formalities.min_support.is_some()
                || matches!(
                    proposal_store::actions(storage, id).as_slice(),
                    [Action::AmendMotion { .. } | Action::Rescind { .. }]
                ) =>
        {
            formalities.min_support.get_or_insert(Ratio::LEAST);
            Ok(())
        }
        _ => add_reviews_of_current_charter(storage, id, proposal),
    }
}

/// Gives a motion its final wording, before its first ballot is checked against it. Returns whether the vote is
/// still waiting for that ballot.
#[inline(never)]
pub(crate) fn finalise_wording_before_first_ballot(
    storage: &mut dyn Storage,
    env: &Env,
    response: &mut Response,
    id: ProposalId,
    proposal: &mut Proposal,
) -> Result<bool, ContractError> {
    let now = env.block.time.seconds();
    let start = earliest_start_if_waiting(storage, now, id, proposal);
    if start == Some(now) {
        // The ballot may yet be refused, so the forecast must not be stored with the wording.
        let mut stored = proposal_store::load(storage, id)?;
        adoption::adopt_best_and_end_other_amendments(storage, env, response, id, &mut stored)?;
        *proposal = *load_with_current_settings(storage, env, id)?;
    }
    Ok(start.is_some())
}

/// Stores the [`load_with_current_settings`] proposal if the ballot that is about to be counted is its first.
#[inline(never)]
pub(crate) fn freeze_settings_on_first_ballot(
    storage: &mut dyn Storage,
    now: Moment,
    id: ProposalId,
    proposal: &Proposal,
) {
    if earliest_start_if_waiting(storage, now.at, id, proposal) == Some(now.at) {
        proposal_store::save_fixed_record(storage, id, proposal);
        record_first_ballot(storage, now, id);
    }
}

fn update_office_electorate(storage: &dyn Storage, at: u64, proposal: &mut Proposal) {
    let role = match &proposal.kind {
        ElectorateKind::Representatives => None,
        ElectorateKind::Role(name) => Some(name.as_str()),
        ElectorateKind::CoreSeats | ElectorateKind::GroupSeats => return,
    };
    let mut holders = Vec::new();
    for holder in Roster::load(storage, role).holders(at) {
        holders.push(holder.seat);
    }
    // A vacant office counts as one missing voter, because clients rely on an electorate that isn't empty.
    let seats = u32::try_from(holders.len().max(1)).unwrap_or(u32::MAX);
    proposal.voters = holders;
    proposal.electorate = Electorate {
        weight: seats.into(),
        seats,
    };
    proposal.tally = Tally::default();
}

/// The former tellers remain until their successors have a key, so that one late teller can't stop an election.
fn update_tellers_and_secrecy(
    storage: &dyn Storage,
    at: u64,
    id: ProposalId,
    proposal: &mut Proposal,
) -> Result<(), ContractError> {
    let has_lapsed = load(storage, id).is_secret_on_demand
        && secrecy::few_proxy_holders_have_majority(storage, at, proposal)?;
    let formalities = proposal.formalities.as_mut();
    let Some(formalities) = formalities.filter(|required| required.tellers.is_some()) else {
        return Ok(());
    };
    let state = settings::load(storage);
    let is_same_box =
        matches!(&state.bylaws, Some(bylaws) if bylaws.ballot_box == formalities.ballot_box);
    if formalities.tellers != Some(state.appointed_by)
        && is_same_box
        && state.key_ready
        && secrecy::has_enough_tellers(storage, &state)?
    {
        formalities.tellers = Some(state.appointed_by);
    }
    if has_lapsed {
        formalities.secret = false;
        // An older ballot box keeps an election secret, and then needs the time for counting.
        if formalities.election.is_none() {
            proposal.deadline = formalities.closes_at;
        }
    }
    Ok(())
}

/// Adds the reviews that the current charter requires. Those of the original charter remain.
fn add_reviews_of_current_charter(
    storage: &dyn Storage,
    id: ProposalId,
    proposal: &mut Proposal,
) -> Result<(), ContractError> {
    let agreed = agreed_periods(storage);
    if agreed.houses.is_empty() {
        return Ok(());
    }
    let (version, charter) = charter_in_force(storage);
    if version == proposal.charter {
        return Ok(());
    }
    let actions = proposal_store::actions(storage, id);
    let bill = Bill::of(&actions)?;
    let reviews = charter.spec().reviews_of(&actions, &bill, &agreed);
    if !reviews.is_empty() {
        proposal.path = Some(reviewed_by(load_terms(storage, proposal)?.stages, reviews));
    }
    Ok(())
}
