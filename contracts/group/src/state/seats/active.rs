//! Loads seats that have not ended.

use cosmwasm_std::Storage;

use crate::error::SeatError;
use crate::events::{About, Attention, Event};
use crate::msg::SeatId;
use crate::state::response::Response;
use crate::state::seats::registry;
use crate::state::seats::seat::Seat;

/// Loads a seat, and fails if it has ended.
pub(crate) fn load_active(storage: &dyn Storage, id: SeatId) -> Result<Box<Seat>, SeatError> {
    may_load_active(storage, id)?.ok_or(SeatError::Gone { seat: id })
}

/// Loads the seat that a decision refers to, or `None` if it has ended. That is not an error, so that a member can't
/// void a decision by leaving.
pub(crate) fn may_load_active(
    storage: &dyn Storage,
    id: SeatId,
) -> Result<Option<Box<Seat>>, SeatError> {
    let seat = registry::load(storage, id)?;
    Ok((!seat.has_left()).then_some(seat))
}

/// Reports that an action was skipped because its member has left, or no longer holds the seat. The rest of the decision still executes.
pub(crate) fn report_seat_gone(response: Response, id: SeatId) -> Response {
    response.add_event(Event::AttentionNeeded {
        what: Attention::SeatGone,
        subject: About::Seat(id),
        reason: "a decision is about a seat that is none any more",
    })
}
