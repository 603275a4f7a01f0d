//! Determines who may open a proposal and who votes on it.

use cosmwasm_std::{Addr, Coin, Env, MessageInfo, Storage};
use folkmoot_rules::Electorate;

use crate::action::{Action, ActionKind};
use crate::charter::{ElectorateKind, Procedure, Proposers};
use crate::error::{AllowedProposers, ContractError, OfficeName, PermissionError, ProposalError};
use crate::events::coin_list;
use crate::msg::{Height, SeatId, Standing};
use crate::state::permission::{Caller, not_a_member_error};
use crate::state::proposals::proposal::{Proposal, StoredOrigin};
use crate::state::proposals::status::block_moment;
use crate::state::roles::roster::Roster;
use crate::state::seats::registry;
use crate::wallet::compact;

/// The author of a new proposal.
pub(crate) enum Proposer {
    /// A seat of this group.
    Seat(SeatId),
    /// Anybody who paid a deposit.
    Outside(Addr, Coin),
}

/// Whether any core seat may propose these actions regardless of the charter. This covers rescissions, and changes to
/// the charter or the seats, so that a charter can't lock the group out.
pub(crate) fn any_core_seat_may_propose(actions: &[Action]) -> bool {
    let open = |action: &Action| {
        matches!(
            action.kind(),
            None | Some(ActionKind::AmendCharter | ActionKind::Seats)
        )
    };
    !actions.is_empty() && actions.iter().all(open)
}

/// Checks that the sender may propose these actions under the procedure, and returns in what capacity.
pub(crate) fn authorise_proposer(
    storage: &dyn Storage,
    env: &Env,
    info: &MessageInfo,
    caller: &Caller,
    procedure: &Procedure,
    actions: &[Action],
) -> Result<Proposer, ContractError> {
    let member = seat_and_standing_of(caller);
    let is_core = matches!(member, Some((_, Standing::Core)));
    if let (Proposers::Anybody { deposit }, false) = (&procedure.proposers, is_core) {
        check_deposit(info, deposit)?;
        return Ok(Proposer::Outside(info.sender.clone(), deposit.clone()));
    }
    if !info.funds.is_empty() {
        return Err(PermissionError::UnaskedCoins {
            coins: coin_list(&info.funds),
        }
        .into());
    }
    let (id, standing) = member.ok_or_else(|| not_a_member_error(info))?;
    check_may_propose(storage, env, id, standing, procedure, actions)?;
    Ok(Proposer::Seat(id))
}

const fn seat_and_standing_of(caller: &Caller) -> Option<(SeatId, Standing)> {
    match caller {
        Caller::Seat(id, seat) => Some((*id, seat.standing())),
        Caller::Anybody => None,
    }
}

/// Checks that the proposer could also have opened the amended proposal. A deposit covers all versions.
pub(crate) fn check_may_amend(
    storage: &dyn Storage,
    env: &Env,
    caller: &Caller,
    procedure: &Procedure,
    actions: &[Action],
) -> Result<(), ContractError> {
    match (seat_and_standing_of(caller), &procedure.proposers) {
        (_, Proposers::Anybody { .. }) | (None, _) => Ok(()),
        (Some((seat, standing)), _) => {
            check_may_propose(storage, env, seat, standing, procedure, actions)
        }
    }
}

fn check_may_propose(
    storage: &dyn Storage,
    env: &Env,
    id: SeatId,
    standing: Standing,
    procedure: &Procedure,
    actions: &[Action],
) -> Result<(), ContractError> {
    let now = env.block.time.seconds();
    let is_core = standing == Standing::Core;
    let is_allowed = match &procedure.proposers {
        Proposers::CoreSeats | Proposers::Anybody { .. } => is_core,
        Proposers::Standing(farthest) => standing_rank(standing) <= standing_rank(*farthest),
        Proposers::Representatives => Roster::load(storage, None).is_held_by(id, now),
        Proposers::Role(name) => Roster::load(storage, Some(name)).is_held_by(id, now),
    };
    if is_allowed || (is_core && any_core_seat_may_propose(actions)) {
        return Ok(());
    }
    Err(may_not_propose_error(id, standing, procedure).into())
}

const fn standing_rank(standing: Standing) -> u8 {
    match standing {
        Standing::Core => 0,
        Standing::Contributor => 1,
        Standing::Observer => 2,
    }
}

fn may_not_propose_error(
    seat: SeatId,
    standing: Standing,
    procedure: &Procedure,
) -> PermissionError {
    let only = match &procedure.proposers {
        Proposers::CoreSeats | Proposers::Anybody { .. } => {
            return PermissionError::NotCore {
                seat,
                standing: standing.as_str(),
            };
        }
        Proposers::Standing(farthest) => AllowedProposers::Standing {
            standing: farthest.as_str(),
        },
        Proposers::Representatives => AllowedProposers::Representatives,
        Proposers::Role(name) => AllowedProposers::Role { role: name.clone() },
    };
    PermissionError::MayNotPropose {
        seat,
        procedure: procedure.name.clone(),
        only,
    }
}

fn check_deposit(info: &MessageInfo, deposit: &Coin) -> Result<(), PermissionError> {
    match info.funds.as_slice() {
        [only] if only == deposit => Ok(()),
        sent => Err(PermissionError::Deposit {
            deposit: deposit.to_string(),
            sent: match sent {
                [] => "nothing".into(),
                sent => coin_list(sent),
            },
        }),
    }
}

/// Checks that the sender is the proposal's proposer.
///
/// # Errors
/// The proposal is a mirror, or has another proposer.
pub(crate) fn check_is_proposer(
    proposal: &Proposal,
    info: &MessageInfo,
    caller: &Caller,
) -> Result<(), ContractError> {
    match &proposal.origin {
        StoredOrigin::Own { seat: proposer, .. } => {
            let (seat, _) = seat_and_standing_of(caller).ok_or_else(|| not_a_member_error(info))?;
            if seat == *proposer {
                return Ok(());
            }
            Err(PermissionError::NotProposer {
                proposer: *proposer,
                seat,
            }
            .into())
        }
        StoredOrigin::Outside { by, .. } if *by == compact(info.sender.as_str()) => Ok(()),
        _ => Err(PermissionError::NotOutsideProposer {
            sender: info.sender.to_string(),
        }
        .into()),
    }
}

/// The electorate of a proposal that opens now.
pub(crate) struct Electors {
    pub kind: ElectorateKind,
    /// The office holders, if an office decides. Empty if seats vote by weight.
    pub voters: Vec<SeatId>,
    /// The totals of the whole electorate.
    pub all: Electorate,
    /// The part of the electorate that is group seats.
    pub groups: Electorate,
}

/// Returns the procedure's electorate as of the start of the block. If group seats should decide on the charter or the
/// seats but none is left, the core seats decide instead, so that a charter can't lock the group out.
pub(crate) fn procedure_electors(
    storage: &dyn Storage,
    env: &Env,
    procedure: &Procedure,
    actions: &[Action],
) -> Result<Electors, ContractError> {
    let height = Height(env.block.height);
    let office = match &procedure.electorate {
        ElectorateKind::Representatives => Some(None),
        ElectorateKind::Role(name) => Some(Some(name.as_str())),
        ElectorateKind::CoreSeats | ElectorateKind::GroupSeats => None,
    };
    if let Some(role) = office {
        let roster = Roster::load(storage, role);
        return office_electors(&procedure.electorate, &roster, env);
    }
    let totals = registry::totals_at(storage, height);
    let mut kind = procedure.electorate.clone();
    if totals.electorate(&kind).seats == 0 && any_core_seat_may_propose(actions) {
        kind = ElectorateKind::CoreSeats;
    }
    let all = totals.electorate(&kind);
    if all.seats == 0 {
        return Err(ProposalError::EmptyElectorate { height }.into());
    }
    Ok(Electors {
        kind,
        voters: Vec::new(),
        all,
        groups: totals.groups,
    })
}

pub(super) fn office_electors(
    kind: &ElectorateKind,
    roster: &Roster,
    env: &Env,
) -> Result<Electors, ContractError> {
    let height = Height(env.block.height);
    let voters = roster.holders_at_block_start(block_moment(env));
    if voters.is_empty() {
        return Err(ProposalError::EmptyOffice {
            height,
            office: match kind {
                ElectorateKind::Role(name) => OfficeName::Role { role: name.clone() },
                _ => OfficeName::Representatives,
            },
        }
        .into());
    }
    let seats = u32::try_from(voters.len()).unwrap_or(u32::MAX);
    Ok(Electors {
        kind: kind.clone(),
        voters,
        all: Electorate {
            weight: seats.into(),
            seats,
        },
        groups: Electorate::default(),
    })
}
