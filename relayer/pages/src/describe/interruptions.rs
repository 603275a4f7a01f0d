//! Works out whether an outage or a suspension has cut a decision short.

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
    if group.remote().is_some() {
        return None;
    }
    let decision = Decision {
        group: group.address(),
        view: &proposal.view,
        formalities: proposal.formalities(),
        actions: &proposal.content.actions,
    };
    decision.interruption(&req.site.intake.uptime())
}
