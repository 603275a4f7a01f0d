//! The ledger: totals that have passed through the treasury, and the reserved part of its balance. The bank module
//! knows the balance, and the common fund is whatever is not reserved.
//!
//! Every move between funds is one call to [`move_between_funds`], which keeps the totals in step with the records.
//!
//! A denomination is **known** once a seat or a linked group has paid it in, or the group has used it. Until then it is
//! **shelved**: kept in a separate list, in order of arrival. Anybody can create thousands of denominations, and these
//! must not crowd out the ones that the group relies on.

mod claims;

use cosmwasm_std::{Coin, Order, StdResult, Storage, Uint128, Uint256};
use cw_storage_plus::{Bound, Map};
use folkmoot_api::books::currency;
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

pub(crate) use claims::{
    all_claims, claim_from_common_fund, claimant_seat, has_claim, list_claims, move_into_claim,
    take_claim, transfer_claims,
};

use crate::error::{ContractError, TreasuryError};
use crate::msg::Claimant;
use crate::state::abort::OrAbort;
use crate::state::storage::page_size;
use crate::state::table::Table;

const SUMS: Table<&str, TreasurySums> = Table::new("y");
/// The shelf position and totals of each shelved denomination.
const SHELVED: Table<&str, (u32, TreasurySums)> = Table::new("Y");
const SHELF: Map<u32, String> = Map::new("G");
/// The first shelf position for denominations that anybody can create (`factory/…`, `ibc/…`). Native ones sort before
/// it.
const FIRST_CUSTOM_POSITION: u32 = 1 << 31;

/// The totals for one denomination.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Copy, Debug, Default)]
pub struct TreasurySums {
    /// The total received as gifts.
    pub given: Uint256,
    /// The total paid out by decisions.
    pub paid: Uint256,
    /// `None` if nothing was ever reserved.
    #[serde(default)]
    pub reserved: Option<Reserved>,
}

/// The part of one denomination's balance that is not the common fund, and the state of its cycles.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Copy, Debug, Default)]
pub struct Reserved {
    /// Stakes that can be withdrawn, whether pledged or not.
    pub stakes: u128,
    /// The money left in cycle pools.
    pub pools: u128,
    /// Claims that have not been paid yet.
    pub claims: u128,
    /// Proposal deposits that have not been returned yet.
    pub deposits: u128,
    /// The part of the stakes that is pledged for the next cycle.
    pub pledges: u128,
    /// The number of cycles opened. Cycles are numbered from 1.
    pub cycles: u32,
    /// Whether seats are weighted by their pledges to the last cycle.
    pub weighs: bool,
}

impl TreasurySums {
    /// Whether nothing has been recorded for the denomination.
    const fn is_empty(&self) -> bool {
        self.given.is_zero() && self.paid.is_zero() && self.reserved.is_none()
    }
}

/// A reserved part of the balance.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fund {
    Stakes,
    Pools,
    Claims,
    Deposits,
}

impl Reserved {
    fn fund_mut(&mut self, fund: Fund) -> &mut u128 {
        match fund {
            Fund::Stakes => &mut self.stakes,
            Fund::Pools => &mut self.pools,
            Fund::Claims => &mut self.claims,
            Fund::Deposits => &mut self.deposits,
        }
    }

    /// Returns the number that the next cycle will get.
    pub(crate) const fn next_cycle(&self) -> u32 {
        self.cycles.saturating_add(1)
    }

    /// Returns the total reserved amount, or `None` on overflow.
    pub(crate) fn total(&self) -> Option<u128> {
        [self.pools, self.claims, self.deposits]
            .into_iter()
            .try_fold(self.stakes, u128::checked_add)
    }
}

/// A denomination's totals, and where they are stored.
struct Row {
    sums: TreasurySums,
    location: RowLocation,
}

enum RowLocation {
    /// In the table of known denominations.
    Known,
    /// On the shelf, at this position.
    Shelf(u32),
    /// Not stored yet.
    Nowhere,
}

impl Row {
    fn load(storage: &dyn Storage, denom: &str) -> Self {
        if let Some(sums) = SUMS.may_load(storage, denom) {
            let location = RowLocation::Known;
            return Self { sums, location };
        }
        match SHELVED.may_load(storage, denom) {
            Some((position, sums)) => Self {
                sums,
                location: RowLocation::Shelf(position),
            },
            None => Self {
                sums: TreasurySums::default(),
                location: RowLocation::Nowhere,
            },
        }
    }

    /// Stores the row as a known denomination, removing it from the shelf if needed.
    fn save_as_known(self, storage: &mut dyn Storage, denom: &str) {
        if let RowLocation::Shelf(position) = self.location {
            SHELVED.remove(storage, denom);
            SHELF.remove(storage, position);
        }
        SUMS.save(storage, denom, &self.sums);
    }

    /// Stores the row where it already is, or on the shelf if it is new.
    fn save_or_shelve(self, storage: &mut dyn Storage, denom: &str) {
        let position = match self.location {
            RowLocation::Known => {
                SUMS.save(storage, denom, &self.sums);
                return;
            }
            RowLocation::Shelf(position) => position,
            RowLocation::Nowhere => {
                let position = next_shelf_position(storage, denom);
                SHELF.save(storage, position, &denom.to_owned()).or_abort();
                position
            }
        };
        SHELVED.save(storage, denom, &(position, self.sums));
    }
}

/// Returns the next free shelf position for a denomination.
fn next_shelf_position(storage: &dyn Storage, denom: &str) -> u32 {
    let (first, end) = if denom.contains('/') {
        (FIRST_CUSTOM_POSITION, Bound::inclusive(u32::MAX))
    } else {
        (0, Bound::exclusive(FIRST_CUSTOM_POSITION))
    };
    let from = Some(Bound::inclusive(first));
    let last = SHELF
        .keys(storage, from, Some(end), Order::Descending)
        .next();
    last.map_or(first, |last| last.or_abort().saturating_add(1))
}

/// Whether the denomination is known, as opposed to shelved or never seen.
pub(crate) fn is_known(storage: &dyn Storage, denom: &str) -> bool {
    SUMS.may_load(storage, denom).is_some()
}

/// Records a gift. A stranger's gift in an unknown denomination is shelved.
pub(crate) fn record_income(
    storage: &mut dyn Storage,
    coin: &Coin,
    is_from_outsider: bool,
) -> StdResult<()> {
    let mut row = Row::load(storage, &coin.denom);
    row.sums.given = row.sums.given.checked_add(coin.amount)?;
    if is_from_outsider {
        return {
            row.save_or_shelve(storage, &coin.denom);
            Ok(())
        };
    }
    row.save_as_known(storage, &coin.denom);
    Ok(())
}

/// Reverses income in the books. The caller must check that their balance covers it.
pub(crate) fn reverse_income(storage: &mut dyn Storage, coin: &Coin) {
    let mut row = Row::load(storage, &coin.denom);
    row.sums.given = row.sums.given.saturating_sub(coin.amount);
    row.save_as_known(storage, &coin.denom);
}

/// Records a decided payment if `check` accepts it. `check` receives the reserved total and whether the denomination is
/// shelved.
pub(crate) fn record_payment(
    storage: &mut dyn Storage,
    coin: &Coin,
    check: impl FnOnce(u128, bool) -> Result<(), ContractError>,
) -> Result<(), ContractError> {
    let mut row = Row::load(storage, &coin.denom);
    let paid = row.sums.paid.checked_add(coin.amount);
    row.sums.paid = paid.map_err(|_| inconsistent_totals_error(&coin.denom))?;
    let shelved = matches!(row.location, RowLocation::Shelf(_));
    check(reserved_total_of(&row.sums, &coin.denom)?, shelved)?;
    row.save_as_known(storage, &coin.denom);
    Ok(())
}

/// Reverses the record of a failed payment. The denomination must not have been shelved before the payment.
pub(crate) fn reverse_payment(storage: &mut dyn Storage, coin: &Coin) -> Result<(), TreasuryError> {
    let mut row = Row::load(storage, &coin.denom);
    let paid = row.sums.paid.checked_sub(coin.amount);
    row.sums.paid = paid.map_err(|_| inconsistent_totals_error(&coin.denom))?;
    if row.sums.is_empty() {
        SUMS.remove(storage, &coin.denom);
        return Ok(());
    }
    row.save_as_known(storage, &coin.denom);
    Ok(())
}

/// Returns a denomination's totals, which are zero if nothing was recorded.
pub(crate) fn sums_of(storage: &dyn Storage, denom: &str) -> TreasurySums {
    Row::load(storage, denom).sums
}

fn reserved_total_of(sums: &TreasurySums, denom: &str) -> Result<u128, TreasuryError> {
    let total = sums.reserved.unwrap_or_default().total();
    total.ok_or_else(|| inconsistent_totals_error(denom))
}

/// Returns the total reserved in a denomination.
pub(crate) fn reserved_total(storage: &dyn Storage, denom: &str) -> Result<u128, TreasuryError> {
    reserved_total_of(&sums_of(storage, denom), denom)
}

/// Returns a denomination's reserves and the state of its cycles.
pub(crate) fn load_reserved(storage: &dyn Storage, denom: &str) -> Reserved {
    sums_of(storage, denom).reserved.unwrap_or_default()
}

/// Updates a denomination's pledge and cycle data, and marks it as known. Use [`move_between_funds`] to change the funds.
pub(crate) fn update_pledge_and_cycle_data(
    storage: &mut dyn Storage,
    denom: &str,
    change: impl FnOnce(&mut Reserved),
) {
    let mut row = Row::load(storage, denom);
    change(row.sums.reserved.get_or_insert_default());
    row.save_as_known(storage, denom);
}

/// Moves an amount between funds. `None` is the common fund or the outside world, which the ledger treats alike. This
/// never makes a denomination known, because anybody can choose which one to stake for a seat, bequeath or pay out.
pub(crate) fn move_between_funds(
    storage: &mut dyn Storage,
    denom: &str,
    from: Option<Fund>,
    to: Option<Fund>,
    amount: u128,
) -> Result<(), TreasuryError> {
    let _: () = row_after_move(storage, denom, from, to, amount)?.save_or_shelve(storage, denom);
    Ok(())
}

/// Records a stake from the seat itself, which makes the denomination known.
pub(crate) fn record_own_stake(
    storage: &mut dyn Storage,
    denom: &str,
    amount: u128,
) -> Result<(), TreasuryError> {
    row_after_move(storage, denom, None, Some(Fund::Stakes), amount)?.save_as_known(storage, denom);
    Ok(())
}

fn row_after_move(
    storage: &dyn Storage,
    denom: &str,
    from: Option<Fund>,
    to: Option<Fund>,
    amount: u128,
) -> Result<Row, TreasuryError> {
    let mut row = Row::load(storage, denom);
    let reserved = row.sums.reserved.get_or_insert_default();
    if let Some(fund) = from {
        let fund_total = reserved.fund_mut(fund);
        *fund_total = fund_total
            .checked_sub(amount)
            .ok_or_else(|| inconsistent_totals_error(denom))?;
    }
    if let Some(fund) = to {
        let fund_total = reserved.fund_mut(fund);
        *fund_total = fund_total
            .checked_add(amount)
            .ok_or_else(|| inconsistent_totals_error(denom))?;
    }
    reserved_total_of(&row.sums, denom)?;
    Ok(row)
}

pub(crate) fn inconsistent_totals_error(denom: &str) -> TreasuryError {
    TreasuryError::Books {
        denom: denom.into(),
    }
}

/// Converts a coin's amount to the ledger's type. Fails if it is zero or too large.
pub(crate) fn nonzero_amount_of(coin: &Coin) -> Result<u128, TreasuryError> {
    match Uint128::try_from(coin.amount) {
        Ok(amount) if amount.is_zero() => Err(TreasuryError::Zero {
            denom: coin.denom.clone(),
        }),
        Ok(amount) => Ok(amount.u128()),
        Err(_) => Err(TreasuryError::TooMuch {
            amount: coin.amount,
            denom: coin.denom.clone(),
        }),
    }
}

/// Iterates over the known denominations in name order.
pub(crate) fn known_denoms<'a>(
    storage: &'a dyn Storage,
    start_after: Option<&'a str>,
) -> impl Iterator<Item = (String, TreasurySums)> + 'a {
    SUMS.range(
        storage,
        start_after.map(Bound::exclusive),
        None,
        Order::Ascending,
    )
}

/// Iterates over the denominations of the books.
pub(crate) fn books_denoms(storage: &dyn Storage) -> impl Iterator<Item = (String, TreasurySums)> {
    known_denoms(storage, Some("books~")).take_while(|(denom, _)| currency(denom).is_some())
}

/// Returns the first page of denominations, and whether more exist. The named ones come first, then known ones, then
/// shelved ones, without duplicates.
pub(crate) fn first_denoms(storage: &dyn Storage, named: Vec<String>) -> (Vec<String>, bool) {
    let full = page_size(Some(u32::MAX));
    let mut denoms = named;
    denoms.sort_unstable();
    denoms.dedup();
    let charter = denoms.len();
    for (denom, _) in known_denoms(storage, None) {
        let named = denoms.get(..charter).unwrap_or_default();
        if named.binary_search(&denom).is_err() {
            denoms.push(denom);
        }
        if denoms.len() > full {
            break;
        }
    }
    for denom in shelved_denoms(storage, None) {
        if denoms.len() > full {
            break;
        }
        let named = denoms.get(..charter).unwrap_or_default();
        if named.binary_search(&denom).is_err() {
            denoms.push(denom);
        }
    }
    let more = denoms.len() > full;
    denoms.truncate(full);
    (denoms, more)
}

/// Iterates over the shelved denominations in order, starting after `start_after` if that is shelved.
pub(crate) fn shelved_denoms<'a>(
    storage: &'a dyn Storage,
    start_after: Option<&str>,
) -> impl Iterator<Item = String> + 'a {
    let start = match start_after {
        Some(denom) => SHELVED
            .may_load(storage, denom)
            .map(|(position, _)| position),
        None => None,
    };
    let start = start.map(Bound::exclusive);
    let entries = SHELF.range(storage, start, None, Order::Ascending);
    entries.map(|entry| entry.or_abort().1)
}

/// Reserves a proposal's deposit until the proposal ends.
pub(crate) fn reserve_deposit(
    storage: &mut dyn Storage,
    coins: &[Coin],
) -> Result<(), TreasuryError> {
    coins.iter().try_for_each(|coin| {
        let amount = nonzero_amount_of(coin)?;
        move_between_funds(storage, &coin.denom, None, Some(Fund::Deposits), amount)
    })
}

/// Turns a deposit into a claim of its payer, once the proposal has ended.
pub(crate) fn release_deposit(
    storage: &mut dyn Storage,
    payer: &Claimant,
    coins: &[Coin],
) -> Result<(), TreasuryError> {
    coins.iter().try_for_each(|coin| {
        let amount = nonzero_amount_of(coin)?;
        move_into_claim(storage, Some(Fund::Deposits), payer, &coin.denom, amount)
    })
}

/// Returns the balance of a denomination of the books.
pub(crate) fn books_balance(storage: &dyn Storage, denom: &str) -> Uint256 {
    let sums = sums_of(storage, denom);
    sums.given.saturating_sub(sums.paid)
}
