//! The buttons that amend or withdraw a proposal, withdraw an objection, or cancel a decision.

use folkmoot_api::action::Action;
use folkmoot_api::limits::MAX_VERSIONS;
use folkmoot_api::msg::Origin;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;
use folkmoot_services::membership::all_memberships;
use folkmoot_services::{blocks, proposal_content};

use crate::describe::status;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::Text;

/// Returns the buttons for the proposer and for members who have objected.
pub(super) fn buttons(req: &RequestContext, group: &Group, proposal: &Proposal) -> Vec<Text> {
    let mut joint = Vec::from_iter(joint_button(req, group, proposal));
    joint.extend(block_buttons(req, group, proposal));
    let Some(seat) = req.seat_in(group).map(|own| own.seat) else {
        return joint;
    };
    let view = &proposal.view;
    let id = view.proposal.to_string();
    let is_own = view.origin == Origin::Own { seat };
    let can_amend = matches!(view.status, Status::Resolving { .. })
        && view.version < MAX_VERSIONS
        && proposal.amends().is_none()
        && proposal.content.veto().is_none();
    let mut buttons = Vec::new();
    if is_own && can_amend {
        let form = paths::below(group.address(), &format!("propose?amends={id}"));
        buttons.push(req.link("propose-amend", form));
    }
    if is_own && status::can_be_withdrawn(proposal) {
        buttons.push(req.action_link(group, "withdraw", &[("proposal", &id)]));
    }
    buttons.extend(joint);
    if proposal.is_undecided() && proposal.has_objection_of(seat) {
        buttons.push(req.action_link(group, "resolve", &[("proposal", &id)]));
    }
    buttons.retain(|button| !button.text.is_empty());
    buttons
}

/// Returns a button for each of the visitor's groups that blocks this proposal, or did so by this vote.
fn block_buttons(req: &RequestContext, group: &Group, proposal: &Proposal) -> Vec<Text> {
    let Some(wallet) = req.signed_in() else {
        return Vec::new();
    };
    let is_shown = |home: &Group, vote: &Proposal| {
        home.address() == group.address() && vote.view.proposal == proposal.view.proposal
    };
    let mut buttons = Vec::new();
    for membership in all_memberships(&req.model, wallet) {
        let own = membership.group();
        for block in blocks::standing(req.services(), own) {
            if is_shown(block.joint, block.blocked) || is_shown(own, block.mirror) {
                let path = req.proposal_link(block.joint, block.blocked).href;
                buttons.extend(req.offer(own, blocks::FORM, &[("proposal", &path)]));
            }
        }
    }
    buttons
}

/// Returns the button for a joint proposal's page, or for the page of a group's vote on it.
fn joint_button(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<Text> {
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
    if !proposal.is_undecided() || !req.belongs_to(home) {
        return None;
    }
    let path = paths::proposal(joint.address(), proposal.view.proposal);
    let fields = [("proposal", path.as_str())];
    let representatives = &home.state.about.representatives;
    let is_representative = req
        .seat_in(home)
        .is_some_and(|own| representatives.contains(&own.seat));
    if !is_representative || is_from_decision(home, joint, proposal) {
        return req.offer(home, "withdraw-upstream", &fields);
    }
    let link = req.action_link(home, "withdraw-joint", &fields);
    Some(link).filter(|link| !link.text.is_empty())
}

/// Links to the form that cancels a decision which has passed, but hasn't taken effect.
pub(super) fn rescission(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<Text> {
    let id = proposal.view.proposal;
    let is_pending = group
        .approved()
        .any(|approved| approved.view.proposal == id);
    // A decision that waits for an appeal has a button for that.
    let is_appealable = proposal.applied_rule().is_some_and(|rule| rule.waits);
    if !is_pending || is_appealable || proposal.receipt.is_none() || proposal.mirrors().is_some() {
        return None;
    }
    req.offer(group, "rescind", &[("proposal", &id.to_string())])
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
            if group == joint.address() && proposal_content::opened_from(opened, proposal))
        })
}
