//! An appeal is a rescission that is proposed while an office's decision about membership waits. It holds the decision.

use cosmwasm_std::{Env, Storage};
use folkmoot_api::special_rules::APPEAL_WAIT;
use folkmoot_rules::{Outcome, Seconds, Status};

use crate::charter::LaterStage;
use crate::error::{ContractError, SpecialRuleError};
use crate::events::SpecialRuleEvent;
use crate::msg::ProposalId;
use crate::state::proposals::proposal::Proposal;
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::assess;
use crate::state::response::Response;
use crate::state::special_rules::{history, rules_store};

/// Whether rescinding this decision now would be an appeal. Fails if it already has one.
pub(crate) fn is_appealable(
    storage: &dyn Storage,
    env: &Env,
    decision: &Proposal,
) -> Result<bool, ContractError> {
    let status = assess(storage, env, decision)?.status;
    let is_waiting = matches!(status, Status::Delayed { .. } | Status::Referred { .. });
    match &decision.special {
        Some(applied) if applied.waits && is_waiting => match applied.appeal {
            Some(proposal) => Err(SpecialRuleError::Pending { proposal }.into()),
            None => Ok(true),
        },
        _ => Ok(false),
    }
}

/// If a new proposal is an appeal, extends the decision's wait to the appeal's deadline. The wait is its last stage, so the
/// time for executing the decision moves too.
#[inline(never)]
pub(crate) fn hold_decision_during_appeal(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    id: ProposalId,
    appeal: &Proposal,
) -> Result<Response, ContractError> {
    let Some(target) = appeal.appeal_of() else {
        return Ok(response);
    };
    let mut decision = proposal_store::load(storage, target)?;
    let begun = assess(storage, env, &decision)?.begun;
    if let Some([earlier @ .., LaterStage::Delay { duration }]) = decision.path.as_deref_mut()
        && let Some(applied) = &mut decision.special
    {
        let start = begun.get(earlier.len()).unwrap_or(&appeal.opened_at);
        *duration = Seconds(appeal.deadline.saturating_sub(*start)).max(*duration);
        applied.appeal = Some(id);
    }
    proposal_store::save_fixed_record(storage, target, &decision);
    Ok(response.add_event(SpecialRuleEvent::DecisionAppealed {
        proposal: target,
        appeal: id,
        role: decision.deciding_office().unwrap_or_default(),
    }))
}

/// After a withdrawal, shortens the wait of each expulsion to the recalls, elections and appeal that remain.
#[inline(never)]
pub(crate) fn shorten_expulsion_waits(
    storage: &mut dyn Storage,
    env: &Env,
    mut response: Response,
) -> Result<Response, ContractError> {
    for rule in &rules_store::load(storage)?.rules {
        let Some(office) = &rule.office else {
            continue;
        };
        let (history, until) = history::unfinished_history_and_last_deadline(storage, env, office)?;
        for &proposal in &history.tracked {
            if shorten_expulsion_wait(storage, env, proposal, until)? {
                response = response.add_event(SpecialRuleEvent::WaitShortened { proposal });
            }
        }
    }
    Ok(response)
}

/// Returns whether the wait has changed. It never ends in the past, which would use up the time for executing the decision.
fn shorten_expulsion_wait(
    storage: &mut dyn Storage,
    env: &Env,
    id: ProposalId,
    mut until: u64,
) -> Result<bool, ContractError> {
    let now = env.block.time.seconds();
    let mut decision = proposal_store::load(storage, id)?;
    let begun = assess(storage, env, &decision)?.begun;
    if let Some([earlier @ .., LaterStage::Delay { duration }]) = decision.path.as_deref_mut()
        && let Some(applied) = decision.special.as_ref().filter(|applied| applied.waits)
    {
        if let Some(appeal) = applied.appeal {
            until = until.max(proposal_store::load(storage, appeal)?.deadline);
        }
        let start = begun.get(earlier.len()).unwrap_or(&now);
        let needed = Seconds(until.max(now).saturating_sub(*start)).max(APPEAL_WAIT);
        if needed < *duration {
            *duration = needed;
            proposal_store::save_fixed_record(storage, id, &decision);
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether an appeal against a decision has passed. That counts even if nobody executes the appeal.
#[inline(never)]
pub(crate) fn is_overturned(
    storage: &dyn Storage,
    env: &Env,
    decision: &Proposal,
) -> Result<bool, ContractError> {
    let Some(appeal) = decision.special.as_ref().and_then(|applied| applied.appeal) else {
        return Ok(false);
    };
    Ok(assess(
        storage,
        env,
        proposal_store::load(storage, appeal)?.as_ref(),
    )?
    .outcome
        == Outcome::Passed)
}
