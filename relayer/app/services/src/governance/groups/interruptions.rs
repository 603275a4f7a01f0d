//! Works out whether an outage, a suspension or a late relayer has denied a decision a fair vote.

use folkmoot_api::msg::Verdict;
use folkmoot_chain::clock::Uptime;
use folkmoot_journal::{Group, Model, Proposal};
use folkmoot_protocol::outages::{Decision, Interruption};
use folkmoot_rules::Status;

use crate::links::status::{Delivery, delivery};

/// Whether a proposal has passed on the chain, but has no effect because its vote or its review was cut short.
pub fn is_cut_short(uptime: &Uptime, group: &Group, proposal: &Proposal) -> bool {
    let view = &proposal.view;
    let has_passed = matches!(
        view.status,
        Status::Delayed { .. } | Status::Passed | Status::Expired
    );
    has_passed
        && view.roll_up.is_none()
        && matches!(
            interruption(uptime, group, proposal),
            Some(Interruption::Vote | Interruption::Review)
        )
}

/// This site's outages don't bind a group on another site.
pub fn interruption(uptime: &Uptime, group: &Group, proposal: &Proposal) -> Option<Interruption> {
    if group.remote().is_some() || uptime.is_unbroken() {
        return None;
    }
    with_decision(group, proposal, |decision| decision.interruption(uptime))
}

/// Returns the addresses of the member groups whose own vote was cut short.
pub fn unheard_groups(uptime: &Uptime, group: &Group, proposal: &Proposal) -> Vec<String> {
    with_decision(group, proposal, |decision| {
        let asks = decision.unheard_groups(uptime).into_iter();
        asks.map(|ask| ask.group.clone()).collect()
    })
}

/// Whether a joint proposal has failed, and the votes that arrived after its deadline would have changed its outcome.
pub fn has_lost_votes(chain: &Model, joint: &Group, proposal: &Proposal) -> bool {
    let view = &proposal.view;
    if !matches!(view.status, Status::NoQuorum | Status::Rejected) {
        return false;
    }
    let late_votes = proposal.asks.iter().filter_map(|ask| {
        let partner = chain.group(&ask.group)?;
        let vote = partner.mirror_of(joint.address(), view.proposal)?;
        let is_late = delivery(chain, partner, vote)? == Delivery::Answered(Verdict::Late);
        let ballot = vote.view.roll_up.as_ref()?.ballot;
        is_late.then_some((ballot, joint.state.seats.get(ask.seat)?.weight))
    });
    let mut tally = view.tally;
    for (ballot, weight) in late_votes {
        if tally.add_upstream(&ballot, weight).is_err() {
            return false;
        }
    }
    tally != view.tally
        && folkmoot_rules::outcome(&view.rule, &view.electorate, &tally) != view.outcome
}

fn with_decision<T>(group: &Group, proposal: &Proposal, read: impl FnOnce(Decision<'_>) -> T) -> T {
    let asks = &proposal.asks;
    let ballots = asks
        .iter()
        .filter_map(|ask| group.ballot(proposal, ask.seat));
    read(Decision {
        group: group.address(),
        view: &proposal.view,
        formalities: proposal.formalities(),
        actions: &proposal.content.actions,
        asks,
        ballots: &ballots.collect::<Vec<_>>(),
    })
}
