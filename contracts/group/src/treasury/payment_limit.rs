//! The [payment limit](PAYMENT_LIMIT): an allowance from which the treasurer pays the group's partners in joint groups.

use cosmwasm_std::{DepsMut, Env, Storage};
use folkmoot_api::reserved::{PAYMENT_LIMIT, payment_limit};

use crate::charter::Allowance;
use crate::document::DocumentKind;
use crate::error::{ContractError, VentureError};
use crate::msg::SeatId;
use crate::proposals::outdated;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::documents::document_store;
use crate::state::links::uplinks;
use crate::state::querier;
use crate::state::seats::seat::Seat;
use crate::state::table::Table;
use crate::state::treasury::books;

/// The version of the limit under which each cost was paid, by the payment's reason.
const PAID: Table<&str, u32> = Table::new("$");

/// Checks everything about a payment except its amount, records its reason, and returns the limit.
pub(super) fn authorise_partner_payment(
    deps: &mut DepsMut,
    env: &Env,
    seat: SeatId,
    member: &Seat,
    to: &str,
    reason: &str,
) -> Result<Allowance, ContractError> {
    books::check_has_own_bank_account(deps.storage)?;
    books::check_may_act_as_treasurer(deps.storage, env, seat, member)?;
    let (version, limit) = limit_in_force(deps.storage)?;
    let is_partner = uplinks::all(deps.storage).iter().any(|(joint, link)| {
        link.since_height.is_some() && querier::is_partner(&deps.querier, joint, to)
    });
    if !is_partner {
        return Err(VentureError::PayeeNoPartner.into());
    }
    if PAID.may_load(deps.storage, reason).is_some() {
        return Err(VentureError::CostPaid.into());
    }
    PAID.save(deps.storage, reason, &version);
    Ok(limit)
}

/// An overseen group has no limit, because its payments would bypass their review.
fn limit_in_force(storage: &dyn Storage) -> Result<(u32, Allowance), ContractError> {
    let kind = DocumentKind::Other(PAYMENT_LIMIT.into()).key();
    let (_, charter) = charter_in_force(storage);
    if let Some(version) = document_store::latest_version(storage, &kind)
        && !charter.spec().has_houses()
        && outdated::setting_was_set_by_decision(storage, PAYMENT_LIMIT)
        && let Some(limit) = payment_limit(&document_store::load(storage, &kind, version)?.uri)
    {
        return Ok((version, limit));
    }
    Err(VentureError::NoPaymentLimit.into())
}
