//! Describes a holder's term, and offers the ways to fill a role.

use folkmoot_api::charter::Filling;
use folkmoot_api::msg::{RoleHolder, RoleView};
use folkmoot_journal::Group;
use folkmoot_services::terms;
use folkmoot_words::say;

use crate::elections::setup::can_elect;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Chip, Text, Tone};

pub(super) fn describe(req: &RequestContext, holder: &RoleHolder) -> String {
    let (key, at) = match holder.until {
        Some(until) if until <= req.now() => ("term-stays-on", until),
        Some(until) => ("roles-until", until),
        None => ("roles-since", holder.since),
    };
    say!(req.words, key, day = req.words.day(at, req.now()))
}

pub(super) fn chip(req: &RequestContext, role: &RoleView, holder: &RoleHolder) -> Option<Chip> {
    let due_from = terms::due_from(role, holder)?;
    let key = if holder.until? <= req.now() {
        "term-chip-overdue"
    } else {
        "term-chip-due"
    };
    (due_from <= req.now()).then(|| Chip::new(req.t(key), Tone::Warn))
}

/// Links to the proposal that would fill the role, and to the forms that make one.
pub(super) fn offers(req: &RequestContext, group: &Group, view: &RoleView) -> Vec<Text> {
    let name = view.role.name.as_str();
    let role = [("role", name)];
    let mut links = Vec::new();
    if let Some(proposal) = terms::pending_choice(group, name) {
        let path = paths::proposal(group.address(), proposal.view.proposal);
        links.push(req.link("see-open-proposal", path));
    }
    let is_due = (view.holders.iter()).any(|holder| chip(req, view, holder).is_some());
    if view.role.filling == Filling::Decision && view.vacancies > 0 {
        let form = req.propose_link(group, "appoint", &role);
        links.push(req.link("roles-fill", form.href));
    } else if is_due || group.is_reserved(name, req.now()) {
        links.extend(req.offer(group, "appoint", &role));
    }
    if can_elect(group) {
        links.push(req.propose_link(group, "election", &role));
    } else if is_due && req.offer(group, "election", &role).is_some() {
        links.extend(req.page_link(group, "elections"));
    }
    links
}
