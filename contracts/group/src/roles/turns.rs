//! Finds whose turn is next in each rotating role, so that different people hold the roles where possible.

use cosmwasm_std::Storage;

use crate::charter::charters::charter_in_force;
use crate::charter::{Filling, Role};
use crate::error::ContractError;
use crate::limits::MAX_TURNS_A_CALL;
use crate::msg::SeatId;
use crate::roles::roster::Roster;
use crate::seats::registry;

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
    /// No seat qualifies.
    Nobody,
}

/// Returns the next turn in one role.
pub(crate) fn turn(storage: &dyn Storage, name: &str, now: u64) -> Result<Turn, ContractError> {
    let (_, charter) = charter_in_force(storage)?;
    let roles = &charter.spec().roles;
    let mut all = roles.iter().zip(turns(storage, roles, now)?);
    let found = all.find(|(role, _)| role.name == name);
    Ok(found.map_or(Turn::Nobody, |(_, turn)| turn))
}

/// Returns the next turn in each role. The role that is free first chooses first, so a successor is known in advance.
pub(crate) fn turns(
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
            let roster = Roster::load(storage, Some(&role.name))?;
            for holding in roster.holders(now) {
                terms.push((holding.seat, holding.until.unwrap_or(u64::MAX)));
            }
            waiting.push((roster.free_from(role.places), turns.len(), role, roster));
        }
        turns.push(Turn::Nobody);
    }
    while let Some(first) = (0..waiting.len()).min_by_key(|index| waiting[*index].0) {
        let (free_from, index, role, roster) = waiting.remove(first);
        let start = free_from.max(now);
        let overlap = role.term.map_or(0, |term| term.0 / OVERLAP_DIVISOR);
        // Counted from the end of the last term, so the choice stays the same throughout the overlap.
        let free_by = free_from.saturating_add(overlap).max(now);
        let turn = search(storage, &roster, &terms, free_by, now)?;
        if let (Turn::Of(seat), Some(term)) = (turn, role.term) {
            terms.push((seat, term.after(start)));
        }
        turns[index] = turn;
    }
    Ok(turns)
}

/// Finds the first core seat after the previous one that is not a group, doesn't hold the role, and has the fewest
/// `terms` that last beyond `start`. The previous seat comes last, or it could not pass its turn.
fn search(
    storage: &dyn Storage,
    roster: &Roster,
    terms: &[(SeatId, u64)],
    start: u64,
    now: u64,
) -> Result<Turn, ContractError> {
    let most = usize::try_from(MAX_TURNS_A_CALL).unwrap_or_default();
    let mut seats = registry::list(storage, roster.last, Some(MAX_TURNS_A_CALL))?;
    let behind = seats.len();
    if behind < most {
        let first = registry::list(storage, None, Some(MAX_TURNS_A_CALL))?;
        let first = first.into_iter().filter(|(id, _)| Some(*id) <= roster.last);
        seats.extend(first.take(most.saturating_sub(behind)));
    }
    let count_terms = |id: SeatId| {
        let lasting = terms
            .iter()
            .filter(|(seat, until)| *seat == id && *until > start);
        lasting.count()
    };
    let next = seats
        .iter()
        .filter(|(id, seat)| seat.is_core() && !seat.is_group() && !roster.is_held_by(*id, now))
        .min_by_key(|(id, _)| (Some(*id) == roster.last, count_terms(*id)));
    Ok(match (next, seats.last()) {
        (Some((id, _)), _) => Turn::Of(*id),
        (None, Some((id, _))) if seats.len() >= most && Some(*id) != roster.last => {
            Turn::Behind(*id)
        }
        (None, _) => Turn::Nobody,
    })
}
