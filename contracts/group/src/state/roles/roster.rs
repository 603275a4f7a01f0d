//! Storage for offices: the charter's roles and the position of representative. Each office has one record with
//! everything that a vote needs. Nominations and allowance payments are stored separately.
//!
//! A proposal copies the office holders when it opens, so the only history kept here is that of the current block.

use cosmwasm_std::{Coin, Storage, Uint256};
use folkmoot_api::founding::PROBATION;
use folkmoot_rules::{Height, Moment};
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::error::RoleError;
use crate::limits::{HOLDOVER_SECONDS, MAX_NOMINATIONS};
use crate::msg::SeatId;
use crate::state::storage::{bound_after, page_size};
use crate::state::table::Table;

const ROSTERS: Table<&str, Roster> = Table::new("R");
const ACTIVITIES: Table<&str, RoleActivity> = Table::new("Q");
const SPENDS: Table<(&str, u64), AllowanceSpend> = Table::new("A");

/// Returns an office's storage key: the role's name, which is never empty, or the empty string for representatives.
fn storage_key(role: Option<&str>) -> &str {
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
    /// Whether holders stay after their terms until they are replaced.
    #[serde(default)]
    holds_over: bool,
    /// The holders whom the founder named, and whom no decision has appointed since.
    #[serde(default)]
    pub(crate) founders: Vec<SeatId>,
    /// When a place was last given up, or a turn started or passed, in Unix seconds. The next member's time to start a turn
    /// runs from then, or from the end of the term if that is later.
    #[serde(default)]
    pub(crate) offered_at: u64,
    /// The holders whom the office itself appointed to a vacancy. They never hold over.
    #[serde(default)]
    interim: Vec<SeatId>,
    /// When the current term of each holder who was reappointed began, in Unix seconds.
    #[serde(default)]
    renewed: Vec<(SeatId, u64)>,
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
    fn is_in_term_at(&self, now: u64) -> bool {
        self.until.is_none_or(|until| now < until)
    }

    /// Whether the members chose or confirmed the holder, for a term that didn't end too long ago.
    #[must_use]
    pub fn was_recently_chosen_by_members(&self, now: u64) -> bool {
        !self.called && self.is_in_term_at(now.saturating_sub(HOLDOVER_SECONDS))
    }
}

impl Roster {
    /// Loads an office's roster, which is empty if the office was never filled.
    pub fn load(storage: &dyn Storage, role: Option<&str>) -> Self {
        ROSTERS
            .may_load(storage, storage_key(role))
            .unwrap_or_default()
    }

    pub fn save(&self, storage: &mut dyn Storage, role: Option<&str>) {
        ROSTERS.save(storage, storage_key(role), self);
    }

    /// Returns the current holders, in the order in which they took office. This includes those who hold over.
    pub fn holders(&self, now: u64) -> impl Iterator<Item = &Holding> {
        self.holdings
            .iter()
            .filter(move |holding| self.is_in_office(holding, now))
    }

    #[inline(never)]
    fn is_in_office(&self, holding: &Holding, now: u64) -> bool {
        holding.is_in_term_at(now) || (self.holds_over && !self.interim.contains(&holding.seat))
    }

    /// Counts the holders whom the members chose or confirmed, for a term that didn't end too long ago.
    #[must_use]
    pub fn count_chosen_by_members(&self, now: u64) -> usize {
        self.holders(now)
            .filter(|holding| holding.was_recently_chosen_by_members(now))
            .count()
    }

    /// Whether a holder must make room for the members' choice in a proposal that opened at `height`. That applies if the
    /// office co-opted the holder, or if the holder has come in since without a decision of the members.
    #[inline(never)]
    pub(crate) fn must_yield_to_members_choice(&self, seat: SeatId, height: Height) -> bool {
        self.holdings.iter().any(|holding| {
            holding.seat == seat
                && holding.called
                && (holding.since_height >= height || self.interim.contains(&seat))
        })
    }

    /// Whether the seat has served its whole term, and has not been replaced.
    pub(crate) fn is_overdue(&self, seat: SeatId, now: u64) -> bool {
        self.holdings
            .iter()
            .any(|holding| holding.seat == seat && !holding.is_in_term_at(now))
    }

    /// Keeps a seat from holding over, until the members appoint it themselves.
    pub fn mark_interim(&mut self, seat: SeatId) {
        remove_seat(&mut self.interim, seat);
        self.interim.push(seat);
    }

    /// Returns the holders whose terms last beyond `at`.
    pub fn holders_in_term(&self, at: u64) -> impl Iterator<Item = &Holding> {
        self.holdings
            .iter()
            .filter(move |holding| holding.is_in_term_at(at))
    }

    /// Whether replacing the seat at the time `at` is a recall, because more than a fifth of its own term is left, or more than
    /// `max_lead` seconds. An office must not make an empty place harder to win by filling it first.
    #[inline(never)]
    pub(crate) fn replacing_is_a_recall(
        &self,
        seat: SeatId,
        at: u64,
        max_lead: u64,
        opened: Height,
    ) -> bool {
        let Some(holding) = self.holdings.iter().find(|holding| holding.seat == seat) else {
            return false;
        };
        let renewal = self.renewed.iter().find(|(other, _)| *other == seat);
        let began = renewal.map_or(holding.since, |(_, renewed_at)| *renewed_at);
        let term = holding.until.unwrap_or(u64::MAX).saturating_sub(began);
        holding.is_in_term_at(at.saturating_add(max_lead.min(term / 5)))
            && !self.must_yield_to_members_choice(seat, opened)
    }

    /// Whether the seat is a founding officer whom a simple majority can still recall.
    #[must_use]
    pub fn is_on_probation(&self, seat: SeatId, now: u64) -> bool {
        let is_new =
            |holding: &Holding| holding.seat == seat && now < PROBATION.after(holding.since);
        self.founders.contains(&seat) && self.holders(now).any(is_new)
    }

    /// Returns the holder who has held over for the longest.
    pub(crate) fn longest_overdue(&self, now: u64) -> Option<SeatId> {
        let overdue = self
            .holders(now)
            .filter(|holding| !holding.is_in_term_at(now));
        overdue
            .min_by_key(|holding| holding.until)
            .map(|holding| holding.seat)
    }

    /// Returns whether the setting has changed. A term that has already expired isn't revived.
    pub(crate) fn set_holdover(&mut self, holds_over: bool, now: u64) -> bool {
        self.remove_expired(now);
        std::mem::replace(&mut self.holds_over, holds_over) != holds_over
    }

    #[inline(never)]
    fn remove_expired(&mut self, now: u64) {
        let mut holdings = std::mem::take(&mut self.holdings);
        holdings.retain(|holding| self.is_in_office(holding, now));
        self.holdings = holdings;
    }

    /// Whether the seat currently holds the office.
    #[must_use]
    pub fn is_held_by(&self, seat: SeatId, now: u64) -> bool {
        self.holders(now).any(|holding| holding.seat == seat)
    }

    /// Counts the current holders, excluding `seat` if given.
    #[must_use]
    pub fn count_holders_except(&self, seat: Option<SeatId>, now: u64) -> usize {
        let others = self
            .holders(now)
            .filter(|holding| Some(holding.seat) != seat);
        others.count()
    }

    /// Returns when one of `places` is or was free, in Unix seconds, or 0 if a place was left unfilled.
    #[must_use]
    pub fn place_free_from(&self, places: u32) -> u64 {
        if u32::try_from(self.holdings.len()).is_ok_and(|held| held < places) {
            return 0;
        }
        let ends = self.holdings.iter().filter_map(|holding| holding.until);
        ends.min().unwrap_or(u64::MAX)
    }

    /// Returns the holders at the start of this block.
    #[must_use]
    pub fn holders_at_block_start(&self, Moment { at, height }: Moment) -> Vec<SeatId> {
        let stayed = self
            .holders(at)
            .filter(|holding| holding.since_height < height);
        let lost = self.lost.iter().filter(|(_, when)| *when == height);
        let stayed = stayed.map(|holding| holding.seat);
        let mut seats: Vec<SeatId> = stayed.chain(lost.map(|(seat, _)| *seat)).collect();
        seats.sort_unstable();
        seats.dedup();
        seats
    }

    /// Gives the office to a seat, or renews its term. `called` is true for rotation and acclamation, and false for a
    /// decision.
    pub fn add_or_renew_holder(
        &mut self,
        seat: SeatId,
        now: Moment,
        until: Option<u64>,
        called: bool,
    ) {
        self.remove_expired(now.at);
        remove_seat(&mut self.apprentices, seat);
        if !called {
            remove_seat(&mut self.interim, seat);
        }
        if !called || !self.is_held_by(seat, now.at) {
            remove_seat(&mut self.founders, seat);
        }
        self.renewed.retain(|(other, _)| {
            *other != seat && self.holdings.iter().any(|holding| holding.seat == *other)
        });
        match self
            .holdings
            .iter_mut()
            .find(|holding| holding.seat == seat)
        {
            Some(held) => {
                held.called = called && (held.called || !held.is_in_term_at(now.at));
                held.until = until;
                self.renewed.push((seat, now.at));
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
    pub fn joined_without_decision_since(
        &self,
        height: Height,
        now: Moment,
    ) -> impl Iterator<Item = SeatId> {
        let called = self.holders(now.at).filter(move |holding| holding.called);
        let called = called.filter(move |holding| holding.since_height >= height);
        called.map(|holding| holding.seat)
    }

    /// Removes a seat from the office. Returns whether it was a holder or an apprentice.
    pub fn vacate(&mut self, seat: SeatId, Moment { at, height }: Moment) -> bool {
        let before = self.holdings.len();
        self.remove_expired(at);
        self.lost.retain(|(_, when)| *when == height);
        let index = self
            .holdings
            .iter()
            .position(|holding| holding.seat == seat);
        if let Some(index) = index {
            let held = self.holdings.remove(index);
            if held.since_height < height {
                self.lost.push((seat, height));
            }
        }
        if self.holdings.len() < before {
            self.offered_at = at;
        }
        let learning = self.apprentices.len();
        remove_seat(&mut self.apprentices, seat);
        index.is_some() || self.apprentices.len() < learning
    }
}

#[inline(never)]
fn remove_seat(seats: &mut Vec<SeatId>, seat: SeatId) {
    seats.retain(|other| *other != seat);
}

/// A role's nominations and its use of the allowance.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, Default)]
pub struct RoleActivity {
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

impl RoleActivity {
    /// Loads a role's record, which is empty by default.
    pub fn load(storage: &dyn Storage, role: &str) -> Self {
        ACTIVITIES.may_load(storage, role).unwrap_or_default()
    }

    /// Returns the nominations that nobody has objected to.
    pub fn open_nominations(&self) -> impl Iterator<Item = &Nomination> {
        let all = self.nominations.iter();
        all.filter(|nomination| nomination.objection.is_none())
    }

    /// Caps the number of stopped nominations by removing those that expire first.
    pub fn cap_stopped_nominations(&mut self) {
        let open = self.open_nominations().count();
        while self.nominations.len().saturating_sub(open) > MAX_NOMINATIONS {
            let all = self.nominations.iter().enumerate();
            let stopped = all.filter(|(_, nomination)| nomination.objection.is_some());
            let Some((index, _)) = stopped.min_by_key(|(_, nomination)| nomination.lapses) else {
                return;
            };
            self.nominations.remove(index);
        }
    }

    pub fn save(&self, storage: &mut dyn Storage, role: &str) {
        ACTIVITIES.save(storage, role, self);
    }
}

/// Ends a role that was removed from the charter, along with its nominations. Its allowance payments are kept. Its
/// holders at the start of this block are remembered until the block ends, because they vote on proposals opened in it.
pub(crate) fn end_role(storage: &mut dyn Storage, role: &str, now: Moment) {
    let lost = Roster::load(storage, Some(role)).holders_at_block_start(now);
    if lost.is_empty() {
        ROSTERS.remove(storage, role);
    } else {
        let ended = Roster {
            lost: lost.into_iter().map(|seat| (seat, now.height)).collect(),
            ..Roster::default()
        };
        ended.save(storage, Some(role));
    }
    if let Some(mut activity) = ACTIVITIES.may_load(storage, role) {
        activity.nominations.clear();
        activity.save(storage, role);
    }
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
pub(crate) fn list_spends(
    storage: &dyn Storage,
    role: &str,
    start_after: Option<u64>,
    limit: Option<u32>,
) -> Vec<(u64, AllowanceSpend)> {
    SPENDS
        .range_with_key_prefix(storage, role, bound_after(start_after))
        .take(page_size(limit))
        .collect()
}

/// Finds a seat's nomination. Fails if it has expired or somebody has objected.
pub(crate) fn find_open_nomination<'a>(
    activity: &'a mut RoleActivity,
    role: &str,
    seat: SeatId,
    now: u64,
) -> Result<&'a mut Nomination, RoleError> {
    let mut all = activity.nominations.iter_mut();
    let nomination = all.find(|candidate| candidate.seat == seat && now < candidate.lapses);
    let nomination = nomination.ok_or_else(|| RoleError::NotNominated {
        role: role.into(),
        seat,
    })?;
    match &nomination.objection {
        Some((by, _)) => Err(RoleError::Objected {
            role: role.into(),
            seat,
            by: *by,
        }),
        None => Ok(nomination),
    }
}
