//! Constraints on a new charter: the periods agreed with linked groups, and the version that it amends.

use cosmwasm_std::{StdResult, Storage};

use crate::action::ActionError;
use crate::charter::AgreedFigures;
use crate::joint::uplinks;
use crate::reviews::houses;
use crate::seats::registry;

/// Collects the periods agreed with or offered to linked groups. An offer is as binding as an agreement.
pub(crate) fn agreed(storage: &dyn Storage) -> StdResult<AgreedFigures> {
    let below = registry::group_seats(storage, None, usize::MAX)?;
    let above = uplinks::all(storage)?;
    Ok(AgreedFigures {
        max_lead_time_below: below.iter().filter_map(|(_, seat)| seat.lead_time()).max(),
        shortest_lead_above: above.iter().map(|(_, uplink)| uplink.lead_time).min(),
        houses: houses::houses(storage)?
            .into_iter()
            .filter(|(_, link)| link.since_height.is_some())
            .map(|(house, link)| (house, link.response_time))
            .collect(),
        shortest_response: houses::all_reviewed(storage)?
            .iter()
            .map(|(_, reviewed)| reviewed.link.response_time)
            .min(),
    })
}

/// Checks that an amendment is based on the current charter version. An amendment based on a future version could
/// remove safeguards that this future version adds.
pub(crate) fn check_version(written: u32, current: u32) -> Result<(), ActionError> {
    if written == current {
        return Ok(());
    }
    Err(ActionError::Outdated {
        what: "charter version",
        written,
        current,
    })
}
