//! Constraints on a new charter: the periods agreed with linked groups, and the version that it amends.

use cosmwasm_std::Storage;

use crate::action::{Action, ActionError};
use crate::charter::AgreedFigures;
use crate::state::links::uplinks;
use crate::state::optimistic_approval::review_store;
use crate::state::seats::registry;

/// Collects the periods agreed with or offered to linked groups. An offer is as binding as an agreement.
pub(crate) fn agreed_periods(storage: &dyn Storage) -> AgreedFigures {
    let below = registry::group_seats(storage, None, usize::MAX);
    let above = uplinks::all(storage);
    AgreedFigures {
        max_lead_time_below: below.iter().filter_map(|(_, seat)| seat.lead_time()).max(),
        shortest_lead_above: above.iter().map(|(_, uplink)| uplink.lead_time).min(),
        houses: review_store::all_overseers(storage)
            .into_iter()
            .filter(|(_, link)| link.since_height.is_some())
            .map(|(house, link)| (house, link.response_time))
            .collect(),
        shortest_response: review_store::all_reviewed(storage)
            .iter()
            .map(|(_, reviewed)| reviewed.link.response_time)
            .min(),
    }
}

/// Like [`agreed_periods`], with the oversight groups that a proposal appoints, so that its charter can already name them.
pub(crate) fn agreed_periods_after_actions(
    storage: &dyn Storage,
    actions: &[Action],
) -> AgreedFigures {
    let mut figures = agreed_periods(storage);
    for action in actions {
        if let Action::AppointHouse {
            group,
            response_time,
        } = action
        {
            figures.houses.push((group.clone(), *response_time));
        }
    }
    figures
}

/// Like [`agreed_periods`], with the oversight groups that haven't answered yet. An answer arrives only after the last
/// action of the decision that asked for it.
pub(crate) fn agreed_or_offered_periods(storage: &dyn Storage) -> AgreedFigures {
    let mut figures = agreed_periods(storage);
    for (house, link) in review_store::all_overseers(storage) {
        if link.since_height.is_none() {
            figures.houses.push((house, link.response_time));
        }
    }
    figures
}

/// Checks that an amendment is based on the current charter version. An amendment based on a future version could
/// remove safeguards that this future version adds.
pub(crate) fn check_version(written: u32, current: u32) -> Result<(), ActionError> {
    if written == current {
        return Ok(());
    }
    Err(ActionError::CharterOutdated { written, current })
}
