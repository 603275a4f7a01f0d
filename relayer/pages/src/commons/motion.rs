//! The section of a proposal's page with the commons terms that it adopts or pays. The chain stores only their hash.

use askama::Template;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;

use super::account;
use super::context::{PageContext, path};
use super::detail::facts;
use crate::request::RequestContext;
use crate::ui::{Facts, Page, Text};

#[derive(Template)]
#[template(path = "screens/proposal_terms.html")]
pub(crate) struct Terms {
    heading: String,
    /// Empty unless the visitor may read the terms, and the proposal matches them.
    facts: Facts,
    /// Set if the proposal isn't the one that the agreement is waiting for.
    warning: Option<String>,
    link: Text,
}

impl askama::filters::HtmlSafe for Terms {}

impl Terms {
    /// Returns `None` if the proposal cites no agreement.
    pub(crate) async fn of(
        req: &RequestContext,
        group: &Group,
        proposal: &Proposal,
    ) -> Option<Self> {
        let (hub, (_, content)) = req
            .site
            .hub
            .as_deref()
            .zip(req.model.content(group, proposal))?;
        let (id, hash) = folkmoot_hub::cited(content)?;
        let mut terms = Self {
            heading: req.t("commons-what-it-is-about"),
            facts: Facts::default(),
            warning: None,
            link: req.link("commons-read-first", path(id)),
        };
        let caller = account::caller(req, hub).await.ok().flatten();
        let found = caller.and_then(|caller| Some((hub.aggregate(&caller, id).ok()?, caller)));
        let Some((one, caller)) = found else {
            return Some(terms);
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
        let was_decided = proposal.view.status != Status::Open
            && head.proofs.iter().any(|one| one.sha256 == hash);
        if is_awaited || was_decided {
            let ctx = PageContext {
                req,
                hub,
                caller,
                page: Page::new(req, String::new()),
                command: None,
            };
            terms.facts = req.facts(facts(&ctx, &one));
        }
        if !is_awaited && proposal.view.status == Status::Open {
            terms.warning = Some(req.t("commons-not-awaited"));
        }
        terms.link = req.aggregate_link(id);
        Some(terms)
    }
}
