//! The checklist for a partnership between a team and its stakeholders. It has no state: progress is read from the two
//! groups.

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::document::DocumentKind;
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_services::oversight::{ReviewState, response_time, review_state};
use folkmoot_words::say;

use super::joint::needs_links;
use super::partner::Partner;
use super::{GroupChooser, Plan};
use crate::invitations::overview::pending_proposal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Buttons, Facts, Page, Text};

const PATH: &str = "/found/partnership";
const SIDES: [&str; 2] = ["house", "cell"];

#[derive(Template)]
#[template(path = "screens/partnership.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    sides: Facts,
    /// Asks for the side that hasn't been chosen yet.
    chooser: Option<(String, GroupChooser<'a>)>,
    steps: Vec<Step>,
}

struct Step {
    title: String,
    about: String,
    is_done: bool,
    /// Links to the proposals that the step still needs.
    tasks: Vec<Text>,
}

impl Step {
    fn new(req: &RequestContext, name: &str, is_done: bool, tasks: Vec<Text>) -> Self {
        let (words, key) = (&req.words, if is_done { "is-done" } else { "is-to-do" });
        Self {
            title: say!(words, key, step = words.term("partnership", name)),
            about: words.term("about-partnership", name),
            is_done,
            tasks,
        }
    }
}

pub(crate) async fn partnership(req: &RequestContext) -> Reply {
    if needs_links(req) {
        return Ok(Answer::redirect(paths::NEW_OVERSIGHT));
    }
    let mut page = Page::named(req, "found-partnership");
    let sides = [
        Partner::find(req, req.query_param(SIDES[0])).await?,
        Partner::find(req, req.query_param(SIDES[1])).await?,
    ];
    let is_gone =
        |(side, found): (&&str, &Option<_>)| found.is_none() && !req.query_param(side).is_empty();
    if SIDES.iter().zip(&sides).any(is_gone) {
        page.warning(say!(req.words, "partner-gone"));
    }
    if let [Some(house), Some(cell)] = &sides
        && (house.planned.is_some() || cell.planned.is_some())
    {
        return plan(req, house, cell).await;
    }
    let groups = SIDES.map(|side| req.model.group(req.query_param(side)));
    let has_met = groups.iter().all(Option::is_some);
    let [house, cell] = sides
        .each_ref()
        .map(|side| side.as_ref().map(|one| one.shown(req)).unwrap_or_default());
    let mut screen = Screen {
        req,
        sides: req.facts([("stakeholders", house), ("team", cell)]),
        chooser: None,
        steps: vec![Step::new(req, "meet", has_met, Vec::new())],
    };
    if let [Some(house), Some(cell)] = groups {
        screen.steps.extend(checklist(req, house, cell));
    } else {
        screen.chooser = Some(choose(&mut page, sides[0].as_ref()));
        let later = ["decide", "purpose", "requirements", "cell_state"];
        (screen.steps).extend(later.map(|name| Step::new(req, name, false, Vec::new())));
    }
    page.screen(&screen);
    page.finish()
}

fn choose<'a>(page: &mut Page<'a>, house: Option<&Partner<'_>>) -> (String, GroupChooser<'a>) {
    let (key, preset, back) = match house {
        None => (
            "choose-stakeholders",
            "stakeholder-group",
            format!("{PATH}?house="),
        ),
        Some(house) => (
            "choose-team",
            "cell",
            format!("{PATH}?house={}&cell=", house.key),
        ),
    };
    (page.req.t(key), super::choose_or_found(page, preset, &back))
}

/// Shows one plan for both sides, at least one of which is new.
async fn plan(req: &RequestContext, house: &Partner<'_>, cell: &Partner<'_>) -> Reply {
    let mut page = Page::named(req, "plan");
    if super::founder(&mut page).await?.is_none() {
        return page.finish();
    }
    let new: Vec<_> = [house, cell]
        .iter()
        .filter_map(|one| one.planned.as_ref())
        .collect();
    let next = paths::with(PATH, &[("house", &house.address), ("cell", &cell.address)]);
    let plan = Plan {
        sides: req.facts([
            ("stakeholders", house.shown(req)),
            ("team", cell.shown(req)),
        ]),
        alternatives: Buttons::new([
            req.link("another-team", paths::with(PATH, &[("house", house.key)])),
            req.link("begin-anew", PATH),
        ]),
        ..Plan::new(req, &new)
    };
    plan.review(&new, next, &[&house.address, &cell.address])
        .await
}

/// Returns the remaining steps once both groups exist.
fn checklist(req: &RequestContext, house: &Group, cell: &Group) -> Vec<Step> {
    let mut steps = vec![link(req, house, cell)];
    let is_guarded = steps[0].is_done;
    for (group, kind) in [
        (house, DocumentKind::Purpose),
        (house, DocumentKind::Requirements),
        (cell, DocumentKind::CellState),
    ] {
        let (key, is_done) = (
            kind.key(),
            group
                .state
                .about
                .documents
                .iter()
                .any(|one| one.kind == kind),
        );
        let mut tasks = Vec::new();
        // Until the groups are linked, the stakeholders wouldn't be asked to review the team's document.
        if !is_done && (is_guarded || kind != DocumentKind::CellState) {
            let title = req.words.term("title", &key);
            let adopts =
                |action: &Action| matches!(action, Action::AdoptDocument(one) if one.kind == kind);
            let form = req.propose_link(
                group,
                "document",
                &[
                    ("title", &title),
                    ("document", &title),
                    ("document-kind", &key),
                ],
            );
            tasks.push(pending_proposal(req, group, adopts).unwrap_or(Text {
                text: title,
                ..form
            }));
        }
        steps.push(Step::new(req, &key, is_done, tasks));
    }
    steps
}

/// Returns the step in which the stakeholders offer their reviews, and the team then accepts them.
fn link(req: &RequestContext, house: &Group, cell: &Group) -> Step {
    let state = review_state(cell, house);
    let days = (response_time(house).0 / Seconds::days(1).0).to_string();
    let task = |group, other: &Group, kind, is_it: fn(&Action) -> bool| {
        let title = req.words.term("propose", kind);
        let form = req.propose_link(
            group,
            kind,
            &[
                ("title", &title),
                ("group", other.address()),
                ("response-time", &days),
            ],
        );
        pending_proposal(req, group, is_it)
            .unwrap_or_else(|| form.noted(req.group_link(group.address()).text))
    };
    let next = match state {
        None | Some(ReviewState::AwaitsOverseer) => {
            Some(task(house, cell, "become-house", |action| {
                matches!(action, Action::BecomeHouse { .. })
            }))
        }
        Some(ReviewState::AwaitsTeam) => Some(task(cell, house, "appoint-house", |action| {
            matches!(action, Action::AppointHouse { .. })
        })),
        Some(ReviewState::NotInRules) => Some(task(cell, house, "guard", Action::changes_charter)),
        Some(ReviewState::Running) => None,
    };
    Step::new(
        req,
        "decide",
        next.is_none(),
        next.into_iter().collect::<Vec<_>>(),
    )
}
