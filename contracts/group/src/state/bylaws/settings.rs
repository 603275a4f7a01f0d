//! Validates and stores the bylaws and the tellers.

use cosmwasm_std::{Deps, DepsMut, Storage};
use folkmoot_api::bylaws::{Bylaws, BylawsView, Tellers};

use crate::error::{BylawsError, ContractError};
use crate::events::BylawsEvent;
use crate::limits::{MAX_DELEGATORS, MAX_KINDS, MAX_TELLERS};
use crate::msg::{ProposalId, SeatId};
use crate::state::bylaws::secrecy;
use crate::state::lifecycle::group::Group;
use crate::state::links::trust::contract_info;
use crate::state::response::Response;
use crate::state::roles::appointments::check_active_personal_seat;
use crate::state::table::Single;

const BYLAWS: Single<BylawsView> = Single::new("3");

/// The longest notice or counting period: 90 days.
pub(crate) const MAX_SECONDS: u64 = 90 * 24 * 60 * 60;

pub(crate) fn load(storage: &dyn Storage) -> BylawsView {
    BYLAWS.may_load(storage).unwrap_or_default()
}

fn save_and_add_changed_event(
    storage: &mut dyn Storage,
    response: Response,
    state: BylawsView,
    what: &str,
) -> Response {
    BYLAWS.save(storage, &state);
    response.add_event(BylawsEvent::BylawsChanged { what })
}

pub(crate) fn check_range(
    what: &'static str,
    found: u64,
    min: u64,
    max: u64,
) -> Result<(), ContractError> {
    if (min..=max).contains(&found) {
        return Ok(());
    }
    Err(BylawsError::Range {
        what,
        min,
        max,
        found,
    }
    .into())
}

/// Checks that the seats are held by people who haven't left, and that none is listed twice.
pub(crate) fn check_distinct_personal_seats(
    storage: &dyn Storage,
    mut seats: &[SeatId],
) -> Result<(), ContractError> {
    while let [seat, rest @ ..] = seats {
        check_active_personal_seat(storage, *seat)?;
        if rest.contains(seat) {
            return Err(BylawsError::ListedTwice.into());
        }
        seats = rest;
    }
    Ok(())
}

/// A contract without an admin can't change, so the box's address identifies its code permanently.
pub(crate) fn check_bylaws(deps: Deps, bylaws: &Bylaws) -> Result<(), ContractError> {
    check_range("the seconds of notice", bylaws.notice.0, 1, MAX_SECONDS)?;
    check_range(
        "the seconds for counting",
        bylaws.counting.0,
        1,
        MAX_SECONDS,
    )?;
    check_range(
        "max_proxies",
        bylaws.max_proxies.into(),
        0,
        MAX_DELEGATORS as u64,
    )?;
    let kinds = bylaws.notice_for.len().max(bylaws.secret_for.len());
    check_range("the number of kinds", kinds as u64, 0, MAX_KINDS as u64)?;
    // A group that is being founded doesn't have its members yet.
    if Group::load(deps.storage).founded_at.is_some() {
        secrecy::check_new_secrecy_is_feasible(deps.storage, &load(deps.storage), bylaws)?;
    }
    deps.api.addr_validate(&bylaws.ballot_box)?;
    match contract_info(deps, &bylaws.ballot_box)?.admin {
        Some(_) => Err(BylawsError::BoxHasAdmin.into()),
        None => Ok(()),
    }
}

/// Replaces the bylaws. With another ballot box, the tellers must repeat their key ceremony.
pub(crate) fn adopt_bylaws(
    deps: &mut DepsMut,
    response: Response,
    bylaws: Box<Bylaws>,
) -> Result<Response, ContractError> {
    check_bylaws(deps.as_ref(), &bylaws)?;
    let mut state = load(deps.storage);
    state.key_ready &= matches!(&state.bylaws, Some(old) if old.ballot_box == bylaws.ballot_box);
    state.bylaws = Some(*bylaws);
    Ok(save_and_add_changed_event(
        deps.storage,
        response,
        state,
        "bylaws",
    ))
}

/// No minority of the tellers may read ballots, and no single teller may prevent a count.
pub(crate) fn check_tellers(storage: &dyn Storage, tellers: &Tellers) -> Result<(), ContractError> {
    let count = tellers.seats.len() as u64;
    check_range("the number of tellers", count, 3, MAX_TELLERS as u64)?;
    let (majority, all_but_one) = ((count / 2).saturating_add(1), count.saturating_sub(1));
    check_range(
        "the threshold",
        tellers.threshold.into(),
        majority,
        all_but_one,
    )?;
    check_distinct_personal_seats(storage, &tellers.seats)
}

/// Replaces the tellers. The former tellers still count the votes that opened under their key.
pub(crate) fn appoint_tellers(
    storage: &mut dyn Storage,
    response: Response,
    proposal: ProposalId,
    tellers: Tellers,
) -> Result<Response, ContractError> {
    check_tellers(storage, &tellers)?;
    let mut state = load(storage);
    state.tellers = Some(tellers);
    state.appointed_by = proposal;
    state.key_ready = false;
    Ok(save_and_add_changed_event(
        storage, response, state, "tellers",
    ))
}

/// Records that the tellers whom a proposal appointed have completed their key ceremony.
pub(crate) fn mark_tellers_key_ready(
    storage: &mut dyn Storage,
    response: Response,
    proposal: ProposalId,
) -> Response {
    let mut state = load(storage);
    state.key_ready |= state.appointed_by == proposal;
    save_and_add_changed_event(storage, response, state, "key")
}
