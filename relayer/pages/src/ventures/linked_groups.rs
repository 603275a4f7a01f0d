//! A group's links to other groups, and the map of the groups that are its members.

use askama::Template;
use folkmoot_api::limits::MAX_DEPTH;
use folkmoot_api::msg::LinkState;
use folkmoot_journal::Group;
use folkmoot_services::membership::stands_for_coop;
use folkmoot_words::say;

use crate::describe::{other_sites, review_state};
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Avatar, Buttons, Chip, Link, Page, ProposalCard, Tone};

/// The most groups on one map. Each group's own page shows its branch.
const MAX_SHOWN: usize = 200;

/// A group on the map, with its own member groups.
#[derive(Template)]
#[template(path = "screens/map_node.html")]
pub(crate) struct MapNode {
    avatar: Avatar,
    name: Link,
    detail: String,
    chip: Option<Chip>,
    children: Vec<MapNode>,
}

impl askama::filters::HtmlSafe for MapNode {}

impl MapNode {
    /// Returns `None` for a group that has only people as members.
    pub(crate) fn of(req: &RequestContext, group: &Group) -> Option<Self> {
        Some(Self::below(req, group, MAX_DEPTH, &mut { MAX_SHOWN }))
            .filter(|map| !map.children.is_empty())
    }

    fn below(req: &RequestContext, group: &Group, levels: u8, room: &mut usize) -> Self {
        let words = &req.words;
        let seats = &group.state.seats;
        // Only somebody who can read a federation gets the names on its delegates' seats.
        let shows_delegates = group.is_federation() && req.model.group(group.address()).is_some();
        let mut members = if shows_delegates {
            seats
                .held()
                .filter(|seat| stands_for_coop(group, seat))
                .collect::<Vec<_>>()
        } else {
            seats.held_by_groups().collect::<Vec<_>>()
        };
        members.truncate(if levels > 0 { *room } else { 0 });
        *room -= members.len();
        let children = members.into_iter().map(|seat| {
            let followed = seat
                .holder
                .keys()
                .first()
                .and_then(|address| req.any_group(address));
            let mut node = match followed {
                Some(member) => Self::below(req, member, levels - 1, room),
                None => Self {
                    avatar: Avatar::group(&seat.name),
                    name: Link {
                        label: words.foreign(&seat.name),
                        href: paths::seat(group.address(), seat.seat),
                    },
                    detail: req.t(match seat.link {
                        Some(_) => "on-another-site",
                        None => "coop-state-delegate",
                    }),
                    chip: None,
                    children: Vec::new(),
                },
            };
            node.detail = format!(
                "{} · {}",
                node.detail,
                say!(words, "count-votes", count = seat.weight)
            );
            if seat.link == Some(LinkState::Offered) {
                node.chip = Some(Chip::new(req.t("invited"), Tone::Warn));
            }
            node
        });
        Self {
            avatar: req.group_avatar(group),
            name: req.group_link(group.address()).into(),
            detail: match other_sites::whereabouts(req, group) {
                Some(site) if group.remote().is_some_and(|remote| !remote.is_described) => site,
                Some(site) => format!("{} · {site}", req.size_of(group)),
                None => req.size_of(group),
            },
            chip: req
                .model
                .group(group.address())
                .and(req.seat_in(group))
                .map(|_| Chip::new(req.t("your-group"), Tone::Good)),
            children: children.collect(),
        }
    }
}

/// Returns the relation, address and state of each of a group's links.
fn links<'g>(req: &'g RequestContext, group: &'g Group) -> Vec<(&'static str, &'g str, LinkState)> {
    let about = &group.state.about;
    let seats = group.state.seats.held_by_groups();
    let above = (about.uplinks.iter()).map(|link| ("above", link.group.as_str(), link.state));
    let below = seats.filter_map(|seat| Some(("below", *seat.holder.keys().first()?, seat.link?)));
    let states = about
        .houses
        .iter()
        .chain(&about.reviewed)
        .map(|link| link.state);
    let oversight = review_state::links(req, group).into_iter().zip(states);
    let oversight = oversight.map(|(link, state)| (link.relation(), link.other, state));
    let founded =
        (about.subgroups.iter()).map(|one| ("founded", one.group.as_str(), LinkState::Linked));
    let founder = req.any_group(&about.group.founder);
    let founder = founder.map(|parent| ("founder", parent.address(), LinkState::Linked));
    let links = above.chain(below).chain(oversight);
    links.chain(founded).chain(founder).collect()
}

/// Returns the linked groups that neither the map nor the list of committees shows, each with the proposals about it.
/// Also exports all links.
pub(crate) fn related(page: &mut Page<'_>, group: &Group) -> Vec<(ProposalCard, Buttons)> {
    let (req, links) = (page.req, links(page.req, group));
    let status = |state| {
        req.say(if state == LinkState::Linked {
            "link-linked"
        } else {
            "link-offered"
        })
    };
    page.export(
        "links",
        ["group", "relation", "status"],
        &links,
        |(relation, other, state)| {
            [
                req.group_link(other),
                req.words.term("relation", relation).into(),
                status(*state),
            ]
        },
    );
    let is_committee =
        |relation: &str, other: &str| relation == "founded" && req.chain.group(other).is_some();
    let others = links
        .into_iter()
        .filter(|(relation, other, _)| *relation != "below" && !is_committee(relation, other));
    let card = |(relation, other, state): (&str, &str, LinkState)| {
        let name = req.group_link(other).text;
        let pending = (state != LinkState::Linked).then(|| status(state).text);
        let mut title = Link::from(req.group_link(other));
        if relation == "not-reviewing" {
            title.href = paths::below(group.address(), "house");
        }
        ProposalCard {
            avatar: Some(Avatar::group(&name)),
            title,
            details: [req.words.term("relation", relation)]
                .into_iter()
                .chain(pending)
                .chain(
                    req.chain
                        .group(other)
                        .and_then(|other| other_sites::whereabouts(req, other)),
                )
                .collect(),
            bar: None,
            chip: None,
            action: None,
        }
    };
    others
        .map(|link| (card(link), super::link_offers::of(req, group, link.1)))
        .collect()
}
