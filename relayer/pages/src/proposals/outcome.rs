//! The lines that lead the page of a proposal whose vote is over.

use folkmoot_journal::{Group, Proposal};
use folkmoot_services::groups::state::{self, Sources};
use folkmoot_words::say;

use crate::describe::status;
use crate::request::RequestContext;
use crate::ui::{Chip, Tone};

/// Returns the state of the joint decision that a proposal is part of, and then its own.
pub(super) fn banners(req: &RequestContext, group: &Group, proposal: &Proposal) -> Vec<Chip> {
    let model = req.model_with_original(group, proposal);
    let original = proposal.mirrors().and(model.original(group, proposal));
    let joint = original.and_then(|(home, original)| banner(req, home, original, true));
    let own = banner(req, group, proposal, proposal.mirrors().is_some());
    let progress = Sources::of(req.services()).joint_progress(group, proposal);
    let waiting = progress
        .filter(|_| joint.is_none())
        .map(|text| Chip::new(text, Tone::Warn));
    joint.into_iter().chain(own).chain(waiting).collect()
}

/// Returns `None` while the proposal is undecided.
fn banner(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    names_group: bool,
) -> Option<Chip> {
    if proposal.is_undecided() {
        return None;
    }
    let words = &req.words;
    let name = words.foreign(group.name());
    let state = state::of(req.services(), group, proposal);
    let text = match status::own_vote(proposal) {
        Some(vote) => say!(words, format!("named-vote-{vote}"), group = name),
        None if !names_group => state.in_full,
        None if status::abstains(proposal) => say!(words, "group-abstains", group = name),
        None => say!(words, "outcome-in", outcome = state.in_full, group = name),
    };
    Some(Chip::new(text, state.tone.into()))
}
