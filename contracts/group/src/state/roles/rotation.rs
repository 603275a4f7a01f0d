//! Finds whose turn is next in each rotating role, so that different people hold the roles where possible. A turn that
//! nobody starts moves on to the next member, without a transaction.

use cosmwasm_std::Storage;

use crate::charter::{Filling, Role};
use crate::error::ContractError;
use crate::limits::{MAX_TURNS_A_CALL, TURN_SECONDS};
use crate::msg::SeatId;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::lifecycle::group::Group;
use crate::state::roles::reservations;
use crate::state::roles::roster::Roster;
use crate::state::seats::registry;

/// Another term may overlap the first sixteenth of a turn. Otherwise, a successor who starts a day late could be replaced
/// by a member whose other term has ended meanwhile.
const OVERLAP_DIVISOR: u64 = 16;

/// The result of one bounded search for the next seat in a rotation.
#[derive(Clone, Copy)]
pub(crate) enum Turn {
    /// It is this seat's turn.
    Of(SeatId),
    /// No seat up to this one qualifies. The next call continues after it.
    Behind(SeatId),
    /// Every free place is reserved for a founding officer.
    Reserved,
    /// No seat qualifies.
    Nobody,
}

/// Returns the next turn in one role.
pub(crate) fn next_turn(
    storage: &dyn Storage,
    name: &str,
    now: u64,
) -> Result<Turn, ContractError> {
    let (_, charter) = charter_in_force(storage);
    let roles = &charter.spec().roles;
    let mut all = roles.iter().zip(next_turns(storage, roles, now)?);
    let matching = all.find(|(role, _)| role.name == name);
    Ok(matching.map_or(Turn::Nobody, |(_, turn)| turn))
}

/// Returns the next turn in each role. The role that is free first chooses first, so a successor is known in advance.
pub(crate) fn next_turns(
    storage: &dyn Storage,
    roles: &[Role],
    now: u64,
) -> Result<Vec<Turn>, ContractError> {
    let mut turns = Vec::new();
    let mut waiting = Vec::new();
    // Each current or planned term in a rotating role, with its end.
    let mut terms = Vec::new();
    for role in roles {
        if role.filling == Filling::Rotation {
            let roster = Roster::load(storage, Some(&role.name));
            for holding in roster.holders(now) {
                terms.push((holding.seat, holding.until.unwrap_or(u64::MAX)));
            }
            waiting.push((
                roster.place_free_from(role.places),
                turns.len(),
                role,
                roster,
            ));
        }
        turns.push(Turn::Nobody);
    }
    while let Some(first) = (0..waiting.len()).min_by_key(|index| waiting[*index].0) {
        let (free_from, index, role, roster) = waiting.remove(first);
        let reserved = reservations::count_for_role(storage, &role.name, now)?;
        if reserved > 0
            && reserved.saturating_add(roster.count_holders_except(None, now))
                >= role.places as usize
        {
            turns[index] = Turn::Reserved;
            continue;
        }
        let start = free_from.max(now);
        let overlap = role.term.map_or(0, |term| term.0 / OVERLAP_DIVISOR);
        // Counted from the end of the last term, so the choice stays the same throughout the overlap.
        let free_by = free_from.saturating_add(overlap).max(now);
        let missed = now.saturating_sub(turn_offered_since(storage, role, &roster)) / TURN_SECONDS;
        let turn = find_next_in_line(storage, &roster, &terms, missed, free_by, now);
        if let (Turn::Of(seat), Some(term)) = (turn, role.term) {
            terms.push((seat, term.after(start)));
        }
        turns[index] = turn;
    }
    Ok(turns)
}

/// Returns when the first member in line could or can start the next turn, in Unix seconds.
fn turn_offered_since(storage: &dyn Storage, role: &Role, roster: &Roster) -> u64 {
    let founded_at = Group::load(storage).founded_at.unwrap_or(u64::MAX);
    roster
        .place_free_from(role.places)
        .max(roster.offered_at)
        .max(founded_at)
}

/// Returns when a rotating role's next turn moves on unless it has started, in Unix seconds.
pub(crate) fn turn_passes_at(storage: &dyn Storage, role: &Role, now: u64) -> u64 {
    let since = turn_offered_since(storage, role, &Roster::load(storage, Some(&role.name)));
    let waited = now.saturating_sub(since) % TURN_SECONDS;
    now.max(since)
        .saturating_sub(waited)
        .saturating_add(TURN_SECONDS)
}

/// Finds the first core seat after the previous one that is not a group, doesn't hold the role, and has the fewest
/// `terms` that last beyond `start`. The previous seat comes last, or it could not pass its turn. The first
/// `missed` seats in that order have had their chance.
fn find_next_in_line(
    storage: &dyn Storage,
    roster: &Roster,
    terms: &[(SeatId, u64)],
    missed: u64,
    start: u64,
    now: u64,
) -> Turn {
    let most = usize::try_from(MAX_TURNS_A_CALL).unwrap_or_default();
    let mut seats = registry::list(storage, roster.last, Some(MAX_TURNS_A_CALL));
    let behind = seats.len();
    if behind < most {
        let first = registry::list(storage, None, Some(MAX_TURNS_A_CALL));
        let first = first.into_iter().filter(|(id, _)| Some(*id) <= roster.last);
        seats.extend(first.take(most.saturating_sub(behind)));
    }
    let count_terms = |id: SeatId| {
        let lasting = terms
            .iter()
            .filter(|(seat, until)| *seat == id && *until > start);
        lasting.count()
    };
    let rank = |id: SeatId| (Some(id) == roster.last, count_terms(id));
    let mut line: Vec<SeatId> = Vec::new();
    for (id, seat) in &seats {
        if seat.is_core() && !seat.is_group() && !roster.is_held_by(*id, now) {
            let index = line.partition_point(|earlier| rank(*earlier) <= rank(*id));
            line.insert(index, *id);
        }
    }
    let missed = usize::try_from(missed).unwrap_or_default();
    let next = missed
        .checked_rem(line.len())
        .and_then(|index| line.get(index));
    match (next, seats.last()) {
        (Some(id), _) => Turn::Of(*id),
        (None, Some((id, _))) if seats.len() >= most && Some(*id) != roster.last => {
            Turn::Behind(*id)
        }
        (None, _) => Turn::Nobody,
    }
}
