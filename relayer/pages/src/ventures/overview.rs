//! Lists a group's open plans for ventures and oversight, and links to the pages that start a plan.

use folkmoot_journal::Group;
use folkmoot_services::ventures::{self, Progress};

use super::components;
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Avatar, Link, ProposalCard, Text};

pub(crate) async fn open_plans(
    req: &RequestContext,
    group: &Group,
) -> Result<Vec<ProposalCard>, Refusal> {
    let mut cards = Vec::new();
    if req.signed_in().is_none() {
        return Ok(cards);
    }
    let address = group.address();
    for plan in ventures::current_plans(req.services()).await? {
        let is_related =
            plan.number_of(address).is_some() || plan.venture.as_deref() == Some(address);
        let progress = Progress::of(&plan, &req.chain);
        if is_related && progress.is_open() {
            let link = Link {
                label: ventures::title(&req.words, &req.chain, &plan),
                href: components::path(&plan),
            };
            cards.push(ProposalCard {
                avatar: Some(Avatar::group(&plan.name)),
                details: vec![req.words.term("forming-stage", progress.stage.as_str())],
                ..ProposalCard::new(link)
            });
        }
    }
    Ok(cards)
}

/// Returns a link to a page that starts a plan for the group, if the visitor can start one.
pub(crate) fn plan_link(
    req: &RequestContext,
    group: &Group,
    key: &str,
    path: &str,
) -> Option<Text> {
    req.signed_in()?;
    ventures::check_ready(group).ok()?;
    let own = ventures::own_groups(req.services());
    let is_own = own.iter().any(|own| own.address() == group.address());
    is_own.then(|| req.link(key, paths::with(path, &[("group", group.address())])))
}
