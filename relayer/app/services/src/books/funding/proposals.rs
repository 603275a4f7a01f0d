//! The actions that start a funding round or accept a stake, and what voters should know about them.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::action::Action;
use folkmoot_api::books::currency;
use folkmoot_api::funding::{StakeEntry, StakeStage};
use folkmoot_api::limits::MAX_CYCLE_SECONDS;
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::orders::waiting;
use super::rounds::{
    can_start_round, joining, needs_decision, pledged, require_stakes, waiting_of,
};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::member_names::member_name;
use crate::books::common::input::invalid;

/// Returns the title, and the actions that accept the stakes committed to a round and then open it.
pub(in crate::books) fn start_round(
    cx: Context<'_>,
    group: &Group,
    ends_at: u64,
) -> Result<(String, Vec<Action>), Error> {
    let denom = require_stakes(cx, group)?;
    if !can_start_round(cx, group) {
        return Err(Error::conflict("no-round-to-start"));
    }
    let (first, last) = (cx.now() + 1, cx.now() + MAX_CYCLE_SECONDS);
    if !(first..=last).contains(&ends_at) {
        return Err(invalid(detail!(
            "round-end-out-of-range",
            ends_at,
            first_at = first,
            last_at = last
        )));
    }
    let mut total = pledged(group, &denom);
    let mut actions = Vec::new();
    for pending in joining(group, &denom) {
        total = total.saturating_add(Uint256::from(pending.stake.pledge));
        actions.push(Action::AcceptStake(pending.stake.clone().into()));
    }
    let amount = cx.words.money(&Coin::new(total, &denom));
    actions.push(Action::OpenCycle { denom, ends_at });
    Ok((
        say!(cx.words, "funding-title-round", amount = amount),
        actions,
    ))
}

/// The title has no name, because a title is public in some groups whose members' names are not.
pub(in crate::books) fn accept_stake(
    cx: Context<'_>,
    group: &Group,
    member: SeatId,
) -> Result<(String, Vec<Action>), Error> {
    let stake = waiting(group, member)?.stake.clone();
    let amount = cx.words.money(&stake.amount);
    let title = say!(cx.words, "funding-title-accept", amount = amount);
    Ok((title, vec![Action::AcceptStake(stake.into())]))
}

/// Warns voters if nobody has vouched for the money, or if somebody doubts it.
pub(in crate::books) fn doubts(
    cx: Context<'_>,
    group: &Group,
    stake: &StakeEntry,
) -> Option<String> {
    let words = cx.words;
    let name = member_name(words, group, stake.seat);
    let amount = words.money(&stake.amount);
    let pending = waiting_of(group, stake.seat).filter(|pending| pending.stake == *stake);
    Some(match pending.map(|pending| pending.stage) {
        None => say!(
            words,
            "stake-no-longer-waiting",
            name = name,
            amount = amount
        ),
        Some(StakeStage::Confirmed { .. }) => return None,
        Some(StakeStage::Contested { by }) => {
            say!(
                words,
                "stake-contested",
                name = member_name(words, group, by)
            )
        }
        Some(_) if pending.is_some_and(|pending| needs_decision(group, pending)) => {
            say!(words, "stake-vote-confirms", name = name, amount = amount)
        }
        Some(_) => say!(words, "stake-check-first", name = name, amount = amount),
    })
}

/// Says what starting a round in the books means for those who fund it.
pub(in crate::books) fn round_terms(cx: Context<'_>, denom: &str) -> Option<String> {
    currency(denom).map(|_| say!(cx.words, "funding-unspent-returns"))
}
