//! Which groups hold stakes in their books, and the state of their funding rounds.

use cosmwasm_std::Uint256;
use folkmoot_api::action::Action;
use folkmoot_api::funding::{PendingStake, StakeStage};
use folkmoot_api::limits::MAX_ACTIONS;
use folkmoot_api::msg::{CycleView, StakeView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::SeatId;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::common::access::{denom, has_own_account};

/// Returns the denomination in which members can pay in. A joint group and a committee have no bank account to pay into.
pub(crate) fn stakes_denom(cx: Context<'_>, group: &Group) -> Option<String> {
    denom(cx, group).filter(|_| has_own_account(group))
}

pub(super) fn require_stakes(cx: Context<'_>, group: &Group) -> Result<String, Error> {
    stakes_denom(cx, group).ok_or_else(|| Error::missing("no-stakes"))
}

pub fn running_round<'g>(cx: Context<'_>, group: &'g Group) -> Option<&'g CycleView> {
    let denom = denom(cx, group)?;
    let mut cycles = group.state.treasury.cycles.iter();
    cycles.rfind(|cycle| cycle.pool.denom == denom && cx.now() < cycle.ends_at && !cycle.ended)
}

pub(super) fn stake_of<'g>(group: &'g Group, seat: SeatId, denom: &str) -> Option<&'g StakeView> {
    let stakes = group.state.treasury.stakes.get(&seat)?;
    stakes.iter().find(|stake| stake.denom == denom)
}

pub(super) fn waiting_of(group: &Group, seat: SeatId) -> Option<&PendingStake> {
    let all = group.pending_stakes();
    let index = all.binary_search_by_key(&seat, |pending| pending.stake.seat);
    all.get(index.ok()?)
}

pub(super) fn pledged(group: &Group, denom: &str) -> Uint256 {
    let mut sums = group.state.treasury.sums.iter();
    let sum = sums.find(|sum| sum.pledged.denom == denom);
    sum.map(|sum| sum.pledged.amount).unwrap_or_default()
}

pub(super) fn needs_decision(group: &Group, pending: &PendingStake) -> bool {
    let charter = &group.state.about.charter.charter;
    needs_own_decision(group, pending) || charter.stake_needs_decision(&pending.stake.amount)
}

pub(super) fn needs_own_decision(group: &Group, pending: &PendingStake) -> bool {
    let weighs_by = group.state.about.charter.charter.weighs_by();
    matches!(pending.stage, StakeStage::Contested { .. })
        || weighs_by == Some(pending.stake.amount.denom.as_str())
}

/// Returns the waiting stakes that the decision to start a round accepts too. One that is contested or gives votes
/// gets its own decision, so that it isn't waved through with the round.
pub(super) fn joining<'g>(group: &'g Group, denom: &str) -> Vec<&'g PendingStake> {
    let all = group.pending_stakes().iter();
    let committed = all.filter(|pending| {
        let stake = &pending.stake;
        let owner = group.state.seats.get(stake.seat);
        stake.amount.denom == denom
            && !stake.pledge.is_zero()
            && owner.is_some_and(|owner| owner.left_at.is_none())
            && !needs_own_decision(group, pending)
    });
    committed.take(MAX_ACTIONS - 1).collect()
}

/// Returns a proposal with such an action that may still be executed.
pub(super) fn proposing(group: &Group, is_it: impl Fn(&Action) -> bool) -> Option<&Proposal> {
    group
        .unfinished()
        .find(|proposal| proposal.content.actions.iter().any(&is_it))
}

/// Whether money is committed to a next round that is neither running nor proposed.
pub(crate) fn can_start_round(cx: Context<'_>, group: &Group) -> bool {
    let Some(denom) = stakes_denom(cx, group) else {
        return false;
    };
    let has_money = !pledged(group, &denom).is_zero() || !joining(group, &denom).is_empty();
    has_money
        && running_round(cx, group).is_none()
        && proposing(group, |action| matches!(action, Action::OpenCycle { .. })).is_none()
}
