//! The query that checks another group against this group's admission conditions.

use cosmwasm_std::{Deps, Env};

use crate::error::ContractError;
use crate::msg::{AdmissionView, Condition, ConditionView};
use crate::state::charter::charter_store::charter_in_force;
use crate::state::links::trust::check_trusted;
use crate::state::querier;

pub(crate) fn admission_conditions_met_by(
    deps: Deps,
    env: &Env,
    group: String,
) -> Result<AdmissionView, ContractError> {
    deps.api.addr_validate(&group)?;
    let (_, charter) = charter_in_force(deps.storage);
    let required = charter.spec().admission.clone().unwrap_or_default();
    let trust_error = check_trusted(deps, env, &group).err();
    // An untrusted contract could answer anything, so don't query it.
    let is_trusted = trust_error.is_none();
    let mut conditions = vec![condition_view(
        Condition::TrustedCode {},
        is_trusted,
        trust_error.map(|error| error.to_string()),
    )];
    for document in required.documents {
        let (kind, sha256) = (document.kind, document.sha256);
        let actual = if is_trusted {
            querier::document_hash(&deps.querier, &group, &kind).ok()
        } else {
            None
        };
        let met = actual.as_ref() == Some(&sha256);
        let actual = actual.filter(|_| !met).map(|actual| actual.to_hex());
        conditions.push(condition_view(
            Condition::Document { kind, sha256 },
            met,
            actual,
        ));
    }
    if let Some(max) = required.max_lead_time {
        let actual = if is_trusted {
            querier::lead_time(&deps.querier, &group).ok()
        } else {
            None
        };
        let met = actual.is_some_and(|actual| actual <= max);
        let actual = actual.filter(|_| !met).map(|actual| actual.to_string());
        conditions.push(condition_view(Condition::LeadTime { max }, met, actual));
    }
    Ok(AdmissionView {
        group,
        met: conditions.iter().all(|condition| condition.met),
        conditions,
        note: required.note,
    })
}

const fn condition_view(condition: Condition, met: bool, found: Option<String>) -> ConditionView {
    ConditionView {
        condition,
        met,
        found,
    }
}
