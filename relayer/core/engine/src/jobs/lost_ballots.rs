//! Finds and reports the acknowledged ballots that missed their chance, among those that are being refused.
//!
//! A lost ballot's result carries a mark, so that the report about a proposal can count all its losses.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_api::limits::MAX_PAGE;
use folkmoot_api::msg::{Cast, ProposalView, SeatVoteView, SignedBallot};
use folkmoot_chain::ChainError;
use folkmoot_plan::{Key, Kind, accepts_ballots, outcome_with};
use folkmoot_rules::{Outcome, ProposalId, SeatId};
use folkmoot_store::{Ballot, BallotFilter, BallotState, PageRequest, ReceiptId, StoreError};
use serde::Deserialize;
use serde_json::json;

use super::error::JobError;
use super::missed::{MissedJob, effect, proposal_name};
use super::results::ReceiptResult;
use crate::context::Context;
use crate::groups::convert::seat_of;
use crate::proposal_of;

/// Appears in the stored result of a lost ballot. A reason can't imitate it, because its quotation marks are escaped.
pub(crate) const LOST_MARK: &str = r#""lost":true"#;

impl ReceiptResult {
    /// Like [`Self::text`], with the [`LOST_MARK`] on a refusal.
    pub(crate) fn text_of_loss(&self) -> String {
        match self {
            Self::Refused { reason, height } => {
                json!({"refused": {"reason": reason, "height": height, "lost": true}}).to_string()
            }
            Self::Cast { .. } => self.text(),
        }
    }
}

/// Whether a vote was withdrawn, or decided early and before this time. It needed no further ballots then.
pub(crate) fn ended_early(view: &ProposalView, before: u64) -> bool {
    match view.facts.moved {
        Some(moved) => moved.at < view.deadline.min(before),
        None => view.facts.ended.is_some(),
    }
}

/// Returns `None` if the contract can't show the answer, as a proxy or a contract of another release can't.
pub(crate) fn if_readable<T>(answer: Result<T, ChainError>) -> Result<Option<T>, ChainError> {
    match answer {
        Err(error) if error.is_contract_error() => Ok(None),
        answer => answer.map(Some),
    }
}

/// Reports that a proposal has lost `count` ballots in all. `consequence` says what that changed, if it is known.
pub(crate) async fn report_lost_ballots(
    context: &Context,
    group: &str,
    proposal: ProposalId,
    count: usize,
    consequence: Option<String>,
) -> Result<(), StoreError> {
    let name = proposal_name(context, group, proposal);
    let loss = format!("{name} lost {count} of its ballots: not submitted before the deadline");
    let parts: Vec<String> = [loss].into_iter().chain(consequence).collect();
    let key = Key {
        chain: context.client.chain_id().to_owned(),
        group: group.to_owned(),
        subject: proposal.0,
        kind: Kind::CarryBallots,
    };
    MissedJob::new(&key, parts.join("; ")).report(context).await
}

/// Reports the losses among these results, and returns their receipts. Call it before saving the results: nothing
/// would remind the relayer of them afterwards.
pub(super) async fn report_losses(
    context: &Context,
    results: &[(ReceiptId, ReceiptResult)],
) -> Result<BTreeSet<ReceiptId>, JobError> {
    let mut by_proposal: BTreeMap<_, Vec<Ballot>> = BTreeMap::new();
    for (receipt, result) in results {
        // In a block, the contract refuses a ballot for its own faults, unless it has expired on the way.
        let may_be_late = matches!(result, ReceiptResult::Refused { reason, height }
            if height.is_none() || reason.contains("expired"));
        if may_be_late
            && let Some(ballot) = super::results::load(context, receipt).await?
            && ballot.state == BallotState::Received
        {
            let proposal = (ballot.group.clone(), ProposalId(ballot.proposal));
            by_proposal.entry(proposal).or_default().push(ballot);
        }
    }
    let mut lost = BTreeSet::new();
    for ((group, proposal), ballots) in by_proposal {
        lost.extend(report_proposal(context, &group, proposal, ballots).await?);
    }
    Ok(lost)
}

async fn report_proposal(
    context: &Context,
    group: &str,
    proposal: ProposalId,
    mut ballots: Vec<Ballot>,
) -> Result<Vec<ReceiptId>, JobError> {
    let view = if_readable(context.contract(group).proposal(proposal).await)?;
    if let Some(view) = &view {
        let expiry = |ballot: &Ballot| signed(ballot).map_or(0, |signed| signed.expires);
        ballots.retain(|ballot| !ended_early(view, expiry(ballot)));
    }
    if ballots.is_empty() {
        return Ok(Vec::new());
    }
    let earlier = lost_before(context, group, proposal).await?;
    let seats = earlier.iter().chain(&ballots).filter_map(seat_of).collect();
    let votes = seat_votes(context, group, proposal, seats).await?;
    ballots.retain(|ballot| !has_voted_since(ballot, &votes));
    if ballots.is_empty() {
        return Ok(Vec::new());
    }
    let all: Vec<&Ballot> = earlier.iter().chain(&ballots).collect();
    let consequence = view.map(|view| describe_effect(&view, &all, &votes));
    report_lost_ballots(context, group, proposal, all.len(), consequence).await?;
    Ok(ballots.into_iter().map(|ballot| ballot.receipt).collect())
}

fn signed(ballot: &Ballot) -> Option<SignedBallot> {
    SignedBallot::deserialize(&ballot.payload).ok()
}

/// Whether the member has reached the contract by another route.
fn has_voted_since(ballot: &Ballot, votes: &BTreeMap<SeatId, SeatVoteView>) -> bool {
    let vote = seat_of(ballot).and_then(|seat| votes.get(&seat)?.ballot.as_ref());
    vote.zip(signed(ballot)).is_some_and(|(vote, signed)| {
        matches!(vote.cast, Cast::Choice(_)) && vote.revision >= signed.revision
    })
}

async fn lost_before(
    context: &Context,
    group: &str,
    proposal: ProposalId,
) -> Result<Vec<Ballot>, StoreError> {
    let filter = BallotFilter {
        state: Some(BallotState::Refused),
        group: Some(group.to_owned()),
        proposal: Some(proposal.0),
    };
    let is_lost =
        |ballot: &Ballot| (ballot.result.as_ref()).is_some_and(|text| text.contains(LOST_MARK));
    let mut lost = Vec::new();
    let mut page = PageRequest::first(folkmoot_store::MAX_PAGE);
    let mut store = context.store.read().await?;
    loop {
        let part = store.ballots().list(&filter, page).await?;
        lost.extend(part.items.into_iter().filter(is_lost));
        match part.next {
            Some(mark) => page = page.after(mark),
            None => return store.cancel().await.map(|()| lost),
        }
    }
}

/// Returns the seats' weights and ballots, as far as the contract shows them.
async fn seat_votes(
    context: &Context,
    group: &str,
    proposal: ProposalId,
    seats: Vec<SeatId>,
) -> Result<BTreeMap<SeatId, SeatVoteView>, ChainError> {
    let contract = context.contract(group);
    let mut votes = BTreeMap::new();
    for page in seats.chunks(MAX_PAGE as usize) {
        let found = if_readable(contract.seat_votes(proposal, page.to_vec()).await)?;
        votes.extend(page.iter().copied().zip(found.unwrap_or_default()));
    }
    Ok(votes)
}

fn describe_effect(
    view: &ProposalView,
    lost: &[&Ballot],
    votes: &BTreeMap<SeatId, SeatVoteView>,
) -> String {
    if accepts_ballots(view.status) {
        return effect(Outcome::Undecided, None, lost.len());
    }
    let weighed = |ballot: &&Ballot| {
        let seat = seat_of(ballot)?;
        let vote = votes.get(&seat)?;
        let live = vote.ballot.as_ref().filter(|before| !before.lapsed);
        Some(folkmoot_plan::Ballot {
            seat,
            weight: vote.weight,
            choice: signed(ballot)?.choice,
            before: live.and_then(|before| before.cast.counted(before.weight)),
            carries: Vec::new(),
        })
    };
    let uncounted = lost.iter().filter(|ballot| !has_voted_since(ballot, votes));
    let ballots: Option<Vec<_>> = uncounted.map(weighed).collect();
    let would = ballots.and_then(|ballots| {
        let ballots: Vec<_> = ballots.iter().collect();
        outcome_with(
            &proposal_of(view, 0, 0),
            view.deadline,
            &ballots,
            |_| Ok(()),
        )
    });
    effect(view.outcome, would, lost.len())
}
