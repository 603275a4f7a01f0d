//! Searches the decisions and discussions of the visitor's groups.

use askama::Template;
use folkmoot_services::groups::state;
use folkmoot_services::membership::Membership;

use crate::describe::cards;
use crate::discussion::{mentions, polls};
use crate::proposals;
use crate::query::Query;
use crate::request::{Reply, RequestContext};
use crate::ui::{EmptyState, Icon, Page, Pager, ProposalCard};

#[derive(Template)]
#[template(path = "screens/search.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    /// The ID, heading, one page of results and pager of each kind of result.
    sections: Vec<(&'static str, String, Vec<ProposalCard>, Pager)>,
    empty: EmptyState,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "search");
    let sought = Query::new(req.query_param("search"));
    let (mut decisions, mut comments, mut polls) = (Vec::new(), Vec::new(), Vec::new());
    let groups: Vec<_> = req.memberships().iter().map(Membership::group).collect();
    for group in groups.iter().filter(|_| !sought.is_empty()) {
        let found = group
            .latest_opened()
            .filter(|one| proposals::list::matches(req, group, one, &sought))
            .take(page.rows_needed("decisions"));
        // A joint decision is found as the vote of the visitor's own group.
        if req.seat_in(group).is_some() {
            decisions.extend(found.map(|one| (*group, one)));
        }
        if req.signed_in().is_some() {
            comments.extend(mentions::matching(req, group, &sought).await?);
            polls.extend(polls::matching(req, group, &sought).await?);
        }
    }
    decisions.sort_by_key(|(_, one)| std::cmp::Reverse(one.view.opened_at));
    let (decisions, decision_pages) = page.paginate_lazily("decisions", decisions);
    state::load(req.services(), &decisions).await?;
    let decisions = decisions
        .into_iter()
        .map(|(group, one)| cards::proposal_with_group(req, group, one));
    let (comments, comment_pages) = page.paginate("comments", comments);
    let comments = comments.iter().map(|one| one.card(req)).collect();
    let (polls, poll_pages) = page.paginate("polls", polls);
    let mut sections = vec![
        (
            "decisions",
            req.t("page-proposals"),
            decisions.collect::<Vec<_>>(),
            decision_pages,
        ),
        ("polls", req.t("page-polls"), polls, poll_pages),
        ("comments", req.t("comments"), comments, comment_pages),
    ];
    sections.retain(|(_, _, found, _)| !found.is_empty());
    let (text, action) = if groups.is_empty() {
        (
            "search-needs-group",
            Some(req.nav_link("page-groups", "/groups")),
        )
    } else if sought.is_empty() {
        ("search-prompt", None)
    } else {
        ("search-nothing", None)
    };
    crate::signing::ask_if_groups_are_hidden(&mut page);
    page.screen(&Screen {
        req,
        sections,
        empty: EmptyState {
            icon: Icon::Search,
            text: req.t(text),
            action,
        },
    });
    page.finish()
}
