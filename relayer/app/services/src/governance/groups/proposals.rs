//! Lists a group's proposals, and describes one with its result.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_api::books::is_booked;
use folkmoot_api::msg::ContentView;
use folkmoot_journal::{Group, Model, Proposal};
use folkmoot_rules::ProposalId;

use super::overview::readable;
use super::state::{self, Sources};
use super::types::{
    JointResult, ProposalDetails, ProposalQuery, ProposalResult, ProposalState, ProposalSummary,
};
use super::{progress, wording};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::books::{Payment, is_payment_cancelled};
use crate::signing::deciding::{appeals, offices};

/// Returns proposals newest first.
pub fn proposals(
    cx: Context<'_>,
    address: &str,
    query: ProposalQuery,
) -> Result<Paged<ProposalSummary>, Error> {
    let group = readable(cx, address)?;
    let page = PageRequest::<ProposalId>::new(&PageQuery {
        cursor: query.cursor,
        limit: query.limit,
    })?;
    let end = page.after.unwrap_or(ProposalId(u64::MAX));
    let is_wanted = |proposal: &&Proposal| {
        query
            .state
            .is_none_or(|state| state == ProposalState::of(proposal.view.status))
    };
    let number = |proposal: &&Proposal| proposal.view.proposal;
    let found = if query.state == Some(ProposalState::Open) {
        let unfinished = group.unfinished().rev();
        let older = unfinished.filter(|proposal| number(proposal) < end);
        page.take(older.filter(is_wanted), number)
    } else {
        let older = group.state.proposals.range(..end).rev();
        let older = older.map(|(_, proposal)| &**proposal);
        page.take(older.filter(is_wanted), number)
    };
    Ok(found.map(|proposal| summarize(cx, group, proposal)))
}

pub async fn proposal(
    cx: Context<'_>,
    address: &str,
    id: ProposalId,
) -> Result<ProposalDetails, Error> {
    let group = readable(cx, address)?;
    let proposal = find(group, id)?;
    let (payer, original) = cx
        .model
        .original(group, proposal)
        .unwrap_or((group, proposal));
    let is_payment_cancelled = is_payment_cancelled(cx, payer, original).await?;
    state::load(cx, &[(group, proposal)]).await?;
    let content = content(cx, group, proposal);
    let (text, actions) = content
        .map(|content| (content.text, content.actions))
        .unzip();
    Ok(ProposalDetails {
        summary: summarize(cx, group, proposal),
        state_text: Sources::of(cx).line(group, proposal),
        content_hash: proposal.view.content_hash.clone(),
        text,
        actions,
        payees: payees(cx, group, proposal),
        is_payment_cancelled,
        rule: proposal.view.rule,
        applied_rule: proposal.applied_rule().cloned(),
        appeal_until: appeals::open_until(proposal),
        is_secret: progress::is_secret(proposal),
        result: result(group, proposal),
    })
}

fn payees(cx: Context<'_>, group: &Group, proposal: &Proposal) -> BTreeMap<String, String> {
    let (payer, original) = cx
        .model
        .original(group, proposal)
        .unwrap_or((group, proposal));
    let mut names = BTreeMap::new();
    for action in &original.content.actions {
        if let Action::Spend { to, amount, .. } = action
            && amount.iter().all(is_booked)
            && let Some(payment) = Payment::find(cx, payer, to)
        {
            names.insert(to.clone(), payment.payee.name(cx, payer));
        }
    }
    names
}

pub(super) fn find(group: &Group, id: ProposalId) -> Result<&Proposal, Error> {
    match group.proposal(id) {
        Some(proposal) => Ok(proposal),
        None if group.state.unreadable.contains(&id) => Err(Error::new(501, "proposal-unreadable")),
        None => Err(Error::missing("proposal-unknown")),
    }
}

/// Returns what a proposal votes on. For a mirror that is the original, even in a joint group that the group has left.
fn content(cx: Context<'_>, group: &Group, proposal: &Proposal) -> Option<ContentView> {
    if proposal.mirrors().is_none() {
        return Some(proposal.content.clone());
    }
    let read = |model: &Model| Some(model.content(group, proposal)?.1.clone());
    read(cx.model).or_else(|| {
        let readable = cx.readable.including_former();
        read(&cx.registers.view(cx.chain, &readable, cx.words.language))
    })
}

fn summarize(cx: Context<'_>, group: &Group, proposal: &Proposal) -> ProposalSummary {
    // A script's token may cover only the partner, which still learns the result of what it voted on.
    let original = cx.chain.original(group, proposal);
    let may_read = cx.member_of(group).is_ok() || cx.model.original(group, proposal).is_some();
    let original = original.filter(|_| may_read && wording::is_partners_vote(proposal));
    let view = &proposal.view;
    ProposalSummary {
        proposal: view.proposal,
        title: view.title.clone(),
        state: ProposalState::of(proposal.view.status),
        status: view.status,
        origin: view.origin.clone(),
        opened_at: view.opened_at,
        closes_at: proposal.closes_at(),
        voted: progress::turnout(proposal).try_into().unwrap_or(u32::MAX),
        electorate: view.electorate,
        office: offices::office_of(proposal).map(str::to_owned),
        joint: original.map(|(joint, decision)| JointResult {
            group: joint.address().to_owned(),
            proposal: decision.view.proposal,
            state: ProposalState::of(decision.view.status),
            status: decision.view.status,
        }),
    }
}

fn result(group: &Group, proposal: &Proposal) -> ProposalResult {
    let election = progress::election(proposal).and(proposal.box_vote());
    let candidates = election.map(|vote| vote.candidates.iter().map(|candidate| candidate.seat));
    ProposalResult {
        outcome: proposal.view.outcome,
        decided_at: proposal.receipt.as_ref().map(|receipt| receipt.decided_at),
        tally: progress::has_tally(proposal).then_some(proposal.view.tally),
        candidates: candidates.map(Iterator::collect),
        election: progress::result(group, proposal),
    }
}
