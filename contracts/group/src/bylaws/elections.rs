//! Validates elections, and puts their winners in office.

use cosmwasm_std::{DepsMut, Env, Response, Storage};
use folkmoot_api::bylaws::{Election, Method};

use crate::bylaws::settings::{check_people, check_range};
use crate::error::{BylawsError, ContractError};
use crate::limits::MAX_CANDIDATES;
use crate::msg::{ProposalId, SeatId};
use crate::proposals::{book, runoff};
use crate::querier;
use crate::roles::filling;
use crate::roles::roster::Roster;

/// Checks that the role has room for the winners once the outgoing holders have left.
pub(crate) fn check(
    storage: &dyn Storage,
    now: u64,
    election: &Election,
) -> Result<(), ContractError> {
    let role = filling::role(storage, &election.role)?;
    check_people(storage, &election.outgoing)?;
    let roster = Roster::load(storage, Some(&election.role))?;
    if let Some(seat) = election
        .outgoing
        .iter()
        .find(|seat| !roster.is_held_by(**seat, now))
    {
        return Err(filling::not_held(*seat, Some(&election.role)).into());
    }
    if let Method::UpTo(marks) = election.method {
        check_range(
            "the number of marks",
            marks.into(),
            1,
            MAX_CANDIDATES as u64,
        )?;
    }
    let outgoing = election.outgoing.len() as u64;
    let holders = roster.others(None, now) as u64;
    let room = u64::from(role.places)
        .saturating_add(outgoing)
        .saturating_sub(holders);
    check_range(
        "the number of places",
        election.places.into(),
        outgoing.max(1),
        room,
    )
}

/// A holder who won somebody else's place would unseat them, and leave the place empty.
pub(crate) fn check_candidate(
    storage: &dyn Storage,
    now: u64,
    election: &Election,
    seat: SeatId,
) -> Result<(), ContractError> {
    let is_holder = Roster::load(storage, Some(&election.role))?.is_held_by(seat, now);
    if is_holder && !election.outgoing.contains(&seat) {
        return Err(BylawsError::InOffice.into());
    }
    Ok(())
}

/// Action: replaces the outgoing holders with the winners. A tie opens one run-off for the remaining places.
#[inline(never)]
pub(crate) fn perform(
    deps: &mut DepsMut,
    env: &Env,
    mut response: Response,
    id: ProposalId,
    mut election: Box<Election>,
) -> Result<Response, ContractError> {
    let proposal = book::load(deps.storage, id)?;
    let formalities = proposal.formalities().ok_or(BylawsError::Missing)?;
    let result = querier::winners(
        &deps.querier,
        &formalities.ballot_box,
        env.contract.address.as_str(),
        id,
    )?;
    let seats = |field| -> Result<Vec<SeatId>, ContractError> {
        Ok(result.field(field).map_err(cosmwasm_std::StdError::from)?)
    };
    let role = Some(election.role.as_str());
    for seat in &seats("leaving")? {
        response = filling::release(deps, env, response, *seat, role)?;
    }
    for seat in &seats("elected")? {
        response = filling::appoint(
            deps,
            env,
            response,
            proposal.opened_height(),
            *seat,
            role,
            false,
        )?;
        election.places = election.places.saturating_sub(1);
    }
    if seats("tied")?.is_empty() || formalities.runoff_of.is_some() {
        return Ok(response);
    }
    election.outgoing = seats("staying")?;
    runoff::open(deps.storage, env, response, (id, proposal), election)
}
