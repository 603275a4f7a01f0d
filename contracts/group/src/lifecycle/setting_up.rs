//! Applies the founder's settings, so that a new group needs no vote to get its officers and the rest of its rules.

use cosmwasm_std::{DepsMut, Env};
use folkmoot_api::founding::SetUp;
use folkmoot_api::reserved;

use crate::document::DocumentKind;
use crate::documents::adopting::adopt_at_founding;
use crate::error::{ContractError, InvitationError};
use crate::lifecycle::founding::load_if_still_founding;
use crate::limits::MAX_INVITATIONS;
use crate::roles::founding;
use crate::state::bylaws::settings::check_range;
use crate::state::proposals::motions::records;
use crate::state::response::Response;
use crate::state::roles::reservations;
use crate::state::special_rules::rules_store;

/// Message from the founder: sets the rules that aren't in the charter, and reserves the first offices.
///
/// # Errors
/// The group is already founded or set up, or a setting is invalid.
#[inline(never)]
pub(crate) fn set_up_rules_and_first_offices(
    deps: DepsMut,
    env: &Env,
    msg: SetUp,
) -> Result<Response, ContractError> {
    let mut group = load_if_still_founding(&deps)?;
    let storage = deps.storage;
    let is_other_document =
        matches!(&msg.purpose, Some(document) if document.kind != DocumentKind::Purpose);
    if is_other_document || reservations::founder_has_set_up(storage) {
        return Err(InvitationError::SetUp.into());
    }
    founding::reserve_offices(storage, env.block.time.seconds(), msg.officers)?;
    let mut response = Response::new();
    if let Some(rules) = msg.meetings {
        records::check_meeting_rules(&rules)?;
        response = records::set_meeting_rules(storage, response, Some(rules));
    }
    if let Some(rules) = msg.special_rules {
        response = rules_store::check_and_save_with_holdover(storage, env, response, &rules)?;
    }
    if let Some(purpose) = msg.purpose {
        response = adopt_at_founding(storage, env, response, purpose)?;
    }
    group.founding_voters = msg.voters;
    group.wait_until = msg.wait_until;
    group.save(storage);
    if let Some(voters) = group.federation_voters() {
        check_range(
            "the number of founding voters",
            voters.into(),
            1,
            MAX_INVITATIONS.into(),
        )?;
        response = adopt_at_founding(storage, env, response, reserved::federation())?;
    }
    Ok(response)
}
