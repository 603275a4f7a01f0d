//! The threads that a team shares with its oversight groups: each decision that they review, and joint meetings.

use folkmoot_journal::{Group, Model};

use crate::base::membership::Membership;
use crate::base::posts::anchors;
use crate::links::overseers::{overseers, reviewers};

/// The thread that holds the meetings to which a team's oversight groups are invited.
pub const SHARED_MEETINGS: &str = "shared-meetings";

/// Returns the oversight groups whose members take part in one of a team's threads.
pub fn sharing_groups<'m>(model: &'m Model, team: &Group, thread: &str) -> Vec<&'m Group> {
    let mut groups = overseers(model, team);
    if thread != SHARED_MEETINGS {
        let addresses = reviewers_in(team, thread);
        groups.retain(|group| addresses.contains(&group.address()));
    }
    groups
}

fn reviewers_in<'g>(team: &'g Group, thread: &str) -> Vec<&'g str> {
    let proposal = anchors::proposal_of(thread).and_then(|id| team.proposal(id));
    proposal.map_or_else(Vec::new, |proposal| reviewers(team, proposal))
}

/// Whether a post that is written in a thread now is for an oversight group too.
pub(super) fn is_shared(team: &Group, thread: &str) -> bool {
    thread == SHARED_MEETINGS || !reviewers_in(team, thread).is_empty()
}

/// Returns how a wallet takes part in a team's thread as a member of an oversight group.
pub(crate) fn as_overseer<'m>(
    model: &'m Model,
    wallet: &str,
    team: &Group,
    thread: &str,
) -> Option<Membership<'m>> {
    let team = model.group(team.address())?;
    let mut groups = sharing_groups(model, team, thread).into_iter();
    groups.find_map(|home| {
        Some(Membership {
            home,
            seat: home.state.seats.of(wallet)?,
            path: vec![team],
        })
    })
}
