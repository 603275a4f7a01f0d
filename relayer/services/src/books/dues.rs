//! Reports who has paid their dues. A report is cached until the group's money, seats or private texts change.

use std::ops::Range;
use std::sync::Arc;

use cosmwasm_std::Coin;
use folkmoot_api::books::is_booked;
use folkmoot_journal::Group;

use super::lines::{in_force, itemise};
use crate::context::Context;
use crate::dues_cache::{DuesKey, DuesReport};
use crate::error::Error;

/// Compares each member's payments in a period of Unix seconds with the amount that each owes.
pub fn dues(
    cx: Context<'_>,
    group: &Group,
    amount: &Coin,
    period: &Range<u64>,
) -> Result<Arc<DuesReport>, Error> {
    // Only the register says who paid what into the books.
    if is_booked(amount) {
        cx.member_of(group)?;
    }
    let register = cx.readable.current_or_former(group.address());
    let key = DuesKey {
        movements: Arc::downgrade(&group.history.movements),
        seats: Arc::downgrade(&group.state.seats),
        register: register.map(Arc::downgrade).unwrap_or_default(),
        zone: cx.words.zone.clone(),
        amount: amount.clone(),
        period: period.clone(),
    };
    let compute = || {
        let lines = in_force(itemise(cx, group)).into_iter();
        let movements = Vec::from_iter(lines.map(|line| line.movement.into_owned()));
        DuesReport::new(&group.state.seats, &movements, amount, period)
    };
    Ok(cx.ledgers.dues.get(key, compute))
}
