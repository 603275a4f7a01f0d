//! Proposals between some of a group's member groups. These parties decide alone, and only on their own affairs.

use cosmwasm_std::Storage;
use folkmoot_api::reserved;
use folkmoot_rules::Electorate;

use crate::action::Action;
use crate::charter::ElectorateKind;
use crate::document::DocumentKind;
use crate::error::{ContractError, PartyError, SeatError, whose};
use crate::limits::MAX_PARTIES;
use crate::msg::{Height, SeatId};
use crate::proposals::proposer::Electors;
use crate::state::proposals::proposal_store;
use crate::state::seats::active::load_active;
use crate::state::seats::registry;

/// Returns the electorate of a proposal between parties, which is the parties alone. `parties` must be sorted.
///
/// # Errors
/// There are too few or too many parties, one is repeated, or one is not the voting seat of a linked group.
pub(crate) fn electors(
    storage: &dyn Storage,
    parties: &[SeatId],
    height: Height,
) -> Result<Electors, ContractError> {
    if parties.len() < 2 || parties.len() > MAX_PARTIES {
        return Err(PartyError::Count {
            limit: MAX_PARTIES,
            found: parties.len(),
        }
        .into());
    }
    let mut pairs = parties.windows(2);
    if let Some([seat, _]) = pairs.find(|pair| pair.first() == pair.last()) {
        return Err(PartyError::Twice { seat: *seat }.into());
    }
    let mut all = Electorate::default();
    for id in parties {
        let seat = load_active(storage, *id)?;
        let weight = registry::weight_at(storage, *id, &seat, height);
        if !seat.is_group() || weight == 0 {
            return Err(PartyError::NoParty { seat: *id }.into());
        }
        let sum = all.weight.checked_add(weight);
        all.weight = sum.ok_or(SeatError::TotalWeight)?;
        all.seats = all.seats.saturating_add(1);
    }
    Ok(Electors {
        kind: ElectorateKind::GroupSeats,
        voters: Vec::new(),
        all,
        groups: all,
    })
}

/// Checks that parties decide only on their own affairs, and that nobody else rescinds their decisions.
///
/// # Errors
/// An action affects the whole group, or rescinds a decision that others made.
pub(crate) fn check_actions_concern_only_parties(
    storage: &dyn Storage,
    parties: &[SeatId],
    actions: &[Action],
) -> Result<(), ContractError> {
    for action in actions {
        match action {
            Action::Rescind { proposal } => {
                let target = proposal_store::load(storage, *proposal)?;
                let target_parties = target.parties();
                if target_parties != parties {
                    return Err(PartyError::Rescind {
                        proposal: *proposal,
                        parties: whose(target_parties),
                    }
                    .into());
                }
            }
            Action::AdoptDocument(document)
                if matches!(document.kind, DocumentKind::Other(_))
                    && reserved::setting(&document.kind).is_none() => {}
            _ if parties.is_empty() => {}
            _ => return Err(PartyError::Acts.into()),
        }
    }
    Ok(())
}
