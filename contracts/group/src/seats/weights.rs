//! Recomputes seat weights: from a member group's size, from contributions to the last cycle, or after the charter's
//! weighting changes.

use cosmwasm_std::{DepsMut, Env, Storage};
use folkmoot_api::silence::updated_proxy_key;
use folkmoot_rules::contribution_weight;

use crate::charter::CharterSpec;
use crate::error::{ContractError, PermissionError, SeatError};
use crate::events::{About, Attention, Event};
use crate::limits::MAX_REWEIGHED_SEATS;
use crate::msg::{AnnouncedWeight, Height, SeatId};
use crate::state::charter::charter_store::charter_in_force;
use crate::state::checks::check_core_limit;
use crate::state::links::trust;
use crate::state::querier;
use crate::state::response::Response;
use crate::state::seats::active::load_active;
use crate::state::seats::registry;
use crate::state::seats::seat::{Link, Members, Occupant, Seat};
use crate::state::treasury::{ledger, stakes};

/// Message: updates a group seat's weight from that group's current size. A decrease applies immediately, and an
/// increase after the charter's notice.
///
/// # Errors
/// The seat is not a linked group's, or the group has not shrunk and its code is no longer trusted.
#[inline(never)]
pub fn refresh_weight_from_group_size(
    deps: DepsMut,
    env: &Env,
    id: SeatId,
) -> Result<Response, ContractError> {
    let mut seat = load_active(deps.storage, id)?;
    let Occupant::Group { address, link, .. } = &mut seat.occupant else {
        return Err(SeatError::NotAGroup { seat: id }.into());
    };
    let Link::Linked(members) = link else {
        return Err(PermissionError::NotLinked { seat: id }.into());
    };
    let member_count = querier::core_seat_count(&deps.querier, address);
    // Any code may lower its own weight, so that decreases still work while linked groups upgrade at different times.
    let has_shrunk = member_count
        .as_ref()
        .is_ok_and(|member_count| *member_count < members.counted);
    if !has_shrunk && deps.storage.get(&updated_proxy_key(address)).is_none() {
        trust::check_trusted(deps.as_ref(), env, address)?;
    }
    let member_count = member_count?;
    let notice = charter_in_force(deps.storage).1.spec().weight_notice;
    let now = env.block.time.seconds();
    let after = updated_member_count(*members, member_count, notice.after(now), now);
    if after == *members {
        return Ok(Response::new());
    }
    *members = after;
    let rising = after.announced.is_some();
    let seat = save_seat_with_new_weight(deps.storage, env, id, seat)?;
    let response = Response::new().add_event(Event::SeatChanged {
        seat: id,
        weight: seat.weight,
    });
    Ok(if rising {
        response.add_event(Event::AttentionNeeded {
            what: Attention::WeightRising,
            subject: About::Seat(id),
            reason: "the group in this seat has grown",
        })
    } else {
        response
    })
}

/// Returns a group seat's effective member count and announced increase, given that the group now has `member_count` members.
fn updated_member_count(before: Members, member_count: u64, notice_end: u64, now: u64) -> Members {
    let Members { counted, announced } = before;
    let rise_to = |weight, from| Some(AnnouncedWeight { weight, from });
    if member_count <= counted {
        return Members {
            counted: member_count,
            announced: None,
        };
    }
    match announced {
        Some(rise) if rise.from <= now => {
            let risen = rise.weight.min(member_count);
            Members {
                counted: risen,
                announced: rise_to(member_count, notice_end).filter(|_| member_count > risen),
            }
        }
        Some(rise) => Members {
            counted,
            announced: rise_to(rise.weight.min(member_count), rise.from),
        },
        None => Members {
            counted,
            announced: rise_to(member_count, notice_end),
        },
    }
}

/// Recomputes every seat's weight, after the charter's weighting changes or a cycle opens.
pub(crate) fn recompute_all_weights(
    storage: &mut dyn Storage,
    env: &Env,
    charter: &CharterSpec,
) -> Result<(), ContractError> {
    check_few_enough_to_reweigh(registry::totals(storage).held)?;
    let mut seats = Vec::new();
    for id in registry::all_ids(storage) {
        let seat = registry::load(storage, id)?;
        if !seat.has_left() {
            seats.push((id, seat));
        }
    }
    if let Some(denom) = charter.weighs_by() {
        set_contribution_weights(storage, denom, &mut seats);
    }
    let height = Height(env.block.height);
    for (id, seat) in seats {
        let before = registry::load(storage, id)?;
        let weight = seat.weight_under(charter.weighting);
        if weight != before.weight || seat.contributed != before.contributed {
            registry::save_changed_seat(storage, height, id, seat, charter.weighting)?;
        }
    }
    Ok(())
}

/// Whether an amendment changes how seats are weighted.
pub(crate) fn changes_weighting(before: &CharterSpec, after: &CharterSpec) -> bool {
    after.weighting != before.weighting || after.contribution_denom != before.contribution_denom
}

/// Checks that this many seats can be reweighted in one transaction.
pub(crate) fn check_few_enough_to_reweigh(seats: u32) -> Result<(), SeatError> {
    if seats > MAX_REWEIGHED_SEATS {
        return Err(SeatError::TooManyToWeigh {
            limit: MAX_REWEIGHED_SEATS,
            seats,
        });
    }
    Ok(())
}

/// Sets each seat's contribution weight from the last cycle. A cycle that doesn't affect weights leaves the proportions
/// as they were. If no core seat contributed, all seats weigh equally, so that the group can still decide.
fn set_contribution_weights(
    storage: &mut dyn Storage,
    denom: &str,
    seats: &mut [(SeatId, Box<Seat>)],
) {
    let cycle = ledger::load_reserved(storage, denom).cycles;
    let mut committed = Vec::with_capacity(seats.len());
    for (id, seat) in seats.iter() {
        let weighing = stakes::contribution_for_weight(storage, *id, denom, cycle);
        committed.push(weighing.unwrap_or_else(|| seat.contributed.unwrap_or_default().into()));
    }
    let all = committed
        .iter()
        .fold(0_u128, |sum, part| sum.saturating_add(*part));
    let has_contributor = seats
        .iter()
        .zip(&committed)
        .any(|((_, seat), amount)| seat.is_core() && *amount > 0);
    for ((_, seat), amount) in seats.iter_mut().zip(committed) {
        seat.contributed = has_contributor.then(|| contribution_weight(amount, all));
    }
    ledger::update_pledge_and_cycle_data(storage, denom, |reserved| {
        reserved.weighs = has_contributor
    });
}

/// Falls back to equal weights until the next cycle if seats are weighted by contribution and every contributor has
/// left. Returns whether it did.
pub(crate) fn fall_back_to_equal_weights(
    storage: &mut dyn Storage,
    env: &Env,
    charter: &CharterSpec,
) -> Result<bool, ContractError> {
    if charter.weighs_by().is_none() {
        return Ok(false);
    }
    let totals = registry::totals(storage);
    let nobody = totals.core > 0 && totals.all.seats == 0;
    if nobody {
        recompute_all_weights(storage, env, charter)?;
    }
    Ok(nobody)
}

/// Returns the contribution weight of a seat admitted after the last cycle opened.
pub(crate) fn contribution_weight_of_new_seat(
    storage: &dyn Storage,
    charter: &CharterSpec,
) -> Option<u64> {
    match charter.weighs_by() {
        None => None,
        Some(denom) => ledger::load_reserved(storage, denom).weighs.then_some(0),
    }
}

/// Stores a changed seat, with its weight under the current charter.
pub(crate) fn save_seat_with_new_weight(
    storage: &mut dyn Storage,
    env: &Env,
    id: SeatId,
    seat: Box<Seat>,
) -> Result<Box<Seat>, ContractError> {
    let (_, charter) = charter_in_force(storage);
    let spec = charter.spec();
    if let Some(limit) = spec.core_limit
        && seat.is_core()
        && !registry::load(storage, id)?.is_core()
    {
        check_core_limit(limit, registry::totals(storage).core)?;
    }
    let seat =
        registry::save_changed_seat(storage, Height(env.block.height), id, seat, spec.weighting)?;
    if fall_back_to_equal_weights(storage, env, spec)? {
        Ok(registry::load(storage, id)?)
    } else {
        Ok(seat)
    }
}
