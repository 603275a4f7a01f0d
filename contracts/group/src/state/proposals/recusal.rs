//! Takes the vote from the member whom a proposal is about, without letting a minority gain from that.

use cosmwasm_std::Storage;
use folkmoot_rules::{BallotOptions, Base, Ended, Outcome, Ratio, Rule};

use crate::action::Action;
use crate::charter::Round;
use crate::error::ContractError;
use crate::msg::SeatId;
use crate::state::proposals::equal_votes::passes;
use crate::state::proposals::proposal::Proposal;
use crate::state::seats::{delegations, registry};

/// Returns the member whom a proposal is about. It must have only one action, or a proposer could take the vote from an
/// opponent on any matter. A change of holder also admits a voter, so it concerns everybody.
const fn member_concerned(actions: &[Action]) -> Option<SeatId> {
    match actions {
        [
            Action::RemoveSeat { seat }
            | Action::ChangeSeat {
                seat, holder: None, ..
            }
            | Action::Release { seat, .. },
        ] => Some(*seat),
        _ => None,
    }
}

/// Takes the proposal's subject out of the electorate. That must not let one voter decide alone, as among two voters or
/// with unequal weights, nor take away a right to block, nor silence the members who have delegated to the subject.
pub(crate) fn recuse_subject_if_safe(
    storage: &dyn Storage,
    proposal: &mut Proposal,
    actions: &[Action],
) -> Result<Option<SeatId>, ContractError> {
    let Some(id) = member_concerned(actions) else {
        return Ok(None);
    };
    let seat = registry::load(storage, id)?;
    let weight = proposal.weight_of(storage, id, &seat);
    // A delegation that ended in this block still counts for the proposal.
    let delegators = delegations::delegators(storage, id);
    let holds_proxies = delegators
        .iter()
        .any(|(_, until)| *until >= proposal.opened_at);
    let all = &mut proposal.electorate;
    let is_safe = all.seats > 2
        && all.weight == u64::from(all.seats)
        && proposal.ballot_options == BallotOptions::Vote;
    if weight == 0 || seat.is_group() || holds_proxies || !is_safe {
        return Ok(None);
    }
    all.weight = all.weight.saturating_sub(weight);
    all.seats = all.seats.saturating_sub(1);
    Ok(Some(id))
}

/// Ends a recusal if members have delegated to its subject since the notice. `at` is when voting starts, in Unix seconds.
pub(crate) fn lift_if_subject_holds_proxies(
    storage: &dyn Storage,
    at: u64,
    proposal: &mut Proposal,
) {
    if let Some(formalities) = &mut proposal.formalities
        && let Some(subject) = formalities.recused
        && delegations::delegators(storage, subject)
            .iter()
            .any(|(_, until)| *until > at)
    {
        formalities.recused = None;
        // Members are recused only where everybody has one vote.
        let all = &mut proposal.electorate;
        all.weight = all.weight.saturating_add(1);
        all.seats = all.seats.saturating_add(1);
    }
}

/// Tightens the rule while a proposal would pass only because of a recusal: it then needs a Yes from more than half of
/// all voters, counting the recused one. Always requiring that would stop a large group with a low turnout.
#[inline(never)]
pub(crate) fn tighten_rule_if_recusal_is_decisive(round: &mut Round, proposal: &Proposal) {
    let is_recused =
        matches!(&proposal.formalities, Some(formalities) if formalities.recused.is_some());
    let progress = &proposal.progress;
    let has_passed = progress.ended == Some(Ended::Executed)
        || progress
            .moved
            .is_some_and(|moved| moved.outcome == Outcome::Passed);
    if !is_recused || has_passed {
        return;
    }
    let count = |seats: u128| u32::try_from(seats).unwrap_or(u32::MAX);
    let yes = count(proposal.tally.seats.yes);
    let no = count(proposal.tally.seats.no);
    let abstain = count(proposal.tally.seats.abstain);
    let others = proposal.electorate.seats;
    let rule = round.rule;
    if !passes(&rule, others, [yes, no, abstain]) {
        return;
    }
    let all = others.saturating_add(1);
    let majority = (all / 2).saturating_add(1);
    // Members can still replace their delegates' votes.
    round.early_finish &= yes.saturating_sub(count(proposal.tally.carried.seats.yes)) >= majority;
    // The recused member could have stayed away, or voted No.
    let passes_anyway = passes(&rule, all, [yes, no, abstain])
        && passes(&rule, all, [yes, no.saturating_add(1), abstain]);
    if yes < majority
        && !passes_anyway
        && let Rule::Threshold(rule) = &mut round.rule
    {
        rule.base = Base::Eligible;
        rule.strict = false;
        rule.threshold = Ratio::new(majority.into(), others.into()).unwrap_or(Ratio::ONE);
    }
}
