//! The tabs with which a member switches between the discussions of one joint decision.

use folkmoot_journal::{Group, Proposal};
use folkmoot_services::discussion::{anchors, author_in, read_thread};
use folkmoot_services::membership::{has_closed, has_partners};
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
        let posts = read_thread(req.services(), level, &anchors::thread_of(id)).await?;
        let count = posts.iter().filter(|post| !post.text.is_empty()).count();
        let label = match vote.mirrors().is_none() && (has_partners(level) || has_closed(level)) {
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
    let mut levels = Vec::from_iter(req.model.original(group, proposal));
    levels.retain(|(joint, original)| {
        original.view.group_electorate.seats > 0 && author_in(req.services(), joint).is_ok()
    });
    let own = req.memberships();
    let mut next = 0;
    while let Some(&(joint, vote)) = levels.get(next) {
        for membership in &own {
            let partner = membership.group();
            let mirror = partner.mirror_of(joint.address(), vote.view.proposal);
            levels.extend(mirror.map(|mirror| (partner, mirror)));
        }
        next += 1;
    }
    levels
}
