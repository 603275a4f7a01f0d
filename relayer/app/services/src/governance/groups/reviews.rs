//! Announces a decision that goes ahead unless an oversight group vetoes it.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::charter::{LaterStage, Refer};
use folkmoot_api::limits::MAX_OPEN_NOTICES;
use folkmoot_api::msg::ProposalView;
use folkmoot_journal::{Group, Model, Notice, Proposal};
use folkmoot_rules::{ReviewFacts, ReviewMode, Status};
use folkmoot_words::{Words, say};

use crate::links::status::held_by;

/// Returns an oversight group's optimistic reviews, including those that have ended.
pub fn of(overseer: &Group) -> impl Iterator<Item = &Notice> {
    let notices = overseer.state.notices.iter();
    notices.filter(|notice| notice.view.mode == ReviewMode::Optimistic)
}

/// Returns the review that a decision is waiting for or undergoing.
fn current_review(decision: &ProposalView) -> Option<(&Refer, ReviewFacts)> {
    let stages = &decision.stages;
    let stage = stages.iter().rfind(|stage| stage.begun.is_some())?;
    match (decision.status, &stage.stage) {
        (Status::Referred { .. }, LaterStage::Refer(review)) => {
            Some((review, stage.review.unwrap_or_default()))
        }
        _ => None,
    }
}

/// Returns the review that a decision needs next, if it hasn't begun. The decision's status then has no meaningful date.
pub fn unsent(decision: &ProposalView) -> Option<&Refer> {
    let (review, facts) = current_review(decision)?;
    (facts.asked.is_none() && facts.unanswered.is_none()).then_some(review)
}

/// Whether a decision's current review ends it unless the oversight group votes Yes.
pub fn needs_yes(decision: &ProposalView) -> bool {
    current_review(decision)
        .is_some_and(|(review, facts)| review.mode != ReviewMode::Optimistic && !facts.asleep)
}

/// Like [`Proposal::until`], but `None` while a decision waits for another site, or for its review to begin.
pub fn deadline(proposal: &Proposal) -> Option<u64> {
    proposal
        .until()
        .filter(|_| held_by(proposal).is_none() && unsent(&proposal.view).is_none())
}

/// Whether a decision's review can't begin until one of the team's other reviews has ended.
pub fn waits_for_place(team: &Group, decision: &Proposal) -> bool {
    let takes_place = |(review, facts): &(&Refer, ReviewFacts)| {
        review.mode == ReviewMode::Optimistic || facts.asleep
    };
    let Some((own, _)) = current_review(&decision.view).filter(takes_place) else {
        return false;
    };
    let running = team
        .unfinished()
        .filter_map(|other| current_review(&other.view))
        .filter(takes_place);
    let running =
        running.filter(|(other, facts)| other.house == own.house && facts.asked.is_some());
    unsent(&decision.view).is_some() && running.count() >= MAX_OPEN_NOTICES
}

/// Whether a decision that only had to escape a veto has lapsed. Nobody was asked to ratify it.
pub fn has_lapsed_unreviewed(decision: &ProposalView) -> bool {
    let mut stages = decision.stages.iter();
    let current = stages.rfind(|stage| stage.begun.is_some());
    decision.status == Status::Lapsed
        && current.is_some_and(|current| matches!(&current.stage, LaterStage::Refer(review) if review.mode == ReviewMode::Optimistic))
}

/// Whether a proposal is a veto that has stopped its decision.
pub fn has_vetoed(proposal: &Proposal) -> bool {
    proposal.view.status == Status::Executed && proposal.content.veto().is_some()
}

/// Identifies a review among its oversight group's news.
pub fn key(notice: &Notice) -> String {
    let view = &notice.view;
    format!("review/{}/{}/{}", view.group, view.proposal, view.version)
}

/// Adds up what the actions pay, in each denomination.
pub fn amounts(actions: &[Action]) -> Vec<Coin> {
    let mut totals: Vec<Coin> = Vec::new();
    for coin in actions.iter().flat_map(Action::coins) {
        match totals.iter_mut().find(|total| total.denom == coin.denom) {
            Some(total) => total.amount = total.amount.saturating_add(coin.amount),
            None => totals.push(coin.clone()),
        }
    }
    totals
}

/// Words what a decision under review pays. Returns `None` if it pays nothing, or isn't in the reader's model.
pub fn amount_in_words(words: &Words, model: &Model, notice: &Notice) -> Option<String> {
    let (_, decision) = model.under_review(notice)?;
    let amounts = amounts(&decision.content.actions);
    (!amounts.is_empty()).then(|| words.list(amounts.iter().map(|coin| words.money(coin))))
}

/// Says what happens without a veto, and when. `title` must already be quoted.
pub fn announcement(words: &Words, model: &Model, notice: &Notice, title: &str) -> String {
    let at = words.full_moment(notice.view.ends.at);
    let Some(team) = model.group(&notice.view.group) else {
        return say!(words, "review-of-unknown-group", title = title, at = at);
    };
    let amount = amount_in_words(words, model, notice);
    let message = match amount {
        Some(_) => "review-of-payment",
        None => "review-of-decision",
    };
    say!(
        words,
        message,
        team = words.foreign(team.name()),
        amount = amount.unwrap_or_default(),
        title = title,
        at = at
    )
}
