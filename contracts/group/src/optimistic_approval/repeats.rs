//! A veto holds for one window, against every proposal that [repeats](super::similarity) the vetoed one. The reviewed
//! group enforces that, because the overseer sees only a title and a hash.
//!
//! - A repeat that is already under review shares the veto's hold, and is vetoed with the original.
//! - Any other repeat that opens before the veto runs out needs the overseer's Yes.

use cosmwasm_std::{Env, Storage};
use folkmoot_rules::{HouseWord, ReviewMode, Seconds};

use crate::action::Action;
use crate::charter::{LaterStage, Refer};
use crate::error::{ContractError, HouseError};
use crate::events::HouseEvent;
use crate::msg::{Height, Hindrance, ProposalId, Warning};
use crate::optimistic_approval::outgoing_requests::{notify_overseers_of_end, review_stages};
use crate::optimistic_approval::similarity::first_repeat;
use crate::state::optimistic_approval::watched::Watched;
use crate::state::optimistic_approval::{review_store, watched};
use crate::state::proposals::proposal::Proposal;
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::{Assessment, assess, load_terms};
use crate::state::response::Response;

/// The new state of an optimistic review. Times are in Unix seconds.
#[derive(Clone, Copy)]
pub(super) enum Change {
    /// The review has begun, or a veto has failed.
    Running,
    Held {
        until: u64,
    },
    Vetoed {
        until: u64,
    },
}

/// Records a change in one review, and applies the overseer's holds and vetoes to the other decisions that it is
/// reviewing. Call it after saving the proposal.
pub(super) fn apply_to_running_reviews(
    storage: &mut dyn Storage,
    env: &Env,
    mut response: Response,
    overseer: &str,
    changed: ProposalId,
    change: Change,
) -> Result<Response, ContractError> {
    let mut list = watched::all(storage);
    let (is_vetoed, until) = match change {
        Change::Running => (false, 0),
        Change::Held { until } => (false, until),
        Change::Vetoed { until } => (true, until),
    };
    watched::record(&mut list, overseer, changed, is_vetoed, until);
    let mut ended = Vec::new();
    for review in list
        .iter()
        .filter(|review| !review.is_vetoed && review.is_by(overseer))
    {
        let id = review.proposal;
        let mut proposal = proposal_store::load(storage, id)?;
        let stages = review_stages(&proposal, assess(storage, env, &proposal)?.as_ref());
        let Some(stage) = stages
            .iter()
            .find(|stage| stage.is_current && stage.refer.house == overseer)
        else {
            ended.push(id);
            continue;
        };
        let actions = proposal_store::actions(storage, id);
        let now = env.block.time.seconds();
        let Some((original, _)) = find_original(storage, &list, overseer, &actions, |other| {
            other.proposal != id && now < other.until
        }) else {
            continue;
        };
        let says = if original.is_vetoed {
            proposal.record_review_result(stage.index, HouseWord::Vetoed, Height(env.block.height));
            response = notify_overseers_of_end(storage, response, id, &proposal)?;
            "veto"
        } else if let Some(facts) = proposal.review_mut(stage.index)
            && facts.held_until < Some(original.until)
        {
            facts.held_until = Some(original.until);
            "hold"
        } else {
            continue;
        };
        proposal_store::save_state(storage, id, &proposal);
        response = response.add_event(HouseEvent::HouseSpoke {
            proposal: id,
            house: overseer,
            says,
        });
    }
    list.retain(|review| !review.is_by(overseer) || !ended.contains(&review.proposal));
    watched::save(storage, list);
    Ok(response)
}

/// Finds the latest review that `counts` and whose decision the actions repeat, with the index of the repeating action.
fn find_original<'a>(
    storage: &dyn Storage,
    list: &'a [Watched],
    overseer: &str,
    actions: &[Action],
    counts: impl Fn(&Watched) -> bool,
) -> Option<(&'a Watched, usize)> {
    let mut candidates = list
        .iter()
        .rev()
        .filter(|other| counts(other) && other.is_by(overseer));
    candidates.find_map(|other| {
        let earlier = proposal_store::actions(storage, other.proposal);
        Some((other, first_repeat(actions, &earlier)?))
    })
}

/// Finds the veto that prevents silence from approving a proposal at this stage.
fn find_veto<'a>(
    storage: &dyn Storage,
    list: &'a [Watched],
    stage: &LaterStage,
    proposal: &Proposal,
    actions: &[Action],
) -> Option<(&'a Watched, usize)> {
    let LaterStage::Refer(refer) = stage else {
        return None;
    };
    let holds = |other: &Watched| {
        refer.mode == ReviewMode::Optimistic
            && other.is_vetoed
            && proposal.opened_at() < other.until
    };
    find_original(storage, list, &refer.house, actions, holds)
}

/// Warns the proposer if a new proposal, or a new version, will need an overseer's Yes.
pub(crate) fn warn_of_veto(
    storage: &dyn Storage,
    proposal: &Proposal,
    actions: &[Action],
    warnings: &mut Vec<Warning>,
) -> Result<(), ContractError> {
    let list = watched::all(storage);
    if !list.iter().any(|review| review.is_vetoed) {
        return Ok(());
    }
    for stage in &load_terms(storage, proposal)?.stages {
        if let Some((veto, index)) = find_veto(storage, &list, stage, proposal, actions) {
            let reason = ContractError::from(HouseError::RepeatsVeto {
                proposal: veto.proposal,
            });
            warnings.push(Warning {
                action: u32::try_from(index).unwrap_or(u32::MAX),
                what: Hindrance::Vetoed,
                reason: reason.to_string(),
            });
        }
    }
    Ok(())
}

/// Turns the current optimistic review of a repeat into a ratification, just before the overseer is asked. Returns
/// the new stage.
pub(super) fn require_ratification(
    storage: &mut dyn Storage,
    env: &Env,
    id: ProposalId,
    proposal: &mut Proposal,
    assessment: &Assessment,
) -> Option<Refer> {
    let index = assessment.begun.len().checked_sub(1)?;
    let mut stages = assessment.terms.stages.clone();
    let stage = stages.get_mut(index)?;
    let actions = proposal_store::actions(storage, id);
    find_veto(storage, &watched::all(storage), stage, proposal, &actions)?;
    let LaterStage::Refer(refer) = stage else {
        return None;
    };
    let link = review_store::load_agreed_overseer(storage, &refer.house)?;
    let shortest = link
        .response_time
        .saturating_add(assessment.terms.relay_buffer);
    // A ratification's window is counted from the start of the stage, and not from the request.
    let waited = env
        .block
        .time
        .seconds()
        .saturating_sub(*assessment.begun.last()?);
    refer.window = refer.window.max(shortest).saturating_add(Seconds(waited));
    refer.mode = ReviewMode::Ratify;
    let changed = refer.clone();
    proposal.path = Some(stages);
    proposal_store::save_fixed_record(storage, id, proposal);
    Some(changed)
}
