//! How the vote on an amendment differs from the vote on its motion.

use folkmoot_api::changes::{quorum_of, with_quorum};
use folkmoot_rules::Ratio;

use crate::charter::Round;
use crate::state::proposals::proposal::Proposal;

/// Returns the share of the voters that must take part, if the proposal is an amendment.
pub(crate) fn min_turnout_if_amendment(proposal: &Proposal) -> Option<Ratio> {
    let formalities = proposal.formalities()?;
    formalities
        .min_support
        .filter(|_| formalities.election.is_none())
}

/// Adapts a motion's round to its amendment. Alternatives are compared by their votes, so none finishes early.
pub(crate) fn adapt_round_for_amendment(round: &mut Round, proposal: &Proposal) {
    let Some(turnout) = min_turnout_if_amendment(proposal) else {
        return;
    };
    round.early_finish = false;
    let quorum = quorum_of(&round.rule).unwrap_or(Ratio::LEAST);
    if quorum.exceeded_by(turnout.numerator().into(), turnout.denominator().into()) {
        round.rule = with_quorum(round.rule, Some(turnout));
    }
}
