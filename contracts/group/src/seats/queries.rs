//! Queries for seats, representatives, delegations and pending key changes.

use cosmwasm_std::{Deps, Env};
use folkmoot_api::invitation::Batch;

use crate::error::ContractError;
use crate::lifecycle::waiting;
use crate::msg::{
    DelegationView, DroppingWallet, KeysView, LinkState, PendingChange, SeatId, SeatView,
};
use crate::seats::pending_changes;
use crate::state::lifecycle::group::Group;
use crate::state::roles::roster::Roster;
use crate::state::seats::delegations::Delegation;
use crate::state::seats::keys::KeyChanges;
use crate::state::seats::registry::find_seat;
use crate::state::seats::seat::{OccupantFields, Seat};
use crate::state::seats::{batches, delegations, registry};
use crate::state::treasury::payouts;

pub(crate) fn seat(deps: Deps, env: &Env, id: SeatId) -> Result<SeatView, ContractError> {
    let seat = registry::load(deps.storage, id)?;
    Ok(seat_view(deps, env, id, seat))
}

pub(crate) fn invitations(
    deps: Deps,
    env: &Env,
    start_after: Option<u32>,
    limit: Option<u32>,
) -> Result<Vec<Batch>, ContractError> {
    let mut page = batches::list(deps.storage, env.block.time.seconds(), start_after, limit)?;
    // A waiting group has only its founding batch.
    if let Some(batch) = page.first_mut() {
        waiting::extend_founding_batch(&Group::load(deps.storage), env, batch);
    }
    Ok(page)
}

pub(crate) fn seats(
    deps: Deps,
    env: &Env,
    start_after: Option<SeatId>,
    limit: Option<u32>,
) -> Vec<SeatView> {
    let seats = registry::list(deps.storage, start_after, limit);
    seats
        .into_iter()
        .map(|(id, seat)| seat_view(deps, env, id, seat))
        .collect()
}

pub(crate) fn seat_of(deps: Deps, env: &Env, holder: &str) -> Option<SeatView> {
    let key = holder.to_ascii_lowercase();
    let acting =
        find_seat(deps.storage, &key).filter(|(_, seat)| seat.acts(&key, env.block.time.seconds()));
    acting.map(|(id, seat)| seat_view(deps, env, id, seat))
}

pub(crate) fn representatives(deps: Deps, env: &Env) -> Result<Vec<SeatView>, ContractError> {
    let roster = Roster::load(deps.storage, None);
    let holders = roster.holders(env.block.time.seconds());
    let mut seats: Vec<SeatId> = holders.map(|holding| holding.seat).collect();
    seats.sort_unstable();
    seats.into_iter().map(|id| seat(deps, env, id)).collect()
}

pub(crate) fn delegations(
    deps: Deps,
    start_after: Option<SeatId>,
    limit: Option<u32>,
) -> Vec<DelegationView> {
    let given = delegations::list(deps.storage, start_after, limit);
    let view = |(seat, given): (SeatId, Delegation)| DelegationView {
        seat,
        to: given.to,
        procedures: given.procedures,
        until: given.until,
    };
    given.into_iter().map(view).collect()
}

pub(crate) fn keys_pending_and_recovery_views(
    deps: Deps,
    env: &Env,
    start_after: Option<SeatId>,
    limit: Option<u32>,
) -> Result<Vec<KeysView>, ContractError> {
    let now = env.block.time.seconds();
    let mut views = Vec::new();
    for (id, keys) in KeyChanges::list(deps.storage, now, start_after, limit) {
        let mut pending = Vec::new();
        for wallet in seat(deps, env, id)?.offered {
            if let Some(until) = keys.offer_expiry(wallet.key()) {
                pending.push(PendingChange::Offer { wallet, until });
            }
        }
        if let Some((address, from)) = payouts::load(deps.storage, now, id).next {
            pending.push(PendingChange::PayOut { address, from });
        }
        if let Some(next) = keys.next_plan {
            let (plan, from) = (next.plan, next.from);
            pending.push(PendingChange::Plan { plan, from });
        }
        for initiator in keys.suspended {
            pending.push(PendingChange::Suspended { initiator });
        }
        views.push(KeysView {
            seat: id,
            plan: keys.plan.map(|dated| dated.plan).unwrap_or_default(),
            pending,
            approvals: keys.approvals,
            recovery: keys.recovery,
            handovers: keys.handovers,
        });
    }
    Ok(views)
}

fn seat_view(deps: Deps, env: &Env, id: SeatId, mut seat: Box<Seat>) -> SeatView {
    let now = env.block.time.seconds();
    pending_changes::remove_expired_offers(deps.storage, now, id, &mut seat);
    if let Ok(own) = seat.wallets_mut(id) {
        own.delete_removed_wallets(now);
    }
    let OccupantFields {
        holder,
        members,
        dropping,
        offered,
    } = seat.occupant.into();
    let link = holder.is_group().then_some(match members {
        Some(_) => LinkState::Linked,
        None => LinkState::Offered,
    });
    SeatView {
        seat: id,
        name: seat.name,
        holder,
        standing: seat.standing,
        weight: seat.weight,
        since: seat.since,
        revision: seat.revision,
        link,
        announced_weight: members.and_then(|members| members.announced),
        dropping: dropping
            .into_iter()
            .map(|(wallet, from)| DroppingWallet { wallet, from })
            .collect(),
        left_at: seat.left_at,
        offered,
    }
}
