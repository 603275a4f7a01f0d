//! The People tab: a group's officers, members and committees.

use askama::Template;
use folkmoot_api::msg::{LinkState, RoleView, SeatView};
use folkmoot_journal::Group;
use folkmoot_services::founding::JoiningDates;
use folkmoot_services::member_names;
use folkmoot_services::membership::has_partners;
use folkmoot_services::permissions::Operation;
use folkmoot_services::turns;
use folkmoot_words::say;

use super::seats::standing;
use super::terms;
use crate::committees::section::Committees;
use crate::elections::setup::uses_elections;
use crate::paths;
use crate::query::Query;
use crate::request::{Reply, RequestContext};
use crate::ui::{
    Avatar, Buttons, Chip, EmptyState, Icon, Link, Page, Pager, ProposalCard, Text, Tone,
};
use crate::ventures::overview::plan_link;

#[derive(Template)]
#[template(path = "screens/members.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    path: String,
    keeps_register: bool,
    invitations: Buttons,
    officers: Vec<ProposalCard>,
    /// The links to the roles, elections and delegations, if the group uses them.
    features: Buttons,
    committees: Committees,
    heading: String,
    members: Vec<ProposalCard>,
    pager: Pager,
    empty: EmptyState,
    former: Vec<ProposalCard>,
    former_pager: Pager,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, mut page) = (req.group()?, Page::named(req, "people"));
    let dates = JoiningDates::visible(req.services(), group).await?;
    let (seats, sought) = (&group.state.seats, Query::new(req.query_param("search")));
    export(&mut page, group);
    let (count, (current, pager), former) = if sought.is_empty() {
        let count = seats.held_count();
        (
            count,
            page.paginate_counted("seats", count, seats.held()),
            former(group),
        )
    } else {
        let found = member_names::search(group, &sought);
        let (current, former): (Vec<_>, Vec<_>) = found.partition(|seat| seat.left_at.is_none());
        (current.len(), page.paginate("seats", current), former)
    };
    let heading = say!(req.words, "count-members", count = count);
    let (former, former_pager) = page.paginate("former", former);
    let cards = |seats: Vec<&SeatView>| {
        seats
            .into_iter()
            .map(|seat| card(req, group, seat, &dates))
            .collect()
    };
    page.screen(&Screen {
        req,
        path: paths::group(group.address()),
        invitations: invitations(req, group),
        officers: if sought.is_empty() {
            officers(req, group)
        } else {
            Vec::new()
        },
        features: features(req, group),
        committees: Committees::of(req, group),
        keeps_register: req.services().may(group, Operation::DownloadRegister),
        heading,
        members: cards(current),
        pager,
        empty: EmptyState {
            icon: Icon::Members,
            text: req.t("search-nothing"),
            action: None,
        },
        former: cards(former),
        former_pager,
    });
    page.finish()
}

fn invitations(req: &RequestContext, group: &Group) -> Buttons {
    if group.is_federation() && req.belongs_to(group) {
        return Buttons::new(req.page_link(group, "federation"));
    }
    let mut links = Vec::new();
    // A partner's member has no seat from which to send invitations.
    let is_through_partner = req.seat_in(group).is_none() && req.belongs_to(group);
    if !is_through_partner && !req.only_reads(group) && group.remote().is_none() {
        links.push(req.link("for-people", paths::below(group.address(), "invitations")));
    }
    if has_partners(group) {
        links.extend(plan_link(req, group, "forming-invite", "/ventures/invite"));
    }
    Buttons::new(links)
}

fn features(req: &RequestContext, group: &Group) -> Buttons {
    let about = &group.state.about;
    let pages = [
        ("roles", !about.roles.is_empty()),
        ("board", !group.offices().is_empty()),
        ("elections", uses_elections(group)),
        ("delegations", !about.delegations.is_empty()),
    ];
    let used = pages.into_iter().filter(|(_, is_used)| *is_used);
    Buttons::new(used.filter_map(|(page, _)| req.page_link(group, page)))
}

/// Returns the former members in order of their numbers.
fn former(group: &Group) -> Vec<&SeatView> {
    let mut former = Vec::from_iter(group.state.seats.ended_since(0));
    former.sort_by_key(|seat| seat.seat);
    former
}

fn card(
    req: &RequestContext,
    group: &Group,
    seat: &SeatView,
    dates: &JoiningDates,
) -> ProposalCard {
    let (words, about, label) = (
        &req.words,
        &group.state.about,
        req.member_name(group, seat.seat),
    );
    let roles = about
        .roles
        .iter()
        .filter(|role| role.holders.iter().any(|holder| holder.seat == seat.seat));
    let mut roles: Vec<_> = roles
        .map(|role| words.preset_label(&role.role.name))
        .collect();
    roles.extend(
        about
            .representatives
            .contains(&seat.seat)
            .then(|| req.t("has-representation")),
    );
    let details = [
        Some(match seat.left_at {
            Some(at) => say!(words, "member-left", day = words.day(at, req.now())),
            None => say!(
                words,
                "member-joined",
                day = dates.shown(req.services(), seat)
            ),
        }),
        (!seat.standing.is_core()).then(|| words.term("standing", seat.standing.as_str())),
        (seat.weight > 1).then(|| say!(words, "count-votes", count = seat.weight)),
    ];
    ProposalCard {
        avatar: Some(if seat.holder.is_group() {
            Avatar::group(&seat.name)
        } else {
            Avatar::person(&seat.name)
        }),
        title: Link {
            label,
            href: paths::seat(group.address(), seat.seat),
        },
        details: details.into_iter().flatten().collect(),
        bar: None,
        chip: match seat.link {
            Some(LinkState::Offered) if seat.left_at.is_none() => {
                Some(Chip::new(req.t("invited"), Tone::Warn))
            }
            _ => (!roles.is_empty()).then(|| Chip::new(roles.join(", "), Tone::Info)),
        },
        action: None,
    }
}

fn export(page: &mut Page<'_>, group: &Group) {
    let (req, seats) = (page.req, &group.state.seats);
    let columns = ["member", "standing", "weight", "since", "wallet"];
    page.export("seats", columns, seats.held(), |seat| {
        [
            req.seat_link(group, seat.seat),
            standing(req, group, seat),
            Text::of(seat.weight),
            req.instant(seat.since),
            Text::code(seat.holder.keys().join(" ")),
        ]
    });
    let former = former(group)
        .into_iter()
        .filter_map(|seat| Some((seat.seat, seat.left_at?)));
    page.export("former", ["member", "until"], former, |(seat, at)| {
        [req.seat_link(group, seat), req.instant(at)]
    });
}

pub(crate) fn officers(req: &RequestContext, group: &Group) -> Vec<ProposalCard> {
    let (words, roles) = (&req.words, group.state.about.roles.iter());
    let holders = roles.flat_map(|role| role.holders.iter().map(move |holder| (role, holder)));
    let cards = holders.map(|(role, holder)| {
        let label = req.member_name(group, holder.seat);
        let until = holder.until.map(|_| terms::describe(req, holder));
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
            chip: terms::chip(req, role, holder),
            action: None,
        }
    });
    let open = group
        .state
        .about
        .roles
        .iter()
        .filter_map(|role| open_places(req, group, role));
    cards.chain(open).collect()
}

/// Lists a role whose founding officer is awaited, or that has lost a holder.
fn open_places(req: &RequestContext, group: &Group, role: &RoleView) -> Option<ProposalCard> {
    let (page, label) = if group.is_reserved(&role.role.name, req.now()) {
        ("officers", req.t("roles-reserved"))
    } else {
        turns::vacancy(group, role, req.now())?;
        (
            "roles",
            say!(req.words, "roles-vacancies", count = role.vacancies),
        )
    };
    let title = Link {
        label: say!(
            req.words,
            "roles-named",
            role = req.words.preset_label(&role.role.name)
        ),
        href: paths::below(group.address(), page),
    };
    Some(ProposalCard {
        chip: Some(Chip::new(label, Tone::Warn)),
        ..ProposalCard::new(title)
    })
}
