//! The query that checks another group against this group's admission conditions.

use cosmwasm_std::{Deps, Env};

use crate::charter::charter_store::charter_in_force;
use crate::error::ContractError;
use crate::links::trust::check_trusted;
use crate::msg::{AdmissionView, Condition, ConditionView};
use crate::querier;

pub(crate) fn admission(
    deps: Deps,
    env: &Env,
    group: String,
) -> Result<AdmissionView, ContractError> {
    deps.api.addr_validate(&group)?;
    let (_, charter) = charter_in_force(deps.storage)?;
    let asked = charter.spec().admission.clone().unwrap_or_default();
    let strange = check_trusted(deps, env, &group).err();
    // An untrusted contract could answer anything, so don't query it.
    let is_trusted = strange.is_none();
    let mut conditions = vec![condition_view(
        Condition::TrustedCode {},
        is_trusted,
        strange.map(|error| error.to_string()),
    )];
    for document in asked.documents {
        let (kind, sha256) = (document.kind, document.sha256);
        let found = match is_trusted {
            true => querier::document_hash(&deps.querier, &group, &kind).ok(),
            false => None,
        };
        let met = found.as_ref() == Some(&sha256);
        let found = found.filter(|_| !met).map(|found| found.to_hex());
        conditions.push(condition_view(
            Condition::Document { kind, sha256 },
            met,
            found,
        ));
    }
    if let Some(max) = asked.max_lead_time {
        let found = match is_trusted {
            true => querier::lead_time(&deps.querier, &group).ok(),
            false => None,
        };
        let met = found.is_some_and(|found| found <= max);
        let found = found.filter(|_| !met).map(|found| found.to_string());
        conditions.push(condition_view(Condition::LeadTime { max }, met, found));
    }
    Ok(AdmissionView {
        group,
        met: conditions.iter().all(|condition| condition.met),
        conditions,
        note: asked.note,
    })
}

const fn condition_view(condition: Condition, met: bool, found: Option<String>) -> ConditionView {
    ConditionView {
        condition,
        met,
        found,
    }
}
