//! One side of an obligation, as it stood at the end of a day.

use jiff::civil::Date;

use crate::base::context::Context;
use crate::books::bank_transfers::side::Side;
use crate::books::bank_transfers::transfers::Transfer;
use crate::books::bank_transfers::types::Role;
use crate::books::common::input::date_of;
use crate::books::history::amounts::total;
use crate::books::history::movements;
use crate::books::ledger::group_payment::GroupPayment;
use crate::books::obligations::obligation::Obligation;
use crate::books::statements::bank_dates::BankDates;

pub(super) struct SideOnDay {
    /// The amount that had yet to be transferred.
    pub(super) owed: i64,
    /// How much more the side's group had in the bank account than in its books.
    pub(super) unbooked: i64,
}

impl SideOnDay {
    pub(super) fn new(
        cx: Context<'_>,
        obligation: &Obligation<'_>,
        side: &Side<'_>,
        day: Date,
        dates: &BankDates,
    ) -> Self {
        let is_unconfirmed = obligation.awaits_confirmation(side);
        let rows = side.rows.iter();
        let later_rows =
            rows.filter(|row| is_unconfirmed || dates.of_transfer(cx, obligation, side, row) > day);
        let paid_later = total(later_rows.map(Transfer::paid));
        let owed = side.owed().saturating_add(paid_later);
        let received = obligation
            .between
            .as_ref()
            .filter(|_| side.role == Role::Payee);
        let today = match received {
            _ if !obligation.is_open() => 0,
            // Money that stays in one bank account is the payee's once it is approved.
            Some(payment) if payment.is_internal() && !obligation.is_cancelled => {
                payment.rest().max(0)
            }
            _ => side.unbooked(),
        };
        let booked_later = match received {
            Some(payment) => confirmed_after(cx, payment, day),
            // Such a side's entries follow its transfers.
            None if side.enters_transfers => paid_later,
            None => 0,
        };
        let unbooked = side.signed(total([today, booked_later]).saturating_sub(paid_later));
        Self { owed, unbooked }
    }
}

/// Returns the amount that reached the payee's books only after a day.
fn confirmed_after(cx: Context<'_>, payment: &GroupPayment<'_>, day: Date) -> i64 {
    let confirmed_at = payment
        .confirmation
        .map(|index| movements::at(payment.payee, index).at);
    if confirmed_at.is_some_and(|at| date_of(cx, at) > day) {
        payment.booked.saturating_sub(payment.booked_elsewhere)
    } else {
        0
    }
}
