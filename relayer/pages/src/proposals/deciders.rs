//! The part of a proposal's screen that names its special rule and its voters, and offers an appeal.

use askama::Template;
use folkmoot_api::special_rules::AppliedRule;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Outcome, Status};
use folkmoot_services::deciding::{appeals, offices};
use folkmoot_words::say;

use crate::describe::deciders;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::Buttons;

#[derive(Template)]
#[template(path = "components/deciders.html")]
pub(super) struct Deciders {
    who: String,
    /// Says what keeps the decision from taking effect.
    state: Option<String>,
    links: Buttons,
}

impl askama::filters::HtmlSafe for Deciders {}

impl Deciders {
    pub(super) fn of(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<Self> {
        let applied = proposal.applied_rule()?;
        let mut links = Vec::new();
        let own = req.seat_in(group);
        if own.is_some_and(|own| appeals::may_appeal(proposal, own)) {
            let number = proposal.view.proposal.to_string();
            let form = req.offer(group, "appeal", &[("proposal", &number)]);
            links.extend(form.map(|form| req.link("appeal-button", form.href)));
        }
        for (key, other) in [
            ("appeal-see", applied.appeal),
            ("appeal-see-decision", applied.appeal_of),
        ] {
            links.extend(other.map(|id| req.link(key, paths::proposal(group.address(), id))));
        }
        let mut holders = Vec::new();
        if applied.office.is_some() {
            holders.extend(proposal.electorate.iter());
            links.extend(req.page_link(group, "board"));
        }
        Some(Self {
            who: deciders::sentence(req, group, applied, &holders),
            state: state(req, group, proposal, applied),
            links: Buttons::new(links),
        })
    }
}

fn state(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    applied: &AppliedRule,
) -> Option<String> {
    if let Some(until) = appeals::open_until(proposal) {
        let at = req.words.full_moment(until);
        return Some(say!(req.words, "appeal-until", at = at));
    }
    let key = match applied.appeal.and_then(|id| group.proposal(id)) {
        Some(appeal) if appeal.view.outcome == Outcome::Passed => "appeal-won",
        _ if offices::is_outdated(proposal) => "board-outdated",
        Some(appeal) if appeal.is_undecided() => "appeal-holds",
        Some(_) => "appeal-lost",
        None if applied.waits && proposal.view.status == Status::Open => "appeal-follows",
        None => return None,
    };
    Some(req.t(key))
}
