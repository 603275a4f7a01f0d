//! Storage for offices: the charter's roles and the position of representative. Each office has one record with
//! everything that a vote needs. Nominations and allowance payments are stored separately.
//!
//! A proposal copies the office holders when it opens, so the only history kept here is that of the current block.

use cosmwasm_std::{Coin, StdResult, Storage, Uint256};
use folkmoot_rules::{Height, Moment};
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::error::RoleError;
use crate::limits::MAX_NOMINATIONS;
use crate::msg::SeatId;
use crate::storage::{after, page};
use crate::table::Table;

const ROSTERS: Table<&str, Roster> = Table::new("R");
const DESKS: Table<&str, Desk> = Table::new("Q");
const SPENDS: Table<(&str, u64), AllowanceSpend> = Table::new("A");

/// Returns an office's storage key: the role's name, which is never empty, or the empty string for representatives.
fn key(role: Option<&str>) -> &str {
    role.unwrap_or_default()
}

/// The holders and apprentices of an office.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, Default)]
pub struct Roster {
    holdings: Vec<Holding>,
    pub apprentices: Vec<SeatId>,
    /// The seat that had the most recent turn in the rotation.
    pub last: Option<SeatId>,
    /// The seats that held the office at the start of a block and lost it during that block.
    lost: Vec<(SeatId, Height)>,
}

/// One seat's tenure in an office.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Copy, Debug)]
pub struct Holding {
    pub seat: SeatId,
    /// When the tenure began, in Unix seconds.
    pub since: u64,
    /// When the term expires, in Unix seconds.
    pub until: Option<u64>,
    /// The block in which the tenure began.
    since_height: Height,
    /// Whether the seat came in by rotation or acclamation, and no decision has confirmed it since.
    #[serde(default)]
    called: bool,
}

impl Holding {
    fn lasts(&self, now: u64) -> bool {
        self.until.is_none_or(|until| now < until)
    }
}

impl Roster {
    /// Loads an office's roster, which is empty if the office was never filled.
    ///
    /// # Errors
    /// Fails only if storage is corrupt.
    pub fn load(storage: &dyn Storage, role: Option<&str>) -> StdResult<Self> {
        Ok(ROSTERS.may_load(storage, key(role))?.unwrap_or_default())
    }

    pub fn save(&self, storage: &mut dyn Storage, role: Option<&str>) {
        ROSTERS.save(storage, key(role), self);
    }

    /// Returns the current holders, in the order in which they took office.
    pub fn holders(&self, now: u64) -> impl Iterator<Item = &Holding> {
        self.holdings.iter().filter(move |one| one.lasts(now))
    }

    /// Whether the seat currently holds the office.
    #[must_use]
    pub fn is_held_by(&self, seat: SeatId, now: u64) -> bool {
        self.holders(now).any(|one| one.seat == seat)
    }

    /// Counts the current holders, excluding `seat` if given.
    #[must_use]
    pub fn others(&self, seat: Option<SeatId>, now: u64) -> usize {
        let others = self.holders(now).filter(|one| Some(one.seat) != seat);
        others.count()
    }

    /// Returns when one of `places` is or was free, in Unix seconds, or 0 if a place was left unfilled.
    #[must_use]
    pub fn free_from(&self, places: u32) -> u64 {
        if u32::try_from(self.holdings.len()).is_ok_and(|held| held < places) {
            return 0;
        }
        let ends = self.holdings.iter().filter_map(|one| one.until);
        ends.min().unwrap_or(u64::MAX)
    }

    /// Returns the holders at the start of this block.
    #[must_use]
    pub fn at_block_start(&self, Moment { at, height }: Moment) -> Vec<SeatId> {
        let stayed = self.holders(at).filter(|one| one.since_height < height);
        let lost = self.lost.iter().filter(|(_, when)| *when == height);
        let stayed = stayed.map(|one| one.seat);
        let mut seats: Vec<SeatId> = stayed.chain(lost.map(|(seat, _)| *seat)).collect();
        seats.sort_unstable();
        seats.dedup();
        seats
    }

    /// Gives the office to a seat, or renews its term. `called` is true for rotation and acclamation, and false for a
    /// decision.
    pub fn fill(&mut self, seat: SeatId, now: Moment, until: Option<u64>, called: bool) {
        self.holdings.retain(|one| one.lasts(now.at));
        self.apprentices.retain(|one| *one != seat);
        match self.holdings.iter_mut().find(|one| one.seat == seat) {
            Some(held) => {
                held.until = until;
                held.called &= called;
            }
            None => self.holdings.push(Holding {
                seat,
                since: now.at,
                until,
                since_height: now.height,
                called,
            }),
        }
    }

    /// Returns the holders who came in by rotation or acclamation at or after `height`.
    pub fn called_since(&self, height: Height, now: Moment) -> impl Iterator<Item = SeatId> {
        let called = self.holders(now.at).filter(move |one| one.called);
        let called = called.filter(move |one| one.since_height >= height);
        called.map(|one| one.seat)
    }

    /// Removes a seat from the office. Returns whether it was a holder or an apprentice.
    pub fn vacate(&mut self, seat: SeatId, Moment { at, height }: Moment) -> bool {
        self.holdings.retain(|one| one.lasts(at));
        self.lost.retain(|(_, when)| *when == height);
        let place = self.holdings.iter().position(|one| one.seat == seat);
        if let Some(place) = place {
            let held = self.holdings.remove(place);
            if held.since_height < height {
                self.lost.push((seat, height));
            }
        }
        let learning = self.apprentices.len();
        self.apprentices.retain(|one| *one != seat);
        place.is_some() || self.apprentices.len() < learning
    }
}

/// A role's nominations and its use of the allowance.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, Default)]
pub struct Desk {
    pub nominations: Vec<Nomination>,
    /// `None` before the first payment.
    pub used: Option<AllowanceUse>,
}

/// A seat's nomination for a role.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug)]
pub struct Nomination {
    /// The nominee.
    pub seat: SeatId,
    /// The nominator.
    pub by: SeatId,
    /// When the nomination was made, in Unix seconds.
    pub at: u64,
    /// The deadline for objections, in Unix seconds.
    pub until: u64,
    /// When the nomination expires and is treated as never made, in Unix seconds.
    pub lapses: u64,
    /// The objecting seat and its reason.
    pub objection: Option<(SeatId, String)>,
}

/// How much of an allowance has been spent.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Copy, Debug)]
pub struct AllowanceUse {
    /// The start of the period of the latest payment, in Unix seconds.
    pub since: u64,
    /// The amount spent in that period.
    pub spent: Uint256,
    /// The number of payments in all periods.
    pub spends: u64,
}

/// A payment from a role's allowance.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug)]
pub struct AllowanceSpend {
    /// The holder who made the payment.
    pub seat: SeatId,
    pub to: String,
    pub amount: Coin,
    pub reason: String,
    /// When the payment was made, in Unix seconds.
    pub at: u64,
}

impl Desk {
    /// Loads a role's record, which is empty by default.
    ///
    /// # Errors
    /// Fails only if storage is corrupt.
    pub fn load(storage: &dyn Storage, role: &str) -> StdResult<Self> {
        Ok(DESKS.may_load(storage, role)?.unwrap_or_default())
    }

    /// Returns the nominations that nobody has objected to.
    pub fn open(&self) -> impl Iterator<Item = &Nomination> {
        let all = self.nominations.iter();
        all.filter(|one| one.objection.is_none())
    }

    /// Caps the number of stopped nominations by removing those that expire first.
    pub fn forget_stopped(&mut self) {
        let open = self.open().count();
        while self.nominations.len().saturating_sub(open) > MAX_NOMINATIONS {
            let all = self.nominations.iter().enumerate();
            let stopped = all.filter(|(_, one)| one.objection.is_some());
            let Some((place, _)) = stopped.min_by_key(|(_, one)| one.lapses) else {
                return;
            };
            self.nominations.remove(place);
        }
    }

    pub fn save(&self, storage: &mut dyn Storage, role: &str) {
        DESKS.save(storage, role, self);
    }
}

/// Ends a role that was removed from the charter, along with its nominations. Its allowance payments are kept. Its
/// holders at the start of this block are remembered until the block ends, because they vote on proposals opened in it.
pub(crate) fn end_role(storage: &mut dyn Storage, role: &str, now: Moment) -> StdResult<()> {
    let lost = Roster::load(storage, Some(role))?.at_block_start(now);
    if lost.is_empty() {
        ROSTERS.remove(storage, role);
    } else {
        let ended = Roster {
            lost: lost.into_iter().map(|seat| (seat, now.height)).collect(),
            ..Roster::default()
        };
        ended.save(storage, Some(role));
    }
    if let Some(mut desk) = DESKS.may_load(storage, role)? {
        desk.nominations.clear();
        desk.save(storage, role);
    }
    Ok(())
}

pub(crate) fn save_spend(
    storage: &mut dyn Storage,
    role: &str,
    number: u64,
    spend: &AllowanceSpend,
) {
    SPENDS.save(storage, (role, number), spend);
}

/// Returns a page of a role's allowance payments, oldest first.
pub(crate) fn spends(
    storage: &dyn Storage,
    role: &str,
    start_after: Option<u64>,
    limit: Option<u32>,
) -> StdResult<Vec<(u64, AllowanceSpend)>> {
    SPENDS
        .under(storage, role, after(start_after))
        .take(page(limit))
        .collect()
}

/// Finds a seat's nomination. Fails if it has expired or somebody has objected.
pub(crate) fn nomination<'a>(
    desk: &'a mut Desk,
    role: &str,
    seat: SeatId,
    now: u64,
) -> Result<&'a mut Nomination, RoleError> {
    let mut all = desk.nominations.iter_mut();
    let found = all.find(|one| one.seat == seat && now < one.lapses);
    let found = found.ok_or_else(|| RoleError::NotNominated {
        role: role.into(),
        seat,
    })?;
    match &found.objection {
        Some((by, _)) => Err(RoleError::Objected {
            role: role.into(),
            seat,
            by: *by,
        }),
        None => Ok(found),
    }
}
