//! Admits, removes and changes seats, and lets members leave.

use cosmwasm_std::{Deps, DepsMut, Env, MessageInfo, Storage};
use folkmoot_rules::Moment;

use crate::action::ActionError;
use crate::error::{Because, ContractError, SeatError};
use crate::events::Event;
use crate::limits::MAX_GROUP_SEATS;
use crate::links::handshake;
use crate::links::unlink::unlink_msg;
use crate::msg::{Claimant, Height, LinkSide, SeatId, SeatSpec, Standing};
use crate::seats::weights::save_seat_with_new_weight;
use crate::seats::{offers, weights};
use crate::state::charter::charter_store::charter_in_force;
use crate::state::charter::{Charter, agreed};
use crate::state::checks;
use crate::state::checks::{check_core_limit, check_name, check_weight};
use crate::state::links::trust;
use crate::state::permission::Caller;
use crate::state::proposals::status::block_moment;
use crate::state::response::Response;
use crate::state::roles::appointments;
use crate::state::seats::active::{load_active, may_load_active, report_seat_gone};
use crate::state::seats::keys::KeyChanges;
use crate::state::seats::registry::Totals;
use crate::state::seats::seat::{Occupant, Seat};
use crate::state::seats::{delegations, registry};
use crate::state::treasury::cycle_time::cycle_time;
use crate::state::treasury::{ledger, payouts, stakes};
use crate::treasury::{contributions, pending_stakes};
use crate::wallet::{Holder, Wallet, compact};

/// The state shared by a batch of admissions, which is read once and written once.
pub(crate) struct Admission {
    charter: Charter,
    totals: Totals,
    /// A new seat's weight under weighting by contribution.
    contributed: Option<u64>,
    /// The keys admitted so far, if the group had no seats before this batch. This saves a storage read per key.
    first: Option<Vec<(Vec<u8>, SeatId)>>,
}

impl Admission {
    pub(crate) fn start(storage: &mut dyn Storage, env: &Env) -> Self {
        let (_, charter) = charter_in_force(storage);
        let totals = registry::snapshot_and_load_totals(storage, Height(env.block.height));
        let first = (totals.ever == 0).then(Vec::new);
        let contributed = weights::contribution_weight_of_new_seat(storage, charter.spec());
        Self {
            charter,
            totals,
            contributed,
            first,
        }
    }

    pub(crate) fn save_totals(self, storage: &mut dyn Storage) {
        registry::save_totals(storage, &self.totals);
    }

    /// Checks that no other seat holds the key.
    fn check_and_claim_key(
        &mut self,
        storage: &mut dyn Storage,
        key: &str,
        now: Moment,
    ) -> Result<(), SeatError> {
        let Some(first) = &mut self.first else {
            return registry::free_key_unless_in_use(storage, key, now);
        };
        let taken = compact(key);
        if let Some((_, seat)) = first.iter().find(|(other, _)| *other == taken) {
            return Err(SeatError::Taken {
                holder: key.into(),
                seat: *seat,
            });
        }
        first.push((taken, self.totals.next_seat()));
        Ok(())
    }

    /// Validates and stores a new seat. A group seat is only an offer until that group has joined.
    pub(crate) fn admit(
        &mut self,
        deps: &mut DepsMut,
        env: &Env,
        spec: SeatSpec,
    ) -> Result<SeatId, ContractError> {
        check_name("seat's name", &spec.name)?;
        let holder = spec.holder.checked(deps.api)?;
        check_holder_is_eligible(&self.charter, deps.as_ref(), env, &holder)?;
        let fixed = spec.weight.unwrap_or(1);
        check_weight(fixed)?;
        let now = block_moment(env);
        for key in holder.keys() {
            self.check_and_claim_key(deps.storage, key, now)?;
        }
        let mut seat = Seat {
            name: spec.name,
            occupant: holder.into(),
            standing: spec.standing,
            weight: 0,
            fixed,
            since: now.at,
            since_height: now.height,
            changed_height: now.height,
            revision: 1,
            left_at: None,
            contributed: self.contributed,
            delegate: false,
            shown_height: None,
        };
        let spec = self.charter.spec();
        let weighting = spec.weighting;
        if spec.weighs_by().is_some() {
            weights::check_few_enough_to_reweigh(self.totals.held.saturating_add(1))?;
        }
        if let Some(limit) = spec.core_limit
            && seat.is_core()
        {
            check_core_limit(limit, self.totals.core)?;
        }
        Ok(registry::insert_seat(
            deps.storage,
            &mut self.totals,
            &mut seat,
            weighting,
        )?)
    }
}

/// Checks that the holder is eligible for a seat under this charter.
pub(crate) fn check_holder_is_eligible(
    charter: &Charter,
    deps: Deps,
    env: &Env,
    holder: &Holder,
) -> Result<(), ContractError> {
    let accounts = &charter.spec().group_accounts;
    let keys = holder.keys();
    if let Some(account) = accounts
        .iter()
        .find(|account| keys.contains(&account.as_str()))
    {
        return Err(SeatError::GroupAccount {
            account: account.clone(),
        }
        .into());
    }
    match holder {
        Holder::Contract { address } | Holder::Group { address, .. }
            if address == env.contract.address.as_str() =>
        {
            Err(crate::error::LinkError::Itself.into())
        }
        Holder::Keys { .. } => Ok(()),
        Holder::Contract { address } => trust::check_contract_exists(deps, address),
        Holder::Group { address, lead_time } => {
            checks::check_lead_time(*lead_time)?;
            trust::check_contract_exists(deps, address)?;
            let count = registry::group_seats(deps.storage, None, usize::MAX).len();
            if count >= usize::try_from(MAX_GROUP_SEATS).unwrap_or_default() {
                return Err(too_many_error(MAX_GROUP_SEATS, "group seats"));
            }
            let mut figures = agreed::agreed_periods(deps.storage);
            figures.max_lead_time_below = figures.max_lead_time_below.max(Some(*lead_time));
            Ok(charter.spec().fits(&figures)?)
        }
    }
}

fn too_many_error(limit: u32, what: &'static str) -> ContractError {
    SeatError::TooMany {
        limit: usize::try_from(limit).unwrap_or_default(),
        what,
    }
    .into()
}

/// Action: admits a seat. If the holder is a group, this also offers it a link.
pub(crate) fn admit(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    spec: SeatSpec,
) -> Result<Response, ContractError> {
    let name = spec.name.clone();
    let mut admission = Admission::start(deps.storage, env);
    let seat = admission.admit(deps, env, spec)?;
    admission.save_totals(deps.storage);
    let response = response.add_event(Event::SeatAdmitted { seat, name: &name });
    match registry::load(deps.storage, seat)?.occupant {
        Occupant::Group {
            address, lead_time, ..
        } => handshake::offer_seat_to_group(deps, env, response, seat, &address, lead_time),
        _ => Ok(response),
    }
}

/// Removes the seat that a delegate has offered to a group, if there is one.
pub(super) fn remove_seat_offered_by(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    delegate: SeatId,
) -> Result<Response, ContractError> {
    match offers::offered_by(deps.storage, delegate) {
        Some(offered) => remove(deps, env, response, offered),
        None => Ok(response),
    }
}

/// Action: removes a seat.
pub(crate) fn remove(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    id: SeatId,
) -> Result<Response, ContractError> {
    // A delegate must not escape a removal by passing the vote to a group.
    let response = remove_seat_offered_by(deps, env, response, id)?;
    let Some(seat) = may_load_active(deps.storage, id)? else {
        return Ok(report_seat_gone(response, id));
    };
    let mut response = match seat.group() {
        Some(group) => response.add_submessage(unlink_msg(group, LinkSide::Above)?),
        None => response,
    };
    contributions::return_to_leaver(deps.storage, env, &mut response, &seat);
    end_seat_and_release_holdings(deps.storage, env, id, seat)?;
    Ok(response.add_event(Event::SeatLeft {
        seat: id,
        removed: true,
    }))
}

/// Ends a seat. It has no weight from now on, and its holder's keys become free.
pub(crate) fn end_seat_and_release_holdings(
    storage: &mut dyn Storage,
    env: &Env,
    id: SeatId,
    mut seat: Box<Seat>,
) -> Result<(), ContractError> {
    let now = env.block.time.seconds();
    seat.end(now);
    let cycles_at = cycle_time(storage, env);
    stakes::release_all_as_claims(storage, cycles_at, id)?;
    payouts::cancel_change_or_clear_address(storage, now, id, false);
    KeyChanges::remove(storage, id);
    delegations::end_all_from_and_to(storage, Height(env.block.height), id);
    let (_, charter) = charter_in_force(storage);
    appointments::vacate_all_offices(storage, env, charter.spec(), id);
    save_seat_with_new_weight(storage, env, id, seat)?;
    Ok(())
}

/// A change to a seat. Fields that are `None` stay as they are.
pub(crate) struct Change {
    pub seat: SeatId,
    pub revision: u32,
    pub name: Option<String>,
    pub standing: Option<Standing>,
    pub holder: Option<Holder>,
    pub weight: Option<u64>,
}

/// Applies a decision about a delegate's vote to the group that was offered that vote, even if it has joined since.
fn change_or_remove_offered_seat(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    decided: &Change,
) -> Result<Response, ContractError> {
    let Some(offered) = offers::offered_by(deps.storage, decided.seat) else {
        return Ok(response);
    };
    let Some(seat) = may_load_active(deps.storage, offered)? else {
        return Ok(response);
    };
    if registry::load(deps.storage, decided.seat)?.revision != decided.revision {
        return Ok(response);
    }
    if decided.holder.is_some() {
        return remove(deps, env, response, offered);
    }
    let same = Change {
        seat: offered,
        revision: seat.revision,
        name: None,
        holder: None,
        ..*decided
    };
    change_seat(deps, env, response, same)
}

/// Action: changes a seat, unless another decision changed it first.
pub(crate) fn change_seat(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    change: Change,
) -> Result<Response, ContractError> {
    let id = change.seat;
    let response = change_or_remove_offered_seat(deps, env, response, &change)?;
    let Some(mut seat) = may_load_active(deps.storage, id)? else {
        return Ok(report_seat_gone(response, id));
    };
    if seat.revision != change.revision {
        return Err(ActionError::Outdated {
            what: "revision",
            written: change.revision,
            current: seat.revision,
        }
        .into());
    }
    if let Some(name) = &change.name {
        check_name("seat's name", name)?;
    }
    if let Some(weight) = change.weight {
        check_weight(weight)?;
        seat.fixed = weight;
    }
    let mut former = None;
    if let Some(holder) = change.holder {
        let holder = check_new_holder_and_free_keys(deps, env, id, &seat, holder)?;
        former = move_assets_to_former_seat(deps.storage, env, id, &seat)?;
        let (_, charter) = charter_in_force(deps.storage);
        appointments::remove_nominations(deps.storage, charter.spec(), id);
        payouts::cancel_change_or_clear_address(deps.storage, env.block.time.seconds(), id, true);
        KeyChanges::remove(deps.storage, id);
        let height = Height(env.block.height);
        delegations::end_all_from_and_to(deps.storage, height, id);
        stakes::record_holder_change(deps.storage, height, id);
        seat.delegate = false;
        // The new holder doesn't inherit the previous holder's contribution, and has weight only from the next cycle
        // on.
        seat.contributed = seat.contributed.map(|_| 0);
        seat.occupant = holder.into();
    }
    // After the handover, so that the former holder's claims stay under their own name.
    seat.name = change.name.unwrap_or(seat.name);
    seat.standing = change.standing.unwrap_or(seat.standing);
    seat.revision = seat.revision.saturating_add(1);
    let seat = save_seat_with_new_weight(deps.storage, env, id, seat)?;
    let response = response.add_event(Event::SeatChanged {
        seat: id,
        weight: seat.weight,
    });
    Ok(match former {
        Some(former) => response.add_event(Event::HolderParted { seat: id, former }),
        None => response,
    })
}

/// Cancels a seat's wallet offers, announced removals and announced pay-out address.
pub(crate) fn cancel_wallet_and_payout_changes(
    storage: &mut dyn Storage,
    env: &Env,
    id: SeatId,
) -> Result<(), ContractError> {
    let now = env.block.time.seconds();
    let mut seat = load_active(storage, id)?;
    seat.wallets_mut(id)?.cancel_pending_changes(now);
    payouts::cancel_change_or_clear_address(storage, now, id, false);
    save_seat_with_new_weight(storage, env, id, seat)?;
    Ok(())
}

/// Replaces all wallets of a seat for the same person. The pay-out address and the recovery plan are cleared, because a
/// thief may have set them. Everything else stays.
pub(crate) fn replace_wallets_and_reset_settings(
    deps: &mut DepsMut,
    env: &Env,
    id: SeatId,
    wallet: Wallet,
) -> Result<(), ContractError> {
    let mut seat = load_active(deps.storage, id)?;
    seat.occupant =
        check_new_holder_and_free_keys(deps, env, id, &seat, Holder::person(vec![wallet]))?.into();
    payouts::cancel_change_or_clear_address(deps.storage, env.block.time.seconds(), id, true);
    KeyChanges::remove(deps.storage, id);
    save_seat_with_new_weight(deps.storage, env, id, seat)?;
    Ok(())
}

/// Whether a seat has stakes or claims in a denomination that `counts`.
pub(crate) fn has_stakes_or_claims(
    storage: &dyn Storage,
    id: SeatId,
    counts: fn(&str) -> bool,
) -> bool {
    let staked = stakes::stakes_of_seat(storage, id);
    staked
        .iter()
        .any(|(denom, stake)| stake.has_money_left() && counts(denom))
        || ledger::has_claim(storage, &Claimant::Seat(id), counts)
}

/// Moves the outgoing holder's stakes and claims to a new, already ended seat, because the money belongs to the holder.
/// Returns that seat's id, or `None` if the holder owned nothing.
fn move_assets_to_former_seat(
    storage: &mut dyn Storage,
    env: &Env,
    id: SeatId,
    seat: &Seat,
) -> Result<Option<SeatId>, ContractError> {
    if !has_stakes_or_claims(storage, id, |_| true)
        && pending_stakes::may_load(storage, id).is_none()
    {
        return Ok(None);
    }
    let now = env.block.time.seconds();
    let mut former = seat.clone();
    former.end(now);
    let former = registry::save_former_holder(storage, Height(env.block.height), Box::new(former));
    let (from, to) = (Claimant::Seat(id), Claimant::Seat(former));
    stakes::transfer_to_former_seat(storage, id, former);
    pending_stakes::transfer_to_former_seat(storage, id, former);
    ledger::transfer_claims(storage, &from, &to);
    payouts::transfer_to_former_seat(storage, now, id, former);
    let cycles_at = cycle_time(storage, env);
    stakes::release_all_as_claims(storage, cycles_at, former)?;
    Ok(Some(former))
}

fn check_new_holder_and_free_keys(
    deps: &mut DepsMut,
    env: &Env,
    id: SeatId,
    seat: &Seat,
    holder: Holder,
) -> Result<Holder, ContractError> {
    if seat.is_group() || holder.is_group() {
        return Err(SeatError::Change {
            seat: id,
            why: Because::GroupHolder,
        }
        .into());
    }
    let holder = holder.checked(deps.api)?;
    let (_, charter) = charter_in_force(deps.storage);
    check_holder_is_eligible(&charter, deps.as_ref(), env, &holder)?;
    for key in holder.keys() {
        if !seat.keys().contains(&key) {
            registry::free_key_unless_in_use(deps.storage, key, block_moment(env))?;
        }
    }
    Ok(holder)
}

/// Message: gives up the sender's seat immediately, even while proposals are open.
///
/// # Errors
/// The sender has no seat of its own.
#[inline(never)]
pub fn leave(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
) -> Result<Response, ContractError> {
    let (id, seat) = caller.seat(info)?;
    let mut response = remove_seat_offered_by(&mut deps, env, Response::new(), id)?;
    contributions::return_to_leaver(deps.storage, env, &mut response, &seat);
    end_seat_and_release_holdings(deps.storage, env, id, seat)?;
    Ok(response.add_event(Event::SeatLeft {
        seat: id,
        removed: false,
    }))
}
