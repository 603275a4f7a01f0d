//! How often a proposal's page asks for its results again.

use folkmoot_api::msg::Verdict;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Seconds, Status};
use folkmoot_services::groups::wording;
use folkmoot_services::remote::{self, Delivery};

use crate::describe::own_votes::own_votes;
use crate::describe::status;
use crate::oversight::line::subject_of;
use crate::request::RequestContext;

/// The usual interval. A change in the group itself also triggers a request.
const POLL_SECONDS: u32 = 60;
/// The interval for a page that shows other groups, which trigger none.
const JOINT_POLL_SECONDS: u32 = 20;
/// The interval for a member who has just ended a vote, until the site shows what followed.
const SETTLING_POLL_SECONDS: u32 = 2;
/// How long after the member's ballot that interval can apply.
const SETTLING_TIME: Seconds = Seconds::minutes(1);

/// Returns the interval in seconds, for as long as the proposal or the decision that it is about can change.
pub(super) fn interval(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<u32> {
    if is_settling(req, group, proposal) {
        return Some(SETTLING_POLL_SECONDS);
    }
    // The other site's answer can come after both votes have closed.
    if remote::delivery(&req.chain, group, proposal) == Some(Delivery::Sent)
        || held_team(req, group, proposal).is_some()
    {
        return Some(JOINT_POLL_SECONDS);
    }
    let original = req.model.original(group, proposal);
    let until = original.and_then(|(_, original)| original.until());
    until.or(proposal.until())?;
    Some(if wording::is_joint(proposal) {
        JOINT_POLL_SECONDS
    } else {
        POLL_SECONDS
    })
}

/// For a veto or a ratification, returns the team whose decision is still under review.
fn held_team<'r>(req: &'r RequestContext, group: &Group, vote: &Proposal) -> Option<&'r Group> {
    let (team, decision) = subject_of(req, group, vote)?;
    matches!(decision.view.status, Status::Referred { .. }).then_some(team)
}

/// Whether the member has just voted, and the result has yet to be passed on or carried out. The site can have read
/// one group's part of a transaction before another's.
fn is_settling(req: &RequestContext, group: &Group, proposal: &Proposal) -> bool {
    let own_votes = own_votes(req, group, proposal);
    let mut ballots = (own_votes.iter()).filter_map(|(own, vote, seat)| own.ballot(vote, *seat));
    if !ballots.any(|ballot| req.now() < SETTLING_TIME.after(ballot.at)) {
        return false;
    }
    if status::has_vetoed(proposal) {
        return held_team(req, group, proposal).is_some_and(|team| team.remote().is_none());
    }
    let Some((home, decision)) = req.model.original(group, proposal) else {
        return false;
    };
    let is_due = |group: &Group, vote: &Proposal| {
        let view = &vote.view;
        let has_work = match view.status {
            _ if vote.mirrors().is_some() => {
                decision.is_undecided() && is_awaited(req, group, vote)
            }
            Status::Open => true,
            Status::Passed => !vote.content.actions.is_empty(),
            _ => false,
        };
        has_work && group.remote().is_none() && view.at(req.model.now).stand.ripe
    };
    is_due(home, decision) || own_votes.iter().any(|(own, vote, _)| is_due(own, vote))
}

/// Whether a joint group on this site doesn't show a group's vote yet.
fn is_awaited(req: &RequestContext, group: &Group, vote: &Proposal) -> bool {
    let is_shown = || {
        let (parent, id) = vote.mirrors()?;
        let parent = req.model.group(parent)?;
        let joint = parent.proposal(id).filter(|_| parent.remote().is_none())?;
        let ask = joint.asks.iter().find(|ask| ask.group == group.address())?;
        Some(!joint.waits_for(ask.seat))
    };
    match &vote.view.roll_up {
        None => true,
        Some(cast) => cast.verdict == Verdict::Counted && is_shown() == Some(false),
    }
}
