//! A group's five tabs, and the pages that belong under each.

use folkmoot_journal::Group;
use folkmoot_services::remote::has_page;

use super::components::Link;
use crate::paths;
use crate::request::RequestContext;

/// Each tab's label, its path below the group, and the other pages under it.
#[rustfmt::skip]
const TABS: [(&str, &str, &[&str]); 5] = [
    ("page-activity", "", &["proposals", "talk", "threads", "polls", "house"]),
    ("page-meetings", "meetings", &["meeting-demands"]),
    ("page-treasury", "treasury", &[
        "books", "funding", "own-money", "payments", "bank-account", "bank-details", "dues", "statement", "report",
        "opening",
    ]),
    ("page-people", "seats", &["invitations", "roles", "board", "elections", "delegations", "backup", "my-name", "officers", "joining-dates", "people", "member-list", "federation"]),
    ("page-about", "about", &["charter", "documents", "storage", "privacy", "former-names", "logo", "health", "move", "sharing", "rename"]),
];

/// Returns the tabs that the visitor can open, each with whether the current page belongs under it.
pub(super) fn of(req: &RequestContext, group: &Group) -> Vec<(Link, bool)> {
    let current = req.section();
    let mut tabs = Vec::new();
    for (label, page, others) in TABS {
        if !has_page(&req.chain, group, page) || (page == "meetings" && !req.belongs_to(group)) {
            continue;
        }
        let href = match page {
            "" => paths::group(group.address()),
            page => paths::below(group.address(), page),
        };
        let is_current = current == page || others.contains(&current);
        tabs.push((req.nav_link(label, href), is_current));
    }
    tabs
}
