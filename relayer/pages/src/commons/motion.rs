//! The section of a proposal's page with the commons terms that it adopts or pays. The chain stores only their hash.

use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;

use super::account;
use super::context::{PageContext, path};
use super::detail::facts;
use crate::ui::Page;

/// Shows the terms to visitors who may read them, and warns if the proposal isn't the one that the agreement is waiting
/// for.
pub(crate) async fn show(page: &mut Page<'_>, group: &Group, proposal: &Proposal) {
    let req = page.req;
    let content = req.model.content(group, proposal);
    let cited = content.and_then(|(_, content)| Some((content, folkmoot_hub::cited(content)?)));
    let Some((hub, (content, (id, hash)))) = req.site.hub.as_deref().zip(cited) else {
        return;
    };
    page.heading("commons-what-it-is-about");
    let caller = account::caller(req, hub).await.ok().flatten();
    let found = caller.and_then(|caller| Some((hub.aggregate(&caller, id).ok()?, caller)));
    let Some((one, caller)) = found else {
        return page.text(req.link("commons-read-first", path(id)));
    };
    let head = &one.head;
    // Anybody can copy the hash into a proposal that pays somebody else, so check the payments too. The network's own
    // group isn't a cooperative, and pays nothing.
    let own = hub.cooperative_of(group.address());
    let is_awaited = head.motion.as_deref().is_some_and(|motion| {
        let mut deciders = motion.deciders.iter().copied();
        deciders.any(|one| {
            own.map_or(motion.payments.is_empty(), |own| own == one)
                && hub.fulfils(motion, one, content)
        })
    });
    let was_decided =
        proposal.view.status != Status::Open && head.proofs.iter().any(|one| one.sha256 == hash);
    if is_awaited || was_decided {
        let ctx = PageContext {
            req,
            hub,
            caller,
            page: Page::new(req, String::new()),
            command: None,
        };
        page.facts(facts(&ctx, &one));
    }
    if !is_awaited && proposal.view.status == Status::Open {
        page.warning(req.say("commons-not-awaited").text);
    }
    page.text(req.aggregate_link(id));
}
