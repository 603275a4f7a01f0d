//! The button with which a representative withdraws their group's joint proposal.

use folkmoot_api::action::Action;
use folkmoot_api::msg::Origin;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;

use crate::paths;
use crate::request::RequestContext;
use crate::ui::Text;

/// Returns the button for a joint proposal's page, or for the page of a group's vote on it.
pub(super) fn button(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<Text> {
    let (joint, proposal) = req.model.original(group, proposal)?;
    let Origin::Own { seat } = proposal.view.origin else {
        return None;
    };
    let partner = joint
        .state
        .seats
        .get(seat)
        .filter(|seat| seat.left_at.is_none())?;
    let home = folkmoot_services::membership::group_in_seat(&req.model, partner)?;
    let own = req.seat_in(home)?;
    if !proposal.is_undecided() || !home.state.about.representatives.contains(&own.seat) {
        return None;
    }
    let path = paths::proposal(joint.address(), proposal.view.proposal);
    let fields = [("proposal", path.as_str())];
    let link = match is_from_decision(home, joint, proposal) {
        true => req.propose_link(home, "withdraw-upstream", &fields),
        false => req.action_link(home, "withdraw-joint", &fields),
    };
    Some(link).filter(|link| !link.text.is_empty())
}

/// Whether the group voted to make this proposal, so that only another vote can withdraw it.
fn is_from_decision(home: &Group, joint: &Group, proposal: &Proposal) -> bool {
    let Some(opened) = joint.on_chain().proposal(proposal.view.proposal) else {
        return false;
    };
    let decisions = home.on_chain().proposals();
    let executed = decisions.filter(|decision| decision.view.status == Status::Executed);
    executed
        .flat_map(|decision| &decision.content.actions)
        .any(|action| {
            matches!(action, Action::ProposeUpstream { group, proposal }
            if group == joint.address() && proposal.title == opened.view.title)
        })
}
