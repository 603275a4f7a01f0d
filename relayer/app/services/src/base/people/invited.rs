//! Gives each invited person a number, which stands for them in the books until they have a member's number.

use folkmoot_api::limits::MAX_INVITATIONS;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

/// Stored records and references depend on it, and on `MAX_INVITATIONS`.
pub(crate) const FIRST: SeatId = SeatId(4_000_000_000);

pub(crate) fn number(batch: u32, place: u32) -> Option<SeatId> {
    let offset = batch.checked_mul(MAX_INVITATIONS)?.checked_add(place)?;
    FIRST.0.checked_add(offset).map(SeatId)
}

/// Returns the batch and the place in it, unless the number is a member's.
pub(crate) fn invitation(number: SeatId) -> Option<(u32, u32)> {
    let offset = number.0.checked_sub(FIRST.0)?;
    Some((offset / MAX_INVITATIONS, offset % MAX_INVITATIONS))
}

/// Returns the member's number of an invited person who has joined. Any other number stays as it is.
pub(crate) fn seat_of(group: &Group, number: SeatId) -> SeatId {
    let seat = invitation(number).and_then(|(batch, place)| group.claimed_by(batch, place));
    seat.unwrap_or(number)
}

/// Whether a number belongs to a member, a former member or an invited person.
pub(crate) fn is_known(group: &Group, number: SeatId) -> bool {
    let Some((wanted, place)) = invitation(number) else {
        return group.state.seats.get(number).is_some();
    };
    let mut batches = group.batches().iter();
    batches.any(|batch| batch.batch == wanted && place < batch.spec.count)
}

/// Writes a number for members to read: `7` for a seat, and `2-15` for the 15th person on list 2.
pub(crate) fn short_form(number: SeatId) -> String {
    match invitation(number) {
        Some((batch, place)) => format!("{batch}-{}", place + 1),
        None => number.to_string(),
    }
}

/// Reads a number in full, or in its [short form](short_form).
pub(crate) fn parse(text: &str) -> Option<SeatId> {
    let Some((batch, position)) = text.split_once('-') else {
        return text.parse().ok().map(SeatId);
    };
    let place = position.parse::<u32>().ok()?.checked_sub(1)?;
    number(batch.parse().ok()?, place).filter(|_| place < MAX_INVITATIONS)
}
