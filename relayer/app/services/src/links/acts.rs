//! Rewrites a member's message for a joint group on another site, which knows groups and proposals by other names.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec};
use folkmoot_journal::{Group, Model, Remote};
use folkmoot_protocol::links::Answer;
use folkmoot_protocol::links::proxy::limits::FIRST_HANDLE;
use folkmoot_rules::ProposalId;

use super::addresses::{replace_in, replace_in_text};

/// Changes nothing in a message that stays on this site, or that has been rewritten already.
pub(crate) fn address_to_partner(chain: &Model, act: &mut ExecuteMsg) {
    match act {
        ExecuteMsg::Propose { proposal: spec }
        | ExecuteMsg::ProposeMotion { proposal: spec, .. }
        | ExecuteMsg::Amend { spec, .. } => {
            rewrite_actions(chain, &mut spec.actions);
        }
        ExecuteMsg::ProposeUpstream { group, proposal } => rewrite_proposal(chain, group, proposal),
        ExecuteMsg::AmendUpstream {
            group,
            proposal,
            spec,
        } => {
            use_handle(chain, group, proposal);
            rewrite_proposal(chain, group, spec);
        }
        ExecuteMsg::WithdrawUpstream { group, proposal } => use_handle(chain, group, proposal),
        ExecuteMsg::JointEntry { path, entry, .. } => {
            let groups: Vec<_> = path.iter().map(|group| remote(chain, group)).collect();
            // Each group on the path passes the entry to the next.
            for (next, sender) in path.iter_mut().skip(1).zip(&groups) {
                if let Some(address) = sender.and_then(|sender| home_address(sender, next)) {
                    *next = address;
                }
            }
            if let Some(Some(joint)) = groups.last() {
                let replace = |address: &str| home_address(joint, address);
                entry.reference = replace_in_text(&entry.reference, &replace);
            }
        }
        _ => {}
    }
}

fn remote<'m>(chain: &'m Model, group: &str) -> Option<&'m Remote> {
    chain.group(group).and_then(Group::remote)
}

/// Returns the address that a group of this site has on a remote group's chain.
fn home_address(remote: &Remote, address: &str) -> Option<String> {
    let mut pairs = remote.addresses.iter();
    let (there, _) = pairs.find(|(_, here)| *here == address)?;
    Some(there.clone())
}

pub(crate) fn rewrite_proposal(chain: &Model, joint: &str, spec: &mut ProposalSpec) {
    rewrite_actions(chain, &mut spec.actions);
    if let Some(joint) = remote(chain, joint)
        && let Some(actions) = replace_in(&spec.actions, &|word: &str| home_address(joint, word))
    {
        spec.actions = actions;
    }
}

fn rewrite_actions(chain: &Model, actions: &mut [Action]) {
    for action in actions {
        match action {
            Action::ProposeUpstream { group, proposal } => rewrite_proposal(chain, group, proposal),
            Action::WithdrawUpstream { group, proposal } => use_handle(chain, group, proposal),
            _ => {}
        }
    }
}

/// Returns each proposal that the local group has opened through a proxy, with its handle, oldest first.
fn handles(chain: &Model, proxy: &str) -> Vec<(ProposalId, ProposalId)> {
    let requests = chain.proxy(proxy).into_iter();
    let requests = requests.flat_map(|proxy| &proxy.requests);
    let opened = requests.filter_map(|request| match (&request.message, &request.answer) {
        (ExecuteMsg::Propose { .. }, Some(Answer::Proposed(opened))) => {
            Some((opened.proposal, ProposalId(FIRST_HANDLE + request.number)))
        }
        _ => None,
    });
    opened.collect()
}

/// A proxy amends and withdraws a proposal only by its handle.
fn use_handle(chain: &Model, proxy: &str, proposal: &mut ProposalId) {
    let mut known = handles(chain, proxy).into_iter();
    if let Some((_, handle)) = known.rfind(|(number, _)| number == proposal) {
        *proposal = handle;
    }
}

/// Returns a joint group's own number for a proposal that an action names by handle.
pub fn proposal_of_handle(chain: &Model, joint: &str, handle: ProposalId) -> Option<ProposalId> {
    let mut known = handles(chain, joint).into_iter();
    let (number, _) = known.find(|(_, other)| *other == handle)?;
    Some(number)
}
