//! The first screen of the shared resources: a search with its results, and the member's own bookings and requests.

use std::cmp::Reverse;

use askama::Template;
use folkmoot_commons::{
    Access, Aggregate, Found, Kind, Period, Permission, Search, Status, ensure,
};
use folkmoot_hub::Filter;
use folkmoot_words::say;

use super::calendar::LOOKAHEAD;
use super::context::{PageContext, path};
use super::{filter, lists, todo};
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Avatar, Chip, EmptyState, Form, Icon, Link, ProposalCard, Tone};

const PAGE_SIZE: u32 = 24;
/// The most resources in an export. Each page of results takes a separate search.
const MAX_EXPORT: u64 = 5_000;
const MAX_CATEGORIES: usize = 12;
/// The most rows in each list beside the results.
const MAX_TASKS: usize = 5;

#[derive(Template)]
#[template(path = "screens/resources.html")]
struct Screen<'v> {
    req: &'v RequestContext,
    offer: Option<Link>,
    /// The filters in use, which a new search keeps.
    kept: Vec<(&'static str, &'v str)>,
    /// Each category's link, and whether it is chosen.
    categories: Vec<(Link, bool)>,
    filters: Form<'v>,
    shows_filters: bool,
    cards: Vec<Card>,
    empty: Option<EmptyState>,
    next: Option<Link>,
    /// The step that the visitor must take before they can book.
    first_step: Option<(String, Link)>,
    requests: Vec<ProposalCard>,
    /// The number of requests that don't fit.
    more_requests: usize,
    bookings: Vec<ProposalCard>,
    other_pages: Vec<Link>,
    offers_help: bool,
}

struct Card {
    title: Link,
    category: String,
    avatar: Avatar,
    owner: String,
    price: String,
    chips: Vec<Chip>,
}

pub(super) fn show(ctx: &mut PageContext<'_>) -> Result<(), Refusal> {
    ctx.section("commons");
    let req = ctx.req;
    let mut filters = Form::filter(ctx.req);
    let currency = (ctx.caller.cooperative()).and_then(|own| req.currency_of(own));
    let search = filter::read(&mut filters, currency);
    ctx.page.check(&filters);
    let is_readable = !filters.has_errors();
    let mut screen = Screen::new(ctx, filters);
    let filled = if is_readable {
        screen.add_results(ctx, search)
    } else {
        Ok(())
    };
    lists::export_awaited(ctx);
    ctx.page.screen(&screen);
    filled
}

/// Whether a list has something in it. A group's About tab offers the others, so a visitor who has an account but no
/// group here gets them all.
fn is_offered(ctx: &PageContext<'_>, kind: Kind) -> bool {
    let newest = ctx.hub.newest(&ctx.caller, Filter::Kind(kind, None), 1);
    newest.is_ok_and(|found| !found.is_empty()) || ctx.req.seats().is_empty()
}

fn other_pages(ctx: &PageContext<'_>) -> Vec<Link> {
    let req = ctx.req;
    if !ctx.caller.is_among(true, &[]) {
        return Vec::new();
    }
    let pages = [
        ("bookings", true),
        ("costs", true),
        ("aid", is_offered(ctx, Kind::MutualAid)),
        ("exchanges", is_offered(ctx, Kind::Exchange)),
        ("labour", is_offered(ctx, Kind::Labour)),
        ("investments", is_offered(ctx, Kind::Investment)),
        ("disputes", is_offered(ctx, Kind::Dispute)),
        ("network", true),
        ("profile", true),
    ];
    let listed = pages.into_iter().filter(|(_, is_listed)| *is_listed);
    listed
        .map(|(name, _)| req.nav_link(&format!("page-{name}"), path(name)))
        .collect()
}

impl<'v> Screen<'v> {
    fn new(ctx: &PageContext<'v>, filters: Form<'v>) -> Self {
        let req = ctx.req;
        let caller = &ctx.caller;
        let used = filter::FILTERS.map(|name| (name, req.query_param(name)));
        let kept: Vec<_> = (used.into_iter())
            .filter(|(name, value)| *name != "sought" && !value.is_empty())
            .collect();
        let (mut requests, mut bookings): (Vec<_>, Vec<_>) = todo::tasks(req, ctx.hub, caller)
            .into_iter()
            .map(|task| req.notice_card(task))
            .partition(|card| card.action.is_some());
        let more_requests = requests.len().saturating_sub(MAX_TASKS);
        requests.truncate(MAX_TASKS);
        bookings.truncate(MAX_TASKS);
        let step = |text, label, page| Some((req.t(text), req.nav_link(label, path(page))));
        Self {
            req,
            offer: (caller.may(Permission::Offer))
                .then(|| req.nav_link("page-offer", path("offer"))),
            shows_filters: kept.iter().any(|(name, _)| *name != "resource-type"),
            kept,
            categories: Vec::new(),
            filters,
            cards: Vec::new(),
            empty: None,
            next: None,
            first_step: match caller.cooperative() {
                None => step("commons-unregistered", "page-network", "network"),
                Some(_) if caller.may(Permission::TakePart) => None,
                Some(_) => step("share-guest", "commons-enrol", "profile"),
            },
            requests,
            more_requests,
            bookings,
            other_pages: other_pages(ctx),
            offers_help: is_offered(ctx, Kind::MutualAid),
        }
    }

    fn add_results(&mut self, ctx: &mut PageContext<'_>, search: Search) -> Result<(), Refusal> {
        let req = ctx.req;
        if req.segment("id") == "find" {
            filter::check_parameters(req)?;
        }
        let found = found(ctx, search.clone())?;
        export(ctx, &found);
        let shown = found.items.iter().take(PAGE_SIZE as usize);
        let cards = shown.filter_map(|aggregate| Card::new(ctx, aggregate));
        self.cards = cards.collect();
        let next = found.next.map(|next| with(req, "after", &next.to_string()));
        self.next = next.map(|next| req.nav_link("rows-next", next));
        let is_filtered = search.q.is_some() || !self.kept.is_empty();
        self.empty = self.cards.is_empty().then(|| EmptyState {
            icon: Icon::Package,
            text: req.t(if is_filtered {
                "none-resources"
            } else {
                "share-no-resources"
            }),
            action: is_filtered.then(|| req.nav_link("share-clear-search", "/commons")),
        });
        self.categories = categories(ctx, search, found)?;
        Ok(())
    }
}

impl Card {
    fn new(ctx: &PageContext<'_>, aggregate: &Aggregate) -> Option<Self> {
        let req = ctx.req;
        let resource = aggregate.resource()?;
        let owner = req.aggregate_link(aggregate.head.home).text;
        Some(Self {
            title: Link {
                label: req.words.foreign(&aggregate.head.title),
                href: path(aggregate.head.id),
            },
            category: req.words.foreign(&resource.resource_type),
            avatar: Avatar::group(&owner),
            owner,
            price: req.rate(resource).text,
            chips: chips(ctx, aggregate),
        })
    }
}

/// Says when a resource is next free, and whether booking it takes more than a click.
pub(super) fn chips(ctx: &PageContext<'_>, aggregate: &Aggregate) -> Vec<Chip> {
    let req = ctx.req;
    let now = ctx.hub.now().unwrap_or_default();
    if aggregate.head.status != Status::Active {
        return vec![req.status_of(&aggregate.head)];
    }
    let start = now;
    let end = now + LOOKAHEAD;
    let free = (ctx.hub).availability(&ctx.caller, aggregate.head.id, Period { start, end });
    let next = free.ok().map(|free| match free.first() {
        Some(free) if free.start <= now => Chip::new(req.t("share-free-now"), Tone::Good),
        Some(free) => {
            let time = req.time(free.start).text;
            Chip::new(say!(req.words, "share-free-at", time = time), Tone::Info)
        }
        None => Chip::new(req.t("share-not-free"), Tone::Neutral),
    });
    let is_owner = ctx.caller.cooperative() == Some(aggregate.head.home);
    let access = (aggregate.resource().map(|resource| resource.access_model))
        .filter(|access| *access == Access::Internal || (*access != Access::Open && !is_owner))
        .map(|access| Chip::new(req.words.term("access", access.as_str()), Tone::Neutral));
    next.into_iter().chain(access).collect()
}

/// Returns a link for all categories, and one for each of the commonest among the matches.
fn categories(
    ctx: &PageContext<'_>,
    mut search: Search,
    found: Found,
) -> Result<Vec<(Link, bool)>, Refusal> {
    let req = ctx.req;
    let chosen = search.resource_type.take();
    let counts = match chosen {
        Some(_) => ctx.hub.search(&ctx.caller, &search)?.types,
        None => found.types,
    };
    let is_chosen = |name: &String| chosen.as_ref() == Some(name);
    let mut counts: Vec<_> = counts.into_iter().collect();
    counts.sort_by_key(|(_, count)| Reverse(*count));
    let shown = (counts.iter().enumerate())
        .filter(|(nth, (name, _))| *nth < MAX_CATEGORIES || is_chosen(name))
        .map(|(_, (name, _))| {
            let label = req.words.foreign(name);
            let href = with(req, "resource-type", name);
            (Link { label, href }, is_chosen(name))
        });
    let all = req.nav_link("share-all-categories", with(req, "resource-type", ""));
    let all = (!counts.is_empty()).then_some((all, chosen.is_none()));
    Ok(all.into_iter().chain(shown).collect())
}

/// Returns the address of the first page of results with one parameter changed.
fn with(req: &RequestContext, name: &str, value: &str) -> String {
    let filters = filter::FILTERS.map(|other| (other, req.query_param(other)));
    let others = filters.into_iter().filter(|(other, _)| *other != name);
    let query = others.chain([(name, value)]);
    let query: Vec<_> = query.filter(|(_, value)| !value.is_empty()).collect();
    paths::with(req.uri.path(), &query)
}

/// Returns one page of results, or all of them for an export.
fn found(ctx: &PageContext<'_>, mut search: Search) -> Result<Found, Refusal> {
    if ctx.req.query_param("table") != "resources" {
        search.limit = Some(PAGE_SIZE);
        return Ok(ctx.hub.search(&ctx.caller, &search)?);
    }
    (search.after, search.limit) = (None, Some(u32::MAX));
    let mut found = ctx.hub.search(&ctx.caller, &search)?;
    ensure!(
        found.total <= MAX_EXPORT,
        Invalid,
        "too-many-to-export",
        found = found.total,
        most = MAX_EXPORT
    );
    while let Some(next) = found.next.take() {
        search.after = Some(next);
        let page = ctx.hub.search(&ctx.caller, &search)?;
        found.items.extend(page.items);
        found.next = page.next;
    }
    Ok(found)
}

fn export(ctx: &mut PageContext<'_>, found: &Found) {
    let req = ctx.req;
    let resources =
        (found.items.iter()).filter_map(|aggregate| Some((&aggregate.head, aggregate.resource()?)));
    let columns = ["what", "cooperative", "price", "access"];
    (ctx.page).export("resources", columns, resources, |(head, resource)| {
        [
            req.aggregate_link(head.id)
                .noted(req.words.foreign(&resource.resource_type)),
            req.aggregate_link(head.home),
            req.rate(resource),
            req.words
                .term("access", resource.access_model.as_str())
                .into(),
        ]
    });
}
