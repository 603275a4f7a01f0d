//! Storage for seats' pay-out addresses and announced changes to them.

use cosmwasm_std::Storage;
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::msg::SeatId;
use crate::state::seats::own_wallets::OwnWallets;
use crate::state::seats::seat::Seat;
use crate::state::table::Table;
use crate::wallet::Wallet;

const PAY_OUTS: Table<u32, PayOut> = Table::new("P");

/// A seat's pay-out address.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, Default)]
pub struct PayOut {
    /// The current address, if the seat has named one.
    pub named: Option<String>,
    /// The announced address and when it takes effect, in Unix seconds.
    pub next: Option<(String, u64)>,
}

/// Loads the record as of `now`, applying an announced address whose notice has ended.
pub(crate) fn load(storage: &dyn Storage, now: u64, seat: SeatId) -> PayOut {
    let mut record = PAY_OUTS.may_load(storage, seat.0).unwrap_or_default();
    if let Some((address, from)) = record.next.take() {
        if from <= now {
            record.named = Some(address);
        } else {
            record.next = Some((address, from));
        }
    }
    record
}

pub(crate) fn save(storage: &mut dyn Storage, seat: SeatId, pay_out: &PayOut) {
    if pay_out.named.is_none() && pay_out.next.is_none() {
        PAY_OUTS.remove(storage, seat.0);
        return;
    }
    PAY_OUTS.save(storage, seat.0, pay_out);
}

/// Cancels an announced address, such as when the seat ends and nobody could cancel it any more. `forget` also clears
/// the current address, for a seat that changes holder.
pub(crate) fn cancel_change_or_clear_address(
    storage: &mut dyn Storage,
    now: u64,
    seat: SeatId,
    forget: bool,
) {
    if PAY_OUTS.may_load(storage, seat.0).is_none() {
        return;
    }
    let mut record = load(storage, now, seat);
    record.next = None;
    if forget {
        record.named = None;
    }
    save(storage, seat, &record);
}

/// Moves a seat's pay-out address to the seat that records its former holder.
pub(crate) fn transfer_to_former_seat(
    storage: &mut dyn Storage,
    now: u64,
    from: SeatId,
    to: SeatId,
) {
    let named = load(storage, now, from).named;
    PAY_OUTS.remove(storage, from.0);
    save(storage, to, &PayOut { named, next: None });
}

/// Returns where to pay a seat: its named address, or else its first Cosmos wallet. A contract is paid directly.
/// Without a named address, returns `None` if the seat needs several signatures or has no Cosmos wallet.
pub(crate) fn payout_address(
    storage: &dyn Storage,
    now: u64,
    id: SeatId,
    seat: &Seat,
) -> Option<String> {
    payout_address_with_wallets(storage, now, id, seat, seat.wallets())
}

/// Returns where a seat would be paid after all announced removals and the removal of `without`.
pub(crate) fn payout_address_after_removals(
    storage: &dyn Storage,
    now: u64,
    id: SeatId,
    seat: &Seat,
    without: Option<&Wallet>,
) -> Option<String> {
    let left = seat.wallets().map(|own| own.without(without));
    payout_address_with_wallets(storage, now, id, seat, left.as_ref())
}

fn payout_address_with_wallets(
    storage: &dyn Storage,
    now: u64,
    id: SeatId,
    seat: &Seat,
    wallets: Option<&OwnWallets>,
) -> Option<String> {
    let Some(own) = wallets else {
        return seat.contract().map(Into::into);
    };
    let first = own.first_account(now).filter(|_| own.signatures() == 1);
    let named = load(storage, now, id).named;
    named.or_else(|| first.map(Into::into))
}
