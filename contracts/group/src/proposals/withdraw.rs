//! Lets a proposer withdraw an undecided proposal.

use crate::error::{BylawsError, ContractError, HouseError, ProposalError, SpecialRuleError};
use crate::events::Event;
use crate::msg::{Height, ProposalId};
use crate::optimistic_approval::veto;
use crate::proposals::proposer::check_is_proposer;
use crate::state::permission::Caller;
use crate::state::proposals::motions::{amendment_round, schedule};
use crate::state::proposals::proposal_store;
use crate::state::proposals::special::appeals;
use crate::state::proposals::status::assess;
use crate::state::response::Response;
use cosmwasm_std::{DepsMut, Env, MessageInfo};
use folkmoot_rules::{Ended, Outcome, Status};

/// Message: lets the proposer withdraw an undecided proposal.
///
/// # Errors
/// The proposal is a mirror or a veto, is decided, has ended, or has another proposer.
#[inline(never)]
pub fn withdraw(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    id: ProposalId,
) -> Result<Response, ContractError> {
    let mut proposal = proposal_store::load(deps.storage, id)?;
    if proposal.is_mirror() {
        return Err(ProposalError::Mirror { proposal: id }.into());
    }
    check_is_proposer(&proposal, info, &caller)?;
    let assessment = assess(deps.storage, env, &proposal)?;
    if !matches!(assessment.status, Status::Resolving { .. }) {
        assessment.check_open(id)?;
    }
    if assessment.outcome != Outcome::Undecided {
        return Err(ProposalError::Decided {
            proposal: id,
            outcome: assessment.outcome.as_str(),
        }
        .into());
    }
    // Otherwise the proposer could call off an election that they are losing, or a count that they have seen as a teller.
    // An amendment has no outcome before its deadline, so its author could also withdraw one that everybody backs.
    let is_amendment = assessment.status == Status::Open
        && amendment_round::min_turnout_if_amendment(&proposal).is_some();
    if (proposal.uses_ballot_box() || is_amendment)
        && !proposal.is_in_notice(env.block.time.seconds())
    {
        return Err(BylawsError::VotingStarted.into());
    }
    if veto::is_veto(deps.storage, id) {
        return Err(HouseError::VetoStands { proposal: id }.into());
    }
    if proposal.appeal_of().is_some() {
        return Err(SpecialRuleError::AppealStands.into());
    }
    proposal.end(Ended::Withdrawn, Height(env.block.height));
    proposal_store::save_state(deps.storage, id, &proposal);
    let response = Response::new().add_event(Event::ProposalWithdrawn { proposal: id });
    let response = appeals::shorten_expulsion_waits(deps.storage, env, response)?;
    schedule::withdraw_amendments(deps.storage, env, response, id)
}
