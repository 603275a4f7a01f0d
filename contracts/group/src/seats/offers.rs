//! Storage for the seats that delegates have offered to their co-ops' groups.

use cosmwasm_std::Storage;

use crate::msg::SeatId;
use crate::state::table::Table;

/// Has an entry in each direction. The delegate's seat is the older one, and so has the lower number.
const COUNTERPARTS: Table<u32, SeatId> = Table::new("}");
/// The key that signed the offer, by the group's seat.
const SIGNERS: Table<u32, String> = Table::new("|");

pub(super) fn save(storage: &mut dyn Storage, delegate: SeatId, offered: SeatId, key: String) {
    COUNTERPARTS.save(storage, delegate.0, &offered);
    COUNTERPARTS.save(storage, offered.0, &delegate);
    SIGNERS.save(storage, offered.0, &key);
}

/// Returns the seat that a delegate offered last, whether or not its group has joined.
pub(super) fn offered_by(storage: &dyn Storage, delegate: SeatId) -> Option<SeatId> {
    let counterpart = COUNTERPARTS.may_load(storage, delegate.0);
    counterpart.filter(|offered| *offered > delegate)
}

/// Returns the delegate who offered a seat, and the key that signed the offer.
pub(super) fn offering_delegate(
    storage: &dyn Storage,
    offered: SeatId,
) -> Option<(SeatId, String)> {
    let delegate = COUNTERPARTS.may_load(storage, offered.0);
    delegate.zip(SIGNERS.may_load(storage, offered.0))
}
