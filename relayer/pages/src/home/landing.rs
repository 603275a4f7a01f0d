//! The home page for a visitor who hasn't signed in.

use askama::Template;

use crate::groups;
use crate::request::{Reply, RequestContext};
use crate::ui::{Icon, Page, ProposalCard};

/// The most groups that are listed. A link leads to the rest.
const MAX_GROUPS: usize = 12;

#[derive(Template)]
#[template(path = "screens/landing.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    is_demo: bool,
    groups: Vec<ProposalCard>,
    has_more_groups: bool,
}

pub(crate) fn show(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "landing");
    crate::ui::announce_move(&mut page);
    let all = groups::list::by_name(req);
    let listed = all.iter().take(MAX_GROUPS);
    groups::list::export(&mut page);
    page.screen(&Screen {
        req,
        is_demo: req.site.demo.is_some(),
        groups: listed.map(|group| groups::list::card(req, group)).collect(),
        has_more_groups: all.len() > MAX_GROUPS,
    });
    page.finish()
}
