//! Works out whether an outage or a suspension has cut a decision short.

use folkmoot_chain::clock::Uptime;
use folkmoot_journal::{Group, Proposal};
use folkmoot_protocol::outages::{Decision, Interruption};
use folkmoot_rules::Status;

use crate::request::RequestContext;

/// Whether a proposal has passed on the chain, but has no effect because its vote or its review was cut short.
pub(crate) fn is_cut_short(req: &RequestContext, group: &Group, proposal: &Proposal) -> bool {
    let view = &proposal.view;
    let has_passed = matches!(
        view.status,
        Status::Delayed { .. } | Status::Passed | Status::Expired
    );
    has_passed
        && view.roll_up.is_none()
        && matches!(
            interruption(req, group, proposal),
            Some(Interruption::Vote | Interruption::Review)
        )
}

/// This site's outages don't bind a group on another site.
pub(crate) fn interruption(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
) -> Option<Interruption> {
    let uptime = req.site.intake.uptime();
    if group.remote().is_some() || uptime.is_unbroken() {
        return None;
    }
    with_decision(group, proposal, |decision| decision.interruption(&uptime))
}

/// Returns the addresses of the member groups whose own vote was cut short.
pub(crate) fn unheard_groups(uptime: &Uptime, group: &Group, proposal: &Proposal) -> Vec<String> {
    with_decision(group, proposal, |decision| {
        let asks = decision.unheard_groups(uptime).into_iter();
        asks.map(|ask| ask.group.clone()).collect()
    })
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
