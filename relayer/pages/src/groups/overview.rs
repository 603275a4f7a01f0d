//! A group's first page, the Activity tab.

use askama::Template;
use cosmwasm_std::Coin;
use folkmoot_journal::Group;
use folkmoot_services::founding::{Checklist, checklist};
use folkmoot_services::membership::has_closed;
use folkmoot_services::permissions::Operation;
use folkmoot_services::remote;
use folkmoot_words::say;

use super::activity::Activity;
use crate::commons::start::Invitation;
use crate::describe::other_sites;
use crate::describe::status::is_open;
use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::ui::{EmptyState, Icon, Link, Page, Pager, ProposalCard, Text};
use crate::ventures::linked_groups::MapNode;
use crate::{committees, meetings, paths, proposals, ventures};

#[derive(Template)]
#[template(path = "screens/group.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    /// Set for a group on another site.
    whereabouts: Option<String>,
    checklist: Checklist,
    activity: Activity,
    plans: Vec<ProposalCard>,
    pager: Pager,
    nothing_open: EmptyState,
    /// The links to the complete lists.
    lists: Vec<Text>,
    map: Option<MapNode>,
    next_meeting: Option<Text>,
    tiles: Vec<Tile>,
    committee_budget: Option<String>,
    oversight: Option<Link>,
    sharing: Option<Invitation>,
}

/// A headline figure, which links to its page.
struct Tile {
    title: Link,
    figure: String,
    note: String,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "activity");
    let plans = ventures::overview::open_plans(req, group).await?;
    add_notices(&mut page, group).await;
    let open: Vec<_> = group
        .unfinished()
        .rev()
        .filter(|one| is_open(req, group, one))
        .collect();
    proposals::list::export(&mut page, "open", group, open.iter().copied());
    let (open, pager) = page.paginate("open", open);
    let activity = Activity::of(req, group, &open).await?;
    let next_meeting = if activity.reads_discussions {
        meetings::list::next(req, group).await?
    } else {
        None
    };
    let checklist = if req.services().may(group, Operation::ReadInvitations) {
        checklist(req.services(), group).await?
    } else {
        Checklist::default()
    };
    let tiles = Box::pin(tiles(req, group)).await?;
    page.screen(&Screen {
        req,
        checklist,
        whereabouts: other_sites::whereabouts(req, group),
        lists: lists(req, group, activity.has_polls),
        activity,
        plans,
        pager,
        nothing_open: EmptyState {
            icon: Icon::Vote,
            text: req.t("no-open-proposals"),
            action: None,
        },
        map: MapNode::of(req, group),
        next_meeting,
        tiles,
        committee_budget: committees::section::own_budget(req, group),
        oversight: oversight(req, group),
        sharing: Invitation::of(req, group).filter(|sharing| sharing.has_started),
    });
    page.finish()
}

fn lists(req: &RequestContext, group: &Group, has_polls: bool) -> Vec<Text> {
    let pages = [
        ("proposals", true),
        ("talk", req.belongs_to(group)),
        ("polls", has_polls),
    ];
    let mut links = Vec::new();
    for (page, is_listed) in pages {
        if is_listed && remote::has_page(&req.chain, group, page) {
            let href = paths::below(group.address(), page);
            links.push(Text::link(req.words.term("activity-all", page), href));
        }
    }
    links
}

fn oversight(req: &RequestContext, group: &Group) -> Option<Link> {
    let about = &group.state.about;
    let is_used = !about.houses.is_empty() || !about.reviewed.is_empty();
    (is_used && remote::has_page(&req.chain, group, "house"))
        .then(|| req.nav_link("page-house", paths::below(group.address(), "house")))
}

async fn add_notices(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    if !req.query_param("joined").is_empty() && req.seat_in(group).is_some() {
        let name = req.words.foreign(group.name());
        page.success(say!(req.words, "joined-group", group = name));
    }
    proposals::list::unreadable(page, group);
    if has_closed(group) {
        let name = req.group_label(group);
        page.warning(say!(req.words, "joint-group-ended", group = name));
    }
    proposals::outages::on_overview(page);
    other_sites::add_notices(page, group);
    if group.remote().is_none() {
        crate::propose::offer_updates(page, group).await;
    }
}

async fn tiles(req: &RequestContext, group: &Group) -> Result<Vec<Tile>, Refusal> {
    let words = &req.words;
    let mut funds = Vec::new();
    for sum in crate::money::treasury::sums(group) {
        let available = crate::money::treasury::available(req, group, &sum).await?;
        funds.push(words.money(&available));
    }
    if funds.is_empty() {
        funds.push(words.money(&Coin::new(0_u128, req.usual_denom(group))));
    }
    let funds = words.list(funds);
    let tile = |key, page, figure, note| Tile {
        title: req.nav_link(key, paths::below(group.address(), page)),
        figure,
        note,
    };
    let voting = group.state.about.group.electorate.seats;
    let (members, voting) = (
        req.member_count(group),
        say!(words, "count-voting", count = voting),
    );
    let tiles = [
        tile("page-seats", "seats", members.to_string(), voting),
        tile("available", "treasury", funds, funds_note(req, group)),
    ];
    let has_page = |tile: &Tile| {
        let section = tile.title.href.rsplit('/').next();
        remote::has_page(&req.chain, group, section.unwrap_or_default())
    };
    Ok(tiles.into_iter().filter(has_page).collect())
}

/// Explains why less is available than the common fund holds.
fn funds_note(req: &RequestContext, group: &Group) -> String {
    let promised: Vec<_> = crate::money::treasury::sums(group)
        .iter()
        .map(|sum| folkmoot_services::books::waiting(group, &sum.common_fund.denom))
        .filter(|coin| !coin.amount.is_zero())
        .map(|coin| req.words.money(&coin))
        .collect();
    if promised.is_empty() {
        req.t("in-common-fund")
    } else {
        say!(
            req.words,
            "after-promised",
            amount = req.words.list(promised)
        )
    }
}
