//! The tabs with which a member switches between the discussions of one joint or reviewed decision.

use folkmoot_journal::{Group, Proposal};
use folkmoot_services::discussion::{anchors, participant_in, read_thread, sharing_groups};
use folkmoot_services::membership::{has_closed, has_partners};
use folkmoot_services::oversight::reviewers;
use folkmoot_services::permissions::Operation;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::Link;

/// Returns a link for each level at which the visitor can discuss a decision, widest first, and whether it is the
/// current page's. Returns nothing if there is only one level.
pub(super) async fn tabs(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
) -> Result<Vec<(Link, bool)>, Refusal> {
    let levels = levels(req, group, proposal);
    let mut tabs = Vec::new();
    if levels.len() < 2 {
        return Ok(tabs);
    }
    for (level, vote) in levels {
        let id = vote.view.proposal;
        let thread = anchors::thread_of(id);
        let posts = read_thread(req.services(), level, &thread).await?;
        let is_reviewed = !sharing_groups(&req.chain, level, &thread).is_empty();
        let count = posts.iter().filter(|post| !post.text.is_empty()).count();
        let label = match vote.mirrors().is_none() && (has_partners(level) || has_closed(level)) {
            _ if is_reviewed => say!(req.words, "audience-oversight", count = count),
            true => say!(req.words, "audience-all", count = count),
            false => say!(
                req.words,
                "audience-only",
                group = req.words.foreign(level.name()),
                count = count
            ),
        };
        let href = format!("{}#posts", paths::proposal(level.address(), id));
        tabs.push((Link { label, href }, level.address() == group.address()));
    }
    Ok(tabs)
}

fn levels<'a>(
    req: &'a RequestContext,
    group: &'a Group,
    proposal: &'a Proposal,
) -> Vec<(&'a Group, &'a Proposal)> {
    let vetoed = proposal.content.veto().and_then(|(team, id)| {
        let team = req.model.group(team)?;
        Some((team, team.proposal(id)?))
    });
    let mut levels = Vec::from_iter(vetoed.or_else(|| req.model.original(group, proposal)));
    levels.retain(|(home, original)| {
        let thread = anchors::thread_of(original.view.proposal);
        let has_levels =
            original.view.group_electorate.seats > 0 || !reviewers(home, original).is_empty();
        has_levels
            && participant_in(req.services(), home, &thread, Operation::ReadDiscussion).is_ok()
    });
    let own = req.memberships();
    let mut next = 0;
    while let Some(&(joint, vote)) = levels.get(next) {
        for membership in &own {
            let partner = membership.group();
            let mirror = partner.mirror_of(joint.address(), vote.view.proposal);
            let veto = || partner.vetoes(joint.address(), vote.view.proposal).last();
            levels.extend(mirror.or_else(veto).map(|own_vote| (partner, own_vote)));
        }
        next += 1;
    }
    levels
}
