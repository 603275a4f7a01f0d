//! Opens the run-off between the tied or unconfirmed candidates of an election.

use cosmwasm_std::{Env, Storage};
use folkmoot_api::bylaws::{Election, Method};

use crate::action::Action;
use crate::error::ContractError;
use crate::events::Event;
use crate::msg::ProposalId;
use crate::state::bylaws::{secrecy, settings};
use crate::state::lifecycle::group::Group;
use crate::state::proposals::content::hash_content;
use crate::state::proposals::motions::records;
use crate::state::proposals::proposal::Proposal;
use crate::state::proposals::proposal_store;
use crate::state::proposals::special::applied;
use crate::state::proposals::status::load_terms;
use crate::state::response::Response;

/// Repeats an election for its remaining places. The run-off has the same voters, rules and periods, but no
/// notice. It inherits `opened_height`, which fixes the electorate. A secret run-off uses the current tellers, and
/// doesn't open if they can't count it. No run-off opens if the group would end before its result.
pub(crate) fn open_if_feasible(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    tied: ProposalId,
    mut proposal: Box<Proposal>,
    mut election: Box<Election>,
) -> Result<Response, ContractError> {
    let now = env.block.time.seconds();
    // Voters who could approve every tied candidate again would repeat the tie.
    election.method = match election.method {
        Method::Approval => Method::UpTo(election.places),
        Method::UpTo(marks) => Method::UpTo(marks.min(election.places)),
        Method::ScottishStv => Method::ScottishStv,
    };
    // The meeting is over, so the run-off of a motion gets the procedure's whole period.
    let least_period = match records::load_motion(storage, tied) {
        Some(_) => load_terms(storage, &proposal)?.round.period.0,
        None => 0,
    };
    if let Some(formalities) = &mut proposal.formalities {
        if formalities.secret {
            let state = settings::load(storage);
            let is_same_box = matches!(&state.bylaws, Some(bylaws) if bylaws.ballot_box == formalities.ballot_box);
            let has_key =
                formalities.tellers == Some(state.appointed_by) || (is_same_box && state.key_ready);
            if !has_key || !secrecy::has_enough_tellers(storage, &state)? {
                return Ok(response);
            }
            formalities.tellers = Some(state.appointed_by);
        }
        let later = (now.saturating_sub(formalities.opens_at)).max(
            now.saturating_add(least_period)
                .saturating_sub(formalities.closes_at),
        );
        proposal.deadline = proposal.deadline.saturating_add(later);
        formalities.closes_at = formalities.closes_at.saturating_add(later);
        formalities.opens_at = now;
        formalities.election = Some((*election).clone());
        formalities.runoff_of = Some(tied);
    }
    let sunset = Group::load(storage).sunset;
    if sunset.is_some_and(|sunset| sunset <= proposal.deadline) {
        return Ok(response);
    }
    let actions = vec![Action::Elect(election)];
    proposal.content_hash = hash_content(1, &proposal.title, None, &actions)?;
    proposal.opened_at = now;
    // This stores only the fixed record, so the run-off starts without a tally or progress.
    let id = proposal_store::insert(storage, &proposal);
    proposal_store::save_content(storage, id, None, &actions);
    applied::track_affected_seats_and_roles(storage, env, id, &proposal, &actions)?;
    Ok(response.add_event(Event::ProposalOpened {
        proposal: id,
        seat: proposal.proposer(),
        deadline: proposal.deadline,
        content_hash: &proposal.content_hash.to_string(),
    }))
}
