//! The People tab: a group's officers, members and committees.

use askama::Template;
use folkmoot_api::msg::RoleView;
use folkmoot_journal::Group;
use folkmoot_services::membership::has_partners;
use folkmoot_services::permissions::Operation;
use folkmoot_services::register::members::MemberList;
use folkmoot_services::turns;
use folkmoot_words::say;

use super::people::People;
use super::terms;
use crate::committees::section::Committees;
use crate::describe::ended_seats::RemovalOffer;
use crate::elections::setup::uses_elections;
use crate::paths;
use crate::query::Query;
use crate::request::{Reply, RequestContext};
use crate::ui::{
    Avatar, Buttons, Chip, EmptyState, Icon, Link, Notice, Page, Pager, ProposalCard, Tone,
};
use crate::ventures::overview::plan_link;

#[derive(Template)]
#[template(path = "screens/members.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    path: String,
    keeps_register: bool,
    has_log: bool,
    invitations: Buttons,
    officers: Vec<ProposalCard>,
    /// The links to the roles, elections and delegations, if the group uses them.
    features: Buttons,
    committees: Committees,
    heading: String,
    members: Vec<ProposalCard>,
    pager: Pager,
    empty: EmptyState,
    removal: Option<RemovalOffer<'a>>,
    former: Vec<ProposalCard>,
    former_pager: Pager,
}

pub(crate) fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let cx = req.services();
    let mut page = Page::named(req, "people");
    let people = People::new(req, group);
    people.export(&mut page);
    let sought = Query::new(req.query_param("search"));
    let (count, (current, pager), former) = if sought.is_empty() {
        let (count, current) = people.current();
        (
            count,
            page.paginate_counted("seats", count, current),
            people.former(),
        )
    } else {
        let found = people.search(&sought).into_iter();
        let (current, former): (Vec<_>, Vec<_>) =
            found.partition(|number| people.left_at(*number).is_none());
        (current.len(), page.paginate("seats", current), former)
    };
    let counts = people
        .list
        .as_ref()
        .map(MemberList::counts)
        .unwrap_or_default();
    let mut heading = say!(req.words, "count-members", count = count);
    if sought.is_empty() && counts.signed_in < counts.members {
        heading = say!(
            req.words,
            "people-heading",
            members = heading,
            count = counts.signed_in
        );
    }
    let keeps_register = cx.may(group, Operation::DownloadRegister);
    if keeps_register && counts.unconfirmed > 0 {
        ask_to_check(&mut page, group);
    }
    let (former, former_pager) = page.paginate("former", former);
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
        keeps_register,
        has_log: people.has_log(),
        heading,
        members: people.cards(&current),
        pager,
        empty: EmptyState {
            icon: Icon::Members,
            text: req.t("search-nothing"),
            action: None,
        },
        removal: RemovalOffer::of(req, group),
        former: people.cards(&former),
        former_pager,
    });
    page.finish()
}

fn ask_to_check(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    let link = req.link(
        "need-check-member-list",
        paths::below(group.address(), "member-list"),
    );
    page.notice(Notice::Warning(
        req.t("people-check-list"),
        Buttons::new([link]),
    ));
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

pub(crate) fn officers(req: &RequestContext, group: &Group) -> Vec<ProposalCard> {
    let (words, roles) = (&req.words, group.state.about.roles.iter());
    let holders = roles.flat_map(|role| role.holders.iter().map(move |holder| (role, holder)));
    let cards = holders.map(|(role, holder)| {
        let label = req.name_with_delegate(group, holder.seat);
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
