//! Predicts obstacles for admissions, seat changes and appointments.

use crate::action::{Action, ActionError};
use crate::checks::check_core_limit;
use crate::error::{RoleError, SeatError};
use crate::links::trust::check_contract;
use crate::msg::{Height, Hindrance, SeatId, SeatSpec, Standing};
use crate::proposals::preflight::{Obstacle, Outlook, Seen, never, today};
use crate::proposals::status::moment;
use crate::roles::appointments::{check_apprentice, check_place, check_representative, give_way};
use crate::roles::roster::Roster;
use crate::seats::active::still_there;
use crate::seats::membership::check_holder;
use crate::seats::registry;
use crate::seats::seat::Seat;
use crate::wallet::Holder;

/// Whether a new seat counts as core immediately. A group seat counts only once the group has joined.
fn takes_place(spec: &SeatSpec) -> bool {
    spec.standing == Standing::Core && !spec.holder.is_group()
}

impl Outlook<'_> {
    /// Loads a seat. Returns `None` if an earlier action admits the seat, or if it has ended.
    pub(crate) fn seat(&self, place: usize, id: SeatId) -> Result<Option<Seat>, Obstacle> {
        let storage = self.deps.storage;
        let next = registry::totals(storage).map_err(never)?.next_seat();
        let admitted = self
            .earlier(place)
            .filter(|action| matches!(action, Action::AdmitSeat { .. }));
        let newcomer = id.0.checked_sub(next.0).map(usize::try_from);
        if matches!(newcomer, Some(Ok(newcomer)) if newcomer < admitted.count()) {
            return Ok(None);
        }
        // An ended seat is rejected when the proposal opens, and is skipped at execution.
        still_there(storage, id).map_err(never)
    }

    pub(crate) fn admission(&self, place: usize, spec: &SeatSpec) -> Seen {
        self.holder(place, &spec.holder, None)?;
        match takes_place(spec) {
            true => self.core_place(place),
            false => Ok(()),
        }
    }

    /// Checks that the holder's keys are free and that the holder is eligible for a seat.
    fn holder(&self, place: usize, holder: &Holder, own: Option<SeatId>) -> Seen {
        let checked = holder.clone().checked(self.deps.api).map_err(never)?;
        let freed = |id: SeatId| {
            self.earlier(place).any(|action| {
                matches!(action,
                    Action::RemoveSeat { seat } | Action::ChangeSeat { seat, holder: Some(_), .. }
                    if *seat == id)
            })
        };
        for key in checked.keys() {
            let taken = registry::taken(self.deps.storage, key, self.now()).map_err(never)?;
            for found in [taken, self.admitted_before(place, key)?] {
                if let Some(seat) = found.filter(|id| Some(*id) != own && !freed(*id)) {
                    let holder = key.into();
                    return Err(never(SeatError::Taken { holder, seat }));
                }
            }
        }
        match &checked {
            Holder::Keys { .. } => {}
            Holder::Contract { address } => {
                check_contract(self.deps, address).map_err(today(Hindrance::Contract))?;
            }
            Holder::Group { address, .. } => self.trusted(address)?,
        }
        if self.amends() {
            return Ok(());
        }
        check_holder(&self.charter_now()?, self.deps, self.env, &checked)
            .map_err(today(Hindrance::Rules))
    }

    /// Returns the id that an earlier action would give to a new seat with this key.
    fn admitted_before(&self, place: usize, key: &str) -> Result<Option<SeatId>, Obstacle> {
        let totals = registry::totals(self.deps.storage).map_err(never)?;
        let mut seat = totals.next_seat();
        for action in self.earlier(place) {
            if let Action::AdmitSeat { seat: spec } = action {
                if spec.brings(key) {
                    return Ok(Some(seat));
                }
                seat = seat.next();
            }
        }
        Ok(None)
    }

    /// Checks that there is room for one more core seat.
    fn core_place(&self, place: usize) -> Seen {
        let Some(limit) = self.charter_now()?.spec().core_limit else {
            return Ok(());
        };
        let goes = |action: &Action| {
            matches!(
                action,
                Action::RemoveSeat { .. }
                    | Action::ChangeSeat { .. }
                    | Action::AmendCharter { .. }
                    | Action::ChangeRules { .. }
            )
        };
        if self.earlier(place).any(goes) {
            return Ok(());
        }
        let core = registry::totals(self.deps.storage).map_err(never)?.core;
        let comes =
            |action: &&Action| matches!(action, Action::AdmitSeat { seat } if takes_place(seat));
        let before = u64::try_from(self.earlier(place).filter(comes).count()).unwrap_or(u64::MAX);
        check_core_limit(limit, core.saturating_add(before)).map_err(today(Hindrance::Full))
    }

    pub(crate) fn change(&self, place: usize, action: &Action) -> Seen {
        let Action::ChangeSeat {
            seat: id,
            revision,
            standing,
            holder,
            ..
        } = action
        else {
            return Ok(());
        };
        let Some(seat) = self.seat(place, *id)? else {
            return Ok(());
        };
        let changes =
            |action: &&Action| matches!(action, Action::ChangeSeat { seat, .. } if seat == id);
        let changes = self.earlier(place).filter(changes).count();
        let current = u32::try_from(changes).unwrap_or_default();
        let current = seat.revision().saturating_add(current);
        let outdated = ActionError::Outdated {
            what: "revision",
            written: *revision,
            current,
        };
        if *revision < current {
            return Err(never(outdated));
        }
        if *revision > current {
            return Err(today(Hindrance::Rules)(outdated));
        }
        if let Some(holder) = holder {
            if seat.is_group() || holder.is_group() {
                return Err(never(SeatError::Change {
                    seat: *id,
                    why: "a group joins and leaves by its link: remove the seat and admit another",
                }));
            }
            self.holder(place, holder, Some(*id))?;
        }
        let raised = *standing == Some(Standing::Core) && !seat.is_core();
        match raised && seat.has_joined() {
            true => self.core_place(place),
            false => Ok(()),
        }
    }

    /// Checks that the seat is not a group's, and that the role exists or that the proposal amends the charter.
    pub(crate) fn office(&self, place: usize, id: SeatId, role: Option<&str>) -> Seen {
        let seat = self.seat(place, id)?;
        if seat.is_some_and(|seat| seat.is_group()) {
            return Err(never(RoleError::GroupSeat { seat: id }));
        }
        match role {
            Some(name) if !self.amends() && self.charter_now()?.spec().role(name).is_none() => {
                Err(never(RoleError::Unknown { role: name.into() }))
            }
            _ => Ok(()),
        }
    }

    pub(crate) fn appointment(
        &self,
        place: usize,
        id: SeatId,
        role: Option<&str>,
        apprentice: bool,
    ) -> Seen {
        self.office(place, id, role)?;
        if self.turns_over(place, role) {
            return Ok(());
        }
        let now = self.now();
        let mut roster = Roster::load(self.deps.storage, role).map_err(never)?;
        for action in self.earlier(place) {
            match action {
                Action::Appoint { role: other, .. } if other.as_deref() != role => {}
                Action::Appoint {
                    seat,
                    apprentice: false,
                    ..
                } => roster.fill(*seat, moment(self.env), None, false),
                Action::Appoint { seat, .. } => roster.apprentices.push(*seat),
                _ => {}
            }
        }
        let Some(name) = role else {
            return check_representative(&roster, id, now).map_err(today(Hindrance::Full));
        };
        let charter = self.charter_now()?;
        let Some(role) = charter.spec().role(name) else {
            return Ok(());
        };
        match apprentice {
            false => {
                while give_way(self.env, &mut roster, role, id, Height(u64::MAX)).is_some() {}
                check_place(&roster, role, Some(id), now).map_err(today(Hindrance::Full))
            }
            true if self.amends() => Ok(()),
            true => {
                check_apprentice(&roster, role, id, now).map_err(today(match role.apprentice {
                    true => Hindrance::Full,
                    false => Hindrance::Rules,
                }))
            }
        }
    }

    /// Whether an earlier action may free a place in the role.
    fn turns_over(&self, place: usize, role: Option<&str>) -> bool {
        self.earlier(place).any(|action| match action {
            Action::Release { role: other, .. } => other.as_deref() == role,
            Action::RemoveSeat { .. }
            | Action::AmendCharter { .. }
            | Action::ChangeRules { .. } => true,
            _ => false,
        })
    }
}
