//! Authorises the sender of each message before its handler runs.

use cosmwasm_std::{Deps, Env, MessageInfo, Storage};

pub use folkmoot_api::permission::Permission;

use crate::error::{ContractError, PermissionError, Refusal};
use crate::events::coin_list;
use crate::msg::{ExecuteMsg, SeatId, Standing};
use crate::state::charter::charter_store::charter_in_force;
use crate::state::documents::document_store::is_federation;
use crate::state::lifecycle::group::Group;
use crate::state::roles::roster::Roster;
use crate::state::seats::own_wallets::OwnWallets;
use crate::state::seats::registry::find_seat;
use crate::state::seats::seat::{Seat, no_wallets_error};

/// The sender of a message, in as much detail as the handler needs.
pub enum Caller {
    /// A sender that is not acting for a seat.
    Anybody,
    /// The holder of a seat.
    Seat(SeatId, Box<Seat>),
}

impl Caller {
    /// Returns the sender's seat.
    ///
    /// # Errors
    /// The sender is not acting for a seat.
    pub fn seat(self, info: &MessageInfo) -> Result<(SeatId, Box<Seat>), PermissionError> {
        match self {
            Self::Seat(id, seat) => Ok((id, seat)),
            Self::Anybody => Err(not_a_member_error(info)),
        }
    }
}

/// Checks that the sender may send the message. Only `contribute`, `stake`, `stake_for` and `propose` (for a deposit)
/// accept coins.
pub(crate) fn authorise(
    deps: Deps,
    env: &Env,
    info: &MessageInfo,
    msg: &ExecuteMsg,
) -> Result<Caller, ContractError> {
    check_attached_coins(info, msg)?;
    let permission = msg.permission();
    match permission {
        Permission::Anybody | Permission::OtherGroup => Ok(Caller::Anybody),
        Permission::Founder => {
            let founder = Group::load(deps.storage).founder;
            if founder == info.sender {
                return Ok(Caller::Anybody);
            }
            Err(PermissionError::NotFounder {
                founder: founder.into(),
                sender: info.sender.to_string(),
            }
            .into())
        }
        Permission::Itself => {
            if env.contract.address == info.sender {
                return Ok(Caller::Anybody);
            }
            Err(PermissionError::NotItself {
                sender: info.sender.to_string(),
            }
            .into())
        }
        Permission::Proposer => match require_single_signer_seat(deps, env, info) {
            Err(error) if is_not_a_member_error(&error) => Ok(Caller::Anybody),
            Err(error) => Err(error),
            Ok((id, seat)) => {
                check_seat_may_send(deps, env, msg, id, &seat)?;
                Ok(Caller::Seat(id, seat))
            }
        },
        Permission::CoreSeat
        | Permission::VotingSeat
        | Permission::OwnSeat
        | Permission::AnySeat
        | Permission::KeysSeat
        | Permission::Representative => {
            let (id, seat) = require_single_signer_seat(deps, env, info)?;
            check_seat_may_send(deps, env, msg, id, &seat)?;
            Ok(Caller::Seat(id, seat))
        }
    }
}

fn check_attached_coins(info: &MessageInfo, msg: &ExecuteMsg) -> Result<(), PermissionError> {
    let needs_coins = match msg {
        ExecuteMsg::Contribute {} => Some("contribute"),
        ExecuteMsg::Stake {} => Some("stake"),
        ExecuteMsg::StakeFor { .. } => Some("stake_for"),
        _ => None,
    };
    match (needs_coins, info.funds.is_empty()) {
        (Some(message), true) => Err(PermissionError::NoCoins { message }),
        (Some(_), false) | (None, true) => Ok(()),
        // The procedure decides whether a deposit is due, so the handler checks that.
        (None, false) if msg.proposal().is_some() => Ok(()),
        (None, false) => Err(PermissionError::UnaskedCoins {
            coins: coin_list(&info.funds),
        }),
    }
}

const fn is_not_a_member_error(error: &ContractError) -> bool {
    matches!(
        error.refusal(),
        Refusal::Permission(PermissionError::NotAMember { .. })
    )
}

pub(crate) fn not_a_member_error(info: &MessageInfo) -> PermissionError {
    PermissionError::NotAMember {
        sender: info.sender.to_string(),
    }
}

/// Returns the seat that the sender can act for without other signatures.
fn require_single_signer_seat(
    deps: Deps,
    env: &Env,
    info: &MessageInfo,
) -> Result<(SeatId, Box<Seat>), ContractError> {
    let sender = info.sender.as_str();
    let (id, seat) = find_seat(deps.storage, sender)
        .filter(|(_, seat)| seat.acts(sender, env.block.time.seconds()))
        .ok_or_else(|| not_a_member_error(info))?;
    match seat.wallets().map(OwnWallets::signatures) {
        Some(needed @ 2..) => Err(PermissionError::NeedsSignatures { seat: id, needed }.into()),
        _ => Ok((id, seat)),
    }
}

/// Checks that a seat may send the message.
pub(crate) fn check_seat_may_send(
    deps: Deps,
    env: &Env,
    msg: &ExecuteMsg,
    seat_id: SeatId,
    seat: &Seat,
) -> Result<(), ContractError> {
    let permission = msg.permission();
    if permission == Permission::CoreSeat
        && seat.standing() != Standing::Core
        && !is_officer_reviewing_entry(deps.storage, env, msg, seat_id)?
    {
        return Err(PermissionError::NotCore {
            seat: seat_id,
            standing: seat.standing().as_str(),
        }
        .into());
    }
    let refused = match permission {
        Permission::CoreSeat | Permission::Proposer if !seat.has_joined() => {
            PermissionError::NotLinked { seat: seat_id }
        }
        Permission::VotingSeat | Permission::OwnSeat
            if seat.is_group() && !matches!(msg, ExecuteMsg::ResolveObjection { .. }) =>
        {
            PermissionError::GroupSeat { seat: seat_id }
        }
        Permission::KeysSeat if seat.wallets().is_none() => {
            return Err(no_wallets_error(seat_id).into());
        }
        Permission::Representative
            if !Roster::load(deps.storage, None).is_held_by(seat_id, env.block.time.seconds()) =>
        {
            PermissionError::NotRepresentative { seat: seat_id }
        }
        _ => return Ok(()),
    };
    Err(refused.into())
}

/// A federation's voters may all be groups, so its officers can confirm or discard an entry without having a vote.
fn is_officer_reviewing_entry(
    storage: &dyn Storage,
    env: &Env,
    msg: &ExecuteMsg,
    seat: SeatId,
) -> Result<bool, ContractError> {
    let is_review = matches!(
        msg,
        ExecuteMsg::ConfirmEntry(_) | ExecuteMsg::DiscardEntry(_)
    );
    if !is_review || !is_federation(storage)? {
        return Ok(false);
    }
    let (_, charter) = charter_in_force(storage);
    let mut roles = charter.spec().roles.iter();
    Ok(roles.any(|role| check_holds_role(storage, env, &role.name, seat).is_ok()))
}

/// Checks that a seat currently holds a role.
pub(crate) fn check_holds_role(
    storage: &dyn Storage,
    env: &Env,
    role: &str,
    seat: SeatId,
) -> Result<(), ContractError> {
    if Roster::load(storage, Some(role)).is_held_by(seat, env.block.time.seconds()) {
        return Ok(());
    }
    let role = role.into();
    Err(PermissionError::NotInRole { seat, role }.into())
}
