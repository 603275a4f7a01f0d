//! The page that shows who has delegated their vote to whom.

use askama::Template;
use folkmoot_words::say;

use crate::request::{Reply, RequestContext};
use crate::ui::{Buttons, Figure, Page, Table};

#[derive(Template)]
#[template(path = "screens/delegations.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    actions: Buttons,
    graph: Option<Figure>,
    table: Table,
}

pub(crate) fn show(req: &RequestContext) -> Reply {
    let (group, words) = (req.group()?, &req.words);
    let mut page = Page::named(req, "delegations");
    page.warn_if_frozen(group);
    let mut given: Vec<_> = group
        .state
        .about
        .delegations
        .iter()
        .filter(|one| one.until > req.now())
        .collect();
    given.sort_by_key(|one| one.to);
    let own = req
        .seat_in(group)
        .filter(|own| given.iter().any(|one| one.seat == own.seat));
    let actions = Buttons::new(
        [req.action_link(group, "delegate", &[])]
            .into_iter()
            .chain(own.map(|_| req.action_link(group, "undelegate", &[]))),
    );
    let name = |seat| req.member_cell(group, seat);
    let (shown, _) = page.paginate("delegations", given.clone());
    let arrows: Vec<_> = shown
        .iter()
        .map(|one| (name(one.seat).text, name(one.to).text))
        .collect();
    let graph = (!arrows.is_empty()).then(|| Figure::arrows(req.t("delegations-graph"), &arrows));
    let table = page.table(
        "delegations",
        ["member", "delegate", "procedure", "until"],
        given,
        |one| {
            let procedures = match one.procedures.is_empty() {
                true => say!(words, "all-procedures"),
                false => words.list(one.procedures.iter().map(|name| words.quoted_name(name))),
            };
            [
                name(one.seat),
                name(one.to),
                procedures.into(),
                req.when(one.until),
            ]
        },
    );
    page.screen(&Screen {
        req,
        actions,
        graph,
        table,
    });
    page.finish()
}
