//! Storage for seats, the index from keys to seats, and each seat's weight as of the start of any block.
//!
//! Weight history is written only on a change, so a founding seat takes two entries: its record and its wallet's key.

use cosmwasm_std::{Order, Storage};
use cw_storage_plus::{Bound, Map};
use folkmoot_rules::{Electorate, Moment};
use folkmoot_wire::{Decode, Encode};

use crate::charter::{ElectorateKind, Weighting};
use crate::error::SeatError;
use crate::msg::{Height, SeatId};
use crate::state::abort::OrAbort;
use crate::state::seats::seat::Seat;
use crate::state::storage::{bound_after, page_size};
use crate::state::table::{Single, Table};
use crate::wallet::compact;

const SEATS: Table<u32, Seat> = Table::new("s");
const HOLDERS: Map<&[u8], SeatId> = Map::new("h");
const WEIGHTS: Map<(u32, u64), u64> = Map::new("w");
const TOTALS: Single<Totals> = Single::new("t");
const TOTALS_BEFORE: Table<u64, Totals> = Table::new("u");
const GROUP_SEATS: Map<u32, ()> = Map::new("g");
const FORMER_GROUPS: Map<&str, SeatId> = Map::new("f");

/// The totals over all seats.
#[derive(Encode, Decode, Clone, Copy, Debug, Default)]
pub struct Totals {
    /// All voting seats.
    pub all: Electorate,
    /// The group seats among them.
    pub groups: Electorate,
    /// The number of core seats, regardless of weight. A group seat counts once the group has joined.
    pub core: u64,
    /// The number of seats ever created. Seats are numbered from 1 in order of admission.
    pub ever: u32,
    /// The block in which the totals last changed.
    pub changed_height: Height,
    /// Whether the group has ever had a voting seat.
    #[serde(default)]
    pub voted: bool,
    /// The number of seats that have not ended, of any standing, including offered ones.
    #[serde(default)]
    pub held: u32,
}

impl Totals {
    /// Returns the totals for an electorate that votes by seat weight.
    #[must_use]
    pub const fn electorate(&self, kind: &ElectorateKind) -> Electorate {
        match kind {
            ElectorateKind::GroupSeats => self.groups,
            _ => self.all,
        }
    }

    /// Returns the id that the next seat will get.
    #[must_use]
    pub const fn next_seat(&self) -> SeatId {
        SeatId(self.ever).next()
    }

    const fn allocate_seat_id(&mut self) -> SeatId {
        self.ever = self.ever.saturating_add(1);
        SeatId(self.ever)
    }
}

pub(crate) fn load(storage: &dyn Storage, id: SeatId) -> Result<Box<Seat>, SeatError> {
    SEATS
        .may_load(storage, id.0)
        .map(Box::new)
        .ok_or(SeatError::Unknown { seat: id })
}

/// Whether the seat is currently a core seat.
pub(crate) fn is_core_seat(storage: &dyn Storage, id: SeatId) -> bool {
    SEATS
        .may_load(storage, id.0)
        .is_some_and(|seat| seat.is_core())
}

/// Finds the seat indexed under a wallet or contract, even if that key no longer acts for it.
pub fn find_seat(storage: &dyn Storage, key: &str) -> Option<(SeatId, Box<Seat>)> {
    HOLDERS
        .may_load(storage, &compact(key))
        .or_abort()
        .map(|id| (id, Box::new(SEATS.load(storage, id.0))))
}

/// Whether a contract used to hold a group seat here.
pub fn is_former_group(storage: &dyn Storage, address: &str) -> bool {
    former_seat(storage, address).is_some()
}

/// Returns a group's latest seat that has ended.
pub(crate) fn former_seat(storage: &dyn Storage, address: &str) -> Option<SeatId> {
    FORMER_GROUPS.may_load(storage, address).or_abort()
}

pub(crate) fn totals(storage: &dyn Storage) -> Totals {
    TOTALS.may_load(storage).unwrap_or_default()
}

/// Returns the totals as of the start of a block.
pub(crate) fn totals_at(storage: &dyn Storage, height: Height) -> Totals {
    let current = totals(storage);
    if current.changed_height < height {
        return current;
    }
    let before = TOTALS_BEFORE
        .range::<u64>(
            storage,
            Some(Bound::inclusive(height.0)),
            None,
            Order::Ascending,
        )
        .next();
    before.map_or_else(Totals::default, |(_, totals)| totals)
}

/// Returns a seat's weight as of the start of a block.
pub(crate) fn weight_at(storage: &dyn Storage, id: SeatId, seat: &Seat, height: Height) -> u64 {
    if seat.since_height >= height {
        return 0;
    }
    if seat.changed_height < height {
        return seat.weight;
    }
    let before = WEIGHTS
        .prefix(id.0)
        .range(
            storage,
            Some(Bound::inclusive(height.0)),
            None,
            Order::Ascending,
        )
        .next()
        .map(OrAbort::or_abort);
    before.map_or(0, |(_, weight)| weight)
}

/// Marks a seat as a delegate, without changing anything else.
pub(crate) fn mark_as_delegate(storage: &mut dyn Storage, id: SeatId, seat: &mut Seat) {
    if seat.delegate {
        return;
    }
    seat.delegate = true;
    SEATS.save(storage, id.0, seat);
}

/// Stores a new seat, indexes its keys and adds it to the totals. The caller must have checked that the keys are free.
pub(crate) fn insert_seat(
    storage: &mut dyn Storage,
    totals: &mut Totals,
    seat: &mut Seat,
    weighting: Weighting,
) -> Result<SeatId, SeatError> {
    let id = totals.allocate_seat_id();
    totals.held = totals.held.saturating_add(1);
    seat.weight = seat.weight_under(weighting);
    add_to_totals(totals, seat)?;
    totals.core = totals.core.saturating_add(u64::from(seat.is_core()));
    for key in seat.keys() {
        HOLDERS.save(storage, &compact(key), &id).or_abort();
    }
    if seat.is_group() {
        GROUP_SEATS.save(storage, id.0, &()).or_abort();
    }
    SEATS.save(storage, id.0, seat);
    Ok(id)
}

/// Stores a seat's former holder as a new, already ended seat with no weight and no indexed keys.
pub(crate) fn save_former_holder(
    storage: &mut dyn Storage,
    height: Height,
    mut former: Box<Seat>,
) -> SeatId {
    let mut totals = snapshot_and_load_totals(storage, height);
    let id = totals.allocate_seat_id();
    former.weight = 0;
    former.since_height = height;
    former.changed_height = height;
    former.delegate = false;
    SEATS.save(storage, id.0, &former);
    save_totals(storage, &totals);
    id
}

/// Indexes the keys of a seat's holder. Fails if another seat has one of them.
fn index_keys(storage: &mut dyn Storage, id: SeatId, seat: &Seat) -> Result<(), SeatError> {
    for key in seat.keys() {
        if let Some(other) = HOLDERS.may_load(storage, &compact(key)).or_abort()
            && other != id
        {
            return Err(SeatError::Taken {
                holder: key.into(),
                seat: other,
            });
        }
        HOLDERS.save(storage, &compact(key), &id).or_abort();
    }
    Ok(())
}

/// Stores a changed seat, and updates the key index, the weight history and the totals.
pub(crate) fn save_changed_seat(
    storage: &mut dyn Storage,
    height: Height,
    id: SeatId,
    mut seat: Box<Seat>,
    weighting: Weighting,
) -> Result<Box<Seat>, SeatError> {
    let before = load(storage, id)?;
    let mut totals = snapshot_and_load_totals(storage, height);
    subtract_from_totals(&mut totals, &before)?;
    seat.weight = seat.weight_under(weighting);
    add_to_totals(&mut totals, &seat)?;
    totals.core = totals
        .core
        .saturating_sub(u64::from(before.is_core()))
        .saturating_add(u64::from(seat.is_core()));
    if seat.weight != before.weight {
        // The first change in a block records the weight at the block's start. For a seat admitted in this block, that
        // is 0.
        if before.changed_height != height {
            WEIGHTS
                .save(storage, (id.0, height.0), &before.weight)
                .or_abort();
        }
        seat.changed_height = height;
    }
    seat.shown_height = if before.address() == seat.address() {
        before.shown_height
    } else {
        Some(height)
    };
    let kept = seat.keys();
    for key in before.keys() {
        if seat.has_left() || !kept.contains(&key) {
            HOLDERS.remove(storage, &compact(key));
        }
    }
    if seat.has_left() {
        totals.held = totals.held.saturating_sub(1);
        GROUP_SEATS.remove(storage, id.0);
        if let Some(address) = seat.group() {
            FORMER_GROUPS.save(storage, address, &id).or_abort();
        }
    } else {
        index_keys(storage, id, &seat)?;
    }
    SEATS.save(storage, id.0, &seat);
    save_totals(storage, &totals);
    Ok(seat)
}

/// Loads the totals for updating, after saving their value at the start of the block.
pub(crate) fn snapshot_and_load_totals(storage: &mut dyn Storage, height: Height) -> Totals {
    let Some(mut totals) = TOTALS.may_load(storage) else {
        // There are no earlier totals to save before the first seat is admitted.
        return Totals {
            changed_height: height,
            ..Totals::default()
        };
    };
    totals.voted |= totals.all.seats > 0;
    if totals.changed_height != height {
        TOTALS_BEFORE.save(storage, height.0, &totals);
        totals.changed_height = height;
    }
    totals
}

fn add_to_totals(totals: &mut Totals, seat: &Seat) -> Result<(), SeatError> {
    let step = |electorate: &mut Electorate| {
        electorate.weight = electorate.weight.checked_add(seat.weight)?;
        electorate.seats = electorate.seats.checked_add(u32::from(seat.weight > 0))?;
        Some(())
    };
    step(&mut totals.all).ok_or(SeatError::TotalWeight)?;
    if seat.is_group() {
        step(&mut totals.groups).ok_or(SeatError::TotalWeight)?;
    }
    Ok(())
}

fn subtract_from_totals(totals: &mut Totals, seat: &Seat) -> Result<(), SeatError> {
    let step = |electorate: &mut Electorate| {
        electorate.weight = electorate.weight.checked_sub(seat.weight)?;
        electorate.seats = electorate.seats.checked_sub(u32::from(seat.weight > 0))?;
        Some(())
    };
    step(&mut totals.all).ok_or(SeatError::TotalWeight)?;
    if seat.is_group() {
        step(&mut totals.groups).ok_or(SeatError::TotalWeight)?;
    }
    Ok(())
}

/// Stores the updated totals.
pub(crate) fn save_totals(storage: &mut dyn Storage, totals: &Totals) {
    TOTALS.save(storage, totals);
}

/// Returns the seat that a key currently acts for. No other seat may take that key.
pub(crate) fn seat_holding_key(storage: &dyn Storage, key: &str, now: u64) -> Option<SeatId> {
    let acting = find_seat(storage, key).filter(|(_, seat)| seat.acts(key, now));
    acting.map(|(id, _)| id)
}

/// Checks that a key is available, and releases it if its removal from another seat has taken effect.
pub(crate) fn free_key_unless_in_use(
    storage: &mut dyn Storage,
    key: &str,
    now: Moment,
) -> Result<(), SeatError> {
    let Some((id, mut seat)) = find_seat(storage, key) else {
        return Ok(());
    };
    if seat.acts(key, now.at) {
        return Err(SeatError::Taken {
            holder: key.into(),
            seat: id,
        });
    }
    if let Ok(own) = seat.wallets_mut(id) {
        own.delete_wallet(key);
        // The wallet may have been the seat's listed address.
        seat.shown_height = Some(now.height);
    }
    HOLDERS.remove(storage, &compact(key));
    SEATS.save(storage, id.0, &seat);
    Ok(())
}

pub(crate) fn list(
    storage: &dyn Storage,
    start_after: Option<SeatId>,
    limit: Option<u32>,
) -> Vec<(SeatId, Box<Seat>)> {
    SEATS
        .range(storage, bound_after(start_after), None, Order::Ascending)
        .take(page_size(limit))
        .map(|(id, seat)| (id, Box::new(seat)))
        .collect()
}

/// Returns the ids of all seats, including ended ones.
pub(crate) fn all_ids(storage: &dyn Storage) -> Vec<SeatId> {
    SEATS.keys(storage).map(SeatId).collect()
}

/// Returns group seats in id order. Their number is bounded.
pub(crate) fn group_seats(
    storage: &dyn Storage,
    start_after: Option<SeatId>,
    limit: usize,
) -> Vec<(SeatId, Box<Seat>)> {
    GROUP_SEATS
        .keys(storage, bound_after(start_after), None, Order::Ascending)
        .take(limit)
        .map(OrAbort::or_abort)
        .map(|id| (SeatId(id), Box::new(SEATS.load(storage, id))))
        .collect()
}
