//! Describes a group's funding round, and the stakes that are waiting.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::action::Action;
use folkmoot_api::books::{TREASURER_ROLE, currency};
use folkmoot_api::funding::{PendingStake, StakeStage};
use folkmoot_api::msg::CycleView;
use folkmoot_journal::Group;
use folkmoot_words::say;

use super::rounds::{
    can_start_round, needs_decision, needs_own_decision, pledged, proposing, require_stakes,
    running_round,
};
use super::types::{FundingRound, FundingSummary, WaitingStake};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::member_names::member_name;
use crate::base::permissions::Operation;
use crate::books::common::access::require_books;

pub fn summary(cx: Context<'_>, group: &Group) -> Result<FundingSummary, Error> {
    require_books(cx, group)?;
    let denom = require_stakes(cx, group)?;
    Ok(FundingSummary {
        currency: currency(&denom).unwrap_or_default().to_owned(),
        round: running_round(cx, group).map(|cycle| round(group, cycle)),
        next_round: pledged(group, &denom),
        may_start_round: can_start_round(cx, group) && is_voter(cx, group),
        may_record: cx.may(group, Operation::KeepBooks),
        waiting: waiting_stakes(cx, group),
    })
}

fn is_voter(cx: Context<'_>, group: &Group) -> bool {
    cx.member_of(group).is_ok_and(|own| own.standing.is_core())
}

fn round(group: &Group, cycle: &CycleView) -> FundingRound {
    let actions = group.approved().flat_map(|one| &one.content.actions);
    let from_round = actions.filter(|action| action.cycle() == Some(cycle.cycle));
    let coins = from_round
        .flat_map(Action::coins)
        .filter(|coin| coin.denom == cycle.pool.denom);
    FundingRound {
        number: cycle.cycle,
        ends_at: cycle.ends_at,
        committed: cycle.pledges.amount,
        spent: cycle.pledges.amount.saturating_sub(cycle.pool.amount),
        approved: coins.fold(Uint256::zero(), |sum, coin| sum.saturating_add(coin.amount)),
    }
}

/// Lists the stakes in every currency, because one that members couldn't see would count unchallenged.
pub fn waiting_stakes(cx: Context<'_>, group: &Group) -> Vec<WaitingStake> {
    let all = group.pending_stakes().iter();
    all.map(|pending| describe(cx, group, pending)).collect()
}

pub(super) fn describe(cx: Context<'_>, group: &Group, pending: &PendingStake) -> WaitingStake {
    let stake = &pending.stake;
    let own = cx.member_of(group).ok().map(|own| own.seat);
    let is_own = own == Some(stake.seat);
    let needs_decision = needs_decision(group, pending);
    let accepts =
        |action: &Action| matches!(action, Action::AcceptStake(other) if **other == *stake);
    let proposal = proposing(group, accepts).map(|proposal| proposal.view.proposal);
    let treasurers = group.holders_of(TREASURER_ROLE, cx.now());
    let confirming = if treasurers.contains(&stake.seat) {
        Operation::ConfirmEntry
    } else {
        Operation::KeepBooks
    };
    let is_unconfirmed = matches!(pending.stage, StakeStage::Recorded {});
    WaitingStake {
        member: stake.seat,
        height: stake.height.0,
        heading: heading(cx, group, pending),
        note: note(cx, group, pending),
        money: (&stake.amount).into(),
        commit: stake.pledge.into(),
        stage: pending.stage,
        needs_decision,
        joins_round: !needs_own_decision(group, pending) && !pending.stake.pledge.is_zero(),
        proposal,
        may_confirm: is_unconfirmed && !needs_decision && !is_own && cx.may(group, confirming),
        may_contest: !needs_own_decision(group, pending)
            && !is_own
            && cx.may(group, Operation::ContestStake),
        may_discard: (is_own || own == Some(pending.recorded_by))
            && cx.may(group, Operation::ManageOwnStake),
        may_propose: proposal.is_none() && is_voter(cx, group),
    }
}

fn heading(cx: Context<'_>, group: &Group, pending: &PendingStake) -> String {
    let (words, stake) = (cx.words, &pending.stake);
    let key = if stake.pledge.is_zero() {
        "stake-paid-in"
    } else {
        "stake-paid-in-committed"
    };
    say!(
        words,
        key,
        name = member_name(words, group, stake.seat),
        amount = words.money(&stake.amount),
        committed = words.money(&Coin::new(stake.pledge, &stake.amount.denom))
    )
}

fn note(cx: Context<'_>, group: &Group, pending: &PendingStake) -> String {
    let words = cx.words;
    match pending.stage {
        StakeStage::Contested { by } => {
            say!(
                words,
                "stake-contested",
                name = member_name(words, group, by)
            )
        }
        _ if needs_own_decision(group, pending) => say!(words, "stake-gives-votes"),
        _ if needs_decision(group, pending) => say!(words, "stake-needs-review"),
        StakeStage::Confirmed { counts_at } => {
            say!(words, "stake-counts-at", at = words.full_moment(counts_at))
        }
        _ => say!(words, "stake-unconfirmed"),
    }
}
