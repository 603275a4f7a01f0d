//! Presents the group as a cw4 group. Each seat is a member, listed under one of its addresses with its weight.

use cosmwasm_std::{Deps, Env};

use crate::error::{ContractError, PermissionError};
use crate::msg::cw4::{AdminResponse, Member, MemberResponse};
use crate::msg::{Height, MemberPage, SeatId};
use crate::state::seats::registry;
use crate::state::seats::registry::find_seat;
use crate::state::seats::seat::Seat;
use crate::state::storage::{collect_filtered_page, page_size};

pub(crate) fn admin(env: &Env) -> AdminResponse {
    AdminResponse {
        admin: Some(env.contract.address.to_string()),
    }
}

pub(crate) fn total_weight(deps: Deps, at_height: Option<Height>) -> MemberResponse {
    let totals = match at_height {
        Some(height) => registry::totals_at(deps.storage, height),
        None => registry::totals(deps.storage),
    };
    MemberResponse {
        weight: Some(totals.all.weight),
    }
}

pub(crate) fn member(
    deps: Deps,
    env: &Env,
    addr: &str,
    at_height: Option<Height>,
) -> MemberResponse {
    let key = addr.to_ascii_lowercase();
    let now = env.block.time.seconds();
    let seat =
        find_seat(deps.storage, &key).filter(|(_, seat)| is_member(seat) && seat.acts(&key, now));
    let weight = match (seat, at_height) {
        (None, _) => None,
        (Some((_, seat)), None) => Some(seat.weight),
        // A query by height is used to count votes, so only the seat's listed address has weight, and only after the
        // block in which it became the listed address.
        (Some((_, seat)), Some(height))
            if seat.address() != key
                || Some(seat.since_height).max(seat.shown_height) >= Some(height) =>
        {
            None
        }
        (Some((id, seat)), Some(height)) => {
            Some(registry::weight_at(deps.storage, id, &seat, height))
        }
    };
    MemberResponse { weight }
}

pub(crate) fn members(deps: Deps, asked: &MemberPage) -> Result<Vec<Member>, ContractError> {
    let start = match &asked.start_after {
        Some(addr) => Some(seat_of_address(deps, addr)?),
        None => None,
    };
    collect_filtered_page(
        start,
        page_size(asked.limit),
        |cursor| Ok(registry::list(deps.storage, cursor, None)),
        |_, seat| {
            Ok(is_member(&seat).then(|| Member {
                addr: seat.address().into(),
                weight: seat.weight,
            }))
        },
    )
}

/// Whether the seat is occupied. A group occupies its seat once it has joined.
const fn is_member(seat: &Seat) -> bool {
    !seat.has_left() && seat.has_joined()
}

/// Finds the seat of an address. Seats that have ended are searched too, so that pagination can continue after them.
fn seat_of_address(deps: Deps, addr: &str) -> Result<SeatId, ContractError> {
    let key = addr.to_ascii_lowercase();
    if let Some((id, _)) = find_seat(deps.storage, &key) {
        return Ok(id);
    }
    collect_filtered_page(
        None,
        1,
        |cursor| Ok(registry::list(deps.storage, cursor, None)),
        |id, seat| Ok(seat.keys().contains(&key.as_str()).then_some(id)),
    )?
    .pop()
    .ok_or_else(|| not_a_member_error(addr))
}

pub(crate) fn not_a_member_error(addr: &str) -> ContractError {
    PermissionError::NotAMember {
        sender: addr.into(),
    }
    .into()
}
