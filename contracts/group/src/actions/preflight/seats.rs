//! Predicts obstacles for admissions, seat changes and appointments.

use crate::action::{Action, ActionError};
use crate::actions::preflight::{
    Obstacle, Preflight, PreflightResult, permanent_obstacle, to_temporary_obstacle,
};
use crate::error::{Because, RoleError, SeatError};
use crate::msg::{Height, Hindrance, SeatId, SeatSpec, Standing};
use crate::roles::invited;
use crate::seats::membership::check_holder_is_eligible;
use crate::state::checks::check_core_limit;
use crate::state::links::trust::check_contract_exists;
use crate::state::proposals::status::block_moment;
use crate::state::response::Response;
use crate::state::roles::appointments::{
    check_free_place, check_representative_limit, check_room_for_apprentice,
    displace_holder_for_appointee,
};
use crate::state::roles::roster::Roster;
use crate::state::seats::active::may_load_active;
use crate::state::seats::registry;
use crate::state::seats::seat::Seat;
use crate::wallet::Holder;

/// Whether a new seat counts as core immediately. A group seat counts only once the group has joined.
fn counts_as_core_at_once(spec: &SeatSpec) -> bool {
    spec.standing == Standing::Core && !spec.holder.is_group()
}

impl Preflight<'_> {
    /// Loads a seat. Returns `None` if an earlier action admits the seat, or if it has ended.
    pub(crate) fn load_seat_unless_new_or_ended(
        &self,
        index: usize,
        id: SeatId,
    ) -> Result<Option<Box<Seat>>, Obstacle> {
        let storage = self.deps.storage;
        let next = registry::totals(storage).next_seat();
        let admitted = self
            .actions_before(index)
            .filter(|action| matches!(action, Action::AdmitSeat { .. }));
        let newcomer = id.0.checked_sub(next.0).map(usize::try_from);
        if matches!(newcomer, Some(Ok(newcomer)) if newcomer < admitted.count()) {
            return Ok(None);
        }
        // An ended seat is rejected when the proposal opens, and is skipped at execution.
        may_load_active(storage, id).map_err(permanent_obstacle)
    }

    pub(crate) fn check_admission(&self, index: usize, spec: &SeatSpec) -> PreflightResult {
        self.check_holder_is_available(index, &spec.holder, None)?;
        if counts_as_core_at_once(spec) {
            self.check_room_for_core_seat(index)
        } else {
            Ok(())
        }
    }

    /// Checks that the holder's keys are free and that the holder is eligible for a seat.
    fn check_holder_is_available(
        &self,
        index: usize,
        holder: &Holder,
        own: Option<SeatId>,
    ) -> PreflightResult {
        let checked = holder
            .clone()
            .checked(self.deps.api)
            .map_err(permanent_obstacle)?;
        let freed = |id: SeatId| {
            self.actions_before(index).any(|action| {
                matches!(action,
                    Action::RemoveSeat { seat } | Action::ChangeSeat { seat, holder: Some(_), .. }
                    if *seat == id)
            })
        };
        for key in checked.keys() {
            let taken = registry::seat_holding_key(self.deps.storage, key, self.now());
            for holding_seat in [taken, self.seat_admitted_earlier_with_key(index, key)] {
                if let Some(seat) = holding_seat.filter(|id| Some(*id) != own && !freed(*id)) {
                    let holder = key.into();
                    return Err(permanent_obstacle(SeatError::Taken { holder, seat }));
                }
            }
        }
        match &checked {
            Holder::Keys { .. } => {}
            Holder::Contract { address } => {
                check_contract_exists(self.deps, address)
                    .map_err(to_temporary_obstacle(Hindrance::Contract))?;
            }
            Holder::Group { address, .. } => self.check_group_is_trusted(address)?,
        }
        if self.amends_charter() {
            return Ok(());
        }
        check_holder_is_eligible(&self.current_charter(), self.deps, self.env, &checked)
            .map_err(to_temporary_obstacle(Hindrance::Rules))
    }

    /// Returns the id that an earlier action would give to a new seat with this key.
    fn seat_admitted_earlier_with_key(&self, index: usize, key: &str) -> Option<SeatId> {
        let totals = registry::totals(self.deps.storage);
        let mut seat = totals.next_seat();
        for action in self.actions_before(index) {
            if let Action::AdmitSeat { seat: spec } = action {
                if spec.brings(key) {
                    return Some(seat);
                }
                seat = seat.next();
            }
        }
        None
    }

    /// Checks that there is room for one more core seat.
    fn check_room_for_core_seat(&self, index: usize) -> PreflightResult {
        let Some(limit) = self.current_charter().spec().core_limit else {
            return Ok(());
        };
        let may_free_room = |action: &Action| {
            matches!(
                action,
                Action::RemoveSeat { .. }
                    | Action::ChangeSeat { .. }
                    | Action::AmendCharter { .. }
                    | Action::ChangeRules { .. }
            )
        };
        if self.actions_before(index).any(may_free_room) {
            return Ok(());
        }
        let core = registry::totals(self.deps.storage).core;
        let adds_core_seat = |action: &&Action| matches!(action, Action::AdmitSeat { seat } if counts_as_core_at_once(seat));
        let before = u64::try_from(self.actions_before(index).filter(adds_core_seat).count())
            .unwrap_or(u64::MAX);
        check_core_limit(limit, core.saturating_add(before))
            .map_err(to_temporary_obstacle(Hindrance::Full))
    }

    pub(crate) fn check_seat_change(&self, index: usize, action: &Action) -> PreflightResult {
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
        let Some(seat) = self.load_seat_unless_new_or_ended(index, *id)? else {
            return Ok(());
        };
        let changes =
            |action: &&Action| matches!(action, Action::ChangeSeat { seat, .. } if seat == id);
        let changes = self.actions_before(index).filter(changes).count();
        let current = u32::try_from(changes).unwrap_or_default();
        let current = seat.revision().saturating_add(current);
        let outdated = ActionError::Outdated {
            what: "revision",
            written: *revision,
            current,
        };
        if *revision < current {
            return Err(permanent_obstacle(outdated));
        }
        if *revision > current {
            return Err(to_temporary_obstacle(Hindrance::Rules)(outdated));
        }
        if let Some(holder) = holder {
            if seat.is_group() || holder.is_group() {
                return Err(permanent_obstacle(SeatError::Change {
                    seat: *id,
                    why: Because::GroupHolder,
                }));
            }
            self.check_holder_is_available(index, holder, Some(*id))?;
        }
        let raised = *standing == Some(Standing::Core) && !seat.is_core();
        if raised && seat.has_joined() {
            self.check_room_for_core_seat(index)
        } else {
            Ok(())
        }
    }

    /// Checks that the seat is not a group's, and that the role exists or that the proposal amends the charter.
    pub(crate) fn check_seat_can_hold_role(
        &self,
        index: usize,
        id: SeatId,
        role: Option<&str>,
    ) -> PreflightResult {
        let seat = self.load_seat_unless_new_or_ended(index, id)?;
        if seat.is_some_and(|seat| seat.is_group()) {
            return Err(permanent_obstacle(RoleError::GroupSeat { seat: id }));
        }
        match role {
            Some(name)
                if !self.amends_charter() && self.current_charter().spec().role(name).is_none() =>
            {
                Err(permanent_obstacle(RoleError::Unknown { role: name.into() }))
            }
            _ => Ok(()),
        }
    }

    pub(crate) fn check_reservation(&self, index: usize, name: &str) -> PreflightResult {
        if self.amends_charter() {
            return Ok(());
        }
        let storage = self.deps.storage;
        let role = invited::load_reservable_role(storage, name).map_err(permanent_obstacle)?;
        if self.earlier_action_may_free_place(index, Some(name)) {
            return Ok(());
        }
        invited::roster_with_free_place(storage, self.env, role, Height(u64::MAX), Response::new())
            .map(drop)
            .map_err(to_temporary_obstacle(Hindrance::Full))
    }

    pub(crate) fn check_appointment(
        &self,
        index: usize,
        id: SeatId,
        role: Option<&str>,
        apprentice: bool,
    ) -> PreflightResult {
        self.check_seat_can_hold_role(index, id, role)?;
        if self.earlier_action_may_free_place(index, role) {
            return Ok(());
        }
        let now = self.now();
        let mut roster = Roster::load(self.deps.storage, role);
        for action in self.actions_before(index) {
            match action {
                Action::Appoint { role: other, .. } if other.as_deref() != role => {}
                Action::Appoint {
                    seat,
                    apprentice: false,
                    ..
                } => roster.add_or_renew_holder(*seat, block_moment(self.env), None, false),
                Action::Appoint { seat, .. } => roster.apprentices.push(*seat),
                _ => {}
            }
        }
        let Some(name) = role else {
            return check_representative_limit(&roster, id, now)
                .map_err(to_temporary_obstacle(Hindrance::Full));
        };
        let charter = self.current_charter();
        let Some(role) = charter.spec().role(name) else {
            return Ok(());
        };
        if !apprentice {
            while displace_holder_for_appointee(self.env, &mut roster, role, id, Height(u64::MAX))
                .is_some()
            {}
            return check_free_place(&roster, role, Some(id), now)
                .map_err(to_temporary_obstacle(Hindrance::Full));
        }
        if self.amends_charter() {
            return Ok(());
        }
        let hindrance = if role.apprentice {
            Hindrance::Full
        } else {
            Hindrance::Rules
        };
        check_room_for_apprentice(&roster, role, id, now).map_err(to_temporary_obstacle(hindrance))
    }

    /// Whether an earlier action may free a place in the role.
    fn earlier_action_may_free_place(&self, index: usize, role: Option<&str>) -> bool {
        self.actions_before(index).any(|action| match action {
            Action::Release { role: other, .. } => other.as_deref() == role,
            Action::RemoveSeat { .. }
            | Action::AmendCharter { .. }
            | Action::ChangeRules { .. } => true,
            _ => false,
        })
    }
}
