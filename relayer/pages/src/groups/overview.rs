//! A group's overview page.

use askama::Template;
use cosmwasm_std::Coin;
use folkmoot_journal::Group;
use folkmoot_services::membership::has_closed;
use folkmoot_services::{group_names, remote, texts};
use folkmoot_words::say;

use crate::committees::section::Committees;
use crate::commons::start::Invitation;
use crate::describe::unpaid::Unpaid;
use crate::describe::{cards, status};
use crate::request::{Reply, RequestContext};
use crate::ui::{Avatar, EmptyState, Icon, Link, Page, Pager, ProposalCard, Text};
use crate::ventures::federation::MapNode;
use crate::ventures::{Collaboration, federation};
use crate::{paths, proposals};

/// The number of decided proposals that are listed.
const MAX_DECIDED: usize = 5;
/// The number of latest decisions over which turnout is averaged.
const TURNOUT_SAMPLE: usize = 20;

#[derive(Template)]
#[template(path = "screens/group.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    path: String,
    address: &'a str,
    /// Lets members tell others which group of this name is theirs.
    identity: String,
    tiles: Vec<Tile>,
    open: Vec<ProposalCard>,
    pager: Pager,
    nothing_open: EmptyState,
    decided: Vec<ProposalCard>,
    map: Option<MapNode>,
    usual_rule: Option<String>,
    ends: Option<String>,
    officers: Vec<ProposalCard>,
    related: Vec<ProposalCard>,
    documents: Vec<Text>,
    feeds: [Link; 2],
    collaboration: Collaboration,
    sharing: Option<Invitation>,
    committees: Committees,
    has_closed: bool,
    only_reads: bool,
    /// Set for a group on another site.
    whereabouts: Option<String>,
}

/// A headline figure, which links to its page.
struct Tile {
    title: Link,
    figure: String,
    note: String,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, words) = (req.group()?, &req.words);
    let (about, mut page) = (&group.state.about, Page::named(req, "overview"));
    let collaboration = Collaboration::of(req, group).await?;
    add_notices(&mut page, group).await;
    let open: Vec<_> = group
        .unfinished()
        .rev()
        .filter(|one| one.until().is_some())
        .collect();
    let decided: Vec<_> = group
        .proposals()
        .rev()
        .filter(|one| one.until().is_none())
        .take(MAX_DECIDED)
        .collect();
    let unpaid = Unpaid::in_group(req, group, &decided).await?;
    proposals::list::export(&mut page, "open", group, open.iter().copied());
    let (open, pager) = page.paginate("open", open);
    let related = federation::related(&mut page, group);
    export_documents(&mut page, group);
    let charter = &about.charter.charter;
    let usual = charter.procedures.last().and_then(|last| last.round());
    let feed = |key, file| req.nav_link(key, req.feed_url(&paths::below(group.address(), file)));
    page.screen(&Screen {
        req,
        collaboration,
        sharing: Invitation::of(req, group),
        committees: Committees::of(req, group),
        has_closed: has_closed(group),
        only_reads: req.only_reads(group),
        whereabouts: crate::describe::other_sites::whereabouts(req, group),
        path: paths::group(group.address()),
        address: group.address(),
        identity: group_names::full_label(words, group),
        tiles: tiles(req, group),
        open: open
            .into_iter()
            .map(|one| cards::proposal(req, group, one))
            .collect(),
        pager,
        nothing_open: EmptyState {
            icon: Icon::Vote,
            text: req.t("no-open-proposals"),
            action: None,
        },
        decided: decided
            .into_iter()
            .map(|one| unpaid.mark(req, cards::proposal(req, group, one)))
            .collect(),
        map: MapNode::of(req, group),
        usual_rule: usual.map(|round| words.rule(&round.rule)),
        ends: (charter.sunset)
            .map(|at| say!(words, "group-ends", at = words.moment(at, req.now()))),
        officers: officers(req, group),
        related,
        documents: document_links(req, group),
        feeds: [
            feed("col-feed", "feed.atom"),
            feed("col-calendar", "calendar.ics"),
        ],
    });
    page.finish()
}

async fn add_notices(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    proposals::list::unreadable(page, group);
    if has_closed(group) {
        let name = req.group_label(group);
        page.warning(say!(req.words, "joint-group-ended", group = name));
    }
    crate::proposals::outages::on_overview(page);
    crate::describe::other_sites::add_notices(page, group);
    if group.remote().is_none() {
        crate::propose::offer_updates(page, group).await;
    }
}

fn tiles(req: &RequestContext, group: &Group) -> Vec<Tile> {
    let words = &req.words;
    let tile = |key, page, figure, note| Tile {
        title: req.nav_link(key, paths::below(group.address(), page)),
        figure,
        note,
    };
    let voting = group.state.about.group.electorate.seats;
    let (members, voting) = (
        group.state.seats.held_count(),
        say!(words, "count-voting", count = voting),
    );
    let funds = match crate::money::treasury::sums(group).as_slice() {
        [] => words.money(&Coin::new(0_u128, req.usual_denom(group))),
        sums => words.list(
            sums.iter()
                .map(|sum| words.money(&crate::money::treasury::available(group, sum))),
        ),
    };
    let decided = group.proposals().rev().filter(|one| one.receipt.is_some());
    let decided: Vec<_> = decided.take(TURNOUT_SAMPLE).collect();
    let voted: u128 = decided.iter().map(|one| status::turnout(one)).sum();
    let asked: u128 = decided
        .iter()
        .map(|one| u128::from(one.view.electorate.seats))
        .sum();
    let turnout = (100 * voted).checked_div(asked).map(|percent| {
        let note = say!(words, "turnout-sample", count = decided.len());
        tile(
            "turnout",
            "health",
            say!(words, "ratio-percent", percent = percent),
            note,
        )
    });
    let first = [
        tile("page-seats", "seats", members.to_string(), voting),
        tile("available", "treasury", funds, funds_note(req, group)),
    ];
    let tiles = first.into_iter().chain(turnout);
    let has_page = |tile: &Tile| {
        let section = tile.title.href.rsplit('/').next();
        remote::has_page(&req.chain, group, section.unwrap_or_default())
    };
    tiles.filter(has_page).collect()
}

/// Explains why less is available than the common fund holds.
fn funds_note(req: &RequestContext, group: &Group) -> String {
    let promised: Vec<_> = crate::money::treasury::sums(group)
        .iter()
        .map(|sum| crate::money::treasury::promised(group, &sum.common_fund.denom))
        .filter(|coin| !coin.amount.is_zero())
        .map(|coin| req.words.money(&coin))
        .collect();
    match promised.is_empty() {
        true => req.t("in-common-fund"),
        false => say!(
            req.words,
            "after-promised",
            amount = req.words.list(promised)
        ),
    }
}

fn officers(req: &RequestContext, group: &Group) -> Vec<ProposalCard> {
    let (words, roles) = (&req.words, group.state.about.roles.iter());
    let holders = roles.flat_map(|role| role.holders.iter().map(move |holder| (role, holder)));
    let cards = holders.map(|(role, holder)| {
        let label = req.member_name(group, holder.seat);
        let until = holder
            .until
            .map(|at| say!(words, "until", at = words.day(at, req.now())));
        ProposalCard {
            avatar: Some(Avatar::person(&label)),
            title: Link {
                label,
                href: paths::seat(group.address(), holder.seat),
            },
            details: [words.preset_label(&role.role.name)]
                .into_iter()
                .chain(until)
                .collect(),
            bar: None,
            chip: None,
            action: None,
        }
    });
    cards.collect()
}

/// Exports the adopted documents, and the agreement that meets each requirement.
fn export_documents(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    let words = &req.words;
    let documents = texts::documents(req.services(), group);
    page.export(
        "documents",
        ["document", "version", "proposal", "hash"],
        &documents,
        |one| {
            let title = Text {
                text: words.foreign(&one.title),
                ..Text::uri(&one.uri)
            };
            let adopted = group
                .proposal(one.proposal)
                .map(|proposal| req.proposal_link(group, proposal));
            [
                title.noted(format!(
                    "{}: {}",
                    words.document(&one.kind),
                    words.foreign(&one.uri)
                )),
                Text::of(one.version),
                adopted.unwrap_or_default(),
                Text::code(&one.sha256),
            ]
        },
    );
    let answers = documents.iter().flat_map(|document| &document.answers);
    page.export("answers", ["requirement", "agreement"], answers, |one| {
        [
            words.foreign(&one.requirement).into(),
            Text::uri(&one.agreement),
        ]
    });
}

fn document_links(req: &RequestContext, group: &Group) -> Vec<Text> {
    let here = paths::documents(&req.site.settings.origin, group.address());
    let documents = texts::documents(req.services(), group);
    let documents = documents.iter().map(|one| {
        // An upload moves with its group, so its link may name an earlier host.
        let upload = paths::document(group.address(), &one.sha256.to_hex());
        let uri = crate::describe::other_sites::document_uri(req, group.address(), &one.uri);
        let href = match uri == here {
            _ if uri.ends_with(&upload) => upload,
            true => paths::proposal(group.address(), one.proposal),
            false => Text::uri(&one.uri).href,
        };
        let title = match group.proposal(one.proposal) {
            Some(proposal) if proposal.view.title == one.title => {
                req.proposal_title(group, proposal)
            }
            _ => req.words.foreign(&one.title),
        };
        Text::link(title, href)
    });
    documents.collect()
}
