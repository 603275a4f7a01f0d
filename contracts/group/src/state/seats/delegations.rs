//! Storage for delegations. Like weights, they can be read as of the start of any block. Each delegate also has a list
//! of its delegators, which is read when the delegate votes.

use cosmwasm_std::{Order, Storage};
use cw_storage_plus::Bound;
use folkmoot_api::charter::OWN_PROCEDURES;
use folkmoot_rules::{Height, Moment};
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::charter::UPSTREAM;
use crate::limits::{MAX_DELEGATORS, MAX_PERIOD_SECONDS, MAX_REMEMBERED_DELEGATORS};
use crate::msg::SeatId;
use crate::state::seats::registry;
use crate::state::storage::{bound_after, page_size};
use crate::state::table::Table;

const DELEGATIONS: Table<u32, Delegation> = Table::new("V");
/// The delegation at the start of each block in which it changed.
const BEFORE: Table<(u64, u64), Delegation> = Table::new("W");
/// Each delegate's current and former delegators, with the end of each delegation in Unix seconds.
const DELEGATORS: Table<u32, Vec<(SeatId, u64)>> = Table::new("X");

/// A delegation, stored under the delegating seat.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug)]
pub struct Delegation {
    /// The delegate.
    pub to: SeatId,
    /// The procedures that the delegation covers. An empty list covers everything except mirrors.
    pub procedures: Vec<String>,
    /// When the delegation expires, in Unix seconds.
    pub until: u64,
    /// The block in which the delegation was made.
    pub since_height: Height,
}

impl Delegation {
    /// Whether `delegate` votes for the seat in a proposal of this procedure that opened at `opened_at`.
    pub(crate) fn covers(&self, delegate: SeatId, procedure: &str, opened_at: u64) -> bool {
        let named = self.procedures.iter().any(|name| name == procedure);
        let has_wildcard = self.procedures.iter().any(|name| name == OWN_PROCEDURES);
        let all = (self.procedures.is_empty() || has_wildcard) && procedure != UPSTREAM;
        self.to == delegate && opened_at < self.until && (named || all)
    }
}

/// Returns a seat's delegation as of the start of a block.
pub(crate) fn load_at_height(
    storage: &dyn Storage,
    seat: SeatId,
    height: Height,
) -> Option<Delegation> {
    let is_older = |delegation: &Delegation| delegation.since_height < height;
    let current = DELEGATIONS.may_load(storage, seat.0);
    if let Some(delegation) = current.filter(is_older) {
        return Some(delegation);
    }
    let from = Some(Bound::inclusive(height.0));
    let changed = BEFORE
        .range_with_key_prefix::<u64>(storage, seat.0.into(), from)
        .next();
    changed.map(|(_, delegation)| delegation).filter(is_older)
}

/// Returns a delegate's current and former delegators.
pub(crate) fn delegators(storage: &dyn Storage, delegate: SeatId) -> Vec<(SeatId, u64)> {
    DELEGATORS.may_load(storage, delegate.0).unwrap_or_default()
}

/// Removes and returns a seat's delegation, with effect from the next block.
fn remove_and_keep_history(
    storage: &mut dyn Storage,
    height: Height,
    seat: SeatId,
) -> Option<Delegation> {
    let before = DELEGATIONS.may_load(storage, seat.0);
    if let Some(before) = &before {
        DELEGATIONS.remove(storage, seat.0);
        // A delegation made in this block was never in force at the start of a block, so it needs no history.
        if before.since_height != height {
            BEFORE.save(storage, (seat.0.into(), height.0), before);
        }
    }
    before
}

/// Ends a seat's delegation, and returns whether there was one. Proposals that are already open are unaffected, so the
/// seat stays in the delegate's list for as long as they may run.
pub(crate) fn end(storage: &mut dyn Storage, current: Moment, seat: SeatId) -> bool {
    let Some(before) = remove_and_keep_history(storage, current.height, seat) else {
        return false;
    };
    let mut list = delegators(storage, before.to);
    for (_, until) in list.iter_mut().filter(|(other, _)| *other == seat) {
        *until = current.at.min(*until);
    }
    DELEGATORS.save(storage, before.to.0, &list);
    true
}

/// Replaces a seat's delegation. Returns `false` if the new delegate already has `limit` delegators.
pub(crate) fn end_and_replace_if_room(
    storage: &mut dyn Storage,
    current: u64,
    seat: SeatId,
    given: &Delegation,
    limit: usize,
) -> bool {
    let given_at = Moment {
        at: current,
        height: given.since_height,
    };
    end(storage, given_at, seat);
    let mut list = delegators(storage, given.to);
    list.retain(|(other, _)| *other != seat);
    let fits = list.len() < limit || count_active_delegators(storage, current, &list) < limit;
    if fits {
        if list.len() >= MAX_DELEGATORS {
            drop_oldest_ended(&mut list, current);
        }
        list.push((seat, given.until));
        DELEGATORS.save(storage, given.to.0, &list);
        DELEGATIONS.save(storage, seat.0, given);
    }
    fits
}

/// Counts the delegators that apply to a proposal opened now. Ended delegations don't count towards the limit.
fn count_active_delegators(storage: &dyn Storage, current: u64, list: &[(SeatId, u64)]) -> usize {
    let mut count: usize = 0;
    for (seat, until) in list {
        if current < *until && registry::is_core_seat(storage, *seat) {
            count = count.saturating_add(1);
        }
    }
    count
}

/// Prunes a delegate's list. It first removes delegations that ended over a year ago, whose proposals must be over, and
/// then those that ended earliest.
fn drop_oldest_ended(list: &mut Vec<(SeatId, u64)>, current: u64) {
    list.retain(|(_, until)| current < until.saturating_add(MAX_PERIOD_SECONDS));
    while list.len() >= MAX_REMEMBERED_DELEGATORS {
        let ended = list.iter().enumerate().min_by_key(|(_, (_, until))| *until);
        let Some((index, _)) = ended else {
            return;
        };
        list.remove(index);
    }
}

/// Ends all delegations from and to a seat that ends or changes holder, because the trust was personal.
pub(crate) fn end_all_from_and_to(storage: &mut dyn Storage, height: Height, seat: SeatId) {
    if let Some(before) = remove_and_keep_history(storage, height, seat) {
        let mut list = delegators(storage, before.to);
        list.retain(|(other, _)| *other != seat);
        DELEGATORS.save(storage, before.to.0, &list);
    }
    for (other, _) in delegators(storage, seat) {
        let given = DELEGATIONS.may_load(storage, other.0);
        if given.is_some_and(|given| given.to == seat) {
            remove_and_keep_history(storage, height, other);
        }
    }
    DELEGATORS.remove(storage, seat.0);
}

/// Returns a page of delegations, ordered by delegating seat.
pub(crate) fn list(
    storage: &dyn Storage,
    start_after: Option<SeatId>,
    limit: Option<u32>,
) -> Vec<(SeatId, Delegation)> {
    DELEGATIONS
        .range(storage, bound_after(start_after), None, Order::Ascending)
        .take(page_size(limit))
        .collect()
}
