//! The tabs with which a member switches between the discussions of one joint or reviewed decision.

use std::borrow::Cow;

use folkmoot_journal::{Group, Proposal};
use folkmoot_services::discussion::{Post, anchors, participant_in, read_thread, sharing_groups};
use folkmoot_services::groups::wording::is_partners_vote;
use folkmoot_services::membership::{has_closed, has_partners};
use folkmoot_services::oversight::reviewers;
use folkmoot_services::permissions::Operation;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::Link;

/// The query parameter that keeps a page on its own discussion.
const OWN: &str = "own";

/// Returns the discussion that a proposal's page opens on. While a partner's own is empty, that is the widest one with a
/// comment. A posted form always goes to the discussion of the page that it is sent to.
pub(super) async fn opening<'a>(
    req: &'a RequestContext,
    group: &'a Group,
    proposal: &'a Proposal,
) -> Result<(&'a Group, &'a Proposal), Refusal> {
    let own = (group, proposal);
    let is_plain_visit = req.posted.is_empty()
        && req.query_param(OWN).is_empty()
        && req.uri.path() == paths::proposal(group.address(), proposal.view.proposal);
    if !is_plain_visit || !is_partners_vote(proposal) {
        return Ok(own);
    }
    let mut levels = levels(req, group, proposal);
    let Some(place) = levels
        .iter()
        .position(|(level, _)| level.address() == group.address())
    else {
        return Ok(own);
    };
    levels.truncate(place);
    levels.insert(0, own);
    for (level, vote) in levels {
        let thread = anchors::thread_of(vote.view.proposal);
        if !read_thread(req.services(), level, &thread)
            .await?
            .is_empty()
        {
            return Ok((level, vote));
        }
    }
    Ok(own)
}

/// Returns a link for each level at which the visitor can discuss a decision, widest first, and whether it is the
/// current page's. Returns nothing if there is only one level. `shown` has the posts of the current page.
pub(super) async fn tabs(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    shown: &[Post],
) -> Result<Vec<(Link, bool)>, Refusal> {
    let levels = levels(req, group, proposal);
    let mut tabs = Vec::new();
    if levels.len() < 2 {
        return Ok(tabs);
    }
    for (level, vote) in levels {
        let id = vote.view.proposal;
        let thread = anchors::thread_of(id);
        let is_shown = level.address() == group.address() && id == proposal.view.proposal;
        let posts = if is_shown {
            Cow::Borrowed(shown)
        } else {
            Cow::Owned(read_thread(req.services(), level, &thread).await?)
        };
        let is_reviewed = !sharing_groups(&req.chain, level, &thread).is_empty();
        let count = posts.iter().filter(|post| !post.text.is_empty()).count();
        let label = if is_reviewed {
            say!(req.words, "audience-oversight", count = count)
        } else if vote.mirrors().is_none() && (has_partners(level) || has_closed(level)) {
            say!(req.words, "audience-all", count = count)
        } else {
            say!(
                req.words,
                "audience-only",
                group = req.words.foreign(level.name()),
                count = count
            )
        };
        let path = paths::proposal(level.address(), id);
        let href = if posts.is_empty() && is_partners_vote(vote) {
            format!("{path}?{OWN}=1#posts")
        } else {
            format!("{path}#posts")
        };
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
    let mut levels: Vec<_> = vetoed
        .or_else(|| req.model.original(group, proposal))
        .into_iter()
        .collect();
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
