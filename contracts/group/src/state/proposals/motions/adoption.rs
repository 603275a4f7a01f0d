//! Gives a motion the wording of its best supported amendment.

use std::cmp::Reverse;
use std::mem::take;

use cosmwasm_std::{Env, Storage};
use folkmoot_api::meetings::Motion;
use folkmoot_rules::{Outcome, Status, Tally};

use crate::action::Action;
use crate::error::ContractError;
use crate::events::Event;
use crate::msg::{ProposalId, ProposalSpec};
use crate::state::joint_books::payments;
use crate::state::proposals::content::{hash_content, to_stored_text};
use crate::state::proposals::motions::{records, schedule};
use crate::state::proposals::proposal::Proposal;
use crate::state::proposals::status::assess;
use crate::state::proposals::versions::PastVersion;
use crate::state::proposals::{proposal_store, versions};
use crate::state::response::Response;

/// Makes a motion's wording final. Amendments that are still blocked can no longer apply, so they end.
pub(crate) fn adopt_best_and_end_other_amendments(
    storage: &mut dyn Storage,
    env: &Env,
    response: &mut Response,
    id: ProposalId,
    proposal: &mut Proposal,
) -> Result<(), ContractError> {
    adopt_best_amendment(storage, env, response, id, proposal)?;
    *response = schedule::withdraw_amendments(storage, env, take(response), id)?;
    Ok(())
}

#[inline(never)]
pub(crate) fn adopt_best_amendment(
    storage: &mut dyn Storage,
    env: &Env,
    response: &mut Response,
    id: ProposalId,
    proposal: &mut Proposal,
) -> Result<(), ContractError> {
    if let Some(mut motion) = records::load_motion(storage, id)
        && let Some(best) = best_supported_amendment(storage, env, &motion)?
        && motion.adopted != Some(best)
        && let Some(Action::AmendMotion { wording, .. }) =
            proposal_store::actions(storage, best).pop()
    {
        motion.adopted = Some(best);
        records::save_motion(storage, id, &motion);
        replace_wording(storage, env, response, id, proposal, *wording)?;
    }
    Ok(())
}

/// Returns the passed amendment with the most Yes votes, and then the fewest against. The oldest wins an exact tie.
/// An amendment that nobody executed in time still counts.
fn best_supported_amendment(
    storage: &dyn Storage,
    env: &Env,
    motion: &Motion,
) -> Result<Option<ProposalId>, ContractError> {
    let mut best = None;
    let mut most = (0, Reverse(0));
    for &id in &motion.amendments {
        let vote = assess(storage, env, proposal_store::load(storage, id)?.as_ref())?;
        let support = (vote.tally.weight.yes, Reverse(vote.tally.weight.against()));
        if vote.outcome == Outcome::Passed && vote.status != Status::Rescinded && support > most {
            best = Some(id);
            most = support;
        }
    }
    Ok(best)
}

fn replace_wording(
    storage: &mut dyn Storage,
    env: &Env,
    response: &mut Response,
    id: ProposalId,
    proposal: &mut Proposal,
    wording: ProposalSpec,
) -> Result<(), ContractError> {
    let past = PastVersion {
        title: std::mem::replace(&mut proposal.title, wording.title),
        content_hash: proposal.content_hash,
        opened_at: proposal.opened_at,
        deadline: env.block.time.seconds(),
        seats: [0; 5],
    };
    versions::save(storage, id, proposal.version, &past);
    let text = to_stored_text(wording.text)?;
    proposal.version = proposal.version.saturating_add(1);
    proposal.content_hash = hash_content(
        proposal.version,
        &proposal.title,
        text.as_ref(),
        &wording.actions,
    )?;
    proposal.acts = !wording.actions.is_empty();
    // Members who were counted as absent must be counted again for the new version.
    proposal.tally = Tally::default();
    proposal_store::save_version_and_clear_content(storage, id, proposal);
    proposal_store::save_content(storage, id, text.as_ref(), &wording.actions);
    payments::index_if_joint_payment(storage, env, id, &wording.actions)?;
    *response = take(response).add_event(Event::ProposalAmended {
        proposal: id,
        version: proposal.version,
        deadline: proposal.deadline,
        content_hash: &proposal.content_hash.to_string(),
    });
    Ok(())
}
