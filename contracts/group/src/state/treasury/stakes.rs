//! Storage for stakes and funding cycles. Nothing here iterates over all seats: a cycle stores only totals, and each
//! seat's record is updated lazily when it is next used.

mod pledges;
mod refunds;

use cosmwasm_std::Storage;
use cw_storage_plus::Bound;
use folkmoot_rules::{Height, Moment, share};
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::error::{FundName, TreasuryError};
use crate::msg::{Claimant, SeatId};
use crate::state::storage::page_size;
use crate::state::table::Table;
use crate::state::treasury::ledger;
use crate::state::treasury::ledger::{Fund, inconsistent_totals_error, move_between_funds};

pub(crate) use pledges::{
    cap_pledges_at_height, changed_holder_since, changed_person_since, contribution_for_weight,
    record_holder_change, unsettled_shares,
};
pub(crate) use refunds::{has_settled_contributions, refill_pool_and_credit_funders};

const STAKES: Table<(u32, &str), Stake> = Table::new("S");
const CYCLES: Table<(&str, u32), Cycle> = Table::new("C");
/// A seat's pledge at the start of each block in which it changed.
const PLEDGED: Table<(u32, &str, u64), Option<Pledge>> = Table::new("n");

/// A seat's money in one denomination, as of the record's last update.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Stake {
    /// The amount that the seat can withdraw. It includes the pledge until the pledge's cycle opens.
    pub free: u128,
    /// The pledge for the next cycle.
    pub pledge: Option<Pledge>,
    /// The contribution to the last cycle that the seat took part in.
    pub committed: Option<Committed>,
}

/// A seat's pledge for a cycle that had not opened at the time.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pledge {
    pub cycle: u32,
    pub amount: u128,
}

/// A seat's contribution to a cycle that has opened.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Copy, Debug, PartialEq, Eq)]
pub struct Committed {
    pub cycle: u32,
    pub amount: u128,
    /// Whether the seat's share of the remaining pool has become a claim.
    pub settled: bool,
}

/// A funding cycle in one denomination.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cycle {
    /// When the cycle opened, in Unix seconds.
    pub opened_at: u64,
    /// When the cycle ends, in Unix seconds.
    pub ends_at: u64,
    /// The total pledged at opening.
    pub pledges: u128,
    /// The amount that decisions have not spent.
    pub pool: u128,
    /// The total of the pledges whose shares have not become claims yet.
    pub unsettled: u128,
    /// The total of the shares that have become claims.
    pub shared: u128,
    /// The block in which the cycle was proposed. Pledges made from that block on give no weight. `None` if an office
    /// opened the cycle, in which case it doesn't affect weights.
    #[serde(default)]
    pub proposed_height: Option<Height>,
}

impl Stake {
    /// Whether the record can be deleted. A contribution to the last cycle is still needed, because it determines the
    /// seat's weight.
    const fn can_be_deleted(&self, last_cycle: u32) -> bool {
        let settled = match self.committed {
            None => true,
            Some(committed) => committed.settled && committed.cycle < last_cycle,
        };
        self.free == 0 && self.pledge.is_none() && settled
    }

    /// Whether the holder still owns anything in this record.
    pub(crate) fn has_money_left(&self) -> bool {
        self.free > 0 || self.committed.is_some_and(|committed| !committed.settled)
    }

    /// Returns the seat's most recent pledge, whether or not its cycle has opened.
    fn last_pledge(&self) -> Option<Pledge> {
        self.pledge.or(self.committed.map(|committed| Pledge {
            cycle: committed.cycle,
            amount: committed.amount,
        }))
    }

    /// Returns the seat's contribution to a cycle, even if the record predates the cycle's opening.
    fn contribution(&self, cycle: u32) -> u128 {
        let pledged = self.pledge.filter(|pledge| pledge.cycle == cycle);
        let committed = self.committed.filter(|committed| committed.cycle == cycle);
        match (pledged, committed) {
            (Some(pledge), _) => pledge.amount,
            (None, Some(committed)) => committed.amount,
            (None, None) => 0,
        }
    }
}

/// Loads a stake and applies any cycle that has opened or ended since its last update. Also returns the amount that
/// became a claim, if a share was settled.
pub(crate) fn load_and_settle_cycles(
    storage: &mut dyn Storage,
    now: Moment,
    seat: SeatId,
    denom: &str,
) -> Result<(Stake, Option<u128>), TreasuryError> {
    let mut stake = load(storage, seat, denom);
    let last = ledger::load_reserved(storage, denom).cycles;
    let mut due = settle_share_if_cycle_ended(storage, now.at, seat, denom, &mut stake)?;
    if let Some(pledge) = stake.pledge.filter(|pledge| pledge.cycle <= last) {
        // The previous cycle must have ended for this one to open, so its share is already settled.
        stake.pledge = None;
        stake.free = stake
            .free
            .checked_sub(pledge.amount)
            .ok_or_else(|| inconsistent_totals_error(denom))?;
        stake.committed = Some(Committed {
            cycle: pledge.cycle,
            amount: pledge.amount,
            settled: false,
        });
        let more = settle_share_if_cycle_ended(storage, now.at, seat, denom, &mut stake)?;
        due = more.map_or(due, |more| {
            Some(due.unwrap_or_default().saturating_add(more))
        });
    }
    Ok((stake, due))
}

/// Turns a seat's share of an ended cycle into a claim. After the last share, the rounding remainder goes to the common
/// fund.
fn settle_share_if_cycle_ended(
    storage: &mut dyn Storage,
    now: u64,
    seat: SeatId,
    denom: &str,
    stake: &mut Stake,
) -> Result<Option<u128>, TreasuryError> {
    let Some(committed) = stake.committed.as_mut().filter(|part| !part.settled) else {
        return Ok(None);
    };
    let mut cycle = CYCLES.load(storage, (denom, committed.cycle));
    if now < cycle.ends_at {
        return Ok(None);
    }
    let due = share(committed.amount, cycle.pool, cycle.pledges);
    let unsettled = cycle.unsettled.checked_sub(committed.amount);
    cycle.unsettled = unsettled.ok_or_else(|| inconsistent_totals_error(denom))?;
    cycle.shared = cycle.shared.saturating_add(due);
    CYCLES.save(storage, (denom, committed.cycle), &cycle);
    committed.settled = true;
    refunds::record_settled_contribution(storage, seat, denom, committed);
    ledger::move_into_claim(
        storage,
        Some(Fund::Pools),
        &Claimant::Seat(seat),
        denom,
        due,
    )?;
    if cycle.unsettled == 0 {
        let dust = cycle.pool.checked_sub(cycle.shared);
        let dust = dust.ok_or_else(|| inconsistent_totals_error(denom))?;
        move_between_funds(storage, denom, Some(Fund::Pools), None, dust)?;
    }
    Ok(Some(due))
}

/// Loads the record as last written, without catching up.
pub(crate) fn load(storage: &dyn Storage, seat: SeatId, denom: &str) -> Stake {
    STAKES
        .may_load(storage, (seat.0, denom))
        .unwrap_or_default()
}

/// Stores a record, or deletes it if it is no longer needed.
pub(crate) fn save(storage: &mut dyn Storage, seat: SeatId, denom: &str, stake: &Stake) {
    if stake.can_be_deleted(ledger::load_reserved(storage, denom).cycles) {
        STAKES.remove(storage, (seat.0, denom));
        return;
    }
    STAKES.save(storage, (seat.0, denom), stake);
}

/// Adds to a seat's stake, provided that the seat then has at most `max_denoms` denominations. `is_own_payment` says
/// whether the seat paid.
pub(crate) fn add_to_stake(
    storage: &mut dyn Storage,
    now: Moment,
    seat: SeatId,
    denom: &str,
    amount: u128,
    is_own_payment: bool,
    max_denoms: usize,
) -> Result<(), TreasuryError> {
    let others = stakes_of_seat(storage, seat);
    let is_new = others.iter().all(|(other, _)| other != denom);
    if is_new && others.len() >= max_denoms {
        return Err(TreasuryError::TooManyDenoms { limit: max_denoms });
    }
    let (mut stake, _) = load_and_settle_cycles(storage, now, seat, denom)?;
    stake.free = stake
        .free
        .checked_add(amount)
        .ok_or_else(|| inconsistent_totals_error(denom))?;
    if is_own_payment {
        ledger::record_own_stake(storage, denom, amount)?
    } else {
        move_between_funds(storage, denom, None, Some(Fund::Stakes), amount)?
    }
    save(storage, seat, denom, &stake);
    Ok(())
}

/// Withdraws from a seat's stake, and reduces a pending pledge if too little remains to cover it.
pub(crate) fn withdraw_and_cap_pledge(
    storage: &mut dyn Storage,
    now: Moment,
    seat: SeatId,
    denom: &str,
    amount: u128,
) -> Result<(), TreasuryError> {
    let (mut stake, _) = load_and_settle_cycles(storage, now, seat, denom)?;
    stake.free = match stake.free.checked_sub(amount) {
        Some(left) => left,
        None => return Err(too_little_error(seat, stake.free, amount, denom)),
    };
    let kept = stake
        .pledge
        .map_or(0, |pledge| pledge.amount.min(stake.free));
    set_pledge(storage, now, seat, denom, &mut stake, kept)?;
    move_between_funds(storage, denom, Some(Fund::Stakes), None, amount)?;
    save(storage, seat, denom, &stake);
    Ok(())
}

fn too_little_error(seat: SeatId, there: u128, asked: u128, denom: &str) -> TreasuryError {
    TreasuryError::TooLittle {
        fund: FundName::FreeStake { seat },
        there: there.into(),
        asked: asked.into(),
        denom: denom.into(),
    }
}

/// Sets the pledge in an up-to-date record, and updates the total of all pledges.
fn set_pledge(
    storage: &mut dyn Storage,
    now: Moment,
    seat: SeatId,
    denom: &str,
    stake: &mut Stake,
    amount: u128,
) -> Result<u32, TreasuryError> {
    let before = stake.pledge.map_or(0, |pledge| pledge.amount);
    let reserved = ledger::load_reserved(storage, denom);
    let cycle = reserved.next_cycle();
    if before == amount {
        return Ok(cycle);
    }
    let others = reserved.pledges.checked_sub(before);
    let pledges = others.and_then(|others| others.checked_add(amount));
    let pledges = pledges.ok_or_else(|| inconsistent_totals_error(denom))?;
    ledger::update_pledge_and_cycle_data(storage, denom, |reserved| reserved.pledges = pledges);
    let key = (seat.0, denom, now.height.0);
    if PLEDGED.may_load(storage, key).is_none() {
        PLEDGED.save(storage, key, &stake.last_pledge());
    }
    stake.pledge = (amount > 0).then_some(Pledge { cycle, amount });
    Ok(cycle)
}

/// Sets how much of a seat's free stake goes into the next cycle, and returns that cycle's number.
pub(crate) fn pledge(
    storage: &mut dyn Storage,
    now: Moment,
    seat: SeatId,
    denom: &str,
    amount: u128,
) -> Result<u32, TreasuryError> {
    let (mut stake, _) = load_and_settle_cycles(storage, now, seat, denom)?;
    if amount > stake.free {
        return Err(too_little_error(seat, stake.free, amount, denom));
    }
    let cycle = set_pledge(storage, now, seat, denom, &mut stake, amount)?;
    save(storage, seat, denom, &stake);
    Ok(cycle)
}

/// Whether a seat has a pledge for the next cycle.
pub(crate) fn has_pledge(storage: &dyn Storage, seat: SeatId, denom: &str) -> bool {
    let next = ledger::load_reserved(storage, denom).next_cycle();
    load(storage, seat, denom).contribution(next) > 0
}

/// Checks that a cycle can open now, and returns the denomination's reserves.
pub(crate) fn check_cycle_can_open(
    storage: &dyn Storage,
    now: u64,
    denom: &str,
) -> Result<ledger::Reserved, TreasuryError> {
    let reserved = ledger::load_reserved(storage, denom);
    if let Some(last) = CYCLES.may_load(storage, (denom, reserved.cycles))
        && now < last.ends_at
    {
        return Err(TreasuryError::CycleRuns {
            cycle: reserved.cycles,
            denom: denom.into(),
            ends_at: last.ends_at,
        });
    }
    if reserved.pledges == 0 {
        return Err(TreasuryError::NoPledges {
            denom: denom.into(),
        });
    }
    Ok(reserved)
}

/// Opens a cycle with all current pledges, and returns its number and pool.
pub(crate) fn open_cycle(
    storage: &mut dyn Storage,
    now: u64,
    denom: &str,
    ends_at: u64,
    proposed_height: Option<Height>,
) -> Result<(u32, u128), TreasuryError> {
    let reserved = check_cycle_can_open(storage, now, denom)?;
    let pledges = reserved.pledges;
    let number = reserved.next_cycle();
    let cycle = Cycle {
        opened_at: now,
        ends_at,
        pledges,
        pool: pledges,
        unsettled: pledges,
        shared: 0,
        proposed_height,
    };
    CYCLES.save(storage, (denom, number), &cycle);
    move_between_funds(
        storage,
        denom,
        Some(Fund::Stakes),
        Some(Fund::Pools),
        pledges,
    )?;
    ledger::update_pledge_and_cycle_data(storage, denom, |reserved| {
        reserved.cycles = number;
        reserved.pledges = 0;
    });
    Ok((number, pledges))
}

/// Debits an amount from the pool of a running cycle.
pub(crate) fn debit_pool(
    storage: &mut dyn Storage,
    now: u64,
    denom: &str,
    number: u32,
    amount: u128,
) -> Result<(), TreasuryError> {
    let mut cycle = load_cycle(storage, denom, number)?;
    if now >= cycle.ends_at {
        return Err(TreasuryError::CycleEnded {
            cycle: number,
            denom: denom.into(),
            ends_at: cycle.ends_at,
        });
    }
    cycle.pool = match cycle.pool.checked_sub(amount) {
        Some(left) => left,
        None => {
            return Err(TreasuryError::TooLittle {
                fund: FundName::Pool { cycle: number },
                there: cycle.pool.into(),
                asked: amount.into(),
                denom: denom.into(),
            });
        }
    };
    CYCLES.save(storage, (denom, number), &cycle);
    move_between_funds(storage, denom, Some(Fund::Pools), None, amount)
}

/// Loads a cycle, and fails if it doesn't exist.
pub(crate) fn load_cycle(
    storage: &dyn Storage,
    denom: &str,
    number: u32,
) -> Result<Cycle, TreasuryError> {
    let stored = CYCLES.may_load(storage, (denom, number));
    stored.ok_or_else(|| TreasuryError::NoCycle {
        cycle: number,
        denom: denom.into(),
    })
}

/// Brings a stake up to date. Returns the amount that became a claim, if a share was settled.
pub(crate) fn settle_ended_cycle_shares(
    storage: &mut dyn Storage,
    now: Moment,
    seat: SeatId,
    denom: &str,
) -> Result<Option<u128>, TreasuryError> {
    let (stake, due) = load_and_settle_cycles(storage, now, seat, denom)?;
    save(storage, seat, denom, &stake);
    Ok(due)
}

/// Moves all of a seat's stakes to the seat that records its former holder.
pub(crate) fn transfer_to_former_seat(storage: &mut dyn Storage, from: SeatId, to: SeatId) {
    for (denom, stake) in stakes_of_seat(storage, from) {
        STAKES.remove(storage, (from.0, &denom));
        STAKES.save(storage, (to.0, &denom), &stake);
    }
}

/// Releases the stakes of an ending seat. Its free stake becomes a claim now, and its share of a running cycle does
/// when that ends.
pub(crate) fn release_all_as_claims(
    storage: &mut dyn Storage,
    now: Moment,
    seat: SeatId,
) -> Result<(), TreasuryError> {
    for (denom, _) in stakes_of_seat(storage, seat) {
        release_as_claim(storage, now, seat, &denom)?;
    }
    Ok(())
}

/// Releases a seat's stake in one denomination. Returns the amount that became a claim, if any.
pub(crate) fn release_as_claim(
    storage: &mut dyn Storage,
    now: Moment,
    seat: SeatId,
    denom: &str,
) -> Result<Option<u128>, TreasuryError> {
    let (mut stake, due) = load_and_settle_cycles(storage, now, seat, denom)?;
    set_pledge(storage, now, seat, denom, &mut stake, 0)?;
    let free = std::mem::take(&mut stake.free);
    let claimant = Claimant::Seat(seat);
    ledger::move_into_claim(storage, Some(Fund::Stakes), &claimant, denom, free)?;
    save(storage, seat, denom, &stake);
    if free == 0 {
        return Ok(due);
    }
    Ok(Some(due.unwrap_or_default().saturating_add(free)))
}

/// Returns all of a seat's stakes. Their number is bounded.
pub(crate) fn stakes_of_seat(storage: &dyn Storage, seat: SeatId) -> Vec<(String, Stake)> {
    STAKES
        .range_with_key_prefix(storage, seat.0, None)
        .collect()
}

/// Returns a page of a denomination's cycles, oldest first.
pub(crate) fn list_cycles(
    storage: &dyn Storage,
    denom: &str,
    start_after: Option<u32>,
    limit: Option<u32>,
) -> Vec<(u32, Cycle)> {
    let start = start_after.map(Bound::exclusive);
    CYCLES
        .range_with_key_prefix(storage, denom, start)
        .take(page_size(limit))
        .collect()
}
