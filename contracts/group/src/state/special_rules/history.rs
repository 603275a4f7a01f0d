//! Remembers the members' recalls and elections, which an office must not undo or outrun.

use cosmwasm_std::{Env, Storage};
use folkmoot_wire::{Decode, Encode};

use crate::action::Action;
use crate::error::ContractError;
use crate::msg::{ProposalId, SeatId, Standing};
use crate::state::charter::charter_store::{charter_in_force, charter_version};
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::assess;
use crate::state::roles::roster::Roster;
use crate::state::table::Table;

const ROLES: Table<&str, RoleHistory> = Table::new("?");
const SEATS: Table<u32, SeatHistory> = Table::new("[");
/// An office's latest proposal to admit each of the [`applicant_identifiers`].
const ADMISSIONS: Table<&str, ProposalId> = Table::new("]");
/// Bounds the work, so that a flood of proposals can't make a recall run out of gas.
const MAX_TRACKED: usize = 12;

#[derive(Encode, Decode, Default)]
pub(crate) struct RoleHistory {
    /// The latest proposal at the time when the members last recalled or expelled a holder. Earlier contracts also counted
    /// appointments.
    pub changed_after: ProposalId,
    /// The latest deadline of a members' vote that didn't fit in `tracked`, in Unix seconds.
    untracked_until: u64,
    /// The members' votes on the holders, and the holders' expulsions, which wait for those votes.
    pub tracked: Vec<ProposalId>,
    /// The latest proposal at the time when the members last seated a holder.
    #[serde(default)]
    pub seated_after: ProposalId,
}

#[derive(Encode, Decode, Default)]
pub(crate) struct SeatHistory {
    /// Whether the members took a role from the seat during its term, and haven't given it one since.
    pub is_recalled: bool,
    /// An office's latest proposal to suspend or expel the seat.
    pub removal: Option<ProposalId>,
    /// The roles from which the members released the seat after its term, since they last gave it a role.
    #[serde(default)]
    pub retired_from: Vec<String>,
}

#[inline(never)]
pub(crate) fn load_role_history(storage: &dyn Storage, role: &str) -> RoleHistory {
    ROLES.may_load(storage, role).unwrap_or_default()
}

/// Loads a role's history without its finished proposals. Also returns the latest deadline of a members' vote on the holders.
#[inline(never)]
pub(crate) fn unfinished_history_and_last_deadline(
    storage: &dyn Storage,
    env: &Env,
    role: &str,
) -> Result<(RoleHistory, u64), ContractError> {
    let mut history = load_role_history(storage, role);
    let mut until = history.untracked_until;
    for &id in &std::mem::take(&mut history.tracked) {
        let proposal = proposal_store::load(storage, id)?;
        let vote = assess(storage, env, &proposal)?;
        if !vote.status.is_final() {
            history.tracked.push(id);
            if proposal.deciding_office().is_none() {
                until = until.max(vote.ends);
            }
        }
    }
    Ok((history, until))
}

#[inline(never)]
pub(crate) fn load_seat_history(storage: &dyn Storage, seat: SeatId) -> SeatHistory {
    SEATS.may_load(storage, seat.0).unwrap_or_default()
}

/// Returns the names of the roles that a seat holds.
#[inline(never)]
pub(crate) fn roles_held_by(storage: &dyn Storage, now: u64, seat: SeatId) -> Vec<String> {
    let (_, charter) = charter_in_force(storage);
    let mut held = Vec::new();
    for role in &charter.spec().roles {
        if Roster::load(storage, Some(&role.name)).is_held_by(seat, now) {
            held.push(role.name.clone());
        }
    }
    held
}

/// Returns the seat that an action takes from its holder.
pub(crate) const fn seat_taken_from_holder(action: &Action) -> Option<SeatId> {
    match action {
        Action::RemoveSeat { seat }
        | Action::ChangeSeat {
            seat,
            holder: Some(_),
            ..
        }
        | Action::SettleRecovery {
            seat,
            wallet: Some(_),
        } => Some(*seat),
        _ => None,
    }
}

/// How far a proposal has come.
#[derive(Clone, Copy)]
pub(crate) enum Step {
    Scheduled {
        id: ProposalId,
        deadline: u64,
    },
    Executing,
    /// Executing an action that only seats a holder.
    Seating,
}

/// Notes an action of the members, if it changes who holds a role in a group with special rules.
#[inline(never)]
pub(crate) fn record_if_role_holders_change(
    storage: &mut dyn Storage,
    env: &Env,
    action: &Action,
    step: Step,
) -> Result<(), ContractError> {
    let (named, seat) = match action {
        // An election that changes no holder outdates nothing, so its seating notes the result.
        Action::Elect(election) if matches!(step, Step::Scheduled { .. }) => {
            (Some(&election.role), None)
        }
        Action::AppointInvited { role, .. } if matches!(step, Step::Scheduled { .. }) => {
            (Some(role), None)
        }
        Action::Release { role, seat }
        | Action::Appoint {
            role,
            seat,
            apprentice: false,
        } if role.is_some() => (role.as_ref(), Some(*seat)),
        _ if seat_taken_from_holder(action).is_some() => (None, None),
        _ => return Ok(()),
    };
    if charter_version(storage, None)?.special_rules.is_none() {
        return Ok(());
    }
    if let Some(role) = named {
        let step = match (step, action) {
            (Step::Executing, Action::Appoint { .. }) => Step::Seating,
            _ => step,
        };
        track_vote_or_change_of_holders(storage, env, role, step)?;
    }
    if let Some(seat) = seat_taken_from_holder(action) {
        for role in &roles_held_by(storage, env.block.time.seconds(), seat) {
            track_vote_or_change_of_holders(storage, env, role, step)?;
        }
    }
    let (Some(role), Some(seat), Step::Executing) = (named, seat, step) else {
        return Ok(());
    };
    let is_release = matches!(action, Action::Release { .. });
    if is_release && Roster::load(storage, Some(role)).is_overdue(seat, env.block.time.seconds()) {
        let mut history = load_seat_history(storage, seat);
        history.retired_from.push(role.clone());
        SEATS.save(storage, seat.0, &history);
        return Ok(());
    }
    // This also marks a holder who resigned just before the recall.
    set_recalled(storage, seat, is_release);
    Ok(())
}

#[inline(never)]
pub(crate) fn track_vote_or_change_of_holders(
    storage: &mut dyn Storage,
    env: &Env,
    role: &str,
    step: Step,
) -> Result<(), ContractError> {
    let mut history = load_role_history(storage, role);
    match step {
        Step::Scheduled { id, .. } if history.tracked.contains(&id) => {}
        Step::Scheduled { id, deadline } => {
            (history, _) = unfinished_history_and_last_deadline(storage, env, role)?;
            if history.tracked.len() < MAX_TRACKED {
                history.tracked.push(id);
            } else {
                history.untracked_until = history.untracked_until.max(deadline);
            }
        }
        Step::Executing => history.changed_after = proposal_store::last_id(storage),
        Step::Seating => history.seated_after = proposal_store::last_id(storage),
    }
    ROLES.save(storage, role, &history);
    Ok(())
}

#[inline(never)]
pub(crate) fn set_recalled(storage: &mut dyn Storage, seat: SeatId, is_recalled: bool) {
    let mut history = load_seat_history(storage, seat);
    if history.is_recalled != is_recalled || !history.retired_from.is_empty() {
        history.retired_from = Vec::new();
        history.is_recalled = is_recalled;
        SEATS.save(storage, seat.0, &history);
    }
}

pub(crate) fn set_latest_removal_proposal(storage: &mut dyn Storage, seat: SeatId, id: ProposalId) {
    let mut history = load_seat_history(storage, seat);
    history.removal = Some(id);
    SEATS.save(storage, seat.0, &history);
}

/// Identifies the people whom an action admits: by their keys, their list of invitations, or the seat that gets a vote.
#[inline(never)]
pub(crate) fn applicant_identifiers(action: &Action) -> Vec<String> {
    let mut keys = Vec::new();
    match action {
        Action::AdmitSeat { seat } => {
            for key in seat.holder.keys() {
                keys.push(key.to_ascii_lowercase());
            }
        }
        Action::Invite(batch) => keys.push(batch.list.to_hex()),
        Action::ChangeSeat {
            seat,
            standing: Some(Standing::Core),
            ..
        } => keys.push(seat.to_string()),
        _ => {}
    }
    keys
}

pub(crate) fn latest_admission_of(storage: &dyn Storage, applicant: &str) -> Option<ProposalId> {
    ADMISSIONS.may_load(storage, applicant)
}

pub(crate) fn set_latest_admission_proposal(
    storage: &mut dyn Storage,
    action: &Action,
    id: ProposalId,
) {
    for applicant in &applicant_identifiers(action) {
        ADMISSIONS.save(storage, applicant, &id);
    }
}
