//! Gives money in the books back to the cycle that paid it. It belongs to that cycle's funders, however late it returns.

use cosmwasm_std::Storage;
use cw_storage_plus::Bound;
use folkmoot_api::books::currency;
use folkmoot_rules::share;

use crate::error::TreasuryError;
use crate::msg::{Claimant, SeatId};
use crate::state::table::Table;
use crate::state::treasury::ledger;
use crate::state::treasury::ledger::{Fund, move_between_funds};
use crate::state::treasury::stakes::{CYCLES, Committed, Pledge, load_cycle};

/// The contributions whose shares have been settled, by cycle, denomination and seat. It has the types of `PLEDGED`, so
/// that both tables share their code in the wasm.
const SETTLED: Table<(u32, &str, u64), Option<Pledge>> = Table::new(";");

pub(super) fn record_settled_contribution(
    storage: &mut dyn Storage,
    seat: SeatId,
    denom: &str,
    committed: &Committed,
) {
    if currency(denom).is_some() {
        let Committed { cycle, amount, .. } = *committed;
        SETTLED.save(
            storage,
            (cycle, denom, seat.0.into()),
            &Some(Pledge { cycle, amount }),
        );
    }
}

/// False until a share is settled, and for a cycle that a contract before 0.4.2 settled.
pub(crate) fn has_settled_contributions(storage: &dyn Storage, denom: &str, number: u32) -> bool {
    SETTLED
        .range_with_key_prefix::<u64>(storage, (number, denom), None)
        .next()
        .is_some()
}

/// Moves an amount from the common fund back into a cycle's pool. Each funder whose share has been settled gets a claim to
/// the increase, so only a late return visits the funders.
#[inline(never)]
pub(crate) fn refill_pool_and_credit_funders(
    storage: &mut dyn Storage,
    denom: &str,
    number: u32,
    amount: u128,
) -> Result<(), TreasuryError> {
    let mut cycle = load_cycle(storage, denom, number)?;
    let pool = cycle.pool.saturating_add(amount);
    let mut rest = amount;
    let mut after = None;
    loop {
        let next = SETTLED
            .range_with_key_prefix::<u64>(storage, (number, denom), after)
            .next();
        let Some((seat, Some(pledge))) = next else {
            break;
        };
        after = Some(Bound::exclusive(seat));
        let share_of = |pool| share(pledge.amount, pool, cycle.pledges);
        let due = share_of(pool)
            .saturating_sub(share_of(cycle.pool))
            .min(rest);
        let funder = Claimant::Seat(SeatId(u32::try_from(seat).unwrap_or_default()));
        ledger::move_into_claim(storage, None, &funder, denom, due)?;
        cycle.shared = cycle.shared.saturating_add(due);
        rest = rest.saturating_sub(due);
    }
    cycle.pool = pool;
    CYCLES.save(storage, (denom, number), &cycle);
    match cycle.unsettled {
        0 => Ok(()),
        _ => move_between_funds(storage, denom, None, Some(Fund::Pools), rest),
    }
}
