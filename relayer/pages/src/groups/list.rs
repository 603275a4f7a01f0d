//! The list of a site's groups.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::describe::status::is_open;
use crate::query::Query;
use crate::request::{Reply, RequestContext};
use crate::ui::{Chip, EmptyState, Icon, Page, Pager, ProposalCard, Text, Tone};

#[derive(Template)]
#[template(path = "screens/groups.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    groups: Vec<ProposalCard>,
    pager: Pager,
    empty: EmptyState,
}

/// Lists the visitor's own groups first.
pub(crate) fn show(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "groups");
    let sought = Query::new(req.query_param("search"));
    let mut groups = by_name(req);
    groups.retain(|group| sought.matches(&[group.name()]));
    groups.sort_by_key(|group| req.seat_in(group).is_none());
    let (groups, pager) = page.paginate("groups", groups);
    export(&mut page);
    crate::signing::ask_if_groups_are_hidden(&mut page);
    page.screen(&Screen {
        req,
        groups: groups.into_iter().map(|group| card(req, group)).collect(),
        pager,
        empty: EmptyState {
            icon: Icon::Members,
            text: req.t("no-groups"),
            action: None,
        },
    });
    page.finish()
}

pub(crate) fn by_name(req: &RequestContext) -> Vec<&Group> {
    let mut groups: Vec<_> = req
        .model
        .groups
        .keys()
        .filter_map(|address| req.model.group(address))
        .collect();
    groups.retain(|group| group.remote().is_none() || req.belongs_to(group));
    groups.sort_by_key(|group| group.name());
    groups
}

pub(crate) fn card(req: &RequestContext, group: &Group) -> ProposalCard {
    let words = &req.words;
    ProposalCard {
        avatar: Some(req.group_avatar(group)),
        title: req.group_link(group.address()).into(),
        details: vec![
            req.size_of(group),
            say!(words, "count-open", count = open_proposals(req, group)),
        ],
        bar: None,
        chip: (req.seat_in(group)).map(|_| Chip::new(req.t("your-group"), Tone::Good)),
        action: None,
    }
}

pub(crate) fn export(page: &mut Page<'_>) {
    let req = page.req;
    let columns = ["group", "members", "open"];
    page.export("groups", columns, by_name(req), |group| {
        [
            req.group_link(group.address()),
            Text::of(group.state.about.group.core_seats),
            Text::of(open_proposals(req, group)),
        ]
    });
}

fn open_proposals(req: &RequestContext, group: &Group) -> usize {
    let proposals = group.unfinished();
    proposals.filter(|one| is_open(req, group, one)).count()
}
