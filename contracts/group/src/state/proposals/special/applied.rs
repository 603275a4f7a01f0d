//! The special rule that is stored with a proposal.

use cosmwasm_std::{Env, Storage};
use folkmoot_api::special_rules::AppliedRule;

use crate::action::Action;
use crate::error::ContractError;
use crate::msg::ProposalId;
use crate::state::proposals::proposal::Proposal;
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::assess;
use crate::state::special_rules::history::Step;
use crate::state::special_rules::{history, powers};

impl Proposal {
    /// Returns the role whose holders decide under a special rule.
    pub(crate) fn deciding_office(&self) -> Option<&str> {
        self.special.as_ref()?.office.as_deref()
    }

    /// Returns the name of the special rule that the proposer chose.
    pub(crate) fn chosen_rule(&self) -> Option<&str> {
        self.special.as_ref()?.chosen.as_deref()
    }

    /// Returns the decision that this proposal holds, if it is an appeal.
    pub(crate) fn appeal_of(&self) -> Option<ProposalId> {
        self.special.as_ref()?.appeal_of
    }
}

/// Notes whom and which roles a proposal is about. Call this whenever its actions or its deadline change.
#[inline(never)]
pub(crate) fn track_affected_seats_and_roles(
    storage: &mut dyn Storage,
    env: &Env,
    id: ProposalId,
    proposal: &Proposal,
    actions: &[Action],
) -> Result<(), ContractError> {
    let deadline = proposal.deadline;
    for action in actions {
        let Some(office) = proposal.deciding_office() else {
            history::record_if_role_holders_change(
                storage,
                env,
                action,
                Step::Scheduled { id, deadline },
            )?;
            continue;
        };
        if let Some(seat) = powers::seat_suspended_or_expelled(action) {
            // The office's own vote delays nothing.
            history::track_vote_or_change_of_holders(
                storage,
                env,
                office,
                Step::Scheduled { id, deadline: 0 },
            )?;
            history::set_latest_removal_proposal(storage, seat, id);
        } else {
            history::set_latest_admission_proposal(storage, action, id);
        }
    }
    Ok(())
}

/// Query: returns how the special rules apply to a proposal.
pub(crate) fn applied_rule_view(
    storage: &dyn Storage,
    env: &Env,
    id: ProposalId,
) -> Result<Option<Box<AppliedRule>>, ContractError> {
    let mut proposal = proposal_store::load(storage, id)?;
    if !proposal.is_mirror()
        && powers::is_office_proposal_outdated(storage, id, &proposal)
        && !assess(storage, env, &proposal)?.status.is_final()
        && let Some(applied) = &mut proposal.special
    {
        applied.is_outdated = true;
    }
    Ok(proposal.special)
}
