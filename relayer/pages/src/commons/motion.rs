//! The section of a proposal's page with the commons terms that it adopts or pays. The chain stores only their hash.

use askama::Template;
use folkmoot_commons::Caller;
use folkmoot_hub::{Hub, SettledCost};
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
    pub(crate) const fn has_warning(&self) -> bool {
        self.warning.is_some()
    }

    /// Returns `None` if the proposal cites no agreement.
    pub(crate) async fn of(
        req: &RequestContext,
        group: &Group,
        proposal: &Proposal,
    ) -> Option<Self> {
        let (hub, (_, content)) = req.site.commons().zip(req.model.content(group, proposal))?;
        let costs = SettledCost::all_in(content);
        if !costs.is_empty() {
            let caller = account::caller(req, hub).await.ok().flatten();
            return Some(Self::of_settlement(
                req,
                caller.map(|caller| (hub, caller)),
                group,
                proposal,
                &costs,
            ));
        }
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

    /// Lists the costs that a proposal pays together, and warns unless each of them is owed.
    fn of_settlement(
        req: &RequestContext,
        reader: Option<(&Hub, Caller)>,
        group: &Group,
        proposal: &Proposal,
        costs: &[SettledCost],
    ) -> Self {
        let mut terms = Self {
            heading: req.t("commons-what-it-is-about"),
            facts: Facts::default(),
            warning: None,
            link: req.link("page-costs", path("costs")),
        };
        let Some((hub, caller)) = reader else {
            return terms;
        };
        let payer = hub.cooperative_of(group.address());
        let mut rows = Vec::new();
        for cost in costs {
            let Ok(one) = hub.aggregate(&caller, cost.id) else {
                continue;
            };
            let awaited = one.head.motion.as_deref().zip(payer);
            let is_owed = awaited
                .is_some_and(|(motion, payer)| hub.fulfils(motion, payer, &proposal.content));
            if !is_owed && proposal.view.status == Status::Open {
                terms.warning = Some(req.t("commons-not-awaited"));
            }
            let amount = req.money(
                req.currency_of(one.head.home)
                    .map(|currency| currency.cents(cost.cents)),
            );
            let (when, _) = req.time_and_amount(&one);
            rows.push((
                "what",
                req.head_link(&one.head)
                    .noted(format!("{} · {}", when.text, amount.text)),
            ));
        }
        if rows.len() < costs.len()
            && caller.cooperative() == payer
            && proposal.view.status == Status::Open
        {
            terms.warning = Some(req.t("commons-not-awaited"));
        }
        terms.facts = req.facts(rows);
        terms
    }
}
