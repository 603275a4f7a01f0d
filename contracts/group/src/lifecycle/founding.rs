//! Founds a group with a name, a charter and its first seats, in one message or several.

use cosmwasm_std::{DepsMut, Env, MessageInfo};
use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::invitation::BatchSpec;
use folkmoot_api::joint_books::BooksTerms;

use crate::error::{ContractError, FoundingError};
use crate::events::Event;
use crate::joint_books::shares;
use crate::lifecycle::waiting;
use crate::limits::MAX_SEATS_A_MESSAGE;
use crate::msg::{Height, InstantiateMsg, SeatSpec};
use crate::roles::founding::give_offices_to_sole_founder;
use crate::seats::{invitations, membership};
use crate::state::bylaws::settings;
use crate::state::charter::Charter;
use crate::state::charter::agreed::agreed_periods;
use crate::state::charter::charter_store::{mark_first_charter_in_force, save_first_charter};
use crate::state::checks::check_name;
use crate::state::joint_books::books_store;
use crate::state::lifecycle::group::Group;
use crate::state::response::Response;
use crate::state::seats::registry;
use crate::treasury::contributions;

/// Starts founding a group, and completes the founding if the message asks for that.
///
/// # Errors
/// The name, the charter or a seat is invalid.
#[inline(never)]
pub fn instantiate(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    msg: InstantiateMsg,
) -> Result<Response, ContractError> {
    check_name("group's name", &msg.name)?;
    let rules = Charter::validate(msg.charter, deps.api, &agreed_periods(deps.storage))?;
    let now = env.block.time.seconds();
    rules.spec().can_begin(now, env.contract.address.as_str())?;
    let sunset = rules.spec().sunset;
    save_first_charter(deps.storage, Height(env.block.height), rules);
    let group = Group {
        name: msg.name,
        founder: info.sender.clone(),
        founded_at: None,
        sealed: false,
        sunset,
        created_at: now,
        founding_voters: None,
        has_voters: false,
        wait_until: None,
        voters_wait: None,
    };
    contributions::record(deps.storage, info)?;
    let response = admit_founding_seats(&mut deps, env, msg.seats)?;
    if msg.founded {
        return Ok(response.add_event(complete_founding(&mut deps, env, group)));
    }
    group.save(deps.storage);
    Ok(response)
}

/// Message: adds founding seats.
///
/// # Errors
/// The founding is complete, a seat is invalid, or its holder already has a seat.
#[inline(never)]
pub fn add_seats(
    mut deps: DepsMut,
    env: &Env,
    seats: Vec<SeatSpec>,
) -> Result<Response, ContractError> {
    load_if_still_founding(&deps)?;
    // A venture's terms name all of its partners.
    books_store::check_not_forming(deps.storage)?;
    admit_founding_seats(&mut deps, env, seats)
}

/// Message: approves the invitations of the founding members.
///
/// # Errors
/// The founding is complete, or the batch is invalid or not the first.
#[inline(never)]
pub fn invite_founders(
    deps: DepsMut,
    env: &Env,
    spec: BatchSpec,
    wait_until: u64,
) -> Result<Response, ContractError> {
    load_if_still_founding(&deps)?;
    invitations::approve_founders(deps.storage, env, spec, wait_until)
}

/// Message: sets the first bylaws.
///
/// # Errors
/// The founding is complete, or the bylaws are invalid.
pub fn set_bylaws(mut deps: DepsMut, bylaws: Box<Bylaws>) -> Result<Response, ContractError> {
    load_if_still_founding(&deps)?;
    settings::adopt_bylaws(&mut deps, Response::new(), bylaws)
}

/// Message: makes the group a joint venture with books.
///
/// # Errors
/// The founding is complete, or the terms are invalid.
pub fn set_venture_terms(
    deps: DepsMut,
    env: &Env,
    terms: &BooksTerms,
    agree_by: u64,
) -> Result<Response, ContractError> {
    load_if_still_founding(&deps)?;
    shares::create_forming_books(deps.storage, env, terms, agree_by)
}

/// Message: completes the founding.
///
/// # Errors
/// The founding is already complete.
#[inline(never)]
pub fn found(mut deps: DepsMut, env: &Env) -> Result<Response, ContractError> {
    let group = load_if_still_founding(&deps)?;
    let founded = complete_founding(&mut deps, env, group);
    Ok(give_offices_to_sole_founder(deps.storage, env)?.add_event(founded))
}

pub(super) fn load_if_still_founding(deps: &DepsMut) -> Result<Group, ContractError> {
    let group = Group::load(deps.storage);
    match group.founded_at {
        None => Ok(group),
        Some(_) => Err(FoundingError::AlreadyFounded { name: group.name }.into()),
    }
}

fn admit_founding_seats(
    deps: &mut DepsMut,
    env: &Env,
    specs: Vec<SeatSpec>,
) -> Result<Response, ContractError> {
    if specs.len() > MAX_SEATS_A_MESSAGE {
        return Err(FoundingError::TooManySeats {
            limit: MAX_SEATS_A_MESSAGE,
            found: specs.len(),
        }
        .into());
    }
    let mut admission = membership::Admission::start(deps.storage, env);
    for spec in specs {
        admission.admit(deps, env, spec)?;
    }
    admission.save_totals(deps.storage);
    Ok(Response::new())
}

fn complete_founding(deps: &mut DepsMut, env: &Env, mut group: Group) -> cosmwasm_std::Event {
    group.founded_at = Some(env.block.time.seconds());
    waiting::start_if_voters_are_absent(deps.storage, &mut group);
    mark_first_charter_in_force(deps.storage, Height(env.block.height));
    group.save(deps.storage);
    let seats = registry::totals(deps.storage).ever;
    Event::GroupFounded {
        name: &group.name,
        seats,
    }
    .into()
}
