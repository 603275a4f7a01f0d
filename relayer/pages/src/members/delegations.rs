//! The page that shows who has delegated their vote to whom.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::delegations::scope;
use folkmoot_words::say;

use crate::request::{Reply, RequestContext};
use crate::ui::{Buttons, Figure, Page, Table};

#[derive(Template)]
#[template(path = "screens/delegations.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    cap: Option<String>,
    actions: Buttons,
    graph: Option<Figure>,
    table: Table,
}

pub(crate) fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let words = &req.words;
    let mut page = Page::named(req, "delegations");
    page.warn_if_frozen(group);
    let mut given: Vec<_> = group
        .state
        .about
        .delegations
        .iter()
        .filter(|delegation| delegation.until > req.now())
        .collect();
    given.sort_by_key(|delegation| delegation.to);
    let own = req
        .seat_in(group)
        .filter(|own| given.iter().any(|delegation| delegation.seat == own.seat));
    let actions = Buttons::new(
        [req.action_link(group, "delegate", &[])]
            .into_iter()
            .chain(own.map(|_| req.action_link(group, "undelegate", &[]))),
    );
    let name = |seat| req.member_cell(group, seat);
    let (shown, _) = page.paginate("delegations", given.clone());
    let arrows: Vec<_> = shown
        .iter()
        .map(|delegation| (name(delegation.seat).text, name(delegation.to).text))
        .collect();
    let graph = (!arrows.is_empty()).then(|| Figure::arrows(req.t("delegations-graph"), &arrows));
    let table = page.table(
        "delegations",
        ["member", "delegate", "procedure", "until"],
        given,
        |delegation| {
            [
                name(delegation.seat),
                name(delegation.to),
                scope(words, &delegation.procedures).into(),
                req.when(delegation.until),
            ]
        },
    );
    page.screen(&Screen {
        req,
        cap: cap_in_words(req, group),
        actions,
        graph,
        table,
    });
    page.finish()
}

fn cap(group: &Group) -> Option<u32> {
    Some(group.bylaws()?.bylaws.as_ref()?.max_proxies)
}

/// Says how many members a delegate can vote for, if the group has bylaws.
pub(crate) fn cap_in_words(req: &RequestContext, group: &Group) -> Option<String> {
    Some(match cap(group)? {
        0 => req.t("proxies-forbidden"),
        count => say!(req.words, "bylaws-proxies", count = count),
    })
}

/// Returns an error if the visitor would exceed the cap by delegating to `to`. Renewing a delegation doesn't add one.
pub(crate) fn cap_error(req: &RequestContext, group: &Group, to: SeatId) -> Option<String> {
    let limit = cap(group)?;
    let own = req.seat_in(group)?.seat;
    if limit == 0 {
        return cap_in_words(req, group);
    }
    let given = group.state.about.delegations.iter();
    let others = given
        .filter(|delegation| {
            delegation.to == to && delegation.seat != own && delegation.until > req.now()
        })
        .filter_map(|delegation| group.state.seats.get(delegation.seat))
        .filter(|seat| seat.left_at.is_none() && seat.standing.is_core());
    let name = req.member_name(group, to);
    (others.count() >= limit as usize)
        .then(|| say!(req.words, "fault-delegate-full", name = name, limit = limit))
}
